/* SPDX-License-Identifier: Apache-2.0 */
/* The tables and triggers of a store in PostgreSQL, as numbered migrations. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_TABLES_H
#define ICA_ADAPTERS_STORES_POSTGRES_TABLES_H

#define ICA_POSTGRES_FORMAT 4

/* Notified by each transaction that adds to `events`. */
#define ICA_POSTGRES_EVENT_CHANNEL "ica_events"

/* One step towards a format; a format may take several. Never changed once released. */
struct ica_postgres_migration {
    int format;
    const char *sql;
};

/* In ascending order; the last entry has no SQL. */
extern const struct ica_postgres_migration ica_postgres_migrations[];

#endif
