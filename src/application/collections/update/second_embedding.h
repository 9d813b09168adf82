/* SPDX-License-Identifier: Apache-2.0 */
/* Embeds a collection's existing images with an additional model. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_SECOND_EMBEDDING_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_SECOND_EMBEDDING_H

#include "application/collections/collections.h"
#include "application/collections/lookups.h"

/* All borrowed. */
struct ica_second_embedding {
    struct ica_collections *collections;
    const char *id;
    struct ica_embedder *embedder;     /* one of the engine's models */
    bool is_background;                /* yield to all other runs */
    const struct ica_monitor *monitor; /* may be NULL */
};

/* Embed and store the `n` images with these numbers, a batch per transaction. Those whose files
 * cannot be read or have changed are appended to `failed`, unless it is NULL. ICA_ENOTFOUND (the
 * collection or its folder), ICA_ECANCELLED, ICA_EMODEL, ICA_ENOMEM, and what the store fails with.
 */
enum ica_status ica_second_embedding_run(const struct ica_second_embedding *work,
                                         const int64_t images[], size_t n,
                                         struct ica_number_list *failed,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Embed and store all images that the model has not embedded yet. */
enum ica_status ica_second_embedding_complete(const struct ica_second_embedding *work,
                                              struct ica_error *err) ICA_MUST_CHECK;

#endif
