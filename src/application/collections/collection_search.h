/* SPDX-License-Identifier: Apache-2.0 */
/* Finding images of a collection by words or by other images. */
#ifndef ICA_APPLICATION_COLLECTIONS_COLLECTION_SEARCH_H
#define ICA_APPLICATION_COLLECTIONS_COLLECTION_SEARCH_H

#include "application/collections/collections.h"

/* What is looked for: words, what is like a vector, or what is like images of the collection, all
 * of them together. */
struct ica_collection_query {
    const char *words;     /* NULL: something else is */
    const float *vector;   /* of the engine's model; NULL: images are */
    size_t n_vector;       /* its numbers */
    const int64_t *images; /* numbers */
    size_t n_images;
    size_t limit;
    double threshold; /* the least score, -1 to 1 */
};

/* Put up to `limit` hits, the best first, into `hits`, which has room for them. Equal scores go by
 * number. ICA_EINVALID (no words, the model reads none, a vector of another length), ICA_ENOTFOUND
 * (there is no such image), ICA_EMODEL, ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_collection_search(struct ica_collections *collections, const char *id,
                                      const struct ica_collection_query *query,
                                      struct ica_vector_hit hits[], size_t *n,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
