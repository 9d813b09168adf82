/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the table `events`, which triggers fill (collection_schema.c). */
#include "adapters/stores/sql/collections/event_log.h"

#include <stdlib.h>
#include <time.h>

#include "support/sql/statement.h"

struct event_log {
    struct ica_event_log base;
    struct ica_sql_pool *pool;
};

static void read_job(struct ica_statement *row, struct ica_job *job)
{
    char name[16] = "";
    int state = ICA_JOB_UNSET;
    (void)ica_column_text(row, 2, job->collection, sizeof job->collection);
    (void)ica_column_text(row, 4, job->id, sizeof job->id);
    (void)ica_column_text(row, 5, name, sizeof name);
    (void)ica_choice_find(ica_job_states, name, &state);
    job->state = (enum ica_job_state)state;
    (void)ica_column_text(row, 6, job->stage, sizeof job->stage);
    job->done = (size_t)ica_column_int64(row, 7);
    job->total = (size_t)ica_column_int64(row, 8);
    (void)ica_column_text(row, 9, job->message, sizeof job->message);
    job->created_ms = ica_column_int64(row, 10);
    job->changed_ms = ica_column_int64(row, 11);
}

static struct ica_event read_event(struct ica_statement *row)
{
    struct ica_event event = {
        .id = (uint64_t)ica_column_int64(row, 0),
        .kind =
            ica_column_int(row, 1) ? ICA_EVENT_COLLECTION_DELETED : ICA_EVENT_COLLECTION_CHANGED,
        .revision = ica_column_int64(row, 3),
    };
    (void)ica_column_text(row, 2, event.collection, sizeof event.collection);
    if (!ica_column_is_null(row, 4)) {
        event.kind = ICA_EVENT_JOB;
        read_job(row, &event.job);
    } else if (!ica_column_is_null(row, 12)) {
        event.kind = ICA_EVENT_BACKGROUND;
        (void)ica_column_text(row, 9, event.model, sizeof event.model);
        event.progress.done = (size_t)ica_column_int64(row, 7);
        event.progress.total = (size_t)ica_column_int64(row, 8);
        event.progress.failed = (size_t)ica_column_int64(row, 12);
    }
    return event;
}

static enum ica_status read_events(struct ica_event_log *self, uint64_t after,
                                   ica_visit_event *visit, void *context, struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT id, kind = 'deleted', collection, revision, job, state, stage,"
        " done, total, message, created_ms, changed_ms, failed"
        " FROM events WHERE id > ?1 ORDER BY id",
        {ICA_AS_INT(after)}};
    struct ica_cursor rows = ica_pool_cursor(((struct event_log *)self)->pool, &sql, err);
    /* A read-only store of an older format has no events. */
    bool is_missing = rows.status && rows.database &&
                      ica_database_failure(rows.database) == ICA_SQL_FAILURE_NO_TABLE;
    while (ica_cursor_next(&rows)) {
        const struct ica_event event = read_event(rows.row);
        rows.status = visit(context, &event, err);
    }
    enum ica_status status = ica_cursor_close(&rows);
    return is_missing ? ICA_OK : status;
}

static bool wait_to_poll(struct ica_event_log *self)
{
    (void)self;
    (void)nanosleep(&(struct timespec){.tv_nsec = ICA_EVENT_WAIT_MS * 1000000L}, NULL);
    return true;
}

static void destroy(struct ica_event_log *self)
{
    ica_pool_release(((struct event_log *)self)->pool);
    free(self);
}

static const struct ica_event_log_ops ops = {
    .read = read_events, .wait = wait_to_poll, .destroy = destroy};

enum ica_status ica_sql_event_log_open(struct ica_event_log **out, struct ica_sql_pool *pool,
                                       struct ica_error *err)
{
    *out = NULL;
    struct event_log *log = calloc(1, sizeof *log);
    if (!log) {
        return ica_error_nomem(err, "the event log");
    }
    log->base.ops = &ops;
    log->pool = ica_pool_keep(pool);
    *out = &log->base;
    return ICA_OK;
}
