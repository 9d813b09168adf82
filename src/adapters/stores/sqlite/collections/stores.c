/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the collection store, the job store and the event log on a SQLite file. */
#include "adapters/stores/sqlite/collections/stores.h"

#include "adapters/stores/sql/collections/collection_store.h"
#include "adapters/stores/sql/collections/event_log.h"
#include "adapters/stores/sql/jobs/job_store.h"
#include "adapters/stores/sqlite/collections/collection_removal.h"
#include "adapters/stores/sqlite/collections/pool.h"
#include "adapters/stores/sqlite/reserve.h"

enum ica_status ica_sqlite_collection_store_open(struct ica_collection_store **out,
                                                 const char *path, struct ica_error *err)
{
    struct ica_sql_pool *pool;
    *out = NULL;
    enum ica_status status = ica_sqlite_pool_open(&pool, path, err);
    if (!status && !ica_sqlite_pool_is_read_only(pool)) {
        ica_reserve_fill(path);
    }
    status = status ? status
                    : ica_sql_collection_store_open(out, pool, ica_sqlite_collection_remove, err);
    ica_pool_release(pool);
    return status;
}

enum ica_status ica_sqlite_job_store_open(struct ica_job_store **out, const char *path,
                                          struct ica_error *err)
{
    struct ica_sql_pool *pool;
    *out = NULL;
    enum ica_status status = ica_sqlite_pool_open(&pool, path, err);
    status = status ? status : ica_sql_job_store_open(out, pool, err);
    ica_pool_release(pool);
    return status;
}

enum ica_status ica_sqlite_event_log_open(struct ica_event_log **out, const char *path,
                                          struct ica_error *err)
{
    struct ica_sql_pool *pool;
    *out = NULL;
    enum ica_status status = ica_sqlite_pool_open(&pool, path, err);
    status = status ? status : ica_sql_event_log_open(out, pool, err);
    ica_pool_release(pool);
    return status;
}
