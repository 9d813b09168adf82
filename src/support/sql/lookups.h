/* SPDX-License-Identifier: Apache-2.0 */
/* Index lookups in a fixed order, whatever the planner estimates.
 *
 * PostgreSQL has no statistics for rows that were written a moment ago. It then expects one row
 * where there are 100,000, and may join them in quadratic time. */
#ifndef ICA_SUPPORT_SQL_LOOKUPS_H
#define ICA_SUPPORT_SQL_LOOKUPS_H

#include "support/sql/rows.h"

/* For each row of the tables to the left, look up the rows of `table` that meet `condition`.
 * `dialect` is SQLITE or POSTGRES. */
#define ICA_SQL_JOIN(dialect, table, alias, condition)                                             \
    ICA_SQL_JOIN_##dialect(table, alias, condition)
#define ICA_SQL_LEFT_JOIN(dialect, table, alias, condition)                                        \
    " LEFT" ICA_SQL_LOOKUP_##dialect(table, alias, condition)

#define ICA_SQL_JOIN_SQLITE(table, alias, condition)                                               \
    " CROSS" ICA_SQL_LOOKUP_SQLITE(table, alias, condition)
#define ICA_SQL_JOIN_POSTGRES                          ICA_SQL_LOOKUP_POSTGRES
#define ICA_SQL_LOOKUP_SQLITE(table, alias, condition) " JOIN " table " " alias " ON " condition
/* OFFSET 0 keeps the planner from merging the subquery into the join. */
#define ICA_SQL_LOOKUP_POSTGRES(table, alias, condition)                                           \
    " JOIN LATERAL (SELECT * FROM " table " " alias " WHERE " condition " OFFSET 0) " alias        \
    " ON true"

/* The text of the macro `query(dialect)` for the database. */
#define ICA_SQL_FOR(database, query) ica_database_choose(database, query(SQLITE), query(POSTGRES))

/* A SELECT that is run for each of many numbers. PostgreSQL gets many of them in one round trip. */
struct ica_lookup {
    const struct ica_database *database;
    struct ica_statement *statement; /* for binding further parameters; to be freed by the caller */
    int parameter;                   /* index of the parameter that takes the numbers */
};

/* As ica_sql_prepare(). */
enum ica_status ica_lookup_prepare(const struct ica_database *database, const struct ica_sql *sql,
                                   int parameter, struct ica_lookup *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Visit the rows of each number, in the order of the numbers. */
enum ica_status ica_lookup_visit(const struct ica_lookup *lookup, const int64_t numbers[], size_t n,
                                 ica_visit_row *visit, void *context,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* ica_lookup_prepare() and ica_lookup_visit() in one call. */
enum ica_status ica_lookup_run(const struct ica_database *database, const struct ica_sql *sql,
                               int parameter, const int64_t numbers[], size_t n,
                               ica_visit_row *visit, void *context,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
