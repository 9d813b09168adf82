/* SPDX-License-Identifier: Apache-2.0 */
/* What a driver implements. The contracts are those of database.h and statement.h. */
#ifndef ICA_SUPPORT_SQL_DRIVER_H
#define ICA_SUPPORT_SQL_DRIVER_H

#include "support/sql/statement.h"

/* The first member of a driver's statement. */
struct ica_statement {
    const struct ica_sql_driver *driver;
};

struct ica_sql_driver {
    enum ica_sql_dialect dialect;

    enum ica_status (*run)(const struct ica_database *database, const char *sql,
                           struct ica_error *err);
    enum ica_status (*begin)(const struct ica_database *database, struct ica_error *err);
    enum ica_status (*end)(const struct ica_database *database, enum ica_status status,
                           struct ica_error *err);
    bool (*in_transaction)(const struct ica_database *database);
    int64_t (*changes)(const struct ica_database *database);
    enum ica_sql_failure (*failure)(const struct ica_database *database);
    void (*set_lock_timeout)(const struct ica_database *database, int milliseconds);

    enum ica_status (*prepare)(const struct ica_database *database, const char *sql,
                               struct ica_statement **out, struct ica_error *err);
    enum ica_status (*step)(const struct ica_database *database, struct ica_statement *statement,
                            bool *row, struct ica_error *err);
    /* NULL: the statement is executed at once. */
    enum ica_status (*enqueue)(const struct ica_database *database, struct ica_statement *statement,
                               struct ica_error *err);
    void (*stream)(struct ica_statement *statement); /* NULL: every result is streamed */
    void (*reset)(struct ica_statement *statement);
    void (*destroy)(struct ica_statement *statement);

    void (*bind_int)(struct ica_statement *statement, int parameter, int64_t value);
    void (*bind_bool)(struct ica_statement *statement, int parameter, bool value);
    void (*bind_double)(struct ica_statement *statement, int parameter, double value);
    void (*bind_text)(struct ica_statement *statement, int parameter, const char *text);
    void (*bind_blob)(struct ica_statement *statement, int parameter, const void *bytes,
                      size_t size);
    void (*bind_clear)(struct ica_statement *statement);

    int (*column_count)(struct ica_statement *row);
    bool (*column_is_null)(struct ica_statement *row, int column);
    int64_t (*column_int64)(struct ica_statement *row, int column);
    double (*column_double)(struct ica_statement *row, int column);
    const char *(*column_string)(struct ica_statement *row, int column);
    const void *(*column_blob)(struct ica_statement *row, int column);
    size_t (*column_size)(struct ica_statement *row, int column);
};

#endif
