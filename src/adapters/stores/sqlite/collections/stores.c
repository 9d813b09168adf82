/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the collection store, the job store and the event log on a SQLite file. */
#include "adapters/stores/sqlite/collections/stores.h"

#include "adapters/stores/sql/collections/collection_database.h"
#include "adapters/stores/sql/collections/collection_store.h"
#include "adapters/stores/sql/collections/event_log.h"
#include "adapters/stores/sql/jobs/job_store.h"
#include "adapters/stores/sqlite/collections/pool.h"
#include "adapters/stores/sqlite/driver.h"
#include "adapters/stores/sqlite/reserve.h"
#include "support/sql/rows.h"

/* ---- Deleting a collection, also on a full disk ---- */

#define MAX_BATCH   1024
#define VACUUM_STEP "PRAGMA incremental_vacuum(8)" /* pages; each one that moves is logged */

/* Checkpoint and truncate the write-ahead log; readers may prevent that for a while. */
static void truncate_wal(const struct ica_database *database)
{
    (void)sqlite3_wal_checkpoint_v2(database->handle, NULL, SQLITE_CHECKPOINT_TRUNCATE, NULL, NULL);
}

static bool has_free_pages(const struct ica_database *database)
{
    const struct ica_sql sql = {.text = "SELECT freelist_count FROM pragma_freelist_count, "
                                        "pragma_auto_vacuum WHERE auto_vacuum = 2"};
    int64_t n = 0;
    return !ica_sql_number(database, &sql, &n, NULL) && n > 0;
}

/* Return free pages to the disk, as far as there is room to do so. */
static void shrink(const struct ica_database *database)
{
    if (ica_database_run(database, "PRAGMA incremental_vacuum", NULL) == ICA_EFULL) {
        do {
            truncate_wal(database);
        } while (has_free_pages(database) && !ica_database_run(database, VACUUM_STEP, NULL));
        truncate_wal(database);
    }
}

/* Batches grow as the earlier ones free space. */
static enum ica_status delete_images(const struct ica_database *database, const char *id,
                                     struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    bool found = true;
    for (int batch = 1; !status && found;) {
        truncate_wal(database);
        const struct ica_sql sql = {"DELETE FROM images WHERE id IN"
                                    " (SELECT id FROM images WHERE collection = ?1 LIMIT ?2)",
                                    {ICA_AS_TEXT(id), ICA_AS_INT(batch)}};
        status = ica_sql_execute(database, &sql, err);
        found = !status && ica_database_changes(database) > 0;
        if (status == ICA_EFULL && batch > 1) {
            batch /= 2;
            status = ICA_OK;
            found = true;
        } else if (!status) {
            batch = batch < MAX_BATCH ? 2 * batch : batch;
            shrink(database);
        }
    }
    return status;
}

/* One transaction where there is room for its log. Otherwise the images go first, a few at a time,
 * so that a process that is killed then leaves a collection with fewer images. */
static enum ica_status remove_collection(const struct ica_database *database, const char *id,
                                         struct ica_error *err)
{
    enum ica_status status = ica_collection_delete(database, id, err);
    bool is_full = status == ICA_EFULL;
    if (is_full) {
        (void)ica_reserve_release(database->path, ICA_RESERVE_BYTES);
        status = delete_images(database, id, err);
        status = status ? status : ica_collection_delete(database, id, err);
    }
    if (!status) {
        /* The collection is gone even if the disk has no room for this. */
        (void)sqlite3_exec(database->handle, ICA_SQLITE_PURGE_WORDS, NULL, NULL, NULL);
        shrink(database);
    }
    if (is_full) {
        truncate_wal(database);
        ica_reserve_fill(database->path);
    }
    return status;
}

/* ---- Opening ---- */

enum ica_status ica_sqlite_collection_store_open(struct ica_collection_store **out,
                                                 const char *path, struct ica_error *err)
{
    struct ica_sql_pool *pool;
    *out = NULL;
    enum ica_status status = ica_sqlite_pool_open(&pool, path, err);
    if (!status && !ica_sqlite_pool_is_read_only(pool)) {
        ica_reserve_fill(path);
    }
    status = status ? status : ica_sql_collection_store_open(out, pool, remove_collection, err);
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
