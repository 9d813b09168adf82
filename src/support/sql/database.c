/* SPDX-License-Identifier: Apache-2.0 */
/* Forwards the calls on a SQL connection to its driver: SQLite or PostgreSQL. */
#include "support/sql/database.h"

#include "support/sql/driver.h"

enum ica_sql_dialect ica_database_dialect(const struct ica_database *database)
{
    return database->driver->dialect;
}

const char *ica_database_choose(const struct ica_database *database, const char *sqlite,
                                const char *postgres)
{
    return database->driver->dialect == ICA_SQL_SQLITE ? sqlite : postgres;
}

enum ica_status ica_database_run(const struct ica_database *database, const char *sql,
                                 struct ica_error *err)
{
    return database->driver->run(database, sql, err);
}

enum ica_status ica_database_begin(const struct ica_database *database, struct ica_error *err)
{
    return database->driver->begin(database, err);
}

enum ica_status ica_database_end(const struct ica_database *database, enum ica_status status,
                                 struct ica_error *err)
{
    return database->driver->end(database, status, err);
}

bool ica_database_in_transaction(const struct ica_database *database)
{
    return database->driver->in_transaction(database);
}

int64_t ica_database_changes(const struct ica_database *database)
{
    return database->driver->changes(database);
}

enum ica_sql_failure ica_database_failure(const struct ica_database *database)
{
    return database->driver->failure(database);
}

void ica_database_set_lock_timeout(const struct ica_database *database, int milliseconds)
{
    database->driver->set_lock_timeout(database, milliseconds);
}
