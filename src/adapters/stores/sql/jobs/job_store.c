/* SPDX-License-Identifier: Apache-2.0 */
/* The queue of background jobs, in the database of collections. A process "takes" a job by leasing
 * it for a limited time. */
#include "adapters/stores/sql/jobs/job_store.h"

#include <stdio.h>
#include <stdlib.h>

#include "adapters/stores/sql/coordination.h"
#include "adapters/stores/sql/jobs/job_lease.h"
#include "adapters/stores/sql/jobs/job_tables.h"

#define MAX_KEPT 1000 /* finished jobs to retain; older ones are deleted */

#define COLUMNS                                                                                    \
    "id, collection, state, forgets_missing, created_ms, changed_ms, stage, done, total,"          \
    " message, owner"

struct job_store {
    struct ica_job_store base;
    struct ica_sql_pool *pool;
};

static struct ica_sql_pool *pool_of(struct ica_job_store *self)
{
    return ((struct job_store *)self)->pool;
}

static enum ica_status read_job(void *out, struct ica_statement *row, struct ica_error *err)
{
    struct ica_job *job = out;
    int state = ICA_JOB_UNSET;
    (void)err;
    (void)ica_choice_find(ica_job_states, ica_column_string(row, 2), &state);
    *job = (struct ica_job){
        .state = (enum ica_job_state)state,
        .forgets_missing = ica_column_int(row, 3) != 0,
        .created_ms = ica_column_int64(row, 4),
        .changed_ms = ica_column_int64(row, 5),
        .done = (size_t)ica_column_int64(row, 7),
        .total = (size_t)ica_column_int64(row, 8),
    };
    (void)ica_column_text(row, 0, job->id, sizeof job->id);
    (void)ica_column_text(row, 1, job->collection, sizeof job->collection);
    (void)ica_column_text(row, 6, job->stage, sizeof job->stage);
    (void)ica_column_text(row, 9, job->message, sizeof job->message);
    (void)ica_column_text(row, 10, job->owner, sizeof job->owner);
    return ICA_OK;
}

/* Run a query whose ?9 is the time. */
static enum ica_status run_now(const struct ica_database *database, struct ica_job_query query,
                               struct ica_error *err)
{
    enum ica_status status = ica_sql_now_ms(database, &query.numbers[3], err);
    return status ? status : ica_job_query_run(database, &query, err);
}

/* ---- Adding ---- */

struct add_args {
    const char *collection;
    bool forgets_missing;
    size_t max_waiting;
    struct ica_job *out;
};

static enum ica_status lock_collection(const struct ica_database *database, const char *id,
                                       struct ica_error *err)
{
    bool exists = false;
    const struct ica_job_query lock = {
        .sql = ICA_SQL_LOCKING(database, "SELECT 1 FROM collections WHERE id = ?1",
                               "FOR NO KEY UPDATE", ""),
        .texts = {id},
        .read = ica_job_query_note_row,
        .out = &exists,
    };
    enum ica_status status = ica_job_query_run(database, &lock, err);
    return status || exists ? status
                            : ica_error_set(err, ICA_ENOTFOUND, "Collection %.16s not found.", id);
}

static enum ica_status insert_job(const struct ica_database *database,
                                  const struct add_args *add_args, struct ica_error *err)
{
    char id[ICA_RANDOM_ID_SIZE];
    const struct ica_job_query insert = {
        .sql = "INSERT INTO jobs (id, collection, state, forgets_missing, created_ms, changed_ms)"
               " SELECT ?1, ?2, 'waiting', ?6 <> 0, ?9, ?9"
               " WHERE (SELECT count(*) FROM jobs WHERE state = 'waiting') < ?7 RETURNING " COLUMNS,
        .texts = {id, add_args->collection},
        .numbers = {add_args->forgets_missing, (int64_t)add_args->max_waiting},
        .read = read_job,
        .out = add_args->out,
    };
    const struct ica_job_query forget = {
        .sql = ICA_SQL_LOCKING(database,
                               "DELETE FROM jobs WHERE id IN (SELECT id FROM jobs WHERE id IN"
                               " (SELECT id FROM jobs WHERE state NOT IN ('waiting', 'running')"
                               "  ORDER BY created_ms DESC" ICA_SQL_NO_LIMIT " OFFSET ?6)",
                               "FOR UPDATE SKIP LOCKED", ")"),
        .numbers = {MAX_KEPT},
    };
    enum ica_status status = ica_random_id(id, err);
    status = status ? status : run_now(database, insert, err);
    if (!status && !*add_args->out->id) {
        return ica_error_set(err, ICA_EBUSY, "%zu jobs are waiting: try again later.",
                             add_args->max_waiting);
    }
    return status ? status : ica_job_query_run(database, &forget, err);
}

