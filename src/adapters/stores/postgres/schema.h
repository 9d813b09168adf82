/* SPDX-License-Identifier: Apache-2.0 */
/* The schema of a store in PostgreSQL. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_SCHEMA_H
#define ICA_ADAPTERS_STORES_POSTGRES_SCHEMA_H

#include "support/sql/database.h"

/* ---- Numbered migrations (tables.c) ---------------------------------------------------------- */

/* Notified by each transaction that adds to `events`. */
#define ICA_POSTGRES_EVENT_CHANNEL "ica_events"

/* One step towards a format; a format may take several. Never changed once released. */
struct ica_postgres_migration {
    int format;
    const char *sql;
};

/* In ascending order; the last entry has no SQL. */
extern const struct ica_postgres_migration ica_postgres_migrations[];

/* The format of the last migration. */
int ica_postgres_newest_format(void);

/* ---- Upgrades (schema.c) ---- */

/* The database's format; 0 if it has no store yet. ICA_EUNAVAILABLE if a newer version of the
 * program wrote it. */
enum ica_status ica_postgres_read_format(const struct ica_database *database, int *format,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Apply the missing migrations in one transaction. Of several processes that start together, one
 * does it and the others wait. Also ICA_ECORRUPT if another program's tables are in the way. */
enum ica_status ica_postgres_migrate(const struct ica_database *database,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
