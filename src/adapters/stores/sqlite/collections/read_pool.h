/* SPDX-License-Identifier: Apache-2.0 */
/* Connections for reading a store of collections. One is opened whenever none is idle, so a reader
 * never waits for another; a few are kept for reuse. Thread-safe. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_READ_POOL_H
#define ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_READ_POOL_H

#include <pthread.h>

#include "adapters/stores/sqlite/statement.h"

#define ICA_MAX_IDLE_READERS 8

struct ica_read_pool {
    char *path; /* borrowed */
    pthread_mutex_t mutex;
    struct ica_database idle[ICA_MAX_IDLE_READERS];
    size_t n_idle;
};

void ica_read_pool_init(struct ica_read_pool *pool, char *path);

/* A connection with an open read transaction; to be given back unless this fails. */
enum ica_status ica_read_pool_take(struct ica_read_pool *pool, struct ica_database *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

void ica_read_pool_give_back(struct ica_read_pool *pool, struct ica_database *database);

/* All connections must have been given back. */
void ica_read_pool_clear(struct ica_read_pool *pool);

#endif
