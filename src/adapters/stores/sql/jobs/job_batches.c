/* SPDX-License-Identifier: Apache-2.0 */
/* The table of batches. */
#include "adapters/stores/sql/jobs/job_tables.h"

#include <stdio.h>

#include "adapters/stores/sql/coordination.h"

struct model_key {
    char text[sizeof(struct ica_model)];
};

static struct model_key key_of(const struct ica_model *model)
{
    struct model_key key;
    (void)snprintf(key.text, sizeof key.text, "%s/%s/%s", model->name, model->version,
                   model->weights_sha256);
    return key;
}

/* ---- add ---- */

struct adding {
    const char *job;
    struct model_key model;
    const struct ica_new_batch *batches;
    size_t n;
};

static enum ica_status add_within(const struct ica_database *database, void *context,
                                  struct ica_error *err)
{
    static const char sql[] =
        "INSERT INTO job_batches (model, job, n_tasks, tasks) VALUES (?1, ?2, ?3, ?4)";
    const struct adding *adding = context;
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    for (size_t i = 0; i < adding->n && !status; i++) {
        const struct ica_new_batch *batch = &adding->batches[i];
        ica_bind_text(statement, 1, adding->model.text);
        ica_bind_text(statement, 2, adding->job);
        ica_bind_int(statement, 3, (int64_t)batch->n_tasks);
        ica_bind_blob(statement, 4, batch->tasks.data, batch->tasks.size);
        status = ica_database_enqueue(database, statement, err);
    }
    ica_statement_free(statement);
    return status;
}

enum ica_status ica_job_batches_add(struct ica_sql_pool *pool, const char *job,
                                    const struct ica_model *model,
                                    const struct ica_new_batch batches[], size_t n,
                                    struct ica_error *err)
{
    struct adding adding = {.job = job, .model = key_of(model), .batches = batches, .n = n};
    return ica_pool_write(pool, add_within, &adding, err);
}

/* ---- take ---- */

struct taking {
    const struct ica_batch_request *request;
    struct ica_job_batch *out;
};

static enum ica_status read_batch(void *out, struct ica_statement *row, struct ica_error *err)
{
    struct ica_job_batch *batch = out;
    const void *tasks = ica_column_blob(row, 3);
    batch->id = ica_column_int64(row, 0);
    (void)ica_column_text(row, 1, batch->job, sizeof batch->job);
    (void)ica_column_text(row, 2, batch->collection, sizeof batch->collection);
    batch->tasks.size = 0; /* discard the tasks of a rolled-back attempt */
    return ica_buffer_append(&batch->tasks, tasks, ica_column_size(row, 3), err);
}

static enum ica_status take_within(const struct ica_database *database, void *context,
                                   struct ica_error *err)
{
    const struct taking *taking = context;
    const struct ica_batch_request *request = taking->request;
    const struct model_key model = key_of(request->model);
    int64_t now_ms = 0;
    enum ica_status status = ica_sql_now_ms(database, &now_ms, err);
    const struct ica_job_query take = {
        .sql = ICA_SQL_LOCKING(
            database,
            "UPDATE job_batches SET owner = ?2, lease_ms = ?7"
            " WHERE id = (SELECT id FROM job_batches WHERE is_done = false AND lease_ms < ?6"
            "  AND model = ?1 AND (?3 = '' OR job = ?3) AND job <> ?4 ORDER BY id LIMIT 1",
            "FOR UPDATE SKIP LOCKED",
            ") RETURNING id, job, (SELECT collection FROM jobs WHERE jobs.id = job), tasks"),
        .texts = {model.text, request->owner, request->job ? request->job : "",
                  request->except_job ? request->except_job : ""},
        .numbers = {now_ms, now_ms + request->lease_ms},
        .read = read_batch,
        .out = taking->out,
    };
    taking->out->id = 0;
    return status ? status : ica_job_query_run(database, &take, err);
}

enum ica_status ica_job_batches_take(struct ica_sql_pool *pool,
                                     const struct ica_batch_request *request,
                                     struct ica_job_batch *out, struct ica_error *err)
{
    out->id = 0;
    return ica_pool_write(pool, take_within, &(struct taking){request, out}, err);
}

/* ---- renew, finish, sum ---- */

struct renewal {
    const struct ica_lease *lease;
    unsigned lease_ms;
    bool is_lost;
};

static enum ica_status renew_within(const struct ica_database *database, void *context,
                                    struct ica_error *err)
{
    struct renewal *renewal = context;
    int64_t now_ms = 0;
    enum ica_status status = ica_sql_now_ms(database, &now_ms, err);
    const struct ica_job_query renew = {
        .sql = "UPDATE job_batches SET lease_ms = ?7 WHERE id = ?6 AND owner = ?1 AND NOT is_done",
        .texts = {renewal->lease->owner},
        .numbers = {renewal->lease->batch, renewal->lease_ms ? now_ms + renewal->lease_ms : 0},
    };
    status = status ? status : ica_job_query_run(database, &renew, err);
    renewal->is_lost = !status && ica_database_changes(database) == 0;
    return status;
}

enum ica_status ica_job_batches_renew(struct ica_sql_pool *pool, const struct ica_lease *lease,
                                      unsigned lease_ms, bool *lost, struct ica_error *err)
{
    struct renewal renewal = {.lease = lease, .lease_ms = lease_ms};
    enum ica_status status = ica_pool_write(pool, renew_within, &renewal, err);
    *lost = !status && renewal.is_lost;
    return status;
}

enum ica_status ica_job_batches_finish(const struct ica_database *database,
                                       const struct ica_batch_report *report, struct ica_error *err)
{
    const struct ica_job_query finish = {
        .sql = "UPDATE job_batches SET is_done = true, n_embedded = ?7, n_failed = ?8,"
               " failure = ?1, tasks = substr(tasks, 1, 0) WHERE id = ?6 AND NOT is_done",
        .texts = {report->failure},
        .numbers = {report->batch, (int64_t)report->n_embedded, (int64_t)report->n_failed},
    };
    enum ica_status status = ica_job_query_run(database, &finish, err);
    return status || ica_database_changes(database) == 1
               ? status
               : ica_error_set(err, ICA_ECANCELLED, "The batch is no longer needed.");
}

static enum ica_status read_totals(void *out, struct ica_statement *row, struct ica_error *err)
{
    struct ica_batch_totals *totals = out;
    (void)err;
    totals->n_done = (size_t)ica_column_int64(row, 0);
    totals->n_embedded = (size_t)ica_column_int64(row, 1);
    totals->n_failed = (size_t)ica_column_int64(row, 2);
    (void)ica_column_text(row, 3, totals->failure, sizeof totals->failure);
    return ICA_OK;
}

enum ica_status ica_job_batches_sum(struct ica_sql_pool *pool, const char *job,
                                    struct ica_batch_totals *out, struct ica_error *err)
{
    const struct ica_job_query sum = {
        .sql = "SELECT CAST(sum(n_tasks) AS bigint), CAST(sum(n_embedded) AS bigint),"
               "  CAST(sum(n_failed) AS bigint), (SELECT failure FROM job_batches WHERE id ="
               "   (SELECT min(id) FROM job_batches WHERE job = ?1 AND n_failed > 0))"
               " FROM job_batches WHERE job = ?1 AND is_done = true",
        .texts = {job},
        .read = read_totals,
        .out = out,
    };
    *out = (struct ica_batch_totals){0};
    return ica_job_query_read(pool, &sum, err);
}
