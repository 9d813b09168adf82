/* SPDX-License-Identifier: Apache-2.0 */
/* The job store port in the database of the collections. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_JOBS_JOB_STORE_H
#define ICA_ADAPTERS_STORES_SQLITE_JOBS_JOB_STORE_H

#include "ports/job_store.h"

/* Open the store in the file `path`, which is copied. Fails like
 * ica_sqlite_collection_store_open().
 */
enum ica_status ica_sqlite_job_store_open(struct ica_job_store **out, const char *path,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
