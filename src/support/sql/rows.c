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
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_sql_prepare(database, sql, &statement, err);
    if (!status) {
        ica_statement_stream(statement);
        status = ica_rows_visit(database, statement, visit, context, err);
    }
    ica_statement_free(statement);
    return status;
}

struct numbers {
    int64_t *items;
    int n;
};

static enum ica_status read_numbers(void *context, struct ica_statement *row, struct ica_error *err)
{
    const struct numbers *numbers = context;
    (void)err;
    for (int i = 0; i < numbers->n; i++) {
        numbers->items[i] = ica_column_int64(row, i);
    }
    return ICA_OK;
}

enum ica_status ica_sql_numbers(const struct ica_database *database, const struct ica_sql *sql,
                                int64_t out[], int n, struct ica_error *err)
{
    memset(out, 0, (size_t)n * sizeof *out);
    return ica_sql_run(database, sql, read_numbers, &(struct numbers){out, n}, err);
}

enum ica_status ica_sql_number(const struct ica_database *database, const struct ica_sql *sql,
                               int64_t *out, struct ica_error *err)
{
    return ica_sql_numbers(database, sql, out, 1, err);
}

struct text {
    char *bytes;
    size_t size;
};

static enum ica_status read_text(void *context, struct ica_statement *row, struct ica_error *err)
{
    const struct text *text = context;
    (void)err;
    ica_row_copy_text(row, 0, text->bytes, text->size);
    return ICA_OK;
}

enum ica_status ica_sql_text(const struct ica_database *database, const struct ica_sql *sql,
                             char *out, size_t size, struct ica_error *err)
{
    out[0] = 0;
    return ica_sql_run(database, sql, read_text, &(struct text){out, size}, err);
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
