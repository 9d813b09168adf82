/* SPDX-License-Identifier: Apache-2.0 */
/* Running a statement in one call: prepared, bound, stepped through and finalised. */
#ifndef ICA_SUPPORT_SQL_ROWS_H
#define ICA_SUPPORT_SQL_ROWS_H

#include <stdint.h>

#include "support/sql/statement.h"

#define ICA_MAX_SQL_VALUES 16

/* SQLite has no OFFSET without a LIMIT, and PostgreSQL no negative LIMIT. */
#define ICA_SQL_NO_LIMIT " LIMIT 9223372036854775807"

/* A statement and its parameters, from ?1 on. */
struct ica_sql {
    const char *text;
    struct ica_value values[ICA_MAX_SQL_VALUES];
};

/* A statement as the argument of a call, with or without parameters. */
#define ICA_SQL(sql, ...)  (&(const struct ica_sql){sql, {__VA_ARGS__}})
#define ICA_PLAIN_SQL(sql) (&(const struct ica_sql){.text = (sql)})

typedef enum ica_status ica_visit_row(void *context, struct ica_statement *row,
                                      struct ica_error *err);

/* Prepare and bind; to be finalised by the caller. */
enum ica_status ica_sql_prepare(const struct ica_database *database, const struct ica_sql *sql,
                                struct ica_statement **out, struct ica_error *err) ICA_MUST_CHECK;

/* Visit all rows of a bound statement, and reset it. `visit` may be NULL. */
enum ica_status ica_rows_visit(const struct ica_database *database, struct ica_statement *statement,
                               ica_visit_row *visit, void *context,
                               struct ica_error *err) ICA_MUST_CHECK;

/* ica_sql_prepare() and ica_rows_visit() in one call. */
enum ica_status ica_sql_run(const struct ica_database *database, const struct ica_sql *sql,
                            ica_visit_row *visit, void *context,
                            struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_sql_run(), without reading any rows. */
enum ica_status ica_sql_execute(const struct ica_database *database, const struct ica_sql *sql,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_sql_run(), for a result of any size: see ica_statement_stream(). */
enum ica_status ica_sql_stream(const struct ica_database *database, const struct ica_sql *sql,
                               ica_visit_row *visit, void *context,
                               struct ica_error *err) ICA_MUST_CHECK;

/* The first column of the last row; 0 for NULL or without a row. */
enum ica_status ica_sql_number(const struct ica_database *database, const struct ica_sql *sql,
                               int64_t *out, struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_sql_number(), for the first `n` columns. */
enum ica_status ica_sql_numbers(const struct ica_database *database, const struct ica_sql *sql,
                                int64_t out[], int n, struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_sql_number(), for a text, which is truncated to `size` bytes; "" for NULL or without a
 * row. */
enum ica_status ica_sql_text(const struct ica_database *database, const struct ica_sql *sql,
                             char *out, size_t size, struct ica_error *err) ICA_MUST_CHECK;

/* A statement for a loop that reads or writes rows, and checks for failure once, at the end. */
struct ica_cursor {
    const struct ica_database *database;
    struct ica_statement *row;
    struct ica_error *err;
    enum ica_status status; /* the first failure, which the loop may set too; it ends the loop */
    /* Both are NULL unless the connection is borrowed: see ica_pool_cursor(). */
    struct ica_sql_pool *pool;
    void (*give_back)(struct ica_sql_pool *pool, const struct ica_database *database);
};

struct ica_cursor ica_cursor_open(const struct ica_database *database, const struct ica_sql *sql,
                                  struct ica_error *err);

/* For a result of any size: see ica_statement_stream(). */
struct ica_cursor ica_cursor_stream(const struct ica_database *database, const struct ica_sql *sql,
                                    struct ica_error *err);

/* Step to the next row. False at the end and after a failure. */
bool ica_cursor_next(struct ica_cursor *cursor);

/* ica_bind_values() and ica_database_enqueue(), unless the cursor has failed. */
void ica_cursor_enqueue(struct ica_cursor *cursor, int first, const struct ica_value values[],
                        size_t n);

#define ICA_ENQUEUE(cursor, first, ...)                                                            \
    ica_cursor_enqueue(cursor, first, (struct ica_value[]){__VA_ARGS__},                           \
                       sizeof(struct ica_value[]){__VA_ARGS__} / sizeof(struct ica_value))

/* Every cursor must be closed. Returns its status. */
enum ica_status ica_cursor_close(struct ica_cursor *cursor) ICA_MUST_CHECK;

/* A column as text; "" for NULL. */
const char *ica_row_text(struct ica_statement *row, int column);

/* Copy a text column, truncated to `size` bytes including the final 0. */
void ica_row_copy_text(struct ica_statement *row, int column, char *out, size_t size);

#endif
