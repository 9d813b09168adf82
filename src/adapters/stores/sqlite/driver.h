/* SPDX-License-Identifier: Apache-2.0 */
/* The SQL driver for SQLite. A database's `handle` is a sqlite3. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_DRIVER_H
#define ICA_ADAPTERS_STORES_SQLITE_DRIVER_H

#include <sqlite3.h>

#include "support/sql/statement.h"

#define ICA_BUSY_TIMEOUT_MS 10000 /* wait for another process that writes */

/* One migration step; a schema version may take several. */
struct ica_upgrade {
    int version;     /* the version that this step leads to */
    const char *sql; /* may be NULL */
    /* Runs after `sql`, for what SQL cannot compute; may be NULL. */
    enum ica_status (*run)(const struct ica_database *database, struct ica_error *err);
};

/* Describes one kind of database file. */
struct ica_schema {
    const char *what;   /* name in messages: "index" */
    const char *option; /* the option that selects another file: "--index" */
    int application;    /* the file's application id */
    const char *settings;
    /* Ascending by version, from an empty database on. Never changed once released: users have
     * files of every version. */
    const struct ica_upgrade *upgrades;
    size_t n_upgrades;
    int version; /* the newest */
    /* Make older tables readable as the newest version when they cannot be upgraded; NULL if that
     * is unsupported. */
    enum ica_status (*adapt)(const struct ica_database *database, struct ica_error *err);
    /* Runs first in each write transaction, which is rolled back if it fails; may be NULL. */
    enum ica_status (*check_write)(const struct ica_database *database, struct ica_error *err);
};

extern const struct ica_sql_driver ica_sqlite_driver;

/* sqlite3_open_v2() into `database->handle`, for one thread at a time. Returns SQLite's code. */
int ica_sqlite_connect(struct ica_database *database, const char *name, int flags, const char *vfs);

/* Turn the database's last failure into a message that names the file. Returns its status. */
enum ica_status ica_database_error(const struct ica_database *database, struct ica_error *err);

/* Report an attempt to write to a read-only database. Returns ICA_EDENIED. */
enum ica_status ica_database_refuse_write(const struct ica_database *database,
                                          struct ica_error *err);

#endif
