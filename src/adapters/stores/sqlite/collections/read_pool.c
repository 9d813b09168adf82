/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sqlite/collections/read_pool.h"

#include "adapters/stores/sqlite/collections/collection_schema.h"
#include "adapters/stores/sqlite/collections/image_filter.h"
#include "adapters/stores/sqlite/connection.h"

void ica_read_pool_init(struct ica_read_pool *pool, char *path)
{
    *pool = (struct ica_read_pool){0};
    pool->path = path;
    (void)pthread_mutex_init(&pool->mutex, NULL);
}

enum ica_status ica_read_pool_take(struct ica_read_pool *pool, struct ica_database *out,
                                   struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    *out = (struct ica_database){.path = pool->path, .schema = &ica_collection_schema};
    (void)pthread_mutex_lock(&pool->mutex);
    if (pool->n_idle > 0) {
        *out = pool->idle[--pool->n_idle];
    }
    (void)pthread_mutex_unlock(&pool->mutex);
    if (!out->handle) {
        status = ica_database_reopen(out, err);
        status = status ? status : ica_image_filter_register(out, err);
    }
    status = status ? status : ica_database_run(out, "BEGIN", err);
    if (status) {
        ica_database_close(out);
    }
    return status;
}

void ica_read_pool_give_back(struct ica_read_pool *pool, struct ica_database *database)
{
    bool is_reusable = !ica_database_run(database, "ROLLBACK", NULL);
    (void)pthread_mutex_lock(&pool->mutex);
    if (is_reusable && pool->n_idle < ICA_MAX_IDLE_READERS) {
        pool->idle[pool->n_idle++] = *database;
        database->handle = NULL;
    }
    (void)pthread_mutex_unlock(&pool->mutex);
    ica_database_close(database);
}

void ica_read_pool_clear(struct ica_read_pool *pool)
{
    while (pool->n_idle > 0) {
        ica_database_close(&pool->idle[--pool->n_idle]);
    }
    (void)pthread_mutex_destroy(&pool->mutex);
}
