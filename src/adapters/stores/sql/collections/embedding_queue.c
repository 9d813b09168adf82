/* SPDX-License-Identifier: Apache-2.0 */
/* The queue of images to embed in the background. A "pass", a row of `embedding_passes`, says that
 * a collection is to be embedded by a model. From then on, triggers keep `embedding_queue` in step
 * with its images (collection_schema.c). */
#include "adapters/stores/sql/collections/store_parts.h"

#include <string.h>

#include "adapters/stores/sql/collections/vector_rows.h"
#include "adapters/stores/sql/coordination.h"
#include "support/sql/rows.h"

#define EVENT_INTERVAL_MS 1000
#define FIRST_RETRY_MS    60000

#define OF_PASS " collection = ?1 AND model = " ICA_SQL_MODEL
#define OF_IMAGE                                                                                   \
    " model = " ICA_SQL_MODEL                                                                      \
    " AND image = (SELECT id FROM images WHERE collection = ?1 AND number = ?7)"

/* What the statements of one call share: ?1 is the collection, ?2 to ?5 the model, ?6 the time. */
struct call {
    const struct ica_database *database;
    const struct ica_model *model;
    const char *id;
    int64_t now_ms;
};

#define AS_CALL(call)                                                                              \
    ICA_AS_TEXT((call)->id), ICA_AS_MODEL((call)->model), ICA_AS_INT((call)->now_ms)

static struct ica_sql_embedding_queue *queue_of(struct ica_embedding_queue *self)
{
    return (struct ica_sql_embedding_queue *)self;
}

/* Run a statement with the further parameters ?7 and ?8. */
static enum ica_status run(const struct call *call, const char *text, int64_t first, int64_t second,
                           struct ica_error *err)
{
    const struct ica_sql sql = {text, {AS_CALL(call), ICA_AS_INT(first), ICA_AS_INT(second)}};
    return ica_sql_execute(call->database, &sql, err);
}

/* The collection's other writers change its queue too, by triggers and in another order. */
static enum ica_status enter(struct call *call, struct ica_error *err)
{
    static const char lock[] = "SELECT 1 FROM collections WHERE id = ?1 FOR NO KEY UPDATE";
    enum ica_status status = *call->id && ica_database_dialect(call->database) == ICA_SQL_POSTGRES
                                 ? run(call, lock, 0, 0, err)
                                 : ICA_OK;
    return status ? status : ica_sql_now_ms(call->database, &call->now_ms, err);
}

/* Lock the connection and begin a transaction; end() follows whatever is returned. */
static enum ica_status begin(struct ica_embedding_queue *self, struct call *call,
                             struct ica_error *err)
{
    enum ica_status status =
        ica_pool_take(queue_of(self)->pool, ICA_CONNECTION_WRITE, &call->database, err);
    status = status ? status : ica_database_begin(call->database, err);
    return status ? status : enter(call, err);
}

/* As begin(), but gives up behind a long write. */
static enum ica_status try_begin(struct ica_embedding_queue *self, struct call *call,
                                 struct ica_error *err)
{
    struct ica_sql_pool *pool = queue_of(self)->pool;
    enum ica_status status = ica_pool_take(pool, ICA_CONNECTION_TRY_WRITE, &call->database, err);
    if (status) {
        return status;
    }
    ica_database_set_lock_timeout(call->database, ICA_BRIEF_WAIT_MS);
    status = ica_database_begin(call->database, err);
    ica_database_set_lock_timeout(call->database, 0);
    return status ? status : enter(call, err);
}

static enum ica_status end(struct ica_embedding_queue *self, const struct call *call,
                           enum ica_status status, struct ica_error *err)
{
    if (call->database && ica_database_in_transaction(call->database)) {
        status = ica_database_end(call->database, status, err);
    }
    return ica_pool_give_back(queue_of(self)->pool, call->database, status);
}

/* An analyser's pass starts only on request, and clients poll its progress. */
static bool is_analyser(const struct ica_model *model)
{
    return model->dim == 0;
}

/* A pass that started during another write would miss that write's images, so it is left to the
 * next call. */
