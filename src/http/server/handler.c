/* SPDX-License-Identifier: Apache-2.0 */
/* What happens to a request.
 *
 * libmicrohttpd calls in the thread of the port: once with the headers, then with each piece of the
 * body, then once more, and at last when the reply is sent or the client is gone. A reply can be
 * given with the headers or at the end, not in between. So a request that its headers rule out is
 * answered at once, and one that turns out bad on the way is answered after the rest of its body
 * was thrown away, which the limit on requests bounds.
 *
 * All that takes time is done by a thread pool: see exchange.h. */
#include "http/server/handler.h"

#include <stdio.h>
#include <stdlib.h>

#include "application/collections/snapshot.h"
#include "base/log.h"
#include "http/access/caller.h"
#include "http/access/same_origin.h"
#include "http/capacity/connections.h"
#include "http/metrics/metrics.h"
#include "http/routes/handlers.h"
#include "http/routes/routes.h"
#include "http/server/upkeep.h"
#include "http/uploads/upload.h"

#define AREA           "http"
#define SURPLUS_BYTES  ((uint64_t)64 << 20) /* thrown away beyond the limit on requests */
#define MIN_RETRY_S    2
#define RETRY_SPREAD_S 8

static const char unclear_size[] =
    "The request has conflicting Content-Length or Transfer-Encoding headers.";
static const char shutting_down[] = "The server is shutting down.";
static const char greedy[] = "You have too many uploads in progress. Wait for one to finish.";
static const char too_much[] = "The server is at capacity. Try again soon.";

/* Let it come again later, but not all of those that are refused at once. */
static void put_off(struct ica_http_request *request, unsigned status, const char *text)
{
    static atomic_uint n;
    ica_http_refuse(request, status, 0, text);
    request->retry_after_s = MIN_RETRY_S + atomic_fetch_add(&n, 1) % RETRY_SPREAD_S;
}

static void refuse_for_load(struct ica_http_request *request)
{
    static atomic_long told;
    put_off(request, MHD_HTTP_SERVICE_UNAVAILABLE, too_much);
    if (ica_log_is_due(&told)) {
        ica_log(ICA_LOG_WARNING, AREA, "rejecting requests: the server is at capacity");
    }
}

/* One of its two threads is done with it. */
static void release(struct ica_http_request *request)
{
    if (atomic_fetch_sub(&request->n_users, 1) > 1) {
        return;
    }
    struct ica_http_service *service = request->service;
    if (request->events.close) {
        request->events.close(request->events.context);
    }
    ica_http_upload_close(request->upload);
    ica_http_images_close(request->images);
    ica_http_exchange_clear(&request->exchange);
    ica_http_admission_leave(service->admission, &request->ticket);
    ica_http_release_backend(request);
    free(request);
    atomic_fetch_sub(&service->shared->n_active, 1);
}

static void make_reply(struct ica_http_request *request)
{
    if (ica_http_routes_reply(request) == MHD_NO) {
        ica_http_exchange_reply(&request->exchange, 0, NULL);
    }
}

static bool is_long(const struct ica_http_request *request)
{
    return request->route &&
           (request->route->pool == ICA_POOL_LONG || request->route->pool == ICA_POOL_CLIPS ||
            request->route->pool == ICA_POOL_REVIEWS);
}

/* Runs in a thread of a pool. */
static void work(void *context)
{
    struct ica_http_request *request = context;
    ica_trace_enter(&request->trace);
    if (is_long(request) && !ica_http_exchange_is_wanted(&request->exchange)) {
        ica_http_exchange_reply(&request->exchange, 0, NULL);
    } else {
        make_reply(request);
    }
    ica_http_json_release(request);
    ica_snapshot_release(request->snapshot);
    ica_trace_enter(NULL);
    release(request);
}

