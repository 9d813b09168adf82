/* SPDX-License-Identifier: Apache-2.0 */
/* The SQL event log, woken by LISTEN/NOTIFY on a connection of its own. Behind a pooler, and while
 * that connection is lost, it polls. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_EVENT_LOG_H
#define ICA_ADAPTERS_STORES_POSTGRES_EVENT_LOG_H

#include "ports/event_log.h"
#include "support/sql/pool.h"

/* Keeps a reference to `pool`, which must be a PostgreSQL pool. Fails with ICA_ENOMEM. */
enum ica_status ica_postgres_event_log_open(struct ica_event_log **out, struct ica_sql_pool *pool,
                                            struct ica_error *err) ICA_MUST_CHECK;

#endif
