/* SPDX-License-Identifier: Apache-2.0 */
/* The event log port in the database of the collections. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_EVENT_LOG_H
#define ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_EVENT_LOG_H

#include "ports/event_log.h"

/* `path` is copied. Fails like ica_sqlite_collection_store_open(). */
enum ica_status ica_sqlite_event_log_open(struct ica_event_log **out, const char *path,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
