/* SPDX-License-Identifier: Apache-2.0 */
/* An answer as a stream of server-sent events (HTML, section 9.2).
 *
 * One thread runs, another one reads. Between them is a small buffer of events. The first never
 * waits for the second: while events are unread, progress is skipped, except for the last step of
 * each stage, for which the buffer has room. The result, which may be large, is written as one
 * event into a buffer of its own, from which the reader is served piece by piece.
 *
 * A preview has a buffer too. The reader begins it when no other event is unread, and finishes it
 * before any other.
 *
 * The mutex guards the events, the preview, `done` and `failed`; the result belongs to the thread
 * that runs until `done`, and to the reader after. The run's place is free before the last event is
 * sent, so that a slow reader holds up nobody. */
#include "http/events/event_stream.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "http/events/progress.h"
#include "http/server/upkeep.h"
#include "http/uploads/upload_answer.h"

struct large_event {
    struct ica_buffer text;
    size_t n_read; /* bytes */
};

struct ica_http_stream {
    struct ica_http_service *service;
    ica_http_stream_wake *wake;
    void *wake_context;
    struct ica_http_reminder reminder;
    struct ica_http_upload *upload;    /* of the thread that runs */
    struct ica_http_progress progress; /* likewise */
    pthread_mutex_t mutex;
    struct ica_buffer events; /* not read yet */
    double spoke_s;           /* the last event */
    bool done;                /* no more is written */
    bool failed;              /* what should have been written could not be */
    struct large_event preview;
    struct large_event result;
};

static double now_s(const struct ica_http_stream *stream)
{
    return ica_clock_now_s(stream->service->engine.clock);
}

/* ---- The thread that runs ---------------------------------------------------------------------
 */

/* The run made a step. Whether anybody still wants the answer, the upload knows. */
static bool step(void *context, const char *stage, size_t done, size_t total)
{
    struct ica_http_stream *stream = context;
    struct ica_run_counts counts = ica_http_upload_counts(stream->upload);
    (void)pthread_mutex_lock(&stream->mutex);
    size_t before = stream->events.size;
    enum ica_status status = ica_http_progress_step(&stream->progress, now_s(stream), stage, done,
                                                    total, counts, &stream->events);
    bool has_news = stream->events.size > before;
    if (has_news) {
        stream->spoke_s = now_s(stream);
    }
    (void)pthread_mutex_unlock(&stream->mutex);
    if (has_news) {
        stream->wake(stream->wake_context);
    }
    return !status;
}

static enum ica_status write_preview(void *context, const struct ica_buffer *json,
                                     struct ica_error *err)
{
    struct ica_http_stream *stream = context;
    struct ica_buffer event = {.max_bytes = ICA_MAX_HTTP_ANSWER_BYTES};
    enum ica_status status =
        ica_buffer_printf(&event, err, "event: preview\ndata: %s\n", ica_buffer_text(json));
    if (status) {
        ica_buffer_clear(&event);
        return status;
    }
    (void)pthread_mutex_lock(&stream->mutex);
    stream->preview.text = event;
    (void)pthread_mutex_unlock(&stream->mutex);
    stream->wake(stream->wake_context);
    return ICA_OK;
}

/* The run failed: its problem becomes the last event, in place of the result. */
static enum ica_status write_error(struct ica_http_stream *stream, const struct ica_error *error)
{
    struct ica_http_problem problem;
    ica_http_upload_explain(stream->upload, error, &problem);
    char *text = ica_http_problem_text(&problem);
    ica_buffer_clear(&stream->result.text);
    enum ica_status status =
        text ? ica_buffer_printf(&stream->result.text, NULL, "event: error\ndata: %s\n\n", text)
             : ICA_ENOMEM;
    free(text);
    return status;
}

/* The result becomes the last event. The report ends its line, and an empty line ends the event. */
static enum ica_status write_result(struct ica_http_stream *stream, struct ica_error *err)
{
    const struct ica_monitor monitor = {.step = step, .context = stream};
    enum ica_status status =
        ica_buffer_append_text(&stream->result.text, "event: result\ndata: ", err);
    if (!status) {
        status = ica_http_upload_finish(stream->upload, &monitor, &stream->result.text, err);
    }
    return status ? status : ica_buffer_append_text(&stream->result.text, "\n", err);
}

