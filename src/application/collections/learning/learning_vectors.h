/* SPDX-License-Identifier: Apache-2.0 */
/* The vectors that a collection learns from: both models' embeddings, joined and projected onto a
 * few hundred axes, so that a classifier can be fitted again after every answer. */
#ifndef ICA_APPLICATION_COLLECTIONS_LEARNING_LEARNING_VECTORS_H
#define ICA_APPLICATION_COLLECTIONS_LEARNING_LEARNING_VECTORS_H

#include "application/collections/collections.h"

struct ica_learning_vectors {
    /* Owned; a row per image of the snapshot. Its length is at most 1, or 0 without an embedding.
     */
    float *rows;
    size_t dim;
    size_t
        n_siglip; /* the images that SigLIP has embedded; 0, and unused, until that is nearly all */
};

/* They are stored until the images change. Free `out->rows` whatever is returned. Fails like the
 * store, or with ICA_ECANCELLED. */
enum ica_status ica_learning_vectors_load(struct ica_learning_vectors *out,
                                          struct ica_collections *collections,
                                          const struct ica_snapshot *snapshot,
                                          const struct ica_monitor *monitor,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Only their `n_siglip`, for the key of a result that is derived from them. */
enum ica_status ica_learning_vectors_count_siglip(struct ica_collections *collections,
                                                  const char *id, size_t *n,
                                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
