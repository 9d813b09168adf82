/* SPDX-License-Identifier: Apache-2.0 */
/* Opens and closes the server's shared state: thread pools, limits, caches, metrics and background
 * tasks. */
#include "http/server/service_setup.h"

#include <stdlib.h>

#include "base/log.h"
#include "base/memory.h"
#include "base/process_memory.h"
#include "http/access/keyring.h"
#include "http/capacity/admission.h"
#include "http/capacity/connections.h"
#include "http/capacity/thread_pool.h"
#include "http/events/event_feed.h"
#include "http/events/event_relay.h"
#include "http/metrics/metrics.h"
#include "http/routes/api_document.h"
#include "http/routes/routes.h"
#include "http/server/store_monitor.h"
#include "http/server/upkeep.h"

#define MAX_UPLOAD_THREADS  128
#define MAX_WAITING_UPLOADS 384
#define IMAGE_MEMORY_BYTES  ((uint64_t)512 << 20) /* image budget of all requests */
#define IMAGE_MEMORY_SHARE  4                     /* capped at 1/N of the process's memory limit */
#define JSON_MEMORY_BYTES   ((uint64_t)192 << 20) /* JSON body budget of all requests */
#define JSON_MEMORY_SHARE   8

static const struct {
    size_t threads;
    size_t waiting;
} pool_sizes[ICA_N_POOLS] = {
    [ICA_POOL_OTHERS] = {8, 1024}, [ICA_POOL_IMAGES] = {MAX_UPLOAD_THREADS, MAX_WAITING_UPLOADS},
    [ICA_POOL_JSON] = {32, 256},   [ICA_POOL_FILES] = {8, 1024},
    [ICA_POOL_LONG] = {4, 256},    [ICA_POOL_CLIPS] = {2, 256},
    [ICA_POOL_REVIEWS] = {4, 256},
};

static enum ica_status check_config(const struct ica_http_config *config, struct ica_error *err)
{
    if (config->max_images < 1 || config->max_images > ICA_MAX_IMAGES) {
        return ica_error_set(err, ICA_EINVALID, "The image limit per request must be from 1 to %d.",
                             ICA_MAX_IMAGES);
    }
    if (config->max_file_bytes < 1 || config->max_request_bytes < 1) {
        return ica_error_set(err, ICA_EINVALID, "Size limits must be greater than 0 bytes.");
    }
    return ICA_OK;
}

static void set_limits(struct ica_http_service *service, const struct ica_http_config *config)
{
    struct ica_http_limits *limits = &service->shared->limits;
    atomic_store(&limits->max_images, config->max_images);
    atomic_store(&limits->max_request_bytes, config->max_request_bytes);
    atomic_store(&limits->max_requests, config->max_requests);
    atomic_store(&service->shared->address_rates.max, config->address_rate);
    ica_http_semaphore_resize(&service->shared->semaphore, config->max_requests);
}

static enum ica_status open_parts(struct ica_http_service *service, struct ica_error *err)
{
    const uint64_t memory = ica_memory_limit();
    service->max_json_bytes = ica_size_min(memory / JSON_MEMORY_SHARE, JSON_MEMORY_BYTES);
    service->shared->budget.max_bytes =
        ica_size_min(memory / IMAGE_MEMORY_SHARE, IMAGE_MEMORY_BYTES);
    enum ica_status status =
        ica_http_api_document_make(&service->api_document, &service->config, err);
    if (!status) {
        status = ica_http_upkeep_open(&service->upkeep, err);
    }
    if (!status) {
        status = ica_http_connections_open(&service->connections, service->upkeep, err);
    }
    for (size_t i = 0; i < ICA_N_POOLS && !status; i++) {
        status = ica_http_thread_pool_open(&service->pools[i], pool_sizes[i].threads,
                                           pool_sizes[i].waiting, err);
    }
    if (!status) {
        status =
            ica_http_admission_open(&service->admission, MAX_UPLOAD_THREADS + MAX_WAITING_UPLOADS,
                                    memory - memory / 8, service->upkeep, err);
    }
    if (!status) {
        status = ica_http_metrics_open(&service->metrics, service->config.routes, err);
    }
    if (!status) {
        status = ica_http_feed_open(&service->feed, service->upkeep, service->engine.clock, err);
    }
    return status ? status : ica_http_keyring_open(&service->keyring, service->config.keys, err);
}