void ica_http_stream_run(struct ica_http_stream *stream, struct ica_http_upload *upload)
{
    struct ica_error error = {0};
    stream->upload = upload;
    ica_http_upload_set_preview_sink(upload, (struct ica_http_preview_sink){write_preview, stream});
    enum ica_status failure = write_result(stream, &error);
    enum ica_status status = failure ? write_error(stream, &error) : ICA_OK;
    struct ica_run_counts counts = ica_http_upload_counts(upload);
    ica_http_upload_close(upload);
    (void)pthread_mutex_lock(&stream->mutex);
    if (!failure) {
        status = ica_http_progress_end(&stream->progress, now_s(stream), counts, &stream->events);
    }
    stream->failed = status != ICA_OK;
    stream->done = true;
    (void)pthread_mutex_unlock(&stream->mutex);
    stream->wake(stream->wake_context);
}

/* ---- The reader -------------------------------------------------------------------------------
 */

/* The event is freed once it is read. */
static size_t take_large(struct large_event *event, char *bytes, size_t max_bytes)
{
    size_t n = ica_size_min(event->text.size - event->n_read, max_bytes);
    if (n) {
        memcpy(bytes, event->text.data + event->n_read, n);
    }
    event->n_read += n;
    if (event->n_read == event->text.size) {
        ica_buffer_clear(&event->text);
        event->n_read = 0;
    }
    return n;
}

ssize_t ica_http_stream_read(struct ica_http_stream *stream, char *bytes, size_t max_bytes)
{
    (void)pthread_mutex_lock(&stream->mutex);
    size_t n =
        stream->preview.n_read > 0 ? 0 : ica_http_take_events(&stream->events, bytes, max_bytes);
    if (n == 0) {
        n = take_large(&stream->preview, bytes, max_bytes);
    }
    bool done = stream->done;
    bool failed = stream->failed;
    (void)pthread_mutex_unlock(&stream->mutex);
    if (n == 0 && done && !failed) {
        n = take_large(&stream->result, bytes, max_bytes);
    }
    return n > 0    ? (ssize_t)n
           : failed ? ICA_HTTP_STREAM_BROKEN
           : done   ? ICA_HTTP_STREAM_OVER
                    : ICA_HTTP_STREAM_QUIET;
}

static void show_life(void *context)
{
    struct ica_http_stream *stream = context;
    (void)pthread_mutex_lock(&stream->mutex);
    bool is_due = !stream->done && stream->events.size == 0 &&
                  now_s(stream) - stream->spoke_s >= ICA_HTTP_SILENCE_S;
    if (is_due) {
        stream->spoke_s = now_s(stream);
        stream->failed = ica_buffer_append_text(&stream->events, ICA_HTTP_SIGN_OF_LIFE, NULL);
    }
    (void)pthread_mutex_unlock(&stream->mutex);
    if (is_due) {
        stream->wake(stream->wake_context);
    }
}

/* ---- Opening and closing ----------------------------------------------------------------------
 */

enum ica_status ica_http_stream_open(struct ica_http_stream **out, struct ica_http_service *service,
                                     double began_s, ica_http_stream_wake *wake, void *context,
                                     struct ica_error *err)
{
    struct ica_http_stream *stream = *out = calloc(1, sizeof *stream);
    if (!stream) {
        return ica_error_nomem(err, "an event stream");
    }
    stream->service = service;
    stream->wake = wake;
    stream->wake_context = context;
    stream->reminder = (struct ica_http_reminder){.call = show_life, .context = stream};
    stream->spoke_s = now_s(stream);
    stream->progress.began_s = began_s;
    ica_buffer_init(&stream->events, ICA_MAX_HTTP_PROGRESS_BYTES);
    ica_buffer_init(&stream->preview.text, ICA_MAX_HTTP_ANSWER_BYTES);
    ica_buffer_init(&stream->result.text, ICA_MAX_HTTP_ANSWER_BYTES);
    (void)pthread_mutex_init(&stream->mutex, NULL);
    ica_http_upkeep_start(service->upkeep, &stream->reminder);
    return ICA_OK;
}

void ica_http_stream_close(struct ica_http_stream *stream)
{
    if (stream) {
        ica_http_upkeep_stop(stream->service->upkeep, &stream->reminder);
        (void)pthread_mutex_destroy(&stream->mutex);
        ica_buffer_clear(&stream->events);
        ica_buffer_clear(&stream->preview.text);
        ica_buffer_clear(&stream->result.text);
        free(stream);
    }
}