static enum ica_status start_passes(const struct call *call, struct ica_error *err)
{
    static const char add_model[] =
        "INSERT INTO models (name, version, weights_sha256) SELECT ?2, ?3, ?4"
        " WHERE NOT EXISTS " ICA_SQL_MODEL " ON CONFLICT DO NOTHING";
    const char *add_passes =
        ICA_SQL_LOCKING(call->database,
                        "INSERT INTO embedding_passes (collection, model) SELECT id, " ICA_SQL_MODEL
                        " FROM collections WHERE NOT EXISTS (SELECT 1 FROM embedding_passes"
                        "  WHERE collection = collections.id AND model = " ICA_SQL_MODEL ")",
                        "FOR NO KEY UPDATE SKIP LOCKED", " ON CONFLICT DO NOTHING");
    if (is_analyser(call->model)) {
        return ICA_OK;
    }
    enum ica_status status = run(call, add_model, 0, 0, err);
    return status ? status : run(call, add_passes, 0, 0, err);
}

/* ---- progress ---- */

/* Before its pass has started, a collection has no rows in the queue. */
static enum ica_status count(const struct call *call, struct ica_queue_progress *out,
                             struct ica_error *err)
{
    static const char sql[] =
        "SELECT n_images, CASE WHEN EXISTS (SELECT 1 FROM embedding_passes WHERE" OF_PASS ")"
        "  THEN (SELECT count(*) FROM embedding_queue WHERE" OF_PASS " AND attempts = 0)"
        "  ELSE (SELECT count(*) FROM images WHERE collection = ?1 AND NOT is_gone AND problem IS "
        "NULL"
        "   AND NOT EXISTS (SELECT 1 FROM vectors WHERE" ICA_SQL_VECTOR_OF_IMAGE ")) END,"
        " (SELECT count(*) FROM embedding_queue WHERE" OF_PASS " AND attempts > 0)"
        " FROM collections WHERE id = ?1";
    int64_t row[3];
    enum ica_status status =
        ica_sql_numbers(call->database, ICA_SQL(sql, AS_CALL(call)), row, 3, err);
    *out = (struct ica_queue_progress){
        .total = (size_t)row[0], .done = (size_t)(row[0] - row[1]), .failed = (size_t)row[2]};
    return status;
}

static enum ica_status progress(struct ica_embedding_queue *self, const struct ica_model *model,
                                const char *id, struct ica_queue_progress *out,
                                struct ica_error *err)
{
    const struct ica_database *database;
    enum ica_status status =
        ica_pool_take(queue_of(self)->pool, ICA_CONNECTION_READ, &database, err);
    status = status
                 ? status
                 : count(&(struct call){.database = database, .model = model, .id = id}, out, err);
    return ica_pool_give_back(queue_of(self)->pool, database, status);
}

/* ---- take ---- */

static enum ica_status hold(const struct call *call, const struct ica_queue_batch *batch,
                            int64_t until_ms, struct ica_error *err)
{
    static const char sql[] = "UPDATE embedding_queue SET not_before_ms = ?8 WHERE" OF_IMAGE;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < batch->n && !status; i++) {
        status = run(call, sql, batch->images[i], until_ms, err);
    }
    return status;
}

/* An image that no model has embedded is left to the update, which makes its preview. CROSS JOIN
 * makes SQLite scan the queue first. */
static enum ica_status find_next(const struct call *call, size_t limit, struct ica_queue_batch *out,
                                 struct ica_error *err)
{
    const char *sql = ICA_SQL_LOCKING(
        call->database,
        "SELECT queue.collection, number, priority FROM embedding_queue AS queue CROSS JOIN images"
        " WHERE images.id = image"
        "  AND NOT EXISTS (SELECT 1 FROM jobs WHERE state IN ('waiting', 'running'))"
        "  AND model = " ICA_SQL_MODEL " AND not_before_ms <= ?6 AND attempts < ?8"
        "  AND queue.collection NOT IN (SELECT collection FROM embedding_passes"
        "   WHERE model = " ICA_SQL_MODEL " AND not_before_ms > ?6)"
        "  AND seen_by IS NOT NULL ORDER BY priority DESC, image DESC LIMIT ?7",
        "FOR UPDATE OF queue SKIP LOCKED", "");
    const struct ica_sql next = {
        sql, {AS_CALL(call), ICA_AS_INT(limit), ICA_AS_INT(ICA_MAX_EMBEDDING_ATTEMPTS)}};
    struct ica_cursor rows = ica_cursor_open(call->database, &next, err);
    while (ica_cursor_next(&rows)) {
        if (out->n == 0) {
            ica_row_copy_text(rows.row, 0, out->collection, sizeof out->collection);
        }
        if (out->n < ICA_MAX_QUEUE_BATCH &&
            strcmp(ica_row_text(rows.row, 0), out->collection) == 0) {
            out->images[out->n++] = ica_column_int64(rows.row, 1);
            out->is_promoted |= ica_column_int64(rows.row, 2) > 0;
        }
    }
    return ica_cursor_close(&rows);
}

