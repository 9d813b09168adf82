/* SPDX-License-Identifier: Apache-2.0 */
/* The SQL driver for SQLite: connections, transactions, statements and error mapping. */
#include "adapters/stores/sqlite/driver.h"

#include <errno.h>
#include <stdlib.h>

#include "support/sql/driver.h"

struct statement {
    struct ica_statement base;
    sqlite3_stmt *handle;
};

/* SQLite reports a full disk as an I/O error when the WAL index has to grow, or a quota is hit. */
static int error_code(sqlite3 *handle)
{
    int code = sqlite3_errcode(handle);
    int cause = sqlite3_system_errno(handle);
    bool is_full =
        sqlite3_extended_errcode(handle) == SQLITE_IOERR_SHMSIZE ||
        ((code == SQLITE_IOERR || code == SQLITE_CANTOPEN) && (cause == ENOSPC || cause == EDQUOT));
    return is_full ? SQLITE_FULL : code;
}

enum ica_status ica_database_error(const struct ica_database *database, struct ica_error *err)
{
    const char *text = sqlite3_errmsg(database->handle);
    const char *what = database->schema->what;
    const char *option = database->schema->option;
    switch (error_code(database->handle)) {
    case SQLITE_NOMEM:
        return ica_error_nomem(err, what);
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
        return ica_error_set(err, ICA_EBUSY,
                             "Another process is writing to the %s: wait until it has finished, or "
                             "choose another file with %s.",
                             what, option);
    case SQLITE_CORRUPT:
    case SQLITE_NOTADB:
        return ica_error_set(
            err, ICA_ECORRUPT,
            "The %s %.200s is damaged or is not a valid %s (%.80s): choose another file with %s.",
            what, database->path, what, text, option);
    case SQLITE_CANTOPEN:
    case SQLITE_PERM:
    case SQLITE_AUTH:
        return ica_error_set(
            err, ICA_EDENIED,
            "Cannot open the %s %.200s for writing (%.80s): choose another file with %s.", what,
            database->path, text, option);
    case SQLITE_READONLY:
        return ica_database_refuse_write(database, err);
    case SQLITE_FULL:
        return ica_error_set(
            err, ICA_EFULL,
            "No space left for the %s %.200s: free some space, or choose another location with %s.",
            what, database->path, option);
    default:
        return ica_error_set(err, ICA_EIO, "The %s %.200s: %.200s.", what, database->path, text);
    }
}

enum ica_status ica_database_refuse_write(const struct ica_database *database,
                                          struct ica_error *err)
{
    return ica_error_set(
        err, ICA_EDENIED,
        "The %s %.200s is read-only: change its permissions, or choose another file with %s.",
        database->schema->what, database->path, database->schema->option);
}

/* ---- Connections ---- */

int ica_sqlite_connect(struct ica_database *database, const char *name, int flags, const char *vfs)
{
    sqlite3 *handle = NULL;
    int code = sqlite3_open_v2(name, &handle, flags | SQLITE_OPEN_NOMUTEX, vfs);
    database->handle = handle;
    return code;
}

static enum ica_status run(const struct ica_database *database, const char *sql,
                           struct ica_error *err)
{
    return sqlite3_exec(database->handle, sql, NULL, NULL, NULL) == SQLITE_OK
               ? ICA_OK
               : ica_database_error(database, err);
}

static bool in_transaction(const struct ica_database *database)
{
    return !sqlite3_get_autocommit(database->handle);
}

static enum ica_status end(const struct ica_database *database, enum ica_status status,
                           struct ica_error *err)
{
    if (!status) {
        status = run(database, "COMMIT", err);
    }
    if (status && in_transaction(database)) {
        (void)sqlite3_exec(database->handle, "ROLLBACK", NULL, NULL, NULL);
    }
    return status;
}

static enum ica_status begin(const struct ica_database *database, struct ica_error *err)
{
    if (database->is_read_only) { /* views may stand in for tables, and SQLite would blame those */
        return ica_database_refuse_write(database, err);
    }
    enum ica_status status = run(database, "BEGIN IMMEDIATE", err);
    if (status || !database->schema->check_write) {
        return status;
    }
    status = database->schema->check_write(database, err);
    return status ? end(database, status, err) : ICA_OK;
}

static int64_t changes(const struct ica_database *database)
{
    return sqlite3_changes(database->handle);
}

