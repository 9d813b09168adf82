/* SPDX-License-Identifier: Apache-2.0 */
/* A SQL statement: its parameters (from 1), its rows and their columns (from 0). */
#ifndef ICA_SUPPORT_SQL_STATEMENT_H
#define ICA_SUPPORT_SQL_STATEMENT_H

#include <stddef.h>

#include "support/sql/database.h"

/* ---- Statements (statement.c) ---- */

struct ica_statement;

/* Compile one statement, to be freed by the caller; `*out` is NULL on failure. `sql` is copied.
 * Its parameter numbers may have gaps. */
enum ica_status ica_database_prepare(const struct ica_database *database, const char *sql,
                                     struct ica_statement **out,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Step to the next row; `*row` is false at the end. Other statements may run on the connection
 * between two steps. */
enum ica_status ica_database_step(const struct ica_database *database,
                                  struct ica_statement *statement, bool *row,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Run a statement that returns no rows, and reset it. */
enum ica_status ica_database_execute(const struct ica_database *database,
                                     struct ica_statement *statement,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_database_execute(), for bulk writes within a transaction. The driver need not wait for
 * the result, so a later statement or the commit may report the failure, and the number of changes
 * is unknown. */
enum ica_status ica_database_enqueue(const struct ica_database *database,
                                     struct ica_statement *statement,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Before the first step of a SELECT whose result may be too large for memory: fetch it in pieces.
 * Needs a transaction. */
void ica_statement_stream(struct ica_statement *statement);

/* Make it ready to run again. Parameters keep their values. */
void ica_statement_reset(struct ica_statement *statement);

/* Accepts NULL. */
void ica_statement_free(struct ica_statement *statement);

/* ---- Parameters ----
 * Unbound ones are NULL, as is a NULL text or blob. Binding one that the statement lacks does
 * nothing. Texts and blobs are borrowed until the statement has run; a failure shows there. */

void ica_bind_int(struct ica_statement *statement, int parameter, int64_t value);
void ica_bind_bool(struct ica_statement *statement, int parameter, bool value);
void ica_bind_double(struct ica_statement *statement, int parameter, double value);
void ica_bind_text(struct ica_statement *statement, int parameter, const char *text);
void ica_bind_blob(struct ica_statement *statement, int parameter, const void *bytes, size_t size);

/* A C string as a blob: paths need not be UTF-8. */
void ica_bind_bytes(struct ica_statement *statement, int parameter, const char *text);

/* A parameter's value, for lists of them. All zero: the parameter is left as it is. */
struct ica_value {
    enum {
        ICA_VALUE_NONE,
        ICA_VALUE_INT,
        ICA_VALUE_BOOL,
        ICA_VALUE_DOUBLE,
        ICA_VALUE_TEXT,
        ICA_VALUE_BYTES,
        ICA_VALUE_BLOB
    } type;
    union {
        int64_t integer;
        double real;
        const void *bytes;
    };
    size_t size;
};

#define ICA_AS_INT(value)    ((struct ica_value){ICA_VALUE_INT, .integer = (int64_t)(value)})
#define ICA_AS_BOOL(value)   ((struct ica_value){ICA_VALUE_BOOL, .integer = (bool)(value)})
#define ICA_AS_DOUBLE(value) ((struct ica_value){ICA_VALUE_DOUBLE, .real = (value)})
#define ICA_AS_TEXT(text)    ((struct ica_value){ICA_VALUE_TEXT, .bytes = (text)})
#define ICA_AS_BYTES(text)   ((struct ica_value){ICA_VALUE_BYTES, .bytes = (text)})
/* Never NULL: no bytes make an empty blob. */
#define ICA_AS_BLOB(data, n) ((struct ica_value){ICA_VALUE_BLOB, .bytes = (data), .size = (n)})

/* Bind the values to consecutive parameters, beginning with `first`. */
void ica_bind_values(struct ica_statement *statement, int first, const struct ica_value values[],
                     size_t n);

#define ICA_BIND(statement, first, ...)                                                            \
    ica_bind_values(statement, first, (struct ica_value[]){__VA_ARGS__},                           \
                    sizeof(struct ica_value[]){__VA_ARGS__} / sizeof(struct ica_value))

/* Set all parameters to NULL. */
void ica_bind_clear(struct ica_statement *statement);

/* ---- Columns of the current row ----
 * NULL reads as 0 or NULL, and booleans as 0 or 1. Pointers are valid until the next step. */

int ica_column_count(struct ica_statement *row);
bool ica_column_is_null(struct ica_statement *row, int column);
int64_t ica_column_int64(struct ica_statement *row, int column);
int ica_column_int(struct ica_statement *row, int column);
double ica_column_double(struct ica_statement *row, int column);

/* A text or blob with a terminating 0. */
const char *ica_column_string(struct ica_statement *row, int column);

/* A text or blob, possibly unaligned, and its size in bytes. An empty one may be NULL. */
const void *ica_column_blob(struct ica_statement *row, int column);
size_t ica_column_size(struct ica_statement *row, int column);

/* Copy a blob; false unless it has exactly `size` bytes. */
bool ica_column_copy(struct ica_statement *row, int column, void *out, size_t size);

/* Copy a blob as a C string of at most `size` - 1 bytes; false if it is longer, empty or NULL. */
bool ica_column_text(struct ica_statement *row, int column, char *text, size_t size);

#endif
