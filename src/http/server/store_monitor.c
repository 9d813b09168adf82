/* SPDX-License-Identifier: Apache-2.0 */
/* A thread that measures the job queue once a second, so that health probes and metrics never wait
 * for the database. */
#include "http/server/store_monitor.h"

#include <stdlib.h>

#include "application/ingest/scheduler.h"
#include "base/deadline.h"
#include "base/log.h"

#define PERIOD_MS     1000
#define MAX_SILENCE_S 10 /* a measurement that takes longer counts as an outage */

struct ica_http_store_monitor {
    struct ica_http_shared *shared;
    struct ica_scheduler *scheduler;
    pthread_mutex_t mutex; /* guards the members below */
    struct ica_http_store_state state;
    double measured_s;
};

static unsigned measure(void *context, const atomic_bool *stop)
{
    struct ica_http_store_monitor *monitor = context;
    struct ica_http_store_state state = {0};
    struct ica_error error = {0};
    (void)stop;
    struct ica_http_service *service = ica_http_service_acquire(monitor->shared);
    struct ica_jobs *jobs = service->config.jobs;
    enum ica_status status = jobs ? ica_jobs_queue_length(jobs, &state.queue, &error) : ICA_OK;
    struct ica_collections *collections = service->config.collections;
    state.are_blobs_down =
        collections && ica_blob_store_is_down(ica_collections_config(collections)->blobs);
    ica_http_service_release(service);
    state.has_queue = jobs && !status;
    state.is_down = status == ICA_EBUSY; /* a damaged store still serves what it can */

    (void)pthread_mutex_lock(&monitor->mutex);
    bool was_down = monitor->state.is_down;
    monitor->state = state;
    monitor->measured_s = ica_now_s();
    (void)pthread_mutex_unlock(&monitor->mutex);
    if (state.is_down && !was_down) {
        ica_log(ICA_LOG_WARNING, "http", "not ready: %s", error.text);
    } else if (was_down && !state.is_down) {
        ica_log(ICA_LOG_INFO, "http", "the database is available again");
    }
    return PERIOD_MS;
}

enum ica_status ica_http_store_monitor_open(struct ica_http_store_monitor **out,
                                            struct ica_http_shared *shared, struct ica_error *err)
{
    struct ica_http_store_monitor *monitor = *out = calloc(1, sizeof *monitor);
    if (!monitor) {
        return ica_error_nomem(err, "the store monitor");
    }
    monitor->shared = shared;
    (void)pthread_mutex_init(&monitor->mutex, NULL);
    (void)measure(monitor, NULL); /* for the first scrape */
    return ica_scheduler_start(&monitor->scheduler, measure, monitor, err);
}

struct ica_http_store_state ica_http_store_state(const struct ica_http_service *service)
{
    struct ica_http_store_monitor *monitor = service->shared->store_monitor;
    if (!monitor) {
        return (struct ica_http_store_state){0};
    }
    (void)pthread_mutex_lock(&monitor->mutex);
    struct ica_http_store_state state = monitor->state;
    bool is_stale = ica_now_s() - monitor->measured_s > MAX_SILENCE_S;
    (void)pthread_mutex_unlock(&monitor->mutex);
    return is_stale ? (struct ica_http_store_state){.is_down = true} : state;
}

void ica_http_store_monitor_close(struct ica_http_store_monitor *monitor)
{
    if (monitor) {
        ica_scheduler_stop(monitor->scheduler);
        (void)pthread_mutex_destroy(&monitor->mutex);
        free(monitor);
    }
}