static enum ica_status take(struct ica_embedding_queue *self, const struct ica_model *model,
                            size_t limit, unsigned lease_ms, struct ica_queue_batch *out,
                            struct ica_error *err)
{
    *out = (struct ica_queue_batch){0};
    struct call call = {.model = model, .id = ""};
    enum ica_status status = begin(self, &call, err);
    status = status ? status : start_passes(&call, err);
    status = status ? status : find_next(&call, limit, out, err);
    call.id = out->collection;
    status = status ? status : hold(&call, out, call.now_ms + lease_ms, err);
    return end(self, &call, status, err);
}

/* ---- finish ---- */

static enum ica_status count_attempt(const struct call *call, int64_t image, struct ica_error *err)
{
    static const char sql[] =
        "UPDATE embedding_queue SET priority = 0, attempts = attempts + 1,"
        "  not_before_ms = ?6 + ?8 * CAST('1e' || attempts AS double precision) WHERE" OF_IMAGE;
    return run(call, sql, image, FIRST_RETRY_MS, err);
}

static enum ica_status log_progress(const struct call *call, bool is_promoted,
                                    struct ica_error *err)
{
    static const char mark[] =
        "UPDATE embedding_passes SET logged_ms = ?6 WHERE" OF_PASS " AND abs(?6 - logged_ms) >= ?7";
    static const char add[] = "INSERT INTO events (kind, collection, message, done, total, failed)"
                              " VALUES ('background', ?1, ?2, ?7, ?8, ?9)";
    struct ica_queue_progress now;
    enum ica_status status = count(call, &now, err);
    int64_t interval_ms = is_promoted || now.done == now.total ? 0 : EVENT_INTERVAL_MS;
    status = status ? status : run(call, mark, interval_ms, 0, err);
    if (status || ica_database_changes(call->database) == 0) {
        return status;
    }
    const struct ica_sql event = {
        add, {AS_CALL(call), ICA_AS_INT(now.done), ICA_AS_INT(now.total), ICA_AS_INT(now.failed)}};
    return ica_sql_execute(call->database, &event, err);
}

static enum ica_status finish(struct ica_embedding_queue *self, const struct ica_model *model,
                              const struct ica_queue_batch *batch, const int64_t failed[],
                              size_t n_failed, struct ica_error *err)
{
    struct call call = {.model = model, .id = batch->collection};
    enum ica_status status = begin(self, &call, err);
    status = status ? status : hold(&call, batch, 0, err);
    for (size_t i = 0; i < n_failed && !status; i++) {
        status = count_attempt(&call, failed[i], err);
    }
    status = status || is_analyser(model) ? status : log_progress(&call, batch->is_promoted, err);
    return end(self, &call, status, err);
}

/* ---- pause, promote ---- */

static enum ica_status pause_pass(struct ica_embedding_queue *self, const struct ica_model *model,
                                  const char *id, unsigned pause_ms, struct ica_error *err)
{
    static const char sql[] = "UPDATE embedding_passes SET not_before_ms = ?6 + ?7 WHERE" OF_PASS;
    struct call call = {.model = model, .id = id};
    enum ica_status status = begin(self, &call, err);
    status = status ? status : run(&call, sql, pause_ms, 0, err);
    return end(self, &call, status, err);
}

static enum ica_status promote(struct ica_embedding_queue *self, const struct ica_model *model,
                               const char *id, const int64_t images[], size_t n, size_t *n_waiting,
                               struct ica_error *err)
{
    static const char sql[] =
        "UPDATE embedding_queue SET priority = ?8 WHERE" OF_IMAGE " AND attempts = 0";
    struct call call = {.model = model, .id = id};
    *n_waiting = 0;
    enum ica_status status = try_begin(self, &call, err);
    status = status ? status : start_passes(&call, err);
    for (size_t i = 0; i < n && !status; i++) {
        int64_t priority = call.now_ms * ICA_MAX_PROMOTED - (int64_t)i; /* the latest search wins */
        status = run(&call, sql, images[i], priority, err);
        *n_waiting += !status && ica_database_changes(call.database) > 0;
    }
    return end(self, &call, status, err);
}

static const struct ica_embedding_queue_ops ops = {
    .take = take,
    .finish = finish,
    .pause = pause_pass,
    .promote = promote,
    .progress = progress,
};

void ica_sql_embedding_queue_init(struct ica_sql_embedding_queue *queue, struct ica_sql_pool *pool)
{
    *queue = (struct ica_sql_embedding_queue){.base = {&ops}, .pool = pool};
}
