/* SPDX-License-Identifier: Apache-2.0 */
/* Borrows connections from a pool, and retries write transactions after transient failures. */
#include "support/sql/pool.h"

#define MAX_ATTEMPTS 4

enum ica_status ica_pool_take(struct ica_sql_pool *pool, enum ica_connection_use use,
                              const struct ica_database **out, struct ica_error *err)
{
    *out = NULL;
    return pool->ops->take(pool, use, out, err);
}

enum ica_status ica_pool_give_back(struct ica_sql_pool *pool, const struct ica_database *database,
                                   enum ica_status status)
{
    if (database) {
        pool->ops->give_back(pool, database);
    }
    return status;
}

struct ica_cursor ica_pool_cursor(struct ica_sql_pool *pool, const struct ica_sql *sql,
                                  struct ica_error *err)
{
    struct ica_cursor cursor = {.err = err, .pool = pool};
    cursor.status = ica_pool_take(pool, ICA_CONNECTION_READ, &cursor.database, err);
    if (!cursor.status) {
        cursor.give_back = pool->ops->give_back;
        cursor.status = ica_sql_prepare(cursor.database, sql, &cursor.row, err);
    }
    return cursor;
}

enum ica_status ica_pool_number(struct ica_sql_pool *pool, const struct ica_sql *sql, int64_t *out,
                                struct ica_error *err)
{
    const struct ica_database *database;
    *out = 0;
    enum ica_status status = ica_pool_take(pool, ICA_CONNECTION_READ, &database, err);
    status = status ? status : ica_sql_number(database, sql, out, err);
    return ica_pool_give_back(pool, database, status);
}

enum ica_status ica_pool_write(struct ica_sql_pool *pool, ica_sql_transaction *body, void *context,
                               struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    bool is_transient = true;
    for (int attempt = 0; attempt < MAX_ATTEMPTS && is_transient; attempt++) {
        const struct ica_database *database;
        status = ica_pool_take(pool, ICA_CONNECTION_WRITE, &database, err);
        if (status) {
            break;
        }
        status = ica_database_begin(database, err);
        if (!status) {
            status = ica_database_end(database, body(database, context, err), err);
        }
        is_transient = status && ica_database_failure(database) == ICA_SQL_FAILURE_TRANSIENT;
        (void)ica_pool_give_back(pool, database, status);
    }
    return status;
}

struct ica_sql_pool *ica_pool_keep(struct ica_sql_pool *pool)
{
    atomic_fetch_add(&pool->n_kept, 1);
    return pool;
}

void ica_pool_release(struct ica_sql_pool *pool)
{
    if (pool && atomic_fetch_sub(&pool->n_kept, 1) == 0) {
        pool->ops->destroy(pool);
    }
}