/* Hand the request to a pool. False if its queue is full. */
static bool give(struct ica_http_request *request, struct ica_http_thread_pool *pool)
{
    request->job = (struct ica_http_job){.run = work, .context = request};
    request->exchange.is_crowded = ica_http_thread_pool_is_crowded(pool);
    atomic_fetch_add(&request->n_users, 1);
    bool taken = ica_http_thread_pool_submit(pool, &request->job);
    if (!taken) {
        atomic_fetch_sub(&request->n_users, 1);
    }
    return taken;
}

/* An address may be that of a proxy, with many people behind it: none of them asked too much. */
static unsigned greedy_status(const struct ica_http_request *request)
{
    return *request->caller.key ? MHD_HTTP_TOO_MANY_REQUESTS : MHD_HTTP_SERVICE_UNAVAILABLE;
}

/* Admit a request that uploads images, or refuse it. */
static bool let_in(struct ica_http_request *request)
{
    switch (ica_http_admission_enter(request->service->admission, &request->ticket,
                                     ica_http_caller_number(request))) {
    case ICA_HTTP_ADMITTED:
        return true;
    case ICA_HTTP_OVERLOADED:
        refuse_for_load(request);
        break;
    case ICA_HTTP_OVER_FAIR_SHARE:
        put_off(request, greedy_status(request), greedy);
        break;
    }
    return false;
}

/* Have somebody make the reply. True if a pool does, because it may take time; else it is there. */
static bool assign(struct ica_http_request *request)
{
    struct ica_http_service *service = request->service;
    bool brings_images = request->upload || request->images;
    enum ica_http_pool pool = brings_images          ? ICA_POOL_IMAGES
                              : request->brings_json ? ICA_POOL_JSON
                              : request->route       ? request->route->pool
                                                     : ICA_POOL_OTHERS;
    request->is_assigned = true;
    if (ica_http_routes_may_wait(request) && (!brings_images || let_in(request))) {
        if (give(request, service->pools[pool])) {
            return true;
        }
        refuse_for_load(request);
    }
    make_reply(request);
    return false;
}

/* The headers came. */
static struct ica_http_request *begin(struct MHD_Connection *connection,
                                      const struct ica_http_endpoint *endpoint, const char *path,
                                      const char *method)
{
    struct ica_http_request *request = calloc(1, sizeof *request);
    bool has_room = ica_http_connections_begin(endpoint->service->connections, connection);
    if (!request) {
        return NULL;
    }
    struct ica_http_service *service = ica_http_service_acquire(endpoint->service->shared);
    atomic_fetch_add(&service->shared->n_active, 1);
    atomic_store(&request->n_users, 1);
    request->service = service;
    request->connection = connection;
    ica_http_request_identify(connection, &request->trace, request->id);
    request->started_s = ica_clock_now_s(service->engine.clock);
    ica_http_exchange_init(&request->exchange, connection, service->config.idle_timeout_s,
                           &service->shared->closing);
    (void)snprintf(request->method, sizeof request->method, "%s", method);
    (void)snprintf(request->path, sizeof request->path, "%s", path);
    request->has_body = ica_http_announced_bytes(request) ||
                        ica_http_header(request, MHD_HTTP_HEADER_TRANSFER_ENCODING);
    request->caller = ica_http_caller_of(request);
    ica_http_routes_begin(request, endpoint->has_web_client);
    ica_http_note_origin(request);
    if (!ica_http_has_clear_size(request)) {
        request->is_last = true;
        ica_http_refuse(request, MHD_HTTP_BAD_REQUEST, 0, unclear_size);
    } else if (atomic_load(&service->shared->draining) && ica_http_routes_may_wait(request)) {
        ica_http_refuse(request, MHD_HTTP_SERVICE_UNAVAILABLE, 0, shutting_down);
    } else if (!has_room && !(request->route && request->route->is_instant)) {
        request->is_last = true;
        refuse_for_load(request);
    }
    return request;
}

/* Send the reply, or let the connection wait for it. */
static enum MHD_Result finish(struct ica_http_request *request)
{
    struct ica_http_exchange *exchange = &request->exchange;
    if (!request->is_assigned) {
        (void)assign(request);
    }
    if (!ica_http_exchange_has_reply(exchange)) {
        return MHD_YES;
    }
    return exchange->response
               ? MHD_queue_response(request->connection, exchange->status, exchange->response)
               : MHD_NO;
}

