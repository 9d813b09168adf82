/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the schema version ("format") of a PostgreSQL store, and applies missing migrations. */
#include "adapters/stores/postgres/schema.h"

#include "support/sql/rows.h"

/* Above the ids of tables, which other advisory locks use as keys. */
#define LOCK_MIGRATIONS "SELECT pg_advisory_xact_lock(x'4943414300000001'::bigint)"

enum ica_status ica_postgres_read_format(const struct ica_database *database, int *format,
                                         struct ica_error *err)
{
    const struct ica_sql exists = {.text =
                                       "SELECT 1 FROM pg_tables WHERE tablename = 'ica_migrations'"
                                       " AND schemaname = ANY (current_schemas(false))"};
    const struct ica_sql latest = {.text = "SELECT max(format) FROM ica_migrations"};
    int64_t number = 0;
    enum ica_status status = ica_sql_number(database, &exists, &number, err);
    status = status || !number ? status : ica_sql_number(database, &latest, &number, err);
    *format = (int)number;
    return status || *format <= ica_postgres_newest_format()
               ? status
               : ica_error_newer_format(err, database->path, *format, ica_postgres_newest_format());
}

static enum ica_status apply_missing(const struct ica_database *database, struct ica_error *err)
{
    int format = 0;
    /* Another process may be migrating, for however long that takes. */
    enum ica_status status =
        ica_database_run(database, "SET LOCAL lock_timeout = 0;" LOCK_MIGRATIONS, err);
    status = status ? status : ica_postgres_read_format(database, &format, err);
    if (!status && format == 0) {
        status = ica_database_run(database,
                                  "CREATE TABLE ica_migrations (format integer PRIMARY KEY,"
                                  " applied timestamptz NOT NULL DEFAULT now())",
                                  err);
    }
    for (const struct ica_postgres_migration *step = ica_postgres_migrations; step->sql && !status;
         step++) {
        if (step->format <= format) {
            continue;
        }
        status = ica_database_run(database, step->sql, err);
        if (!status && step[1].format != step->format) {
            status = ica_sql_execute(
                database,
                ICA_SQL("INSERT INTO ica_migrations VALUES (?1)", ICA_AS_INT(step->format)), err);
        }
    }
    return status;
}

enum ica_status ica_postgres_migrate(const struct ica_database *database, struct ica_error *err)
{
    int format = 0;
    enum ica_status status = ica_postgres_read_format(database, &format, err);
    if (status || format == ica_postgres_newest_format()) {
        return status;
    }
    status = ica_database_begin(database, err);
    return status ? status : ica_database_end(database, apply_missing(database, err), err);
}
