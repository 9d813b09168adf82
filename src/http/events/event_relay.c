/* SPDX-License-Identifier: Apache-2.0 */
/* A thread that copies the store's event log into this server's event feed, so that clients get the
 * events of all processes. */
#include "http/events/event_relay.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#include "application/ingest/scheduler.h"
#include "base/log.h"
#include "http/collections/collection_json.h"
#include "http/events/event_feed.h"
#include "http/server/server_paths.h"

struct ica_http_relay {
    struct ica_http_shared *shared;
    struct ica_event_log *log;
    struct ica_scheduler *scheduler;
    pthread_mutex_t mutex;            /* guards the members below */
    struct ica_http_service *service; /* acquired for one read */
    bool is_live;                     /* the backlog from before start-up has been copied */
    bool has_failed;                  /* the last read failed; logged only once */
    uint64_t last_id;                 /* id of the last event copied */
};

static bool is_finished(const struct ica_job *job)
{
    return job->state != ICA_JOB_WAITING && job->state != ICA_JOB_RUNNING;
}

static const char *name_of(const struct ica_event *event)
{
    if (event->kind == ICA_EVENT_JOB) {
        return is_finished(&event->job) ? "end" : "progress";
    }
    if (event->kind == ICA_EVENT_BACKGROUND) {
        return "background";
    }
    return event->kind == ICA_EVENT_COLLECTION_DELETED ? "deleted" : "changed";
}

static json_t *data_of(const struct ica_http_service *service, const struct ica_event *event)
{
    if (event->kind == ICA_EVENT_JOB) {
        return ica_http_job_json(service, &event->job);
    }
    return event->kind == ICA_EVENT_BACKGROUND
               ? ica_http_background_json(event->model, &event->progress)
               : json_pack("{s:I}", "revision", (json_int_t)event->revision);
}

/* Clients get messages without the store's paths, so the log must have the whole text. */
static void log_hidden_message(const struct ica_http_service *service, const struct ica_job *job)
{
    char shown[ICA_MAX_ERROR_TEXT];
    if (is_finished(job) &&
        ica_http_hide_paths(service, ICA_HTTP_HIDE_STORE, job->message, shown)) {
        ica_log(ICA_LOG_ERROR, "http", "job %s: %s", job->id, job->message);
    }
}

/* An event that cannot be copied leaves a gap, which the feed reports to clients as "missed". */
static enum ica_status copy_event(void *context, const struct ica_event *event,
                                  struct ica_error *err)
{
    struct ica_http_relay *relay = context;
    bool is_job = event->kind == ICA_EVENT_JOB;
    char topic[ICA_MAX_FEED_TOPIC];
    json_t *data = data_of(relay->service, event);
    char *text = data ? json_dumps(data, JSON_COMPACT) : NULL;
    (void)snprintf(topic, sizeof topic, "%s/%s", is_job ? "jobs" : "collections",
                   is_job ? event->job.id : event->collection);
    enum ica_status status =
        text ? ica_http_feed_add(relay->service->feed, event->id, topic, name_of(event), text, err)
             : ica_error_nomem(err, "an event");
    if (is_job && relay->is_live) {
        log_hidden_message(relay->service, &event->job);
    }
    relay->last_id = event->id;
    free(text);
    json_decref(data);
    return status;
}

void ica_http_relay_sync(struct ica_http_relay *relay)
{
    (void)pthread_mutex_lock(&relay->mutex);
    relay->service = ica_http_service_acquire(relay->shared);
    struct ica_event_log *log = relay->log;
    struct ica_error error = {0};
    enum ica_status status = log->ops->read(log, relay->last_id, copy_event, relay, &error);
    if (status && !relay->has_failed) {
        ica_log(ICA_LOG_WARNING, "http", "events are delayed: %s", error.text);
    }
    relay->has_failed = status != ICA_OK;
    ica_http_service_release(relay->service);
    (void)pthread_mutex_unlock(&relay->mutex);
}

static unsigned follow_log(void *context, const atomic_bool *stop)
{
    struct ica_http_relay *relay = context;
    (void)stop;
    if (relay->log->ops->wait(relay->log)) {
        ica_http_relay_sync(relay);
    }
    return 0;
}

enum ica_status ica_http_relay_open(struct ica_http_relay **out, struct ica_http_shared *shared,
                                    struct ica_event_log *log, struct ica_error *err)
{
    struct ica_http_relay *relay = *out = calloc(1, sizeof *relay);
    if (!relay) {
        return ica_error_nomem(err, "the event relay");
    }
    relay->shared = shared;
    relay->log = log;
    (void)pthread_mutex_init(&relay->mutex, NULL);
    ica_http_relay_sync(relay);
    relay->is_live = true;
    return ica_scheduler_start(&relay->scheduler, follow_log, relay, err);
}

void ica_http_relay_close(struct ica_http_relay *relay)
{
    if (relay) {
        ica_scheduler_stop(relay->scheduler);
        (void)pthread_mutex_destroy(&relay->mutex);
        free(relay);
    }
}
