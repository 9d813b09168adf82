/* SPDX-License-Identifier: Apache-2.0 */
/* The job store port in the database of the collections. */
#ifndef ICA_ADAPTERS_STORES_SQL_JOBS_JOB_STORE_H
#define ICA_ADAPTERS_STORES_SQL_JOBS_JOB_STORE_H

#include "ports/job_store.h"
#include "support/sql/pool.h"

/* Keeps a reference to the pool. ICA_ENOMEM. */
enum ica_status ica_sql_job_store_open(struct ica_job_store **out, struct ica_sql_pool *pool,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
