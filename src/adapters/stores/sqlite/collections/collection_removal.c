/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sqlite/collections/collection_removal.h"

#include "adapters/stores/sqlite/reserve.h"

#define MAX_BATCH   1024
#define VACUUM_STEP "PRAGMA incremental_vacuum(8)" /* pages; each one that moves is logged */

/* `sql` has the collection as ?1, and perhaps a number of rows as ?2. */
static enum ica_status delete_rows(const struct ica_database *database, const char *sql,
                                   const char *id, int limit, bool *found, struct ica_error *err)
{
    sqlite3_stmt *statement = NULL;
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    if (!status) {
        (void)sqlite3_bind_text(statement, 1, id, -1, SQLITE_STATIC);
        (void)(limit && sqlite3_bind_int(statement, 2, limit));
        status = ica_database_execute(database, statement, err);
    }
    (void)sqlite3_finalize(statement);
    *found = !status && sqlite3_changes(database->handle) > 0;
    return status;
}

static enum ica_status delete_collection(const struct ica_database *database, const char *id,
                                         struct ica_error *err)
{
    bool found = false;
    enum ica_status status =
        delete_rows(database, "DELETE FROM collections WHERE id = ?1", id, 0, &found, err);
    return status || found ? status
                           : ica_error_set(err, ICA_ENOTFOUND, "There is no collection %.16s.", id);
}

/* Move the log into the database and give its room back; readers may prevent that for a while. */
static void empty_log(const struct ica_database *database)
{
    (void)sqlite3_wal_checkpoint_v2(database->handle, NULL, SQLITE_CHECKPOINT_TRUNCATE, NULL, NULL);
}

static bool has_free_pages(const struct ica_database *database)
{
    sqlite3_stmt *statement = NULL;
    bool row = false;
    bool has = !ica_database_prepare(database,
                                     "SELECT 1 FROM pragma_freelist_count, pragma_auto_vacuum"
                                     " WHERE freelist_count > 0 AND auto_vacuum = 2",
                                     &statement, NULL) &&
               !ica_database_step(database, statement, &row, NULL) && row;
    (void)sqlite3_finalize(statement);
    return has;
}

/* Return free pages to the disk, as far as there is room to do so. */
static void shrink(const struct ica_database *database)
{
    if (ica_database_run(database, "PRAGMA incremental_vacuum", NULL) == ICA_EFULL) {
        do {
            empty_log(database);
        } while (has_free_pages(database) && !ica_database_run(database, VACUUM_STEP, NULL));
        empty_log(database);
    }
}

/* The batch grows with the room that the earlier ones have made. */
static enum ica_status delete_images(const struct ica_database *database, const char *id,
                                     struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    bool found = true;
    for (int batch = 1; !status && found;) {
        empty_log(database);
        status = delete_rows(database,
                             "DELETE FROM images WHERE id IN"
                             " (SELECT id FROM images WHERE collection = ?1 LIMIT ?2)",
                             id, batch, &found, err);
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

enum ica_status ica_collection_remove(const struct ica_database *database, const char *id,
                                      struct ica_error *err)
{
    enum ica_status status = delete_collection(database, id, err);
    bool is_full = status == ICA_EFULL;
    if (is_full) {
        (void)ica_reserve_release(database->path, ICA_RESERVE_BYTES);
        status = delete_images(database, id, err);
        status = status ? status : delete_collection(database, id, err);
    }
    if (!status) {
        shrink(database);
    }
    if (is_full) {
        empty_log(database);
        ica_reserve_fill(database->path);
    }
    return status;
}