static enum ica_status add_in_transaction(const struct ica_database *database, void *context,
                                          struct ica_error *err)
{
    const struct add_args *add_args = context;
    const struct ica_job_query join = {
        .sql = "UPDATE jobs SET forgets_missing = (forgets_missing OR ?6 <> 0)"
               " WHERE collection = ?1 AND state = 'waiting' RETURNING " COLUMNS,
        .texts = {add_args->collection},
        .numbers = {add_args->forgets_missing},
        .read = read_job,
        .out = add_args->out,
    };
    *add_args->out = (struct ica_job){0};
    enum ica_status status = lock_collection(database, add_args->collection, err);
    status = status ? status : ica_job_query_run(database, &join, err);
    return status || *add_args->out->id ? status : insert_job(database, add_args, err);
}

static enum ica_status add(struct ica_job_store *self, const char *collection, bool forgets_missing,
                           size_t max_waiting, struct ica_job *out, struct ica_error *err)
{
    struct add_args add_args = {collection, forgets_missing, max_waiting, out};
    *out = (struct ica_job){0};
    return ica_pool_write(pool_of(self), add_in_transaction, &add_args, err);
}

/* ---- Taking ---- */

#define IS_AVAILABLE                                                                               \
    " (state = 'running' AND lease_ms < ?9 OR state = 'waiting' AND NOT EXISTS (SELECT 1"          \
    "  FROM jobs AS other WHERE other.collection = jobs.collection AND other.state = 'running'))"

struct take_args {
    const char *owner;
    unsigned lease_ms;
    const char *collection;
    struct ica_job *out;
};

static enum ica_status read_id(void *out, struct ica_statement *row, struct ica_error *err)
{
    (void)err;
    (void)ica_column_text(row, 0, out, ICA_COLLECTION_ID_SIZE);
    return ICA_OK;
}

/* `find` locks the collection too: that keeps other takers from its second job, and skips it while
 * an earlier owner is writing (job_lease.c). `claim` then checks again with a newer snapshot. */
static enum ica_status take_in_transaction(const struct ica_database *database, void *context,
                                           struct ica_error *err)
{
    const struct take_args *take_args = context;
    char id[ICA_COLLECTION_ID_SIZE] = "";
    const struct ica_job_query find = {
        .sql = ICA_SQL_LOCKING(
            database,
            "SELECT jobs.id FROM jobs JOIN collections ON collections.id = collection"
            " WHERE (?1 = '' OR collection = ?1) AND" IS_AVAILABLE
            " ORDER BY state = 'waiting', changed_ms, jobs.rowid LIMIT 1",
            "FOR UPDATE SKIP LOCKED", ""),
        .texts = {take_args->collection ? take_args->collection : ""},
        .read = read_id,
        .out = id,
    };
    const struct ica_job_query claim = {
        .sql = "UPDATE jobs SET state = 'running', owner = ?2, lease_ms = ?9 + ?6, changed_ms = ?9"
               " WHERE id = ?1 AND" IS_AVAILABLE " RETURNING " COLUMNS,
        .texts = {id, take_args->owner},
        .numbers = {take_args->lease_ms},
        .read = read_job,
        .out = take_args->out,
    };
    /* The trigger does not drop the batches if a process retakes its own expired job. */
    const struct ica_job_query drop_batches = {.sql = "DELETE FROM job_batches WHERE job = ?1",
                                               .texts = {id}};
    *take_args->out = (struct ica_job){0};
    enum ica_status status = run_now(database, find, err);
    if (!status && *id) {
        status = run_now(database, claim, err);
    }
    return status || !*take_args->out->id ? status
                                          : ica_job_query_run(database, &drop_batches, err);
}

