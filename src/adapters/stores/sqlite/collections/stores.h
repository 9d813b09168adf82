/* SPDX-License-Identifier: Apache-2.0 */
/* The SQL stores on a SQLite file (sqlite.org/lang.html). */
#ifndef ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_STORES_H
#define ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_STORES_H

#include "ports/collection_store.h"
#include "ports/event_log.h"
#include "ports/job_store.h"

/* Open the store in the file `path` (copied), creating it and its parent folders if needed. An
 * unwritable file is opened read-only. Errors name the file: ICA_EUNAVAILABLE (written by a newer
 * version), ICA_ECORRUPT, ICA_EBUSY, ICA_EDENIED, ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_sqlite_collection_store_open(struct ica_collection_store **out,
                                                 const char *path,
                                                 struct ica_error *err) ICA_MUST_CHECK;

/* These share the collection store's file, and open and fail in the same way. */
enum ica_status ica_sqlite_job_store_open(struct ica_job_store **out, const char *path,
                                          struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_sqlite_event_log_open(struct ica_event_log **out, const char *path,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
