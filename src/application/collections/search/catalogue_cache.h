/* SPDX-License-Identifier: Apache-2.0 */
/* The searchable metadata of the collection that was searched last, shared by running searches. */
#ifndef ICA_APPLICATION_COLLECTIONS_SEARCH_CATALOGUE_CACHE_H
#define ICA_APPLICATION_COLLECTIONS_SEARCH_CATALOGUE_CACHE_H

#include <pthread.h>
#include <stdatomic.h>

#include "application/collections/lookups.h"
#include "application/search/text_search.h"
#include "ports/collection_reader.h"

struct ica_shared_catalogue {
    atomic_size_t n_references;
    struct ica_collection collection; /* its state when the catalogue was built */
    struct ica_number_list numbers;
    struct ica_search_catalogue catalogue;
};

struct ica_catalogue_cache {
    pthread_mutex_t mutex;
    struct ica_shared_catalogue *last;
};

/* Make `cache->last` the catalogue of the reader's collection; hold the mutex. Fails with
 * ICA_ENOMEM or an error of the store. */
enum ica_status ica_catalogue_cache_refresh(struct ica_catalogue_cache *cache,
                                            struct ica_collection_reader *reader,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Accepts NULL. */
void ica_shared_catalogue_release(struct ica_shared_catalogue *catalogue);

#endif
