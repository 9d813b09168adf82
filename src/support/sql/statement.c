/* SPDX-License-Identifier: Apache-2.0 */
/* Forwards the calls on a SQL statement to its driver. Parameters count from 1, columns from 0. */
#include "support/sql/statement.h"

#include <string.h>

#include "support/sql/driver.h"

enum ica_status ica_database_prepare(const struct ica_database *database, const char *sql,
                                     struct ica_statement **out, struct ica_error *err)
{
    *out = NULL;
    return database->driver->prepare(database, sql, out, err);
}

enum ica_status ica_database_step(const struct ica_database *database,
                                  struct ica_statement *statement, bool *row, struct ica_error *err)
{
    return database->driver->step(database, statement, row, err);
}

enum ica_status ica_database_execute(const struct ica_database *database,
                                     struct ica_statement *statement, struct ica_error *err)
{
    bool row;
    enum ica_status status = ica_database_step(database, statement, &row, err);
    ica_statement_reset(statement);
    return status;
}

enum ica_status ica_database_enqueue(const struct ica_database *database,
                                     struct ica_statement *statement, struct ica_error *err)
{
    return database->driver->enqueue ? database->driver->enqueue(database, statement, err)
                                     : ica_database_execute(database, statement, err);
}

void ica_statement_stream(struct ica_statement *statement)
{
    if (statement->driver->stream) {
        statement->driver->stream(statement);
    }
}

void ica_statement_reset(struct ica_statement *statement)
{
    statement->driver->reset(statement);
}

void ica_statement_free(struct ica_statement *statement)
{
    if (statement) {
        statement->driver->destroy(statement);
    }
}

void ica_bind_int(struct ica_statement *statement, int parameter, int64_t value)
{
    statement->driver->bind_int(statement, parameter, value);
}

void ica_bind_bool(struct ica_statement *statement, int parameter, bool value)
{
    statement->driver->bind_bool(statement, parameter, value);
}

void ica_bind_double(struct ica_statement *statement, int parameter, double value)
{
    statement->driver->bind_double(statement, parameter, value);
}

void ica_bind_text(struct ica_statement *statement, int parameter, const char *text)
{
    statement->driver->bind_text(statement, parameter, text);
}

void ica_bind_blob(struct ica_statement *statement, int parameter, const void *bytes, size_t size)
{
    statement->driver->bind_blob(statement, parameter, bytes, size);
}

void ica_bind_bytes(struct ica_statement *statement, int parameter, const char *text)
{
    ica_bind_blob(statement, parameter, text, text ? strlen(text) : 0);
}

void ica_bind_values(struct ica_statement *statement, int first, const struct ica_value values[],
                     size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const struct ica_value *value = &values[i];
        int parameter = first + (int)i;
        switch (value->type) {
        case ICA_VALUE_NONE:
            break;
        case ICA_VALUE_INT:
            ica_bind_int(statement, parameter, value->integer);
            break;
        case ICA_VALUE_BOOL:
            ica_bind_bool(statement, parameter, value->integer != 0);
            break;
        case ICA_VALUE_DOUBLE:
            ica_bind_double(statement, parameter, value->real);
            break;
        case ICA_VALUE_TEXT:
            ica_bind_text(statement, parameter, value->bytes);
            break;
        case ICA_VALUE_BYTES:
            ica_bind_bytes(statement, parameter, value->bytes);
            break;
        case ICA_VALUE_BLOB:
            ica_bind_blob(statement, parameter, value->size ? value->bytes : "", value->size);
            break;
        }
    }
}

void ica_bind_clear(struct ica_statement *statement)
{
    statement->driver->bind_clear(statement);
}

int ica_column_count(struct ica_statement *row)
{
    return row->driver->column_count(row);
}

bool ica_column_is_null(struct ica_statement *row, int column)
{
    return row->driver->column_is_null(row, column);
}

int64_t ica_column_int64(struct ica_statement *row, int column)
{
    return row->driver->column_int64(row, column);
}

int ica_column_int(struct ica_statement *row, int column)
{
    return (int)ica_column_int64(row, column);
}

double ica_column_double(struct ica_statement *row, int column)
{
    return row->driver->column_double(row, column);
}

const char *ica_column_string(struct ica_statement *row, int column)
{
    return row->driver->column_string(row, column);
}

const void *ica_column_blob(struct ica_statement *row, int column)
{
    return row->driver->column_blob(row, column);
}

size_t ica_column_size(struct ica_statement *row, int column)
{
    return row->driver->column_size(row, column);
}

bool ica_column_copy(struct ica_statement *row, int column, void *out, size_t size)
{
    const void *bytes = ica_column_blob(row, column);
    if (ica_column_size(row, column) != size) {
        return false;
    }
    if (size) {
        memcpy(out, bytes, size);
    }
    return true;
}

bool ica_column_text(struct ica_statement *row, int column, char *text, size_t size)
{
    const void *bytes = ica_column_blob(row, column);
    size_t length = ica_column_size(row, column);
    if (!bytes || length == 0 || length >= size || memchr(bytes, 0, length)) {
        return false;
    }
    memcpy(text, bytes, length);
    text[length] = 0;
    return true;
}
