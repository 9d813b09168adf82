/* SPDX-License-Identifier: Apache-2.0 */
/* The tables that record an external blob store's id and the previews in it. In SQLite they are
 * created only when needed. */
#include "adapters/stores/sql/blob_tables.h"

#include <stdio.h>

#include "support/sql/statement.h"

/* For SQLite only; PostgreSQL's schema already includes these. */
static const char sqlite_tables[] =
    "CREATE TABLE IF NOT EXISTS blob_store (only_row INTEGER PRIMARY KEY, id TEXT NOT NULL);"
    "CREATE INDEX IF NOT EXISTS previews_by_blob ON previews (jpeg) WHERE " ICA_SQL_PREVIEW_IS_BLOB;

/* Step to the first row of a query with at most one parameter. The caller frees `*out`. */
static enum ica_status query(const struct ica_database *database, const char *sql,
                             const char *bytes, struct ica_statement **out, bool *has_row,
                             struct ica_error *err)
{
    enum ica_status status = ica_database_prepare(database, sql, out, err);
    if (!status && bytes) {
        ica_bind_bytes(*out, 1, bytes);
    }
    return status ? status : ica_database_step(database, *out, has_row, err);
}

static enum ica_status has_tables(const struct ica_database *database, bool *out,
                                  struct ica_error *err)
{
    struct ica_statement *select = NULL;
    *out = ica_database_dialect(database) == ICA_SQL_POSTGRES;
    enum ica_status status =
        *out ? ICA_OK
             : query(database, "SELECT 1 FROM sqlite_master WHERE name = 'blob_store'", NULL,
                     &select, out, err);
    ica_statement_free(select);
    return status;
}

enum ica_status ica_sql_create_blob_tables(const struct ica_database *database,
                                           struct ica_error *err)
{
    return ica_database_dialect(database) == ICA_SQL_SQLITE
               ? ica_database_run(database, sqlite_tables, err)
               : ICA_OK;
}

enum ica_status ica_sql_blob_store_id(const struct ica_database *database,
                                      char id[ICA_RANDOM_ID_SIZE], struct ica_error *err)
{
    struct ica_statement *select = NULL;
    bool exists = false;
    enum ica_status status = has_tables(database, &exists, err);
    if (!status && exists) {
        status = query(database, "SELECT id FROM blob_store", NULL, &select, &exists, err);
    }
    (void)snprintf(id, ICA_RANDOM_ID_SIZE, "%s",
                   !status && exists ? ica_column_string(select, 0) : "");
    ica_statement_free(select);
    return status;
}

static enum ica_status record(const struct ica_database *database, const char *id,
                              struct ica_error *err)
{
    static const char sql[] =
        "INSERT INTO blob_store (only_row, id) SELECT 1, ?1 WHERE NOT EXISTS"
        "  (SELECT 1 FROM images JOIN collections ON collection = collections.id"
        "   WHERE folder IS NULL)"
        " AND NOT EXISTS (SELECT 1 FROM previews WHERE " ICA_SQL_PREVIEW_IS_BLOB ")"
        " ON CONFLICT DO NOTHING";
    struct ica_statement *insert = NULL;
    enum ica_status status = ica_sql_create_blob_tables(database, err);
    status = status ? status : ica_database_prepare(database, sql, &insert, err);
    if (!status) {
        ica_bind_text(insert, 1, id);
        status = ica_database_execute(database, insert, err);
    }
    ica_statement_free(insert);
    return status;
}

enum ica_status ica_sql_record_blob_store(const struct ica_database *database, const char *id,
                                          struct ica_error *err)
{
    enum ica_status status = ica_database_begin(database, err);
    return status ? status : ica_database_end(database, record(database, id, err), err);
}

enum ica_status ica_sql_is_preview(const struct ica_database *database, const char *sha256,
                                   bool *is_preview, struct ica_error *err)
{
    struct ica_statement *select = NULL;
    bool exists = false;
    *is_preview = false;
    enum ica_status status = has_tables(database, &exists, err);
    if (!status && exists) {
        status =
            query(database,
                  "SELECT 1 FROM previews WHERE " ICA_SQL_PREVIEW_IS_BLOB " AND jpeg = ?1 LIMIT 1",
                  sha256, &select, is_preview, err);
    }
    ica_statement_free(select);
    return status;
}
