/* SPDX-License-Identifier: Apache-2.0 */
/* The lease is bound to the thread, not passed to each write, so that no write of a job can omit
 * the check, whichever store makes it. */
#include "adapters/stores/sql/jobs/job_lease.h"

static _Thread_local const struct ica_lease *bound;

void ica_job_lease_bind(struct ica_job_store *self, const struct ica_lease *lease)
{
    (void)self;
    bound = lease;
}

enum ica_status ica_job_lease_check(const struct ica_database *database, struct ica_error *err)
{
    static const char sql[] =
        "SELECT 1 FROM jobs WHERE id = ?1 AND state = 'running' AND iif(?3 = 0, owner = ?2,"
        "  EXISTS (SELECT 1 FROM job_batches WHERE id = ?3 AND owner = ?2 AND NOT is_done))";
    struct ica_statement *statement = NULL;
    bool is_held = false;
    if (!bound) {
        return ICA_OK;
    }
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    if (!status) {
        ica_bind_text(statement, 1, bound->job);
        ica_bind_text(statement, 2, bound->owner);
        ica_bind_int(statement, 3, bound->batch);
        status = ica_database_step(database, statement, &is_held, err);
    }
    ica_statement_free(statement);
    return status || is_held
               ? status
               : ica_error_set(err, ICA_ECANCELLED,
                               "The job was cancelled, or another process has taken it over.");
}
