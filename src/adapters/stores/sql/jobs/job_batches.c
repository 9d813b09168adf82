/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sql/jobs/job_batches.h"

#define MODEL_KEY "(?1 || '/' || ?2 || '/' || ?3)"

static void bind_text(struct ica_statement *statement, int parameter, const char *text)
{
    ica_bind_text(statement, parameter, text);
}

static void bind_model(struct ica_statement *statement, const struct ica_model *model)
{
    bind_text(statement, 1, model->name);
    bind_text(statement, 2, model->version);
    bind_text(statement, 3, model->weights_sha256);
}

enum ica_status ica_job_batches_add(const struct ica_database *database, const char *job,
                                    const struct ica_model *model,
                                    const struct ica_new_batch batches[], size_t n,
                                    struct ica_error *err)
{
    static const char sql[] = "INSERT INTO job_batches (model, job, n_tasks, tasks)"
                              " VALUES (" MODEL_KEY ", ?4, ?5, ?6)";
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    for (size_t i = 0; i < n && !status; i++) {
        bind_model(statement, model);
        bind_text(statement, 4, job);
        ica_bind_int(statement, 5, (int64_t)batches[i].n_tasks);
        ica_bind_blob(statement, 6, batches[i].tasks.data, batches[i].tasks.size);
        status = ica_database_execute(database, statement, err);
    }
    ica_statement_free(statement);
    return status;
}

static enum ica_status read_batch(struct ica_statement *row, struct ica_job_batch *out,
                                  struct ica_error *err)
{
    const void *tasks = ica_column_blob(row, 3);
    out->id = ica_column_int64(row, 0);
    (void)ica_column_text(row, 1, out->job, sizeof out->job);
    (void)ica_column_text(row, 2, out->collection, sizeof out->collection);
    return ica_buffer_append(&out->tasks, tasks, ica_column_size(row, 3), err);
}

enum ica_status ica_job_batches_take(const struct ica_database *database,
                                     const struct ica_batch_request *request, int64_t now_ms,
                                     struct ica_job_batch *out, struct ica_error *err)
{
    static const char sql[] =
        "UPDATE job_batches SET owner = ?4, lease_ms = ?5 + ?6"
        " WHERE id = (SELECT id FROM job_batches WHERE is_done = 0 AND lease_ms < ?5"
        "  AND model = " MODEL_KEY " AND (?7 IS NULL OR job = ?7) AND job IS NOT ?8"
        "  ORDER BY id LIMIT 1)"
        " RETURNING id, job, (SELECT collection FROM jobs WHERE jobs.id = job), tasks";
    struct ica_statement *statement = NULL;
    bool has_row = false;
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    if (!status) {
        bind_model(statement, request->model);
        bind_text(statement, 4, request->owner);
        ica_bind_int(statement, 5, now_ms);
        ica_bind_int(statement, 6, request->lease_ms);
        bind_text(statement, 7, request->job);
        bind_text(statement, 8, request->except_job);
        status = ica_database_step(database, statement, &has_row, err);
    }
    if (!status && has_row) {
        status = read_batch(statement, out, err);
    }
    ica_statement_free(statement);
    return status;
}

enum ica_status ica_job_batches_renew(const struct ica_database *database,
                                      const struct ica_lease *lease, int64_t until_ms, bool *lost,
                                      struct ica_error *err)
{
    static const char sql[] =
        "UPDATE job_batches SET lease_ms = ?3 WHERE id = ?1 AND owner = ?2 AND NOT is_done";
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    if (!status) {
        ica_bind_int(statement, 1, lease->batch);
        bind_text(statement, 2, lease->owner);
        ica_bind_int(statement, 3, until_ms);
        status = ica_database_execute(database, statement, err);
    }
    *lost = !status && ica_database_changes(database) == 0;
    ica_statement_free(statement);
    return status;
}

enum ica_status ica_job_batches_finish(const struct ica_database *database,
                                       const struct ica_batch_report *report, struct ica_error *err)
{
    static const char sql[] = "UPDATE job_batches SET is_done = 1, n_embedded = ?2, n_failed = ?3,"
                              " failure = ?4, tasks = x'' WHERE id = ?1 AND NOT is_done";
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    if (!status) {
        ica_bind_int(statement, 1, report->batch);
        ica_bind_int(statement, 2, (int64_t)report->n_embedded);
        ica_bind_int(statement, 3, (int64_t)report->n_failed);
        bind_text(statement, 4, report->failure);
        status = ica_database_execute(database, statement, err);
    }
    ica_statement_free(statement);
    return status || ica_database_changes(database) == 1
               ? status
               : ica_error_set(err, ICA_ECANCELLED, "The batch is not wanted any more.");
}

enum ica_status ica_job_batches_sum(const struct ica_database *database, const char *job,
                                    struct ica_batch_totals *out, struct ica_error *err)
{
    static const char sql[] =
        "SELECT sum(is_done * n_tasks), sum(n_embedded), sum(n_failed),"
        "  ifnull((SELECT failure FROM job_batches WHERE id ="
        "   (SELECT min(id) FROM job_batches WHERE job = ?1 AND n_failed > 0)), '')"
        " FROM job_batches WHERE job = ?1";
    struct ica_statement *statement = NULL;
    bool has_row = false;
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    *out = (struct ica_batch_totals){0};
    if (!status) {
        bind_text(statement, 1, job);
        status = ica_database_step(database, statement, &has_row, err);
    }
    if (!status && has_row) {
        out->n_done = (size_t)ica_column_int64(statement, 0);
        out->n_embedded = (size_t)ica_column_int64(statement, 1);
        out->n_failed = (size_t)ica_column_int64(statement, 2);
        (void)ica_column_text(statement, 3, out->failure, sizeof out->failure);
    }
    ica_statement_free(statement);
    return status;
}
