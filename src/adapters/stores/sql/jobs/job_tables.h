/* SPDX-License-Identifier: Apache-2.0 */
/* The SQL that the sources of the job store share. */
#ifndef ICA_ADAPTERS_STORES_SQL_JOBS_JOB_TABLES_H
#define ICA_ADAPTERS_STORES_SQL_JOBS_JOB_TABLES_H

#include "ports/collection_store.h"
#include "ports/job_store.h"
#include "support/sql/pool.h"
#include "support/sql/rows.h"

/* ---- A statement of the job store with its parameters (job_query.c) ---- */

struct ica_job_query {
    const char *sql;
    const char *texts[5]; /* ?1 to ?5 */
    int64_t numbers[4];   /* ?6 to ?9 */
    ica_visit_row *read;  /* may be NULL */
    void *out;
};

enum ica_status ica_job_query_run(const struct ica_database *database,
                                  const struct ica_job_query *query,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Run a SELECT on a connection of its own. */
enum ica_status ica_job_query_read(struct ica_sql_pool *pool, const struct ica_job_query *query,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* A `read` that sets the bool `out`. */
enum ica_status ica_job_query_note_row(void *out, struct ica_statement *row, struct ica_error *err);

/* ---- job_batches.c ---- */

/* The table of batches. Contracts and errors are those of ports/job_store.h. */

enum ica_status ica_job_batches_add(struct ica_sql_pool *pool, const char *job,
                                    const struct ica_model *model,
                                    const struct ica_new_batch batches[], size_t n,
                                    struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_job_batches_take(struct ica_sql_pool *pool,
                                     const struct ica_batch_request *request,
                                     struct ica_job_batch *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_job_batches_renew(struct ica_sql_pool *pool, const struct ica_lease *lease,
                                      unsigned lease_ms, bool *lost,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Within the transaction that writes its images. ICA_ECANCELLED if the batch is gone or finished
 * already. */
enum ica_status ica_job_batches_finish(const struct ica_database *database,
                                       const struct ica_batch_report *report,
                                       struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_job_batches_sum(struct ica_sql_pool *pool, const char *job,
                                    struct ica_batch_totals *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
