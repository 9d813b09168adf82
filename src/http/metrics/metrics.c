/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the server's metrics and serves them in the Prometheus text format. To keep label
 * cardinality low, a route is labelled by its pattern, never by the requested path. */
#include "http/metrics/metrics.h"

#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/resource.h>

#include "base/buffer.h"
#include "base/memory.h"
#include "base/process_memory.h"
#include "base/writer.h"
#include "http/capacity/thread_pool.h"
#include "http/replies/reply.h"
#include "http/server/service.h"
#include "http/server/store_monitor.h"

/* ---- The text format of Prometheus ----------------------------------------------------------- */

/* Names and units follow https://prometheus.io/docs/practices/naming/. */
#define PREFIX   "image_cluster_ai_"
#define US_PER_S 1e6

/* Write a metric's HELP and TYPE lines. */
static void write_header(struct ica_writer *text, const char *name, const char *type,
                         const char *help)
{
    ica_write(text, "# HELP %s %s\n# TYPE %s %s\n", name, help, name, type);
}

/* ---- Gauges of the current state ------------------------------------------------------------- */

static void gauge(struct ica_writer *text, const char *name, const char *help, double value)
{
    write_header(text, name, "gauge", help);
    ica_write(text, "%s %.15g\n", name, value);
}

static void write_load(struct ica_writer *text, const struct ica_http_service *service)
{
    static const char name[] = PREFIX "requests_waiting";
    static const struct ica_choice queues[] = {
        {"images", ICA_POOL_IMAGES},  {"json", ICA_POOL_JSON},   {"long", ICA_POOL_LONG},
        {"clips", ICA_POOL_CLIPS},    {"files", ICA_POOL_FILES}, {"others", ICA_POOL_OTHERS},
        {"reviews", ICA_POOL_REVIEWS}};
    gauge(text, PREFIX "requests_active", "Requests in progress.",
          (double)atomic_load(&service->shared->n_active));
    write_header(text, name, "gauge",
                 "Requests waiting for a thread or for their turn to be grouped.");
    for (size_t i = 0; i < ICA_ARRAY_LEN(queues); i++) {
        ica_write(text, "%s{queue=\"%s\"} %zu\n", name, queues[i].name,
                  ica_http_thread_pool_waiting(service->pools[queues[i].value]));
    }
    ica_write(text, "%s{queue=\"grouping\"} %zu\n", name,
              ica_http_semaphore_waiting(&service->shared->semaphore));
}

static void write_queue(struct ica_writer *text, const struct ica_queue_length *queue)
{
    static const char name[] = PREFIX "queue_length";
    write_header(text, name, "gauge",
                 "Unfinished jobs and batches of the store; the same on all its servers.");
    ica_write(text, "%s{kind=\"job\",state=\"waiting\"} %zu\n", name, queue->waiting_jobs);
    ica_write(text, "%s{kind=\"job\",state=\"running\"} %zu\n", name, queue->running_jobs);
    ica_write(text, "%s{kind=\"batch\",state=\"waiting\"} %zu\n", name, queue->waiting_batches);
    ica_write(text, "%s{kind=\"batch\",state=\"running\"} %zu\n", name, queue->running_batches);
}

/* `counts` is NULL for a cache that is off. */
static void write_lookups(struct ica_writer *text, const char *cache,
                          const struct ica_cache_counts *counts)
{
    ica_write(text, PREFIX "cache_lookups_total{cache=\"%s\",outcome=\"hit\"} %llu\n", cache,
              counts ? atomic_load(&counts->n_hits) : 0);
    ica_write(text, PREFIX "cache_lookups_total{cache=\"%s\",outcome=\"miss\"} %llu\n", cache,
              counts ? atomic_load(&counts->n_misses) : 0);
}

static void write_caches(struct ica_writer *text, const struct ica_engine *engine)
{
    write_header(text, PREFIX "cache_lookups_total", "counter",
                 "Lookups in the image and description caches.");
    write_lookups(text, "images", engine->features ? &engine->features->counts : NULL);
    write_lookups(text, "descriptions",
                  engine->descriptions ? &engine->descriptions->counts : NULL);
}

static void write_memory(struct ica_writer *text, const struct ica_http_service *service)
{
    struct ica_http_memory_budget *budget = &service->shared->budget;
    gauge(text, PREFIX "image_memory_bytes", "Memory used by the images of all requests.",
          (double)ica_http_memory_budget_used(budget));
    gauge(text, PREFIX "image_memory_limit_bytes", "Memory limit above which uploads wait.",
          (double)budget->max_bytes);
    gauge(text, "process_resident_memory_bytes", "Memory in use.", (double)ica_memory_resident());
}

