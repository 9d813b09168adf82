/* SPDX-License-Identifier: Apache-2.0 */
/* The tables that record an external blob store's id and the previews in it. In SQLite they are
 * created only when needed. */
#include "adapters/stores/sql/blob_tables.h"

#include "support/sql/rows.h"

/* For SQLite only; PostgreSQL's schema already includes these. */
static const char sqlite_tables[] =
    "CREATE TABLE IF NOT EXISTS blob_store (only_row INTEGER PRIMARY KEY, id TEXT NOT NULL);"
    "CREATE INDEX IF NOT EXISTS previews_by_blob ON previews (jpeg) WHERE " ICA_SQL_PREVIEW_IS_BLOB;

static enum ica_status has_tables(const struct ica_database *database, int64_t *out,
                                  struct ica_error *err)
{
    const struct ica_sql sql = {.text = "SELECT 1 FROM sqlite_master WHERE name = 'blob_store'"};
    *out = ica_database_dialect(database) == ICA_SQL_POSTGRES;
    return *out ? ICA_OK : ica_sql_number(database, &sql, out, err);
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
    const struct ica_sql sql = {.text = "SELECT id FROM blob_store"};
    int64_t exists = 0;
    id[0] = 0;
    enum ica_status status = has_tables(database, &exists, err);
    return status || !exists ? status : ica_sql_text(database, &sql, id, ICA_RANDOM_ID_SIZE, err);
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
    enum ica_status status = ica_sql_create_blob_tables(database, err);
    return status ? status : ica_sql_execute(database, ICA_SQL(sql, ICA_AS_TEXT(id)), err);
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
    const struct ica_sql sql = {"SELECT 1 FROM previews WHERE " ICA_SQL_PREVIEW_IS_BLOB
                                " AND jpeg = ?1 LIMIT 1",
                                {ICA_AS_BYTES(sha256)}};
    int64_t exists = 0;
    enum ica_status status = has_tables(database, &exists, err);
    status = status || !exists ? status : ica_sql_number(database, &sql, &exists, err);
    *is_preview = exists != 0;
    return status;
}
