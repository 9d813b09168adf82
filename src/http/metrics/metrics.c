/* SPDX-License-Identifier: Apache-2.0 */
/* To keep label cardinality low, a route is labelled by its pattern, never by the requested
 * path. */
#include "http/metrics/metrics.h"

#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>

#include "base/memory.h"
#include "http/metrics/metrics_state.h"
#include "http/metrics/metrics_text.h"
#include "http/replies/reply.h"
#include "http/routes/routes.h"

#define PREFIX            ICA_METRICS_PREFIX
#define MAX_METRICS_BYTES ((size_t)1 << 20)

/* The status codes that the API uses; any other is counted under the final 0. */
static const unsigned codes[] = {200, 201, 202, 204, 304, 400, 401,
                                 403, 404, 405, 409, 412, 413, 415,
                                 422, 428, 429, 500, 503, 507, ICA_HTTP_CLIENT_GONE,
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
    struct route_counts *counts; /* owned, n_routes + 1: the last is for unrouted requests */
    atomic_uint_fast64_t n_grouped;
    atomic_uint_fast64_t n_unreadable;
    atomic_uint_fast64_t stage_us[N_STAGES];
};

enum ica_status ica_http_metrics_open(struct ica_http_metrics **out,
                                      const struct ica_http_route *routes, struct ica_error *err)
{
    struct ica_http_metrics *metrics = calloc(1, sizeof *metrics);
    *out = metrics;
    if (metrics) {
        metrics->routes = routes;
        while (routes[metrics->n_routes].method) {
            metrics->n_routes++;
        }
        metrics->counts = ica_array_new(metrics->n_routes + 1, sizeof *metrics->counts);
    }
    if (!metrics || !metrics->counts) {
        ica_http_metrics_close(metrics);
        *out = NULL;
        return ica_error_nomem(err, "the metrics");
    }
    return ICA_OK;
}

void ica_http_metrics_close(struct ica_http_metrics *metrics)
{
    if (metrics) {
        free(metrics->counts);
        free(metrics);
    }
}

/* ---- Counting -------------------------------------------------------------------------------- */

static void add_seconds(atomic_uint_fast64_t *total_us, double seconds)
{
    atomic_fetch_add(total_us, (uint_fast64_t)(seconds > 0 ? seconds * ICA_US_PER_S : 0));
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

static void write_requests(struct ica_metrics_text *text, const struct ica_http_metrics *metrics)
{
    ica_metrics_head(text, PREFIX "requests_total", "counter",
                     "Completed requests, by route. Static files and unknown paths have no route. "
                     "Code 499: the client disconnected.");
    for (size_t i = 0; i <= metrics->n_routes; i++) {
        for (size_t c = 0; c < N_CODES; c++) {
            unsigned long long n = atomic_load(&metrics->counts[i].by_code[c]);
            if (n > 0) {
                ICA_METRICS_WRITE(
                    text, PREFIX "requests_total{method=\"%s\",route=\"%s\",code=\"%u\"} %llu\n",
                    method_of(metrics, i), path_of(metrics, i), codes[c], n);
            }
        }
    }
}

static void write_durations(struct ica_metrics_text *text, const struct ica_http_metrics *metrics)
{
    static const char name[] = PREFIX "request_duration_seconds";
    ica_metrics_head(text, name, "histogram",
                     "Time from the request headers to the end of the response.");
    for (size_t i = 0; i <= metrics->n_routes; i++) {
        const struct route_counts *counts = &metrics->counts[i];
        unsigned long long n[N_BUCKETS + 1];
        unsigned long long total = 0;
        for (size_t b = 0; b <= N_BUCKETS; b++) {
            n[b] = total += atomic_load(&counts->by_bucket[b]);
        }
        for (size_t b = 0; b < N_BUCKETS && total > 0; b++) {
            ICA_METRICS_WRITE(text, "%s_bucket{method=\"%s\",route=\"%s\",le=\"%g\"} %llu\n", name,
                              method_of(metrics, i), path_of(metrics, i), buckets_s[b], n[b]);
        }
        if (total > 0) {
            ICA_METRICS_WRITE(text,
                              "%s_bucket{method=\"%s\",route=\"%s\",le=\"+Inf\"} %llu\n"
                              "%s_sum{method=\"%s\",route=\"%s\"} %.6f\n"
                              "%s_count{method=\"%s\",route=\"%s\"} %llu\n",
                              name, method_of(metrics, i), path_of(metrics, i), total, name,
                              method_of(metrics, i), path_of(metrics, i),
                              (double)atomic_load(&counts->total_us) / ICA_US_PER_S, name,
                              method_of(metrics, i), path_of(metrics, i), total);
        }
    }
}

static void write_images(struct ica_metrics_text *text, const struct ica_http_metrics *metrics)
{
    ica_metrics_head(text, PREFIX "images_total", "counter", "Images received for grouping.");
    ICA_METRICS_WRITE(text, PREFIX "images_total{outcome=\"grouped\"} %llu\n",
                      (unsigned long long)atomic_load(&metrics->n_grouped));
    ICA_METRICS_WRITE(text, PREFIX "images_total{outcome=\"unreadable\"} %llu\n",
                      (unsigned long long)atomic_load(&metrics->n_unreadable));
    ica_metrics_head(text, PREFIX "stage_seconds_total", "counter",
                     "Time spent in each stage of grouping.");
    for (size_t i = 0; i < N_STAGES; i++) {
        ICA_METRICS_WRITE(text, PREFIX "stage_seconds_total{stage=\"%s\"} %.6f\n", stages[i],
                          (double)atomic_load(&metrics->stage_us[i]) / ICA_US_PER_S);
    }
}

enum MHD_Result ica_http_metrics_reply(struct ica_http_request *request)
{
    const struct ica_http_service *service = request->service;
    struct ica_metrics_text text = {0};
    ica_buffer_init(&text.out, MAX_METRICS_BYTES);
    write_requests(&text, service->metrics);
    write_durations(&text, service->metrics);
    write_images(&text, service->metrics);
    ica_metrics_write_state(&text, service);
    if (text.status) {
        ica_buffer_clear(&text.out);
        return MHD_NO;
    }
    return ica_http_reply_text(request, &text.out, "text/plain; version=0.0.4; charset=utf-8");
}
