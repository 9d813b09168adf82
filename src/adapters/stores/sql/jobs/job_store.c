/* SPDX-License-Identifier: Apache-2.0 */
/* The job store port in the database of the collections. */
#include "adapters/stores/sql/jobs/job_store.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "adapters/stores/sql/jobs/job_batches.h"
#include "adapters/stores/sql/jobs/job_lease.h"
#include "base/text.h"

#define MAX_KEPT "1000" /* jobs that are over; older ones are forgotten */

struct job_store {
    struct ica_job_store base;
    struct ica_sql_pool *pool;
};

static enum ica_status take_writer(struct ica_job_store *self, const struct ica_database **out,
                                   struct ica_error *err)
{
    return ica_pool_take(((struct job_store *)self)->pool, ICA_CONNECTION_WRITE, out, err);
}

static enum ica_status give_back(struct ica_job_store *self, const struct ica_database *database,
                                 enum ica_status status)
{
    return ica_pool_give_back(((struct job_store *)self)->pool, database, status);
}

static int64_t now_ms(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_REALTIME, &now);
    return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

#define COLUMNS                                                                                    \
    "id, collection, state, forgets_missing, created_ms, changed_ms, stage, done, total, "         \
    "message, "                                                                                    \
    "owner"

static void copy_text(struct ica_statement *row, int column, char *out, size_t size)
{
    const char *text = ica_column_string(row, column);
    (void)snprintf(out, size, "%s", text ? text : "");
}

static void read_job(struct ica_statement *row, struct ica_job *out)
{
    int state = ICA_JOB_UNSET;
    copy_text(row, 0, out->id, sizeof out->id);
    copy_text(row, 1, out->collection, sizeof out->collection);
    (void)ica_choice_find(ica_job_states, ica_column_string(row, 2), &state);
    out->state = (enum ica_job_state)state;
    out->forgets_missing = ica_column_int(row, 3) != 0;
    out->created_ms = ica_column_int64(row, 4);
    out->changed_ms = ica_column_int64(row, 5);
    copy_text(row, 6, out->stage, sizeof out->stage);
    out->done = (size_t)ica_column_int64(row, 7);
    out->total = (size_t)ica_column_int64(row, 8);
    copy_text(row, 9, out->message, sizeof out->message);
    copy_text(row, 10, out->owner, sizeof out->owner);
}

/* Run one statement with up to four texts and a number, ?1 to ?4 and ?5; what it returns, if
 * anything, goes into `out`. */
struct query {
    const char *sql;
    const char *texts[4];
    int64_t number;
};

static enum ica_status run_query(const struct ica_database *database, const struct query *query,
                                 struct ica_job *out, struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    bool row = false;
    enum ica_status status = ica_database_prepare(database, query->sql, &statement, err);
    if (!status) {
        for (int i = 0; i < 4; i++) { /* what the statement does not have is passed over */
            ica_bind_text(statement, i + 1, query->texts[i]);
        }
        ica_bind_int(statement, 5, query->number);
        ica_bind_int(statement, 6, now_ms());
        status = ica_database_step(database, statement, &row, err);
    }
    if (row && out) {
        read_job(statement, out);
    }
    ica_statement_free(statement);
    return status;
}

static enum ica_status run_alone(struct ica_job_store *self, const struct query *query,
                                 struct ica_job *out, struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status = take_writer(self, &database, err);
    return give_back(self, database, status ? status : run_query(database, query, out, err));
}

/* ---- Adding and taking ----------------------------------------------------------------------- */

static enum ica_status add_within(const struct ica_database *database, const char *collection,
                                  bool forgets_missing, size_t max_waiting, struct ica_job *out,
                                  struct ica_error *err)
{
    char id[ICA_RANDOM_ID_SIZE];
    const struct query join = {
        .sql = "UPDATE jobs SET forgets_missing = max(forgets_missing, ?5)"
               " WHERE collection = ?1 AND state = 'waiting' RETURNING " COLUMNS,
        .texts = {collection},
        .number = forgets_missing,
    };
    const struct query insert = {
        .sql = "INSERT INTO jobs (id, collection, state, forgets_missing, created_ms, changed_ms)"
               " SELECT ?2, id, 'waiting', ?5 & 1, ?6, ?6 FROM collections WHERE id = ?1"
               "  AND (SELECT count(*) FROM jobs WHERE state = 'waiting') < ?5 >> 1"
               " RETURNING " COLUMNS,
        .texts = {collection, id},
        .number = (int64_t)(max_waiting << 1 | forgets_missing),
    };
    const struct query exists = {
        .sql = "SELECT id, id, '', 0, 0, 0, '', 0, 0, '', '' FROM collections WHERE id = ?1",
        .texts = {collection},
    };
    static const char forget[] =
        "DELETE FROM jobs WHERE id IN (SELECT id FROM jobs"
        " WHERE state NOT IN ('waiting', 'running') ORDER BY created_ms DESC"
        " LIMIT -1 OFFSET " MAX_KEPT ")";
    *out = (struct ica_job){0};
    ica_random_id(id);
    enum ica_status status = run_query(database, &join, out, err);
    if (!status && !*out->id) {
        status = run_query(database, &insert, out, err);
    }
    if (!status && *out->id) {
        return ica_database_run(database, forget, err);
    }
    if (!status) {
        status = run_query(database, &exists, out, err);
    }
    return status ? status
           : *out->id
               ? ica_error_set(err, ICA_EBUSY, "%zu jobs are waiting: try again later.",
                               max_waiting)
               : ica_error_set(err, ICA_ENOTFOUND, "There is no collection %.16s.", collection);
}

