/* SPDX-License-Identifier: Apache-2.0 */
/* A connection to a SQL database, whichever driver is behind it. One thread uses it at a time.
 *
 * Parameters are written ?1, ?2, ... in every dialect. Failures are ICA_EBUSY, ICA_ECORRUPT,
 * ICA_EDENIED, ICA_EFULL, ICA_EIO, ICA_ENOMEM or ICA_EUNAVAILABLE, with a message that names the
 * database. */
#ifndef ICA_SUPPORT_SQL_DATABASE_H
#define ICA_SUPPORT_SQL_DATABASE_H

#include <stdint.h>

#include "base/error.h"

enum ica_sql_dialect { ICA_SQL_SQLITE, ICA_SQL_POSTGRES };

/* Why the last statement failed, as far as callers can act on it. A transient failure is still
 * reported after the rollback. */
enum ica_sql_failure {
    ICA_SQL_FAILURE_OTHER,
    ICA_SQL_FAILURE_CONSTRAINT, /* on PostgreSQL the transaction can only be rolled back now */
    ICA_SQL_FAILURE_NO_TABLE,
    /* Nothing was committed, and another attempt may succeed: a deadlock, a serialisation failure,
     * or a connection that was lost before the commit. */
    ICA_SQL_FAILURE_TRANSIENT,
};

struct ica_sql_driver;
struct ica_schema;

struct ica_database {
    const struct ica_sql_driver *driver;
    void *handle;                    /* the driver's; NULL: closed */
    char *path;                      /* for messages: a file, or a URL without its password */
    const struct ica_schema *schema; /* SQLite's only */
    bool is_read_only;
};

enum ica_sql_dialect ica_database_dialect(const struct ica_database *database);

/* Return `sqlite` or `postgres`, according to the database's dialect. */
const char *ica_database_choose(const struct ica_database *database, const char *sqlite,
                                const char *postgres);

/* Run one or more statements without parameters or results. */
enum ica_status ica_database_run(const struct ica_database *database, const char *sql,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Begin a write transaction. SQLite locks the whole database. PostgreSQL (READ COMMITTED) locks
 * nothing yet: lock the rows that your reads depend on. */
enum ica_status ica_database_begin(const struct ica_database *database,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Commit, or roll back after a failure. Returns `status`, or how the commit failed. */
enum ica_status ica_database_end(const struct ica_database *database, enum ica_status status,
                                 struct ica_error *err) ICA_MUST_CHECK;

bool ica_database_in_transaction(const struct ica_database *database);

/* The rows that the last INSERT, UPDATE or DELETE affected. */
int64_t ica_database_changes(const struct ica_database *database);

enum ica_sql_failure ica_database_failure(const struct ica_database *database);

/* How long statements wait for another writer's lock before ICA_EBUSY; 0 restores the default. */
void ica_database_set_lock_timeout(const struct ica_database *database, int milliseconds);

#endif