/* Write the current state of the server's queues, memory, caches and process. */
static void write_state(struct ica_writer *text, const struct ica_http_service *service)
{
    const struct ica_http_store_state store = ica_http_store_state(service);
    struct rusage used = {0};
    (void)getrusage(RUSAGE_SELF, &used);
    double cpu_s = (double)(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
                   (double)(used.ru_utime.tv_usec + used.ru_stime.tv_usec) / US_PER_S;
    write_header(text, PREFIX "info", "gauge", "1, with the version and the model as labels.");
    ica_write(text, PREFIX "info{version=\"%s\",model=\"%s\"} 1\n", service->config.version,
              service->engine.embedder->model.name);
    gauge(text, PREFIX "ready", "1 if GET /readyz succeeds.",
          !atomic_load(&service->model_fails) && !atomic_load(&service->shared->is_leaving) &&
              !store.is_down);
    gauge(text, PREFIX "blob_store_up", "0 if the latest request to S3 found it unusable.",
          !store.are_blobs_down);
    write_load(text, service);
    if (store.has_queue) { /* an autoscaler must not take an outage for an empty queue */
        write_queue(text, &store.queue);
    }
    write_caches(text, &service->engine);
    write_memory(text, service);
    write_header(text, "process_cpu_seconds_total", "counter", "CPU time of all threads.");
    ica_write(text, "process_cpu_seconds_total %.3f\n", cpu_s);
}

/* ---- Counters of requests and images --------------------------------------------------------- */

#define MAX_METRICS_BYTES ((size_t)1 << 20)

/* The status codes that the API uses; any other is counted under the final 0. */
static const unsigned codes[] = {200,
                                 201,
                                 202,
                                 204,
                                 206,
                                 304,
                                 400,
                                 401,
                                 403,
                                 404,
                                 405,
                                 409,
                                 412,
                                 413,
                                 415,
                                 416,
                                 422,
                                 428,
                                 429,
                                 500,
                                 503,
                                 507,
                                 ICA_HTTP_CLIENT_GONE,
                                 0};
#define N_CODES ICA_ARRAY_LEN(codes)

static const double buckets_s[] = {0.005, 0.025, 0.1, 0.5, 2.5, 10, 60, 300};
#define N_BUCKETS ICA_ARRAY_LEN(buckets_s)

enum stage { EMBEDDING, CLUSTERING, DESCRIBING, N_STAGES };
static const char *const stages[N_STAGES] = {"embedding", "clustering", "describing"};

struct route_counts {
    atomic_uint_fast64_t by_code[N_CODES];
    atomic_uint_fast64_t by_bucket[N_BUCKETS + 1]; /* not cumulative */
    atomic_uint_fast64_t total_us;
};

struct ica_http_metrics {
    const struct ica_http_route *routes;
    size_t n_routes;
    atomic_uint_fast64_t n_grouped;
    atomic_uint_fast64_t n_unreadable;
    atomic_uint_fast64_t stage_us[N_STAGES];
    struct route_counts counts[]; /* n_routes + 1: the last is for unrouted requests */
};

enum ica_status ica_http_metrics_open(struct ica_http_metrics **out,
                                      const struct ica_http_route *routes, struct ica_error *err)
{
    size_t n = 0;
    while (routes[n].method) {
        n++;
    }
    struct ica_http_metrics *metrics = *out =
        calloc(1, sizeof *metrics + (n + 1) * sizeof *metrics->counts);
    if (!metrics) {
        return ica_error_nomem(err, "the metrics");
    }
    metrics->routes = routes;
    metrics->n_routes = n;
    return ICA_OK;
}

void ica_http_metrics_close(struct ica_http_metrics *metrics)
{
    free(metrics);
}

/* ---- Counting -------------------------------------------------------------------------------- */

static void add_seconds(atomic_uint_fast64_t *total_us, double seconds)
{
    atomic_fetch_add(total_us, (uint_fast64_t)(seconds > 0 ? seconds * US_PER_S : 0));
}

void ica_http_metrics_count_request(struct ica_http_metrics *metrics,
                                    const struct ica_http_route *route, unsigned status,
                                    double duration_s)
{
    struct route_counts *counts =
        &metrics->counts[route ? (size_t)(route - metrics->routes) : metrics->n_routes];
    size_t code = 0;
    size_t bucket = 0;
    while (code + 1 < N_CODES && codes[code] != status) {
        code++;
    }
    while (bucket < N_BUCKETS && duration_s > buckets_s[bucket]) {
        bucket++;
    }
    atomic_fetch_add(&counts->by_code[code], 1);
    atomic_fetch_add(&counts->by_bucket[bucket], 1);
    add_seconds(&counts->total_us, duration_s);
}

void ica_http_metrics_count_result(struct ica_http_metrics *metrics,
                                   const struct ica_result *result)
{
    atomic_fetch_add(&metrics->n_grouped, result->n_images);
    atomic_fetch_add(&metrics->n_unreadable, result->n_errors);
    add_seconds(&metrics->stage_us[EMBEDDING], result->timings.embed_s);
    add_seconds(&metrics->stage_us[CLUSTERING], result->timings.cluster_s);
    add_seconds(&metrics->stage_us[DESCRIBING], result->timings.describe_s);
}

/* ---- Output ---------------------------------------------------------------------------------- */

static const char *method_of(const struct ica_http_metrics *metrics, size_t i)
{
    return i < metrics->n_routes ? metrics->routes[i].method : "";
}

static const char *path_of(const struct ica_http_metrics *metrics, size_t i)
{
    return i < metrics->n_routes ? metrics->routes[i].path : "";
}

static void write_requests(struct ica_writer *text, const struct ica_http_metrics *metrics)
{
    write_header(text, PREFIX "requests_total", "counter",
                 "Completed requests, by route. Static files and unknown paths have no route. "
                 "Code 499: the client disconnected.");
    for (size_t i = 0; i <= metrics->n_routes; i++) {
        for (size_t c = 0; c < N_CODES; c++) {
            unsigned long long n = atomic_load(&metrics->counts[i].by_code[c]);
            if (n > 0) {
                ica_write(text,
                          PREFIX "requests_total{method=\"%s\",route=\"%s\",code=\"%u\"} %llu\n",
                          method_of(metrics, i), path_of(metrics, i), codes[c], n);
            }
        }
    }
}

static void write_durations(struct ica_writer *text, const struct ica_http_metrics *metrics)
{
    static const char name[] = PREFIX "request_duration_seconds";
    write_header(text, name, "histogram",
                 "Time from the request headers to the end of the response.");
    for (size_t i = 0; i <= metrics->n_routes; i++) {
        const struct route_counts *counts = &metrics->counts[i];
        unsigned long long n[N_BUCKETS + 1];
        unsigned long long total = 0;
        for (size_t b = 0; b <= N_BUCKETS; b++) {
            n[b] = total += atomic_load(&counts->by_bucket[b]);
        }
        for (size_t b = 0; b < N_BUCKETS && total > 0; b++) {
            ica_write(text, "%s_bucket{method=\"%s\",route=\"%s\",le=\"%g\"} %llu\n", name,
                      method_of(metrics, i), path_of(metrics, i), buckets_s[b], n[b]);
        }
        if (total > 0) {
            ica_write(text,
                      "%s_bucket{method=\"%s\",route=\"%s\",le=\"+Inf\"} %llu\n"
                      "%s_sum{method=\"%s\",route=\"%s\"} %.6f\n"
                      "%s_count{method=\"%s\",route=\"%s\"} %llu\n",
                      name, method_of(metrics, i), path_of(metrics, i), total, name,
                      method_of(metrics, i), path_of(metrics, i),
                      (double)atomic_load(&counts->total_us) / US_PER_S, name,
                      method_of(metrics, i), path_of(metrics, i), total);
        }
    }
}

static void write_images(struct ica_writer *text, const struct ica_http_metrics *metrics)
{
    write_header(text, PREFIX "images_total", "counter", "Images received for grouping.");
    ica_write(text, PREFIX "images_total{outcome=\"grouped\"} %llu\n",
              (unsigned long long)atomic_load(&metrics->n_grouped));
    ica_write(text, PREFIX "images_total{outcome=\"unreadable\"} %llu\n",
              (unsigned long long)atomic_load(&metrics->n_unreadable));
    write_header(text, PREFIX "stage_seconds_total", "counter",
                 "Time spent in each stage of grouping.");
    for (size_t i = 0; i < N_STAGES; i++) {
        ica_write(text, PREFIX "stage_seconds_total{stage=\"%s\"} %.6f\n", stages[i],
                  (double)atomic_load(&metrics->stage_us[i]) / US_PER_S);
    }
}

enum MHD_Result ica_http_metrics_reply(struct ica_http_request *request)
{
    const struct ica_http_service *service = request->service;
    struct ica_writer *text =
        ICA_WRITER(&(struct ica_buffer){.max_bytes = MAX_METRICS_BYTES}, NULL);
    write_requests(text, service->metrics);
    write_durations(text, service->metrics);
    write_images(text, service->metrics);
    write_state(text, service);
    if (text->status) {
        ica_buffer_clear(text->buffer);
        return MHD_NO;
    }
    return ica_http_reply_text(request, text->buffer, "text/plain; version=0.0.4; charset=utf-8");
}
