/* SPDX-License-Identifier: Apache-2.0 */
/* Running a statement in one call: prepared, bound, stepped through and finalised. */
#ifndef ICA_SUPPORT_SQL_ROWS_H
#define ICA_SUPPORT_SQL_ROWS_H

#include <stdint.h>

#include "support/sql/statement.h"

#define ICA_SQL_NUMBERS 3

/* SQLite has no OFFSET without a LIMIT, and PostgreSQL no negative LIMIT. */
#define ICA_SQL_NO_LIMIT " LIMIT 9223372036854775807"

/* A statement about one collection, which is bound to ?1. `numbers` are bound from ?2 on, if
 * used. */
struct ica_sql {
    const char *text;
    const char *collection;
    int64_t numbers[ICA_SQL_NUMBERS];
};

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

/* Like ica_sql_run(), for a result of any size: see ica_statement_stream(). */
enum ica_status ica_sql_stream(const struct ica_database *database, const struct ica_sql *sql,
                               ica_visit_row *visit, void *context,
                               struct ica_error *err) ICA_MUST_CHECK;

/* The first column of the last row; 0 for NULL or without a row. */
enum ica_status ica_sql_number(const struct ica_database *database, const struct ica_sql *sql,
                               int64_t *out, struct ica_error *err) ICA_MUST_CHECK;

/* A column as text; "" for NULL. */
const char *ica_row_text(struct ica_statement *row, int column);

/* Copy a text column, truncated to `size` bytes including the final 0. */
void ica_row_copy_text(struct ica_statement *row, int column, char *out, size_t size);

#endif
