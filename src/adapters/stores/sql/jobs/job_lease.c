/* SPDX-License-Identifier: Apache-2.0 */
/* The lease is bound to the thread, not passed to each write, so that no write of a job can omit
 * the check, whichever store makes it.
 *
 * The check locks the job's collection until the commit, and taking a job needs the same lock. So a
 * write is either committed before the next owner begins, or refused. */
#include "adapters/stores/sql/jobs/job_lease.h"

#include "adapters/stores/sql/jobs/job_tables.h"

static _Thread_local const struct ica_lease *bound;

void ica_job_lease_bind(struct ica_job_store *self, const struct ica_lease *lease)
{
    (void)self;
    bound = lease;
}

enum ica_status ica_job_lock_collection(const struct ica_database *database, const char *job,
                                        struct ica_error *err)
{
    const struct ica_job_query lock = {
        .sql = "SELECT 1 FROM collections WHERE id = (SELECT collection FROM jobs WHERE id = ?1)"
               " FOR NO KEY UPDATE",
        .texts = {job},
    };
    return ica_database_dialect(database) == ICA_SQL_POSTGRES
               ? ica_job_query_run(database, &lock, err)
               : ICA_OK;
}

enum ica_status ica_job_lease_check(const struct ica_database *database, struct ica_error *err)
{
    bool is_held = false;
    if (!bound) {
        return ICA_OK;
    }
    /* A statement of its own, to see what was committed while the lock was awaited. */
    const struct ica_job_query check = {
        .sql = "SELECT 1 FROM jobs WHERE id = ?1 AND state = 'running' AND"
               " CASE WHEN ?6 = 0 THEN owner = ?2 ELSE EXISTS"
               "  (SELECT 1 FROM job_batches WHERE id = ?6 AND owner = ?2 AND NOT is_done) END",
        .texts = {bound->job, bound->owner},
        .numbers = {bound->batch},
        .read = ica_job_query_note_row,
        .out = &is_held,
    };
    enum ica_status status = ica_job_lock_collection(database, bound->job, err);
    status = status ? status : ica_job_query_run(database, &check, err);
    return status || is_held
               ? status
               : ica_error_set(err, ICA_ECANCELLED,
                               "The job was cancelled, or another process has taken it over.");
}
