/* SPDX-License-Identifier: Apache-2.0 */
/* A collection as the source of a text search. */
#ifndef ICA_APPLICATION_COLLECTIONS_SEARCH_COLLECTION_SOURCE_H
#define ICA_APPLICATION_COLLECTIONS_SEARCH_COLLECTION_SOURCE_H

#include "application/collections/collections.h"
#include "application/collections/search/catalogue_cache.h"
#include "application/search/text_search.h"
#include "domain/people/people.h"

struct ica_collection_source {
    struct ica_search_source base;
    const int64_t *numbers; /* image number per row, ascending */
    /* Set by the caller; borrowed: */
    struct ica_collections *collections;
    const char *id;
    const struct ica_engine *engine;
    const struct ica_monitor *monitor;
    bool ignores_people;
    bool ignores_hidden;
    bool ignores_additions;
    struct ica_people people; /* loaded on opening */
    bool *admitted;           /* owned; `base.admitted`, which a search may narrow */
    bool refines;             /* the caller waits while the best candidates are embedded */
    /* Private: */
    struct ica_shared_catalogue *shared;
    struct ica_vector_matrix *parts[ICA_N_SEARCH_PASSES][2]; /* loaded when they are needed */
};

/* `among` lists the `n` images to search, ascending; NULL: all. To be closed whatever is returned.
 * ICA_ENOTFOUND, ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_collection_source_open(struct ica_collection_source *self,
                                           const int64_t among[], size_t n,
                                           struct ica_error *err) ICA_MUST_CHECK;

void ica_collection_source_close(struct ica_collection_source *self);

#endif