static enum ica_status take(struct ica_job_store *self, const char *owner, unsigned lease_ms,
                            const char *collection, struct ica_job *out, struct ica_error *err)
{
    struct take_args take_args = {owner, lease_ms, collection, out};
    *out = (struct ica_job){0};
    return ica_pool_write(pool_of(self), take_in_transaction, &take_args, err);
}

/* ---- Running jobs ---------------------------------------------------------------------------- */

/* One query whose ?9 is the time, as a transaction. */
static enum ica_status write_query(const struct ica_database *database, void *query,
                                   struct ica_error *err)
{
    return run_now(database, *(const struct ica_job_query *)query, err);
}

static enum ica_status report(struct ica_job_store *self, const char *owner, unsigned lease_ms,
                              const struct ica_job *job, bool *lost, struct ica_error *err)
{
    bool is_held = false;
    struct ica_job_query update = {
        .sql = "UPDATE jobs SET state = ?3, stage = ?4, message = ?5, done = ?6, total = ?7,"
               "  changed_ms = ?9, lease_ms = ?9 + ?8"
               " WHERE id = ?1 AND owner = ?2 AND state = 'running' RETURNING 1",
        .texts = {job->id, owner, ica_choice_name(ica_job_states, (int)job->state), job->stage,
                  job->message},
        .numbers = {(int64_t)job->done, (int64_t)job->total, lease_ms},
        .read = ica_job_query_note_row,
        .out = &is_held,
    };
    enum ica_status status = ica_pool_write(pool_of(self), write_query, &update, err);
    *lost = !status && !is_held;
    return status;
}

static enum ica_status release_in_transaction(const struct ica_database *database, void *owner,
                                              struct ica_error *err)
{
    const struct ica_job_query requeue = {
        .sql = "UPDATE jobs SET state = 'waiting' WHERE owner = ?1 AND state = 'running'",
        .texts = {owner},
    };
    const struct ica_job_query unlock = {.sql = "DELETE FROM locks WHERE owner = ?1",
                                         .texts = {owner}};
    enum ica_status status = ica_job_query_run(database, &requeue, err);
    return status ? status : ica_job_query_run(database, &unlock, err);
}

static enum ica_status release(struct ica_job_store *self, const char *owner, struct ica_error *err)
{
    return ica_pool_write(pool_of(self), release_in_transaction, (void *)(uintptr_t)owner, err);
}

static enum ica_status cancel_in_transaction(const struct ica_database *database, void *id,
                                             struct ica_error *err)
{
    bool exists = false;
    const struct ica_job_query find = {.sql = "SELECT 1 FROM jobs WHERE id = ?1",
                                       .texts = {id},
                                       .read = ica_job_query_note_row,
                                       .out = &exists};
    const struct ica_job_query update = {
        .sql = "UPDATE jobs SET state = 'cancelled', changed_ms = ?9"
               " WHERE id = ?1 AND state IN ('waiting', 'running')",
        .texts = {id},
    };
    enum ica_status status = ica_job_lock_collection(database, id, err);
    status = status ? status : ica_job_query_run(database, &find, err);
    if (!status && !exists) {
        return ica_error_set(err, ICA_ENOTFOUND, "Job %.16s not found.", (const char *)id);
    }
    return status ? status : run_now(database, update, err);
}

static enum ica_status cancel(struct ica_job_store *self, const char *id, struct ica_error *err)
{
    return ica_pool_write(pool_of(self), cancel_in_transaction, (void *)(uintptr_t)id, err);
}

/* ---- Reading ---- */

struct listing {
    ica_visit_job *visit;
    void *context;
};

static enum ica_status visit_row(void *out, struct ica_statement *row, struct ica_error *err)
{
    const struct listing *listing = out;
    struct ica_job job;
    enum ica_status status = read_job(&job, row, err);
    return status ? status : listing->visit(listing->context, &job, err);
}

static enum ica_status list(struct ica_job_store *self, const char *collection, const char *id,
                            ica_visit_job *visit, void *context, struct ica_error *err)
{
    const struct ica_job_query select = {
        .sql = "SELECT " COLUMNS " FROM jobs WHERE collection = coalesce(?1, collection)"
               " AND id = coalesce(?2, id) ORDER BY created_ms DESC, id",
        .texts = {collection, id},
        .read = visit_row,
        .out = &(struct listing){visit, context},
    };
    return ica_job_query_read(pool_of(self), &select, err);
}

