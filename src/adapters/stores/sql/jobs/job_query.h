/* SPDX-License-Identifier: Apache-2.0 */
/* A statement of the job store with its parameters. */
#ifndef ICA_ADAPTERS_STORES_SQL_JOBS_JOB_QUERY_H
#define ICA_ADAPTERS_STORES_SQL_JOBS_JOB_QUERY_H

#include "support/sql/pool.h"
#include "support/sql/rows.h"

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

#endif
