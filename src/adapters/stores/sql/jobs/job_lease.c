/* SPDX-License-Identifier: Apache-2.0 */
/* Refuses the writes of a job whose lease this process has lost.
 *
 * The lease is bound to the thread, not passed to each write, so that no write of a job can omit
 * the check, whichever store makes it.
 *
 * The check locks the job's collection until the commit, and taking a job needs the same lock. So a
 * write is either committed before the next owner begins, or refused. */
#include "adapters/stores/sql/jobs/job_lease.h"

#include "adapters/stores/sql/jobs/job_tables.h"

static thread_local const struct ica_lease *bound;

void ica_job_lease_bind(struct ica_job_store *self, const struct ica_lease *lease)
{
    (void)self;
    bound = lease;
}

enum ica_status ica_job_lock_collection(const struct ica_database *database, const char *job,
                                        struct ica_error *err)
{
    const struct ica_sql lock = {
        "SELECT 1 FROM collections WHERE id = (SELECT collection FROM jobs WHERE id = ?1)"
        " FOR NO KEY UPDATE",
        {ICA_AS_TEXT(job)}};
    return ica_database_dialect(database) == ICA_SQL_POSTGRES
               ? ica_sql_execute(database, &lock, err)
               : ICA_OK;
}

enum ica_status ica_job_lease_check(const struct ica_database *database, struct ica_error *err)
{
    int64_t is_held = 0;
    if (!bound) {
        return ICA_OK;
    }
    /* A statement of its own, to see what was committed while the lock was awaited. */
    const struct ica_sql check = {
        "SELECT 1 FROM jobs WHERE id = ?1 AND state = 'running' AND"
        " CASE WHEN ?3 = 0 THEN owner = ?2 ELSE EXISTS"
        "  (SELECT 1 FROM job_batches WHERE id = ?3 AND owner = ?2 AND NOT is_done) END",
        {ICA_AS_TEXT(bound->job), ICA_AS_TEXT(bound->owner), ICA_AS_INT(bound->batch)}};
    enum ica_status status = ica_job_lock_collection(database, bound->job, err);
    status = status ? status : ica_sql_number(database, &check, &is_held, err);
    return status || is_held
               ? status
               : ica_error_set(err, ICA_ECANCELLED,
                               "The job was cancelled, or another process has taken it over.");
}
