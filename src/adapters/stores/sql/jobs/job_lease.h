/* SPDX-License-Identifier: Apache-2.0 */
/* The lease that a thread's write transactions depend on (`bind` in ports/job_store.h). */
#ifndef ICA_ADAPTERS_STORES_SQL_JOBS_JOB_LEASE_H
#define ICA_ADAPTERS_STORES_SQL_JOBS_JOB_LEASE_H

#include "ports/job_store.h"
#include "support/sql/database.h"

void ica_job_lease_bind(struct ica_job_store *self, const struct ica_lease *lease);

/* First in a write transaction. ICA_ECANCELLED if the calling thread has lost its lease. */
enum ica_status ica_job_lease_check(const struct ica_database *database,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Wait for the writers of a job's collection, and keep them out until the transaction ends. */
enum ica_status ica_job_lock_collection(const struct ica_database *database, const char *job,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
