/* SPDX-License-Identifier: Apache-2.0 */
/* The stores that need PostgreSQL-specific code. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_STORES_H
#define ICA_ADAPTERS_STORES_POSTGRES_STORES_H

#include "ports/collection_store.h"
#include "ports/event_log.h"
#include "ports/key_store.h"
#include "support/sql/pool.h"

/* ---- Collections (stores.c) ---- */

/* The SQL stores that need PostgreSQL-specific code. */

/* Keeps a reference to `pool`, which must be a PostgreSQL pool. Fails with ICA_ENOMEM. */
enum ica_status ica_postgres_collection_store_open(struct ica_collection_store **out,
                                                   struct ica_sql_pool *pool,
                                                   struct ica_error *err) ICA_MUST_CHECK;

/* ---- event_log.c ---- */

/* The SQL event log, woken by LISTEN/NOTIFY on a connection of its own. Behind a pooler, and while
 * that connection is lost, it polls. */

/* Keeps a reference to `pool`, which must be a PostgreSQL pool. Fails with ICA_ENOMEM. */
enum ica_status ica_postgres_event_log_open(struct ica_event_log **out, struct ica_sql_pool *pool,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* ---- key_store.c ---- */

/* The key store port in PostgreSQL, where all servers of the store see the same keys. */

/* Keeps a reference to the pool. ICA_ENOMEM. */
enum ica_status ica_postgres_key_store_open(struct ica_key_store **out, struct ica_sql_pool *pool,
                                            struct ica_error *err) ICA_MUST_CHECK;

#endif
