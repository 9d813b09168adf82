/* SPDX-License-Identifier: Apache-2.0 */
/* The queue of background jobs, in the database of collections. A process "takes" a job by leasing
 * it for a limited time. */
#include "adapters/stores/sql/jobs/job_store.h"

#include <stdlib.h>

#include "adapters/stores/sql/coordination.h"
#include "adapters/stores/sql/jobs/job_lease.h"
#include "adapters/stores/sql/jobs/job_tables.h"

#define MAX_KEPT 1000 /* finished jobs to retain; older ones are deleted */

#define COLUMNS                                                                                    \
    "id, collection, state, forgets_missing, created_ms, changed_ms, stage, done, total,"          \
    " message, owner, is_known_only"

#define IS_GIVEN_UP " given_up IS NOT NULL"

static enum ica_status read_job(void *out, struct ica_statement *row, struct ica_error *err)
{
    struct ica_job *job = out;
    int state = ICA_JOB_UNSET;
    (void)err;
    (void)ica_choice_find(ica_job_states, ica_column_string(row, 2), &state);
    *job = (struct ica_job){
        .state = (enum ica_job_state)state,
        .kind = ica_column_int(row, 3)    ? ICA_UPDATE_FORGETTING
                : ica_column_int(row, 11) ? ICA_UPDATE_KNOWN_ONLY
                                          : ICA_UPDATE_USUAL,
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

/* Like ica_sql_run(), with the time as ?9. */
static enum ica_status run_now(const struct ica_database *database, struct ica_sql sql,
                               ica_visit_row *visit, void *context, struct ica_error *err)
{
    int64_t now_ms = 0;
    enum ica_status status = ica_sql_now_ms(database, &now_ms, err);
    sql.values[8] = ICA_AS_INT(now_ms);
    return status ? status : ica_sql_run(database, &sql, visit, context, err);
}

/* Read a job's id or owner into a buffer of ICA_MAX_JOB_OWNER bytes. */
static enum ica_status read_name(void *out, struct ica_statement *row, struct ica_error *err)
{
    (void)err;
    (void)ica_column_text(row, 0, out, ICA_MAX_JOB_OWNER);
    return ICA_OK;
}

static enum ica_status forget_attempts(const struct ica_database *database, const char *collection,
                                       struct ica_error *err)
{
    return ica_sql_execute(
        database,
        ICA_SQL("DELETE FROM job_attempts WHERE collection = ?1", ICA_AS_TEXT(collection)), err);
}

/* ---- Adding ---- */

struct add_args {
    const char *collection;
    enum ica_update_kind kind;
    size_t max_waiting;
    struct ica_job *out;
    bool is_routine;
};

static enum ica_status lock_collection(const struct ica_database *database, const char *id,
                                       struct ica_error *err)
{
    int64_t exists = 0;
    const struct ica_sql lock = {ICA_SQL_LOCKING(database,
                                                 "SELECT 1 FROM collections WHERE id = ?1",
                                                 "FOR NO KEY UPDATE", ""),
                                 {ICA_AS_TEXT(id)}};
    enum ica_status status = ica_sql_number(database, &lock, &exists, err);
    return status || exists ? status
                            : ica_error_set(err, ICA_ENOTFOUND, "Collection %.16s not found.", id);
}

static enum ica_status insert_job(const struct ica_database *database,
                                  const struct add_args *add_args, struct ica_error *err)
{
    char id[ICA_RANDOM_ID_SIZE];
    const struct ica_sql insert = {
        "INSERT INTO jobs (id, collection, state, forgets_missing, is_known_only, created_ms, "
        "changed_ms)"
        " SELECT ?1, ?2, 'waiting', ?3 <> 0, ?5 <> 0, ?9, ?9"
        " WHERE (SELECT count(*) FROM jobs WHERE state = 'waiting') < ?4 RETURNING " COLUMNS,
        {ICA_AS_TEXT(id), ICA_AS_TEXT(add_args->collection),
         ICA_AS_INT(add_args->kind == ICA_UPDATE_FORGETTING), ICA_AS_INT(add_args->max_waiting),
         ICA_AS_INT(add_args->kind == ICA_UPDATE_KNOWN_ONLY)}};
    const struct ica_sql forget = {
        ICA_SQL_LOCKING(database,
                        "DELETE FROM jobs WHERE id IN (SELECT id FROM jobs WHERE id IN"
                        " (SELECT id FROM jobs WHERE state NOT IN ('waiting', 'running')"
                        "  AND id NOT IN (SELECT given_up FROM job_attempts WHERE" IS_GIVEN_UP ")"
                        "  ORDER BY created_ms DESC" ICA_SQL_NO_LIMIT " OFFSET ?1)",
                        "FOR UPDATE SKIP LOCKED", ")"),
        {ICA_AS_INT(MAX_KEPT)}};
    enum ica_status status = ica_random_id(id, err);
    status = status ? status : run_now(database, insert, read_job, add_args->out, err);
    if (!status && !*add_args->out->id) {
        return ica_error_set(err, ICA_EBUSY, "%zu jobs are waiting: try again later.",
                             add_args->max_waiting);
    }
    return status ? status : ica_sql_execute(database, &forget, err);
}

static enum ica_status add_in_transaction(const struct ica_database *database, void *context,
                                          struct ica_error *err)
{
    const struct add_args *add_args = context;
    const struct ica_sql join = {"UPDATE jobs SET forgets_missing = (forgets_missing OR ?2 <> 0),"
                                 " is_known_only = (is_known_only AND ?3 <> 0)"
                                 " WHERE collection = ?1 AND state = 'waiting' RETURNING " COLUMNS,
                                 {ICA_AS_TEXT(add_args->collection),
                                  ICA_AS_INT(add_args->kind == ICA_UPDATE_FORGETTING),
                                  ICA_AS_INT(add_args->kind == ICA_UPDATE_KNOWN_ONLY)}};
    const struct ica_sql check = {
        "SELECT 1 FROM job_attempts WHERE collection = ?1 AND" IS_GIVEN_UP,
        {ICA_AS_TEXT(add_args->collection)}};
    int64_t is_given_up = 0;
    *add_args->out = (struct ica_job){0};
    enum ica_status status = lock_collection(database, add_args->collection, err);
    status = status ? status : ica_sql_number(database, &check, &is_given_up, err);
    if (status || (is_given_up && add_args->is_routine)) {
        return status;
    }
    status = is_given_up ? forget_attempts(database, add_args->collection, err) : ICA_OK;
    status = status ? status : ica_sql_run(database, &join, read_job, add_args->out, err);
    return status || *add_args->out->id ? status : insert_job(database, add_args, err);
}

static enum ica_status add(struct ica_job_store *self, const char *collection,
                           enum ica_update_kind kind, size_t max_waiting, struct ica_job *out,
                           struct ica_error *err)
{
    struct add_args add_args = {collection, kind, max_waiting, out, false};
    *out = (struct ica_job){0};
    return ica_pool_write(ica_job_pool(self), add_in_transaction, &add_args, err);
}

static enum ica_status add_routine(struct ica_job_store *self, const char *collection,
                                   size_t max_waiting, struct ica_error *err)
{
    struct ica_job job;
    struct add_args add_args = {collection, false, max_waiting, &job, true};
    return ica_pool_write(ica_job_pool(self), add_in_transaction, &add_args, err);
}

/* ---- Taking ---- */

/* ?2 is the taker. When a process has been suspended, the leases of its other threads have expired,
 * but those threads go on. Taking their jobs would count as deaths. */
#define IS_AVAILABLE                                                                               \
    " (state = 'running' AND lease_ms < ?9"                                                        \
    "  AND (jobs.owner = ?2 OR rtrim(jobs.owner, '0123456789') <> rtrim(?2, '0123456789'))"        \
    "  OR state = 'waiting' AND NOT EXISTS (SELECT 1"                                              \
    "  FROM jobs AS other WHERE other.collection = jobs.collection AND other.state = 'running'))"

struct take_args {
    const char *owner;
    unsigned lease_ms;
    const char *collection;
    struct ica_job *out;
};

/* An attempt is recorded before it begins, since a killed process records nothing. Attempts belong
 * to the collection, because all its jobs do the same work. */
static enum ica_status begin_attempt(const struct ica_database *database, struct ica_job *job,
                                     struct ica_error *err)
{
    int64_t n_deaths = 0;
    const struct ica_sql upsert = {
        "INSERT INTO job_attempts (collection) VALUES (?1)"
        " ON CONFLICT (collection) DO UPDATE SET (n_deaths, n_vectors) = (SELECT"
        "  CASE WHEN count(*) = job_attempts.n_vectors THEN job_attempts.n_deaths + 1 ELSE 1 END,"
        "  count(*) FROM images JOIN vectors ON image = images.id WHERE images.collection = ?1)"
        " RETURNING n_deaths",
        {ICA_AS_TEXT(job->collection)}};
    enum ica_status status = ica_sql_number(database, &upsert, &n_deaths, err);
    job->n_deaths = (unsigned)n_deaths;
    return status;
}

/* `find` locks the collection too: that keeps other takers from its second job, and skips it while
 * an earlier owner is writing (job_lease.c). `claim` then checks again with a newer snapshot. */
static enum ica_status take_in_transaction(const struct ica_database *database, void *context,
                                           struct ica_error *err)
{
    const struct take_args *take_args = context;
    char id[ICA_MAX_JOB_OWNER] = "";
    const struct ica_sql find = {
        ICA_SQL_LOCKING(database,
                        "SELECT jobs.id FROM jobs JOIN collections ON collections.id = collection"
                        " WHERE (?1 = '' OR collection = ?1) AND" IS_AVAILABLE
                        " ORDER BY state = 'waiting', changed_ms, jobs.rowid LIMIT 1",
                        "FOR UPDATE SKIP LOCKED", ""),
        {ICA_AS_TEXT(take_args->collection ? take_args->collection : ""),
         ICA_AS_TEXT(take_args->owner)}};
    const struct ica_sql claim = {
        "UPDATE jobs SET state = 'running', owner = ?2, lease_ms = ?9 + ?3, changed_ms = ?9"
        " WHERE id = ?1 AND" IS_AVAILABLE " RETURNING " COLUMNS,
        {ICA_AS_TEXT(id), ICA_AS_TEXT(take_args->owner), ICA_AS_INT(take_args->lease_ms)}};
    /* The trigger does not drop the batches if a process retakes its own expired job. */
    const struct ica_sql drop_batches = {"DELETE FROM job_batches WHERE job = ?1",
                                         {ICA_AS_TEXT(id)}};
    *take_args->out = (struct ica_job){0};
    enum ica_status status = run_now(database, find, read_name, id, err);
    if (!status && *id) {
        status = run_now(database, claim, read_job, take_args->out, err);
    }
    if (status || !*take_args->out->id) {
        return status;
    }
    status = ica_sql_execute(database, &drop_batches, err);
    return status ? status : begin_attempt(database, take_args->out, err);
}

static enum ica_status take(struct ica_job_store *self, const char *owner, unsigned lease_ms,
                            const char *collection, struct ica_job *out, struct ica_error *err)
{
    struct take_args take_args = {owner, lease_ms, collection, out};
    *out = (struct ica_job){0};
    return ica_pool_write(ica_job_pool(self), take_in_transaction, &take_args, err);
}

/* ---- Running jobs ---------------------------------------------------------------------------- */

/* A statement that has the time as ?9 and returns an owner. */
struct lease_write {
    const struct ica_sql *sql;
    char *owner;                 /* stays as it is if no row is returned */
    const struct ica_job *ended; /* the job that the statement ends or requeues, or NULL */
};

static enum ica_status write_lease(const struct ica_database *database, void *context,
                                   struct ica_error *err)
{
    const struct lease_write *write = context;
    const struct ica_job *job = write->ended;
    enum ica_status status = job ? ica_job_lock_collection(database, job->id, err) : ICA_OK;
    status = status ? status : run_now(database, *write->sql, read_name, write->owner, err);
    if (status || !job || !*write->owner) {
        return status;
    }
    const struct ica_sql give_up = {
        "INSERT INTO job_attempts (collection, given_up) VALUES (?1, ?2)"
        " ON CONFLICT (collection) DO UPDATE SET given_up = ?2",
        {ICA_AS_TEXT(job->collection), ICA_AS_TEXT(job->id)}};
    return job->is_given_up ? ica_sql_execute(database, &give_up, err)
                            : forget_attempts(database, job->collection, err);
}

static enum ica_status report(struct ica_job_store *self, const char *owner, unsigned lease_ms,
                              const struct ica_job *job, bool *lost, struct ica_error *err)
{
    char holder[ICA_MAX_JOB_OWNER] = "";
    const struct ica_sql update = {
        "UPDATE jobs SET state = ?3, stage = ?4, message = ?5, done = ?6, total = ?7,"
        "  changed_ms = ?9, lease_ms = ?9 + ?8"
        " WHERE id = ?1 AND owner = ?2 AND state = 'running' RETURNING owner",
        {ICA_AS_TEXT(job->id), ICA_AS_TEXT(owner),
         ICA_AS_TEXT(ica_choice_name(ica_job_states, (int)job->state)), ICA_AS_TEXT(job->stage),
         ICA_AS_TEXT(job->message), ICA_AS_INT(job->done), ICA_AS_INT(job->total),
         ICA_AS_INT(lease_ms)}};
    struct lease_write write = {&update, holder, job->state == ICA_JOB_RUNNING ? NULL : job};
    enum ica_status status = ica_pool_write(ica_job_pool(self), write_lease, &write, err);
    *lost = !status && !*holder;
    return status;
}

static enum ica_status release_in_transaction(const struct ica_database *database, void *owner,
                                              struct ica_error *err)
{
    const struct ica_sql requeue = {
        "UPDATE jobs SET state = 'waiting' WHERE owner = ?1 AND state = 'running'",
        {ICA_AS_TEXT(owner)}};
    const struct ica_sql unlock = {"DELETE FROM locks WHERE owner = ?1", {ICA_AS_TEXT(owner)}};
    enum ica_status status = ica_sql_execute(database, &requeue, err);
    return status ? status : ica_sql_execute(database, &unlock, err);
}

static enum ica_status release(struct ica_job_store *self, const char *owner, struct ica_error *err)
{
    return ica_pool_write(ica_job_pool(self), release_in_transaction, (void *)(uintptr_t)owner,
                          err);
}

static enum ica_status cancel_in_transaction(const struct ica_database *database, void *id,
                                             struct ica_error *err)
{
    int64_t exists = 0;
    const struct ica_sql find = {"SELECT 1 FROM jobs WHERE id = ?1", {ICA_AS_TEXT(id)}};
    const struct ica_sql update = {"UPDATE jobs SET state = 'cancelled', changed_ms = ?9"
                                   " WHERE id = ?1 AND state IN ('waiting', 'running')",
                                   {ICA_AS_TEXT(id)}};
    /* The owner of a cancelled job reports no outcome, but has not died. */
    const struct ica_sql forget = {
        "DELETE FROM job_attempts WHERE collection ="
        " (SELECT collection FROM jobs WHERE id = ?1 AND state = 'running')",
        {ICA_AS_TEXT(id)}};
    enum ica_status status = ica_job_lock_collection(database, id, err);
    status = status ? status : ica_sql_execute(database, &forget, err);
    status = status ? status : ica_sql_number(database, &find, &exists, err);
    if (!status && !exists) {
        return ica_error_set(err, ICA_ENOTFOUND, "Job %.16s not found.", (const char *)id);
    }
    return status ? status : run_now(database, update, NULL, NULL, err);
}

static enum ica_status cancel(struct ica_job_store *self, const char *id, struct ica_error *err)
{
    return ica_pool_write(ica_job_pool(self), cancel_in_transaction, (void *)(uintptr_t)id, err);
}

/* ---- Reading ---- */

static enum ica_status list(struct ica_job_store *self, const char *collection, const char *id,
                            ica_visit_job *visit, void *context, struct ica_error *err)
{
    const struct ica_sql select = {"SELECT " COLUMNS
                                   " FROM jobs WHERE collection = coalesce(?1, collection)"
                                   " AND id = coalesce(?2, id) ORDER BY created_ms DESC, id",
                                   {ICA_AS_TEXT(collection), ICA_AS_TEXT(id)}};
    struct ica_cursor rows = ica_pool_cursor(ica_job_pool(self), &select, err);
    while (ica_cursor_next(&rows)) {
        struct ica_job job;
        rows.status = read_job(&job, rows.row, err);
        rows.status = rows.status ? rows.status : visit(context, &job, err);
    }
    return ica_cursor_close(&rows);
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
    const struct ica_sql count = {
        .text = "SELECT (SELECT count(*) FROM jobs WHERE state IN ('waiting', 'running')),"
                "  (SELECT count(*) FROM jobs WHERE state = 'running' AND lease_ms >= ?9),"
                "  count(*), count(*) FILTER (WHERE lease_ms >= ?9)"
                " FROM job_batches WHERE is_done = false"};
    const struct ica_database *database = NULL;
    *out = (struct ica_queue_length){0};
    enum ica_status status = ica_pool_take(ica_job_pool(self), ICA_CONNECTION_READ, &database, err);
    return status ? status
                  : ica_pool_give_back(ica_job_pool(self), database,
                                       run_now(database, count, read_queue_length, out, err));
}

/* ---- Locks ---- */

static enum ica_status take_lock(struct ica_job_store *self, const char *name, const char *owner,
                                 unsigned lease_ms, char holder[ICA_MAX_JOB_OWNER],
                                 struct ica_error *err)
{
    const struct ica_sql upsert = {
        "INSERT INTO locks (name, owner, lease_ms) VALUES (?1, ?2, ?9 + ?3)"
        " ON CONFLICT (name) DO UPDATE SET"
        "  owner = CASE WHEN locks.lease_ms < ?9 THEN ?2 ELSE locks.owner END,"
        "  lease_ms = CASE WHEN locks.lease_ms < ?9 OR locks.owner = ?2"
        "   THEN ?9 + ?3 ELSE locks.lease_ms END"
        " RETURNING owner",
        {ICA_AS_TEXT(name), ICA_AS_TEXT(owner), ICA_AS_INT(lease_ms)}};
    holder[0] = 0;
    return ica_pool_write(ica_job_pool(self), write_lease,
                          &(struct lease_write){&upsert, holder, NULL}, err);
}

/* ---- Opening ---- */

static void destroy(struct ica_job_store *self)
{
    ica_pool_release(ica_job_pool(self));
    free(self);
}

static const struct ica_job_store_ops ops = {
    .add = add,
    .add_routine = add_routine,
    .take = take,
    .report = report,
    .bind = ica_job_lease_bind,
    .add_batches = ica_job_batches_add,
    .take_batch = ica_job_batches_take,
    .renew_batch = ica_job_batches_renew,
    .sum_batches = ica_job_batches_sum,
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
    struct ica_sql_job_store *store = malloc(sizeof *store);
    *out = NULL;
    if (!store) {
        return ica_error_nomem(err, "the jobs");
    }
    *store = (struct ica_sql_job_store){.base = {&ops}, .pool = ica_pool_keep(pool)};
    *out = &store->base;
    return ICA_OK;
}
