/* SPDX-License-Identifier: Apache-2.0 */
/* Claims, clears and publishes the target database of a migration. Until it is complete, its table
 * `collections` has another name, so that no other process can use it. */
#include "adapters/stores/sql/migration/target.h"

#include "adapters/stores/sql/blob_tables.h"
#include "support/sql/rows.h"

#define HIDDEN ICA_MIGRATING_COLLECTIONS

/* Rows were inserted with their ids, which PostgreSQL's sequences do not notice. */
#define ADVANCE_SEQUENCE(table)                                                                    \
    "SELECT setval(pg_get_serial_sequence('" table "', 'id'), max(id)) FROM " table ";"

static enum ica_status holds(const struct ica_database *database, const char *sql, bool *out,
                             struct ica_error *err)
{
    int64_t answer = 0;
    enum ica_status status = ica_sql_number(database, ICA_PLAIN_SQL(sql), &answer, err);
    *out = answer != 0;
    return status;
}

static enum ica_status is_claimed(const struct ica_database *database, bool *out,
                                  struct ica_error *err)
{
    return holds(database,
                 ica_database_choose(database,
                                     "SELECT 1 FROM sqlite_master WHERE name = '" HIDDEN "'",
                                     "SELECT to_regclass('" HIDDEN "') IS NOT NULL"),
                 out, err);
}

enum ica_status ica_migration_check_finished(const struct ica_database *database,
                                             struct ica_error *err)
{
    bool is_unfinished = false;
    enum ica_status status = is_claimed(database, &is_unfinished, err);
    return status || !is_unfinished
               ? status
               : ica_error_set(err, ICA_ECORRUPT,
                               "The migration to %.200s has not finished. If it was interrupted, "
                               "run `image-cluster-ai collections migrate` again.",
                               database->path);
}

static enum ica_status require_empty(const struct ica_database *database, const char *sql,
                                     struct ica_error *err)
{
    bool has_rows = false;
    enum ica_status status = holds(database, sql, &has_rows, err);
    return status || !has_rows ? status
                               : ica_error_set(err, ICA_EINVALID,
                                               "%.200s already has collections. The target of a "
                                               "migration must be empty.",
                                               database->path);
}

enum ica_status ica_migration_check_target(const struct ica_database *database,
                                           struct ica_error *err)
{
    bool is_unfinished = false;
    enum ica_status status = is_claimed(database, &is_unfinished, err);
    return status || is_unfinished
               ? status
               : require_empty(database, "SELECT 1 FROM collections LIMIT 1", err);
}

enum ica_status ica_migration_target_claim(const struct ica_database *database, bool *is_resumed,
                                           struct ica_error *err)
{
    enum ica_status status = is_claimed(database, is_resumed, err);
    if (status || *is_resumed) {
        return status;
    }
    /* The rename keeps other writers out, so the check holds until the commit. */
    status = ica_database_run(database, "ALTER TABLE collections RENAME TO " HIDDEN, err);
    status = status ? status : require_empty(database, "SELECT 1 FROM " HIDDEN " LIMIT 1", err);
    return status ? status : ica_migration_target_clear(database, err);
}

enum ica_status ica_migration_target_clear(const struct ica_database *database,
                                           struct ica_error *err)
{
    return ica_database_run(database, "DELETE FROM " HIDDEN "; DELETE FROM models", err);
}

enum ica_status ica_migration_target_publish(const struct ica_database *database,
                                             struct ica_error *err)
{
    static const char postgres_sql[] = ADVANCE_SEQUENCE("images") ADVANCE_SEQUENCE("models")
        ADVANCE_SEQUENCE("vectors") ADVANCE_SEQUENCE("derived_results")
        /* Indexes of an earlier collection with the same id are obsolete. */
        "UPDATE vector_indexes SET collection = NULL;"
        "ANALYZE collections, images, vectors, looks, assignments, groups";
    enum ica_status status =
        ica_database_run(database, "ALTER TABLE " HIDDEN " RENAME TO collections", err);
    /* Without the blob tables, clean-up would mistake previews from a bucket for unused files. */
    status = status ? status : ica_sql_create_blob_tables(database, err);
    return status || ica_database_dialect(database) != ICA_SQL_POSTGRES
               ? status
               : ica_database_run(database, postgres_sql, err);
}
