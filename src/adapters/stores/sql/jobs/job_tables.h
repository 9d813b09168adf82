/* SPDX-License-Identifier: Apache-2.0 */
/* The SQL that the sources of the job store share. */
#ifndef ICA_ADAPTERS_STORES_SQL_JOBS_JOB_TABLES_H
#define ICA_ADAPTERS_STORES_SQL_JOBS_JOB_TABLES_H

#include "ports/collection_store.h"
#include "ports/job_store.h"
#include "support/sql/pool.h"
#include "support/sql/rows.h"

struct ica_sql_job_store {
    struct ica_job_store base;
    struct ica_sql_pool *pool;
};

static inline struct ica_sql_pool *ica_job_pool(struct ica_job_store *self)
{
    return ((struct ica_sql_job_store *)self)->pool;
}

/* ---- Batches (job_batches.c) ----------------------------------------------------------------- */

/* Contracts and errors are those of ports/job_store.h. */

enum ica_status ica_job_batches_add(struct ica_job_store *self, const char *job,
                                    const struct ica_model *model,
                                    const struct ica_new_batch batches[], size_t n,
                                    struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_job_batches_take(struct ica_job_store *self,
                                     const struct ica_batch_request *request,
                                     struct ica_job_batch *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_job_batches_renew(struct ica_job_store *self, const struct ica_lease *lease,
                                      unsigned lease_ms, bool *lost,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Within the transaction that writes its images. ICA_ECANCELLED if the batch is gone or finished
 * already. */
enum ica_status ica_job_batches_finish(const struct ica_database *database,
                                       const struct ica_batch_report *report,
                                       struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_job_batches_sum(struct ica_job_store *self, const char *job,
                                    struct ica_batch_totals *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
