/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sqlite/rows.h"

#include <string.h>

enum ica_status ica_sql_prepare(const struct ica_database *database, const struct ica_sql *sql,
                                sqlite3_stmt **out, struct ica_error *err)
{
    enum ica_status status = ica_database_prepare(database, sql->text, out, err);
    if (status) {
        return status;
    }
    (void)sqlite3_bind_text(*out, 1, sql->collection, -1, SQLITE_STATIC);
    for (int i = 0; i < ICA_SQL_NUMBERS && i + 2 <= sqlite3_bind_parameter_count(*out); i++) {
        (void)sqlite3_bind_int64(*out, i + 2, sql->numbers[i]);
    }
    return ICA_OK;
}

enum ica_status ica_rows_visit(const struct ica_database *database, sqlite3_stmt *statement,
                               ica_visit_row *visit, void *context, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (bool row = true; row && !status;) {
        status = ica_database_step(database, statement, &row, err);
        if (!status && row && visit) {
            status = visit(context, statement, err);
        }
    }
    (void)sqlite3_reset(statement);
    return status;
}

enum ica_status ica_sql_run(const struct ica_database *database, const struct ica_sql *sql,
                            ica_visit_row *visit, void *context, struct ica_error *err)
{
    sqlite3_stmt *statement = NULL;
    enum ica_status status = ica_sql_prepare(database, sql, &statement, err);
    status = status ? status : ica_rows_visit(database, statement, visit, context, err);
    (void)sqlite3_finalize(statement);
    return status;
}

static enum ica_status take_number(void *context, sqlite3_stmt *row, struct ica_error *err)
{
    (void)err;
    *(int64_t *)context = sqlite3_column_int64(row, 0);
    return ICA_OK;
}

enum ica_status ica_sql_number(const struct ica_database *database, const struct ica_sql *sql,
                               int64_t *out, struct ica_error *err)
{
    *out = 0;
    return ica_sql_run(database, sql, take_number, out, err);
}

const char *ica_row_text(sqlite3_stmt *row, int column)
{
    const char *text = (const char *)sqlite3_column_text(row, column);
    return text ? text : "";
}

void ica_row_copy_text(sqlite3_stmt *row, int column, char *out, size_t size)
{
    const char *text = ica_row_text(row, column);
    size_t length = strnlen(text, size - 1);
    memcpy(out, text, length);
    out[length] = 0;
}
