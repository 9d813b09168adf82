/* SPDX-License-Identifier: Apache-2.0 */
/* The event log port in the database of the collections. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_EVENT_LOG_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_EVENT_LOG_H

#include "ports/event_log.h"
#include "support/sql/pool.h"

/* Keeps a reference to the pool. ICA_ENOMEM. */
enum ica_status ica_sql_event_log_open(struct ica_event_log **out, struct ica_sql_pool *pool,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
