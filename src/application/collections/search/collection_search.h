/* SPDX-License-Identifier: Apache-2.0 */
/* Finding images of a collection by words or by other images. */
#ifndef ICA_APPLICATION_COLLECTIONS_SEARCH_COLLECTION_SEARCH_H
#define ICA_APPLICATION_COLLECTIONS_SEARCH_COLLECTION_SEARCH_H

#include "application/collections/collections.h"
#include "ports/collection_search.h"

/* Passed by a caller that waits while SigLIP embeds the best candidates of a text search. */
struct ica_search_patience {
    const struct ica_monitor *monitor; /* may be NULL */
};

/* Put up to `limit` hits into the all-zero `hits`, to be cleared whatever is returned. Without
 * `patience`, a text search answers from what is stored and moves its best candidates to the front
 * of the embedding queue. ICA_EINVALID (no words, no model supports text search, a vector of
 * another length, other words in the filter), ICA_ENOTFOUND (there is no such image),
 * ICA_ECANCELLED, ICA_EMODEL, ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_collection_search(struct ica_collections *collections, const char *id,
                                      const struct ica_collection_query *query,
                                      const struct ica_search_patience *patience,
                                      struct ica_collection_hits *hits,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
