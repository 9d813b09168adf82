/* SPDX-License-Identifier: Apache-2.0 */
/* Runs a SQL statement in one call: prepares it, binds parameters, visits its rows and frees it. */
#include "support/sql/rows.h"

#include <string.h>

enum ica_status ica_sql_prepare(const struct ica_database *database, const struct ica_sql *sql,
                                struct ica_statement **out, struct ica_error *err)
{
    enum ica_status status = ica_database_prepare(database, sql->text, out, err);
    if (!status) {
        ica_bind_values(*out, 1, sql->values, ICA_MAX_SQL_VALUES);
    }
    return status;
}

enum ica_status ica_rows_visit(const struct ica_database *database, struct ica_statement *statement,
                               ica_visit_row *visit, void *context, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (bool row = true; row && !status;) {
        status = ica_database_step(database, statement, &row, err);
        if (!status && row && visit) {
            status = visit(context, statement, err);
        }
    }
    ica_statement_reset(statement);
    return status;
}

enum ica_status ica_sql_run(const struct ica_database *database, const struct ica_sql *sql,
                            ica_visit_row *visit, void *context, struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_sql_prepare(database, sql, &statement, err);
    status = status ? status : ica_rows_visit(database, statement, visit, context, err);
    ica_statement_free(statement);
    return status;
}

enum ica_status ica_sql_execute(const struct ica_database *database, const struct ica_sql *sql,
                                struct ica_error *err)
{
    return ica_sql_run(database, sql, NULL, NULL, err);
}

enum ica_status ica_sql_stream(const struct ica_database *database, const struct ica_sql *sql,
                               ica_visit_row *visit, void *context, struct ica_error *err)
{
    struct ica_cursor rows = ica_cursor_stream(database, sql, err);
    while (ica_cursor_next(&rows)) {
        rows.status = visit(context, rows.row, err);
    }
    return ica_cursor_close(&rows);
}

enum ica_status ica_sql_numbers(const struct ica_database *database, const struct ica_sql *sql,
                                int64_t out[], int n, struct ica_error *err)
{
    memset(out, 0, (size_t)n * sizeof *out);
    struct ica_cursor rows = ica_cursor_open(database, sql, err);
    while (ica_cursor_next(&rows)) {
        for (int i = 0; i < n; i++) {
            out[i] = ica_column_int64(rows.row, i);
        }
    }
    return ica_cursor_close(&rows);
}

enum ica_status ica_sql_number(const struct ica_database *database, const struct ica_sql *sql,
                               int64_t *out, struct ica_error *err)
{
    return ica_sql_numbers(database, sql, out, 1, err);
}

enum ica_status ica_sql_text(const struct ica_database *database, const struct ica_sql *sql,
                             char *out, size_t size, struct ica_error *err)
{
    out[0] = 0;
    struct ica_cursor rows = ica_cursor_open(database, sql, err);
    while (ica_cursor_next(&rows)) {
        ica_row_copy_text(rows.row, 0, out, size);
    }
    return ica_cursor_close(&rows);
}

struct ica_cursor ica_cursor_open(const struct ica_database *database, const struct ica_sql *sql,
                                  struct ica_error *err)
{
    struct ica_cursor cursor = {.database = database, .err = err};
    cursor.status = ica_sql_prepare(database, sql, &cursor.row, err);
    return cursor;
}

struct ica_cursor ica_cursor_stream(const struct ica_database *database, const struct ica_sql *sql,
                                    struct ica_error *err)
{
    struct ica_cursor cursor = ica_cursor_open(database, sql, err);
    if (!cursor.status) {
        ica_statement_stream(cursor.row);
    }
    return cursor;
}

bool ica_cursor_next(struct ica_cursor *cursor)
{
    bool has_row = false;
    if (!cursor->status) {
        cursor->status = ica_database_step(cursor->database, cursor->row, &has_row, cursor->err);
    }
    return has_row;
}

void ica_cursor_enqueue(struct ica_cursor *cursor, int first, const struct ica_value values[],
                        size_t n)
{
    if (!cursor->status) {
        ica_bind_values(cursor->row, first, values, n);
        cursor->status = ica_database_enqueue(cursor->database, cursor->row, cursor->err);
    }
}

enum ica_status ica_cursor_close(struct ica_cursor *cursor)
{
    ica_statement_free(cursor->row);
    if (cursor->give_back) {
        cursor->give_back(cursor->pool, cursor->database);
    }
    return cursor->status;
}

const char *ica_row_text(struct ica_statement *row, int column)
{
    const char *text = ica_column_string(row, column);
    return text ? text : "";
}

void ica_row_copy_text(struct ica_statement *row, int column, char *out, size_t size)
{
    const char *text = ica_row_text(row, column);
    size_t length = strnlen(text, size - 1);
    memcpy(out, text, length);
    out[length] = 0;
}