static enum ica_sql_failure failure(const struct ica_database *database)
{
    switch (sqlite3_errcode(database->handle)) {
    case SQLITE_CONSTRAINT:
        return ICA_SQL_FAILURE_CONSTRAINT;
    case SQLITE_ERROR: /* SQLite has no finer code for a missing table or column */
        return ICA_SQL_FAILURE_NO_TABLE;
    default:
        return ICA_SQL_FAILURE_OTHER;
    }
}

static void set_lock_timeout(const struct ica_database *database, int milliseconds)
{
    (void)sqlite3_busy_timeout(database->handle, milliseconds ? milliseconds : ICA_BUSY_TIMEOUT_MS);
}

/* ---- Statements ---- */

static sqlite3_stmt *handle_of(struct ica_statement *statement)
{
    return ((struct statement *)statement)->handle;
}

static enum ica_status prepare(const struct ica_database *database, const char *sql,
                               struct ica_statement **out, struct ica_error *err)
{
    struct statement *statement = calloc(1, sizeof *statement);
    if (!statement) {
        return ica_error_nomem(err, database->schema->what);
    }
    if (sqlite3_prepare_v2(database->handle, sql, -1, &statement->handle, NULL) != SQLITE_OK) {
        free(statement);
        return ica_database_error(database, err);
    }
    statement->base.driver = &ica_sqlite_driver;
    *out = &statement->base;
    return ICA_OK;
}

static enum ica_status step(const struct ica_database *database, struct ica_statement *statement,
                            bool *row, struct ica_error *err)
{
    int code = sqlite3_step(handle_of(statement));
    *row = code == SQLITE_ROW;
    return code == SQLITE_ROW || code == SQLITE_DONE ? ICA_OK : ica_database_error(database, err);
}

static void reset(struct ica_statement *statement)
{
    (void)sqlite3_reset(handle_of(statement));
}

static void destroy(struct ica_statement *statement)
{
    (void)sqlite3_finalize(handle_of(statement));
    free(statement);
}

static void bind_int(struct ica_statement *statement, int parameter, int64_t value)
{
    (void)sqlite3_bind_int64(handle_of(statement), parameter, value);
}

static void bind_bool(struct ica_statement *statement, int parameter, bool value)
{
    bind_int(statement, parameter, value);
}

static void bind_double(struct ica_statement *statement, int parameter, double value)
{
    (void)sqlite3_bind_double(handle_of(statement), parameter, value);
}

static void bind_text(struct ica_statement *statement, int parameter, const char *text)
{
    (void)sqlite3_bind_text(handle_of(statement), parameter, text, -1, SQLITE_STATIC);
}

static void bind_blob(struct ica_statement *statement, int parameter, const void *bytes,
                      size_t size)
{
    (void)sqlite3_bind_blob64(handle_of(statement), parameter, bytes, size, SQLITE_STATIC);
}

static void bind_clear(struct ica_statement *statement)
{
    (void)sqlite3_clear_bindings(handle_of(statement));
}

static int column_count(struct ica_statement *row)
{
    return sqlite3_column_count(handle_of(row));
}

static bool column_is_null(struct ica_statement *row, int column)
{
    return sqlite3_column_type(handle_of(row), column) == SQLITE_NULL;
}

static int64_t column_int64(struct ica_statement *row, int column)
{
    return sqlite3_column_int64(handle_of(row), column);
}

static double column_double(struct ica_statement *row, int column)
{
    return sqlite3_column_double(handle_of(row), column);
}

static const char *column_string(struct ica_statement *row, int column)
{
    return (const char *)sqlite3_column_text(handle_of(row), column);
}

static const void *column_blob(struct ica_statement *row, int column)
{
    return sqlite3_column_blob(handle_of(row), column);
}

static size_t column_size(struct ica_statement *row, int column)
{
    return (size_t)sqlite3_column_bytes(handle_of(row), column);
}

const struct ica_sql_driver ica_sqlite_driver = {
    .dialect = ICA_SQL_SQLITE,
    .run = run,
    .begin = begin,
    .end = end,
    .in_transaction = in_transaction,
    .changes = changes,
    .failure = failure,
    .set_lock_timeout = set_lock_timeout,
    .prepare = prepare,
    .step = step,
    .reset = reset,
    .destroy = destroy,
    .bind_int = bind_int,
    .bind_bool = bind_bool,
    .bind_double = bind_double,
    .bind_text = bind_text,
    .bind_blob = bind_blob,
    .bind_clear = bind_clear,
    .column_count = column_count,
    .column_is_null = column_is_null,
    .column_int64 = column_int64,
    .column_double = column_double,
    .column_string = column_string,
    .column_blob = column_blob,
    .column_size = column_size,
};
