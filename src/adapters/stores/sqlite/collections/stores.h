/* SPDX-License-Identifier: Apache-2.0 */
/* The SQL stores on a SQLite file (sqlite.org/lang.html). */
#ifndef ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_STORES_H
#define ICA_ADAPTERS_STORES_SQLITE_COLLECTIONS_STORES_H

#include "ports/collection_store.h"
#include "ports/event_log.h"
#include "ports/job_store.h"

/* Open the store in the file `path` (copied), made with the folders above it if it is missing. The
 * message names it. One that cannot be written is opened to be read. ICA_EUNAVAILABLE (a newer
 * version of the program wrote it), ICA_ECORRUPT, ICA_EBUSY, ICA_EDENIED, ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_sqlite_collection_store_open(struct ica_collection_store **out,
                                                 const char *path,
                                                 struct ica_error *err) ICA_MUST_CHECK;

/* Likewise, in the same file. */
enum ica_status ica_sqlite_job_store_open(struct ica_job_store **out, const char *path,
                                          struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_sqlite_event_log_open(struct ica_event_log **out, const char *path,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
