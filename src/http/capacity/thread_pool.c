/* SPDX-License-Identifier: Apache-2.0 */
/* A thread pool with a bounded queue. */
#include "http/capacity/thread_pool.h"

#include <pthread.h>
#include <stdlib.h>

#define STACK_BYTES ((size_t)1 << 20)

struct ica_http_thread_pool {
    size_t max_threads;
    size_t max_jobs;
    pthread_mutex_t mutex; /* guards the members below */
    pthread_cond_t changed;
    size_t n_threads;
    size_t n_jobs;              /* queued or running */
    struct ica_http_job *first; /* head of the queue; NULL if empty */
    struct ica_http_job *last;
    bool is_stopping;
    atomic_bool is_crowded;
    pthread_t threads[];
};

static void count(struct ica_http_thread_pool *pool, size_t n_jobs)
{
    pool->n_jobs = n_jobs;
    atomic_store(&pool->is_crowded, n_jobs > pool->max_threads);
}

static void *worker_main(void *argument)
{
    struct ica_http_thread_pool *pool = argument;
    (void)pthread_mutex_lock(&pool->mutex);
    while (pool->first || !pool->is_stopping) {
        struct ica_http_job *job = pool->first;
        if (!job) {
            (void)pthread_cond_wait(&pool->changed, &pool->mutex);
            continue;
        }
        pool->first = job->next;
        (void)pthread_mutex_unlock(&pool->mutex);
        job->run(job->context);
        (void)pthread_mutex_lock(&pool->mutex);
        count(pool, pool->n_jobs - 1);
    }
    (void)pthread_mutex_unlock(&pool->mutex);
    return NULL;
}

/* Try to start another thread, unless the pool is at its maximum. */
static void grow(struct ica_http_thread_pool *pool)
{
    pthread_attr_t attributes;
    if (pool->n_threads == pool->max_threads || pthread_attr_init(&attributes)) {
        return;
    }
    (void)pthread_attr_setstacksize(&attributes, STACK_BYTES);
    pool->n_threads +=
        pthread_create(&pool->threads[pool->n_threads], &attributes, worker_main, pool) == 0;
    (void)pthread_attr_destroy(&attributes);
}

bool ica_http_thread_pool_submit(struct ica_http_thread_pool *pool, struct ica_http_job *job)
{
    (void)pthread_mutex_lock(&pool->mutex);
    if (pool->n_jobs >= pool->n_threads && !pool->is_stopping) {
        grow(pool);
    }
    bool has_room = !pool->is_stopping && pool->n_threads > 0 && pool->n_jobs < pool->max_jobs;
    if (has_room) {
        job->next = NULL;
        *(pool->first ? &pool->last->next : &pool->first) = job;
        pool->last = job;
        count(pool, pool->n_jobs + 1);
        (void)pthread_cond_signal(&pool->changed);
    }
    (void)pthread_mutex_unlock(&pool->mutex);
    return has_room;
}

const atomic_bool *ica_http_thread_pool_is_crowded(const struct ica_http_thread_pool *pool)
{
    return &pool->is_crowded;
}

size_t ica_http_thread_pool_waiting(struct ica_http_thread_pool *pool)
{
    (void)pthread_mutex_lock(&pool->mutex);
    size_t n = pool->n_jobs > pool->n_threads ? pool->n_jobs - pool->n_threads : 0;
    (void)pthread_mutex_unlock(&pool->mutex);
    return n;
}

enum ica_status ica_http_thread_pool_open(struct ica_http_thread_pool **out, size_t max_threads,
                                          size_t max_waiting, struct ica_error *err)
{
    struct ica_http_thread_pool *pool = *out =
        calloc(1, sizeof *pool + max_threads * sizeof *pool->threads);
    if (!pool) {
        return ica_error_nomem(err, "threads for requests");
    }
    pool->max_threads = max_threads;
    pool->max_jobs = max_threads + max_waiting;
    (void)pthread_mutex_init(&pool->mutex, NULL);
    (void)pthread_cond_init(&pool->changed, NULL);
    return ICA_OK;
}

void ica_http_thread_pool_stop(struct ica_http_thread_pool *pool)
{
    if (!pool) {
        return;
    }
    (void)pthread_mutex_lock(&pool->mutex);
    pool->is_stopping = true;
    (void)pthread_cond_broadcast(&pool->changed);
    (void)pthread_mutex_unlock(&pool->mutex);
    while (pool->n_threads > 0) {
        (void)pthread_join(pool->threads[--pool->n_threads], NULL);
    }
}

void ica_http_thread_pool_close(struct ica_http_thread_pool *pool)
{
    if (pool) {
        ica_http_thread_pool_stop(pool);
        (void)pthread_cond_destroy(&pool->changed);
        (void)pthread_mutex_destroy(&pool->mutex);
        free(pool);
    }
}