static void renew_claims(void *context)
{
    struct ica_idempotency_store *store = context;
    struct ica_error error = {0};
    if (store->ops->renew(store, &error)) {
        ica_log(ICA_LOG_WARNING, "http", "%s", error.text);
    }
}

/* Copy the config and fill in defaults. */
static void set_config(struct ica_http_service *service, const struct ica_http_config *config)
{
    service->config = *config;
    if (!config->idle_timeout_s) {
        service->config.idle_timeout_s = ICA_DEFAULT_HTTP_IDLE_TIMEOUT_S;
    }
    if (!config->origins) {
        service->config.origins = "*";
    }
    if (!config->routes) {
        service->config.routes = ica_http_api_routes;
    }
    set_limits(service, config);
}

/* Install the first backend and start the background tasks. */
static enum ica_status start(struct ica_http_service *service, struct ica_error *err)
{
    const struct ica_http_config *config = &service->config;
    struct ica_http_shared *shared = service->shared;
    const struct ica_http_backend first = {config->library, config->collections, config->jobs,
                                           config->model_change};
    unsigned number;
    shared->heartbeat =
        (struct ica_http_reminder){.call = renew_claims, .context = config->state.idempotency};
    ica_http_upkeep_start(service->upkeep, &shared->heartbeat);
    enum ica_status status =
        ica_http_service_switch(service, &first, &service->engine, &number, err);
    if (!status && config->jobs) {
        status = ica_http_store_monitor_open(&shared->store_monitor, shared, err);
    }
    return status || !config->events
               ? status
               : ica_http_relay_open(&shared->relay, shared, config->events, err);
}

enum ica_status ica_http_service_open(struct ica_http_service *service,
                                      const struct ica_http_config *config,
                                      const struct ica_engine *engine,
                                      const struct ica_report *json, struct ica_error *err)
{
    struct ica_describer_choice describer;
    enum ica_status status = check_config(config, err);
    if (!status) {
        status = ica_engine_find_describer(engine, &engine->embedder->model,
                                           config->grouping.describer, &describer, err);
    }
    if (status) {
        return status;
    }
    service->shared = malloc(sizeof *service->shared);
    if (!service->shared) {
        return ica_error_nomem(err, "the HTTP server");
    }
    *service->shared = (struct ica_http_shared){.mutex = PTHREAD_MUTEX_INITIALIZER,
                                                .address_rates.mutex = PTHREAD_MUTEX_INITIALIZER,
                                                .semaphore.mutex = PTHREAD_MUTEX_INITIALIZER,
                                                .budget.mutex = PTHREAD_MUTEX_INITIALIZER};
    set_config(service, config);
    service->engine = *engine;
    service->json = json;
    status = open_parts(service, err);
    return status ? status : start(service, err);
}

enum ica_status ica_http_service_limit(struct ica_http_service *service,
                                       const struct ica_http_config *config, struct ica_error *err)
{
    enum ica_status status = check_config(config, err);
    if (!status) {
        set_limits(service, config);
    }
    return status;
}

static void free_shared(struct ica_http_shared *shared)
{
    while (shared->current) {
        struct ica_http_service *previous = shared->current->previous;
        free(shared->current);
        shared->current = previous;
    }
    free(shared);
}

void ica_http_service_close(struct ica_http_service *service)
{
    if (!service->shared) {
        return;
    }
    ica_http_store_monitor_close(service->shared->store_monitor);
    ica_http_relay_close(service->shared->relay);
    if (service->shared->heartbeat.call) {
        ica_http_upkeep_stop(service->upkeep, &service->shared->heartbeat);
    }
    ica_http_keyring_close(service->keyring);
    ica_http_feed_close(service->feed);
    ica_http_metrics_close(service->metrics);
    ica_http_admission_close(service->admission);
    for (size_t i = 0; i < ICA_N_POOLS; i++) {
        ica_http_thread_pool_close(service->pools[i]);
    }
    ica_http_connections_close(service->connections);
    ica_http_upkeep_close(service->upkeep);
    ica_http_api_document_clear(&service->api_document);
    free_shared(service->shared);
}