/* A piece of the body came. MHD_NO cuts the connection. */
static enum MHD_Result take(struct ica_http_request *request, const char *bytes, size_t *size)
{
    uint64_t limit = request->service->shared->limits.max_request_bytes;
    bool good = !request->body_is_wanted || ica_http_exchange_add(&request->exchange, bytes, *size);
    request->received_bytes += *size;
    *size = 0;
    return good && (request->received_bytes <= limit ||
                    request->received_bytes - limit <= SURPLUS_BYTES)
               ? MHD_YES
               : MHD_NO;
}

enum MHD_Result ica_http_on_request(void *context, struct MHD_Connection *connection,
                                    const char *path, const char *method, const char *version,
                                    const char *bytes, size_t *size, void **state)
{
    (void)version;
    struct ica_http_request *request = *state;
    if (request) {
        return *size ? take(request, bytes, size) : finish(request);
    }
    request = *state = begin(connection, context, path, method);
    if (!request) {
        return MHD_NO;
    }
    /* A body is read by those who want it, and by nobody if the reply is there before it. */
    bool is_early = request->upload || request->images || request->brings_json ||
                    (request->has_body && !ica_http_routes_may_wait(request));
    request->body_is_wanted = is_early && assign(request);
    request->answered_early = is_early && request->has_body && !request->body_is_wanted;
    return request->answered_early ? finish(request) : MHD_YES;
}

static void log_request(const struct ica_http_request *request, unsigned status, size_t bytes,
                        double duration_s, bool complete)
{
    const char *key = request->caller.name;
    const struct ica_log_member members[] = {
        {.name = "method", .text = request->method},
        {.name = "path", .text = request->path},
        {.name = "status", .number = status},
        {.name = "bytes", .number = (double)bytes},
        {.name = "duration_s", .number = duration_s},
        {.name = *key ? "key" : NULL, .text = key},
        {0},
    };
    ica_trace_enter(&request->trace);
    ica_log_members(ICA_LOG_INFO, AREA, members, "%s %s %u %zu bytes %.1f ms%s%s%s",
                    request->method, request->path, status, bytes, duration_s * 1e3,
                    *key ? ", key " : "", key, complete ? "" : ", connection lost");
    ica_trace_enter(NULL);
}

/* Checks of health, which come all the time, are of no interest. */
static void trace_request(const struct ica_http_request *request, unsigned status,
                          double duration_s)
{
    const struct ica_http_route *route = request->route;
    if (route && !route->is_instant) {
        const struct ica_span span = {.trace = &request->trace,
                                      .method = route->method,
                                      .route = route->path,
                                      .status = status,
                                      .began_s = duration_s};
        ica_tracer_record(request->service->config.tracer, &span);
    }
}

void ica_http_on_completed(void *context, struct MHD_Connection *connection, void **state,
                           enum MHD_RequestTerminationCode reason)
{
    const struct ica_http_endpoint *endpoint = context;
    struct ica_http_service *service = endpoint->service;
    struct ica_http_request *request = *state;
    *state = NULL;
    ica_http_connections_end(service->connections, connection);
    if (!request) {
        return;
    }
    bool complete = reason == MHD_REQUEST_TERMINATED_COMPLETED_OK;
    double duration_s = ica_clock_now_s(service->engine.clock) - request->started_s;
    unsigned answered = ica_http_exchange_leave(&request->exchange);
    unsigned status = answered ? answered : ICA_HTTP_CLIENT_GONE;
    ica_http_metrics_count_request(service->metrics, request->route, status, duration_s);
    log_request(request, status, answered ? request->reply_bytes : 0, duration_s, complete);
    trace_request(request, status, duration_s);
    if (request->answered_early && complete) {
        ica_http_upkeep_linger(service->upkeep, request->exchange.socket);
    }
    release(request);
}
