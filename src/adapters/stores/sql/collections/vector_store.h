/* SPDX-License-Identifier: Apache-2.0 */
/* The vector store port in the database of collections. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_VECTOR_STORE_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_VECTOR_STORE_H

#include <pthread.h>

#include "domain/collection/collection.h"
#include "ports/vector_store.h"
#include "support/sql/pool.h"

#define ICA_CACHED_MATRICES 2 /* a text search reads two models */

struct ica_cached_matrix {
    struct ica_vector_matrix *matrix; /* NULL: none is cached */
    struct ica_vector_matrix *recent; /* rows added after `matrix` was read; NULL: not read yet */
    char collection[ICA_COLLECTION_ID_SIZE];
    struct ica_model model;
    int64_t revision; /* revision in collection_models; adding an embedding does not change it */
    int64_t last_row; /* last id in `vectors` when `matrix` was read */
};

struct ica_sql_vector_store {
    struct ica_vector_store base;
    struct ica_sql_pool *pool;                           /* borrowed */
    pthread_mutex_t mutex;                               /* guards the cache */
    struct ica_cached_matrix cache[ICA_CACHED_MATRICES]; /* most recently used first */
};

void ica_sql_vector_store_init(struct ica_sql_vector_store *store, struct ica_sql_pool *pool);

void ica_sql_vector_store_clear(struct ica_sql_vector_store *store);

#endif
