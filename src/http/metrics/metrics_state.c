/* SPDX-License-Identifier: Apache-2.0 */
#include "http/metrics/metrics_state.h"

#include <sys/resource.h>

#include "base/memory.h"
#include "base/process_memory.h"
#include "http/capacity/memory_budget.h"
#include "http/capacity/semaphore.h"
#include "http/capacity/thread_pool.h"
#include "http/server/store_monitor.h"

#define PREFIX ICA_METRICS_PREFIX

static void gauge(struct ica_metrics_text *text, const char *name, const char *help, double value)
{
    ica_metrics_head(text, name, "gauge", help);
    ICA_METRICS_WRITE(text, "%s %.15g\n", name, value);
}

static void write_requests(struct ica_metrics_text *text, const struct ica_http_service *service)
{
    static const char name[] = PREFIX "requests_waiting";
    const struct {
        const char *queue;
        size_t n;
    } queues[] = {
        {"images", ica_http_thread_pool_waiting(service->upload_threads)},
        {"json", ica_http_thread_pool_waiting(service->json_threads)},
        {"long", ica_http_thread_pool_waiting(service->long_threads)},
        {"files", ica_http_thread_pool_waiting(service->file_threads)},
        {"others", ica_http_thread_pool_waiting(service->request_threads)},
        {"grouping", ica_http_semaphore_waiting(service->semaphore)},
    };
    gauge(text, PREFIX "requests_active", "Requests in progress.",
          (double)atomic_load(&service->shared->n_active));
    ica_metrics_head(text, name, "gauge",
                     "Requests waiting for a thread or for their turn to be grouped.");
    for (size_t i = 0; i < ICA_ARRAY_LEN(queues); i++) {
        ICA_METRICS_WRITE(text, "%s{queue=\"%s\"} %zu\n", name, queues[i].queue, queues[i].n);
    }
}

static void write_queue(struct ica_metrics_text *text, const struct ica_queue_length *queue)
{
    static const char name[] = PREFIX "queue_length";
    const struct {
        const char *kind;
        size_t waiting;
        size_t running;
    } kinds[] = {
        {"job", queue->waiting_jobs, queue->running_jobs},
        {"batch", queue->waiting_batches, queue->running_batches},
    };
    ica_metrics_head(text, name, "gauge",
                     "Unfinished jobs and batches of the store; the same on all its servers.");
    for (size_t i = 0; i < ICA_ARRAY_LEN(kinds); i++) {
        ICA_METRICS_WRITE(text,
                          "%s{kind=\"%s\",state=\"waiting\"} %zu\n"
                          "%s{kind=\"%s\",state=\"running\"} %zu\n",
                          name, kinds[i].kind, kinds[i].waiting, name, kinds[i].kind,
                          kinds[i].running);
    }
}

static void write_caches(struct ica_metrics_text *text, const struct ica_engine *engine)
{
    static const char name[] = PREFIX "cache_lookups_total";
    const struct {
        const char *cache;
        const struct ica_cache_counts *counts;
    } caches[] = {
        {"images", engine->features ? &engine->features->counts : NULL},
        {"descriptions", engine->descriptions ? &engine->descriptions->counts : NULL},
    };
    ica_metrics_head(text, name, "counter", "Lookups in the image and description caches.");
    for (size_t i = 0; i < ICA_ARRAY_LEN(caches); i++) {
        const struct ica_cache_counts *counts = caches[i].counts;
        ICA_METRICS_WRITE(text,
                          "%s{cache=\"%s\",outcome=\"hit\"} %llu\n"
                          "%s{cache=\"%s\",outcome=\"miss\"} %llu\n",
                          name, caches[i].cache, counts ? atomic_load(&counts->n_hits) : 0, name,
                          caches[i].cache, counts ? atomic_load(&counts->n_misses) : 0);
    }
}

static void write_memory(struct ica_metrics_text *text, const struct ica_http_service *service)
{
    size_t limit;
    size_t used = ica_http_memory_budget_used(service->budget, &limit);
    gauge(text, PREFIX "image_memory_bytes", "Memory used by the images of all requests.",
          (double)used);
    gauge(text, PREFIX "image_memory_limit_bytes", "Memory limit above which uploads wait.",
          (double)limit);
    gauge(text, "process_resident_memory_bytes", "Memory in use.", (double)ica_memory_resident());
}

void ica_metrics_write_state(struct ica_metrics_text *text, const struct ica_http_service *service)
{
    const struct ica_http_store_state store = ica_http_store_state(service);
    struct rusage used = {0};
    (void)getrusage(RUSAGE_SELF, &used);
    double cpu_s = (double)(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
                   (double)(used.ru_utime.tv_usec + used.ru_stime.tv_usec) / ICA_US_PER_S;
    ica_metrics_head(text, PREFIX "info", "gauge", "1, with the version and the model as labels.");
    ICA_METRICS_WRITE(text, PREFIX "info{version=\"%s\",model=\"%s\"} 1\n", service->config.version,
                      service->engine.embedder->model.name);
    gauge(text, PREFIX "ready", "1 if GET /readyz succeeds.",
          !atomic_load(&service->model_fails) && !atomic_load(&service->shared->is_leaving) &&
              !store.is_down);
    gauge(text, PREFIX "blob_store_up", "0 if the latest request to S3 found it unusable.",
          !store.are_blobs_down);
    write_requests(text, service);
    if (store.has_queue) { /* an autoscaler must not take an outage for an empty queue */
        write_queue(text, &store.queue);
    }
    write_caches(text, &service->engine);
    write_memory(text, service);
    ica_metrics_head(text, "process_cpu_seconds_total", "counter", "CPU time of all threads.");
    ICA_METRICS_WRITE(text, "process_cpu_seconds_total %.3f\n", cpu_s);
}
