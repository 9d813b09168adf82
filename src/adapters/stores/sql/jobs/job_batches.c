/* SPDX-License-Identifier: Apache-2.0 */
/* Stores batches: parts of a job that processes lease in order to share its work. */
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

struct add_args {
    const char *job;
    struct model_key model;
    const struct ica_new_batch *batches;
    size_t n;
};

static enum ica_status add_in_transaction(const struct ica_database *database, void *context,
                                          struct ica_error *err)
{
    static const char sql[] =
        "INSERT INTO job_batches (model, job, n_tasks, tasks) VALUES (?1, ?2, ?3, ?4)";
    const struct add_args *add_args = context;
    struct ica_cursor insert = ica_cursor_open(
        database, ICA_SQL(sql, ICA_AS_TEXT(add_args->model.text), ICA_AS_TEXT(add_args->job)), err);
    for (size_t i = 0; i < add_args->n; i++) {
        const struct ica_new_batch *batch = &add_args->batches[i];
        ICA_ENQUEUE(&insert, 3, ICA_AS_INT(batch->n_tasks),
                    ICA_AS_BLOB(batch->tasks.data, batch->tasks.size));
    }
    return ica_cursor_close(&insert);
}

enum ica_status ica_job_batches_add(struct ica_job_store *self, const char *job,
                                    const struct ica_model *model,
                                    const struct ica_new_batch batches[], size_t n,
                                    struct ica_error *err)
{
    struct add_args add_args = {.job = job, .model = key_of(model), .batches = batches, .n = n};
    return ica_pool_write(ica_job_pool(self), add_in_transaction, &add_args, err);
}

/* ---- take ---- */

struct take_args {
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

static enum ica_status take_in_transaction(const struct ica_database *database, void *context,
                                           struct ica_error *err)
{
    const struct take_args *take_args = context;
    const struct ica_batch_request *request = take_args->request;
    const struct model_key model = key_of(request->model);
    int64_t now_ms = 0;
    enum ica_status status = ica_sql_now_ms(database, &now_ms, err);
    const struct ica_sql take = {
        ICA_SQL_LOCKING(
            database,
            "UPDATE job_batches SET owner = ?2, lease_ms = ?6"
            " WHERE id = (SELECT id FROM job_batches WHERE is_done = false AND lease_ms < ?5"
            "  AND model = ?1 AND (?3 = '' OR job = ?3) AND job <> ?4 ORDER BY id LIMIT 1",
            "FOR UPDATE SKIP LOCKED",
            ") RETURNING id, job, (SELECT collection FROM jobs WHERE jobs.id = job), tasks"),
        {ICA_AS_TEXT(model.text), ICA_AS_TEXT(request->owner),
         ICA_AS_TEXT(request->job ? request->job : ""),
         ICA_AS_TEXT(request->except_job ? request->except_job : ""), ICA_AS_INT(now_ms),
         ICA_AS_INT(now_ms + request->lease_ms)}};
    take_args->out->id = 0;
    return status ? status : ica_sql_run(database, &take, read_batch, take_args->out, err);
}

enum ica_status ica_job_batches_take(struct ica_job_store *self,
                                     const struct ica_batch_request *request,
                                     struct ica_job_batch *out, struct ica_error *err)
{
    out->id = 0;
    return ica_pool_write(ica_job_pool(self), take_in_transaction,
                          &(struct take_args){request, out}, err);
}

/* ---- renew, finish, sum ---- */

struct renewal {
    const struct ica_lease *lease;
    unsigned lease_ms;
    bool is_lost;
};

static enum ica_status renew_in_transaction(const struct ica_database *database, void *context,
                                            struct ica_error *err)
{
    struct renewal *renewal = context;
    int64_t now_ms = 0;
    enum ica_status status = ica_sql_now_ms(database, &now_ms, err);
    const struct ica_sql renew = {
        "UPDATE job_batches SET lease_ms = ?3 WHERE id = ?2 AND owner = ?1 AND NOT is_done",
        {ICA_AS_TEXT(renewal->lease->owner), ICA_AS_INT(renewal->lease->batch),
         ICA_AS_INT(renewal->lease_ms ? now_ms + renewal->lease_ms : 0)}};
    status = status ? status : ica_sql_execute(database, &renew, err);
    renewal->is_lost = !status && ica_database_changes(database) == 0;
    return status;
}

enum ica_status ica_job_batches_renew(struct ica_job_store *self, const struct ica_lease *lease,
                                      unsigned lease_ms, bool *lost, struct ica_error *err)
{
    struct renewal renewal = {.lease = lease, .lease_ms = lease_ms};
    enum ica_status status =
        ica_pool_write(ica_job_pool(self), renew_in_transaction, &renewal, err);
    *lost = !status && renewal.is_lost;
    return status;
}

enum ica_status ica_job_batches_finish(const struct ica_database *database,
                                       const struct ica_batch_report *report, struct ica_error *err)
{
    const struct ica_sql finish = {
        "UPDATE job_batches SET is_done = true, n_embedded = ?3, n_failed = ?4,"
        " failure = ?1, tasks = substr(tasks, 1, 0) WHERE id = ?2 AND NOT is_done",
        {ICA_AS_TEXT(report->failure), ICA_AS_INT(report->batch), ICA_AS_INT(report->n_embedded),
         ICA_AS_INT(report->n_failed)}};
    enum ica_status status = ica_sql_execute(database, &finish, err);
    return status || ica_database_changes(database) == 1
               ? status
               : ica_error_set(err, ICA_ECANCELLED, "The batch is no longer needed.");
}

enum ica_status ica_job_batches_sum(struct ica_job_store *self, const char *job,
                                    struct ica_batch_totals *out, struct ica_error *err)
{
    const struct ica_sql sum = {
        "SELECT CAST(sum(n_tasks) AS bigint), CAST(sum(n_embedded) AS bigint),"
        "  CAST(sum(n_failed) AS bigint), (SELECT failure FROM job_batches WHERE id ="
        "   (SELECT min(id) FROM job_batches WHERE job = ?1 AND n_failed > 0))"
        " FROM job_batches WHERE job = ?1 AND is_done = true",
        {ICA_AS_TEXT(job)}};
    *out = (struct ica_batch_totals){0};
    struct ica_cursor rows = ica_pool_cursor(ica_job_pool(self), &sum, err);
    if (ica_cursor_next(&rows)) {
        out->n_done = (size_t)ica_column_int64(rows.row, 0);
        out->n_embedded = (size_t)ica_column_int64(rows.row, 1);
        out->n_failed = (size_t)ica_column_int64(rows.row, 2);
        (void)ica_column_text(rows.row, 3, out->failure, sizeof out->failure);
    }
    return ica_cursor_close(&rows);
}
