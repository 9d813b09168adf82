/* SPDX-License-Identifier: Apache-2.0 */
/* The table of batches. Contracts and errors are those of ports/job_store.h; times are milliseconds
 * since the epoch. */
#ifndef ICA_ADAPTERS_STORES_SQL_JOBS_JOB_BATCHES_H
#define ICA_ADAPTERS_STORES_SQL_JOBS_JOB_BATCHES_H

#include "ports/collection_store.h"
#include "ports/job_store.h"
#include "support/sql/statement.h"

/* Within a transaction. */
enum ica_status ica_job_batches_add(const struct ica_database *database, const char *job,
                                    const struct ica_model *model,
                                    const struct ica_new_batch batches[], size_t n,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Within a transaction. */
enum ica_status ica_job_batches_take(const struct ica_database *database,
                                     const struct ica_batch_request *request, int64_t now_ms,
                                     struct ica_job_batch *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_job_batches_renew(const struct ica_database *database,
                                      const struct ica_lease *lease, int64_t until_ms, bool *lost,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Within a transaction. ICA_ECANCELLED if the batch is gone or finished already. */
enum ica_status ica_job_batches_finish(const struct ica_database *database,
                                       const struct ica_batch_report *report,
                                       struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_job_batches_sum(const struct ica_database *database, const char *job,
                                    struct ica_batch_totals *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