static enum ica_status read_queue_length(void *out, struct ica_statement *row,
                                         struct ica_error *err)
{
    struct ica_queue_length *length = out;
    (void)err;
    length->running_jobs = (size_t)ica_column_int64(row, 1);
    length->waiting_jobs = (size_t)ica_column_int64(row, 0) - length->running_jobs;
    length->running_batches = (size_t)ica_column_int64(row, 3);
    length->waiting_batches = (size_t)ica_column_int64(row, 2) - length->running_batches;
    return ICA_OK;
}

static enum ica_status queue_length(struct ica_job_store *self, struct ica_queue_length *out,
                                    struct ica_error *err)
{
    const struct ica_job_query count = {
        .sql = "SELECT (SELECT count(*) FROM jobs WHERE state IN ('waiting', 'running')),"
               "  (SELECT count(*) FROM jobs WHERE state = 'running' AND lease_ms >= ?9),"
               "  count(*), count(*) FILTER (WHERE lease_ms >= ?9)"
               " FROM job_batches WHERE is_done = false",
        .read = read_queue_length,
        .out = out,
    };
    const struct ica_database *database = NULL;
    *out = (struct ica_queue_length){0};
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, err);
    return status ? status
                  : ica_pool_give_back(pool_of(self), database, run_now(database, count, err));
}

/* ---- Batches and locks ---- */

static enum ica_status add_batches(struct ica_job_store *self, const char *job,
                                   const struct ica_model *model,
                                   const struct ica_new_batch batches[], size_t n,
                                   struct ica_error *err)
{
    return ica_job_batches_add(pool_of(self), job, model, batches, n, err);
}

static enum ica_status take_batch(struct ica_job_store *self,
                                  const struct ica_batch_request *request,
                                  struct ica_job_batch *out, struct ica_error *err)
{
    return ica_job_batches_take(pool_of(self), request, out, err);
}

static enum ica_status renew_batch(struct ica_job_store *self, const struct ica_lease *lease,
                                   unsigned lease_ms, bool *lost, struct ica_error *err)
{
    return ica_job_batches_renew(pool_of(self), lease, lease_ms, lost, err);
}

static enum ica_status sum_batches(struct ica_job_store *self, const char *job,
                                   struct ica_batch_totals *out, struct ica_error *err)
{
    return ica_job_batches_sum(pool_of(self), job, out, err);
}

static enum ica_status read_holder(void *out, struct ica_statement *row, struct ica_error *err)
{
    (void)err;
    (void)ica_column_text(row, 0, out, ICA_MAX_JOB_OWNER);
    return ICA_OK;
}

static enum ica_status take_lock(struct ica_job_store *self, const char *name, const char *owner,
                                 unsigned lease_ms, char holder[ICA_MAX_JOB_OWNER],
                                 struct ica_error *err)
{
    struct ica_job_query upsert = {
        .sql = "INSERT INTO locks (name, owner, lease_ms) VALUES (?1, ?2, ?9 + ?6)"
               " ON CONFLICT (name) DO UPDATE SET"
               "  owner = CASE WHEN locks.lease_ms < ?9 THEN ?2 ELSE locks.owner END,"
               "  lease_ms = CASE WHEN locks.lease_ms < ?9 OR locks.owner = ?2"
               "   THEN ?9 + ?6 ELSE locks.lease_ms END"
               " RETURNING owner",
        .texts = {name, owner},
        .numbers = {lease_ms},
        .read = read_holder,
        .out = holder,
    };
    holder[0] = 0;
    return ica_pool_write(pool_of(self), write_query, &upsert, err);
}

/* ---- Opening ---- */

static void destroy(struct ica_job_store *self)
{
    ica_pool_release(pool_of(self));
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
    .queue_length = queue_length,
    .destroy = destroy,
};

enum ica_status ica_sql_job_store_open(struct ica_job_store **out, struct ica_sql_pool *pool,
                                       struct ica_error *err)
{
    struct job_store *store = malloc(sizeof *store);
    *out = NULL;
    if (!store) {
        return ica_error_nomem(err, "the jobs");
    }
    *store = (struct job_store){.base = {&ops}, .pool = ica_pool_keep(pool)};
    *out = &store->base;
    return ICA_OK;
}
