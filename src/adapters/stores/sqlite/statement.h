/* SPDX-License-Identifier: Apache-2.0 */
/* The database: opened, asked, and what it says when it fails turned into statuses and sentences.
 */
#ifndef ICA_ADAPTERS_STORES_SQLITE_STATEMENT_H
#define ICA_ADAPTERS_STORES_SQLITE_STATEMENT_H

#include <sqlite3.h>
#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

#define ICA_BUSY_TIMEOUT_MS 10000 /* wait for another process that writes */

struct ica_database;

/* One step towards a format; a format may take several. */
struct ica_upgrade {
    int version;     /* that it leads to */
    const char *sql; /* may be NULL */
    /* Runs after `sql`, for what SQL cannot compute; may be NULL. */
    enum ica_status (*run)(const struct ica_database *database, struct ica_error *err);
};

/* What kind of file it is. */
struct ica_schema {
    const char *what;   /* "index" */
    const char *option; /* that names another file: "--index" */
    int application;    /* the file's application id */
    const char *settings;
    /* Ascending by version, from an empty database on. Never changed once released: users have
     * files of every version. */
    const struct ica_upgrade *upgrades;
    size_t n_upgrades;
    int version; /* the newest */
    /* Let the tables of an older version be read like those of this one, where they cannot be
     * brought up to date; NULL: they cannot be read then. */
    enum ica_status (*adapt)(const struct ica_database *database, struct ica_error *err);
    /* Runs first in each write transaction, which is rolled back if it fails; may be NULL. */
    enum ica_status (*check_write)(const struct ica_database *database, struct ica_error *err);
};

struct ica_database {
    sqlite3 *handle;
    char *path; /* for messages */
    const struct ica_schema *schema;
    bool is_read_only;
};

/* Turn the database's last failure into a message that names the file. Returns its status. */
enum ica_status ica_database_error(const struct ica_database *database, struct ica_error *err);

/* What is said when something is to be written to a database that is read only. ICA_EDENIED. */
enum ica_status ica_database_refuse_write(const struct ica_database *database,
                                          struct ica_error *err);

/* Run one or more statements without parameters or answers. */
enum ica_status ica_database_run(const struct ica_database *database, const char *sql,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Compile one statement, to be finalised by the caller. */
enum ica_status ica_database_prepare(const struct ica_database *database, const char *sql,
                                     sqlite3_stmt **out, struct ica_error *err) ICA_MUST_CHECK;

/* Step to the next row; `*row` is false at the end. */
enum ica_status ica_database_step(const struct ica_database *database, sqlite3_stmt *statement,
                                  bool *row, struct ica_error *err) ICA_MUST_CHECK;

/* Step a statement that answers nothing, and make it ready for its next parameters. */
enum ica_status ica_database_execute(const struct ica_database *database, sqlite3_stmt *statement,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Begin a transaction that writes, and end it: commit, or roll back after a failure. Returns
 * `status`, or how the commit failed. */
enum ica_status ica_database_begin(const struct ica_database *database,
                                   struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_database_end(const struct ica_database *database, enum ica_status status,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Bind texts as bytes: paths need not be UTF-8. Borrowed until the statement is stepped; that
 * binding failed shows there. */
void ica_bind_bytes(sqlite3_stmt *statement, int parameter, const char *text);

/* A column of bytes as a C string of at most `size` - 1 bytes; false if it is longer or NULL. */
bool ica_column_text(sqlite3_stmt *statement, int column, char *text, size_t size);

#endif