static enum ica_status add(struct ica_job_store *self, const char *collection, bool forgets_missing,
                           size_t max_waiting, struct ica_job *out, struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status = take_writer(self, &database, err);
    status = status ? status : ica_database_begin(database, err);
    if (!status) {
        status = ica_database_end(
            database, add_within(database, collection, forgets_missing, max_waiting, out, err),
            err);
    }
    return give_back(self, database, status);
}

static enum ica_status take(struct ica_job_store *self, const char *owner, unsigned lease_ms,
                            const char *collection, struct ica_job *out, struct ica_error *err)
{
    const struct query query = {
        .sql = "UPDATE jobs SET state = 'running', owner = ?1, lease_ms = ?6 + ?5, changed_ms = ?6"
               " WHERE id = (SELECT id FROM jobs AS job"
               "  WHERE (state = 'waiting' OR (state = 'running' AND lease_ms < ?6))"
               "   AND (?2 IS NULL OR collection = ?2) AND NOT EXISTS (SELECT 1 FROM jobs"
               "    WHERE collection = job.collection AND state = 'running' AND lease_ms >= ?6)"
               "  ORDER BY state = 'waiting', created_ms LIMIT 1)"
               " RETURNING " COLUMNS,
        .texts = {owner, collection},
        .number = lease_ms,
    };
    *out = (struct ica_job){0};
    return run_alone(self, &query, out, err);
}

/* ---- While it runs --------------------------------------------------------------------------- */

static enum ica_status report(struct ica_job_store *self, const char *owner, unsigned lease_ms,
                              const struct ica_job *job, bool *lost, struct ica_error *err)
{
    const struct ica_database *database;
    struct ica_statement *statement = NULL;
    enum ica_status status = take_writer(self, &database, err);
    status =
        status ? status
               : ica_database_prepare(
                     database,
                     "UPDATE jobs SET state = ?3, stage = ?4, done = ?5, total = ?6, message = ?7,"
                     "  changed_ms = ?8, lease_ms = ?8 + ?9"
                     " WHERE id = ?1 AND owner = ?2 AND state = 'running'",
                     &statement, err);
    if (!status) {
        ica_bind_text(statement, 1, job->id);
        ica_bind_text(statement, 2, owner);
        ica_bind_text(statement, 3, ica_choice_name(ica_job_states, (int)job->state));
        ica_bind_text(statement, 4, job->stage);
        ica_bind_int(statement, 5, (int64_t)job->done);
        ica_bind_int(statement, 6, (int64_t)job->total);
        ica_bind_text(statement, 7, job->message);
        ica_bind_int(statement, 8, now_ms());
        ica_bind_int(statement, 9, lease_ms);
        status = ica_database_execute(database, statement, err);
        *lost = !status && ica_database_changes(database) == 0;
    }
    ica_statement_free(statement);
    return give_back(self, database, status);
}

static enum ica_status release(struct ica_job_store *self, const char *owner, struct ica_error *err)
{
    const struct query query = {
        .sql = "UPDATE jobs SET state = 'waiting' WHERE owner = ?1 AND state = 'running'",
        .texts = {owner},
    };
    const struct query free_locks = {.sql = "DELETE FROM locks WHERE owner = ?1", .texts = {owner}};
    const struct ica_database *database;
    enum ica_status status = take_writer(self, &database, err);
    status = status ? status : run_query(database, &query, NULL, err);
    return give_back(self, database, status ? status : run_query(database, &free_locks, NULL, err));
}

static enum ica_status cancel(struct ica_job_store *self, const char *id, struct ica_error *err)
{
    const struct query query = {
        .sql = "UPDATE jobs SET changed_ms = iif(state IN ('waiting', 'running'), ?6, changed_ms),"
               "  state = iif(state IN ('waiting', 'running'), 'cancelled', state)"
               " WHERE id = ?1 RETURNING " COLUMNS,
        .texts = {id},
    };
    struct ica_job job = {0};
    enum ica_status status = run_alone(self, &query, &job, err);
    return status || *job.id ? status
                             : ica_error_set(err, ICA_ENOTFOUND, "There is no job %.16s.", id);
}

static enum ica_status list(struct ica_job_store *self, const char *collection, const char *id,
                            ica_visit_job *visit, void *context, struct ica_error *err)
{
    const struct ica_database *database;
    struct ica_statement *statement = NULL;
    bool row = true;
    enum ica_status status = take_writer(self, &database, err);
    status = status
                 ? status
                 : ica_database_prepare(database,
                                        "SELECT " COLUMNS
                                        " FROM jobs WHERE (?1 IS NULL OR collection = ?1)"
                                        " AND (?2 IS NULL OR id = ?2) ORDER BY created_ms DESC, id",
                                        &statement, err);
    if (!status) {
        ica_bind_text(statement, 1, collection);
        ica_bind_text(statement, 2, id);
    }
    while (!status && row) {
        status = ica_database_step(database, statement, &row, err);
        if (!status && row) {
            struct ica_job job = {0};
            read_job(statement, &job);
            status = visit(context, &job, err);
        }
    }
    ica_statement_free(statement);
    return give_back(self, database, status);
}

/* ---- Batches and locks ----------------------------------------------------------------------- */

static enum ica_status add_batches(struct ica_job_store *self, const char *job,
                                   const struct ica_model *model,
                                   const struct ica_new_batch batches[], size_t n,
                                   struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status = take_writer(self, &database, err);
    status = status ? status : ica_database_begin(database, err);
    if (!status) {
        status = ica_database_end(database,
                                  ica_job_batches_add(database, job, model, batches, n, err), err);
    }
    return give_back(self, database, status);
}

static enum ica_status take_batch(struct ica_job_store *self,
                                  const struct ica_batch_request *request,
                                  struct ica_job_batch *out, struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status = take_writer(self, &database, err);
    status = status ? status : ica_database_begin(database, err);
    out->id = 0;
    if (!status) {
        status = ica_database_end(database,
                                  ica_job_batches_take(database, request, now_ms(), out, err), err);
    }
    return give_back(self, database, status);
}

static enum ica_status renew_batch(struct ica_job_store *self, const struct ica_lease *lease,
                                   unsigned lease_ms, bool *lost, struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status = take_writer(self, &database, err);
    return give_back(self, database,
                     status ? status
                            : ica_job_batches_renew(database, lease,
                                                    lease_ms ? now_ms() + lease_ms : 0, lost, err));
}

static enum ica_status sum_batches(struct ica_job_store *self, const char *job,
                                   struct ica_batch_totals *out, struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status = take_writer(self, &database, err);
    return give_back(self, database,
                     status ? status : ica_job_batches_sum(database, job, out, err));
}

static enum ica_status take_lock(struct ica_job_store *self, const char *name, const char *owner,
                                 unsigned lease_ms, char holder[ICA_MAX_JOB_OWNER],
                                 struct ica_error *err)
{
    const struct query query = {
        .sql = "INSERT INTO locks (name, owner, lease_ms) VALUES (?1, ?2, ?6 + ?5)"
               " ON CONFLICT (name) DO UPDATE SET owner = iif(lease_ms < ?6, ?2, owner),"
               "  lease_ms = iif(lease_ms < ?6 OR owner = ?2, ?6 + ?5, lease_ms)"
               " RETURNING '', '', '', 0, 0, 0, '', 0, 0, '', owner",
        .texts = {name, owner},
        .number = lease_ms,
    };
    struct ica_job row = {0};
    enum ica_status status = run_alone(self, &query, &row, err);
    memcpy(holder, row.owner, sizeof row.owner);
    return status;
}

/* ---- Opening --------------------------------------------------------------------------------- */

static void destroy(struct ica_job_store *self)
{
    ica_pool_release(((struct job_store *)self)->pool);
    free(self);
}

static const struct ica_job_store_ops ops = {
    .add = add,
    .take = take,
    .report = report,
    .bind = ica_job_lease_bind,
    .add_batches = add_batches,
    .take_batch = take_batch,
    .renew_batch = renew_batch,
    .sum_batches = sum_batches,
    .lock = take_lock,
    .release = release,
    .cancel = cancel,
    .list = list,
    .destroy = destroy,
};

enum ica_status ica_sql_job_store_open(struct ica_job_store **out, struct ica_sql_pool *pool,
                                       struct ica_error *err)
{
    *out = NULL;
    struct job_store *store = calloc(1, sizeof *store);
    if (!store) {
        return ica_error_nomem(err, "the jobs");
    }
    store->base.ops = &ops;
    store->pool = ica_pool_keep(pool);
    *out = &store->base;
    return ICA_OK;
}
