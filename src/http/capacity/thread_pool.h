/* SPDX-License-Identifier: Apache-2.0 */
/* A thread pool for requests, with a bounded queue. Threads start on demand; jobs run in the order
 * in which they came. */
#ifndef ICA_HTTP_CAPACITY_THREAD_POOL_H
#define ICA_HTTP_CAPACITY_THREAD_POOL_H

#include <stdatomic.h>
#include <stddef.h>

#include "base/error.h"

struct ica_http_thread_pool;

/* The caller owns the memory and leaves it alone until `run` is called. */
struct ica_http_job {
    void (*run)(void *context);
    void *context;
    struct ica_http_job *next; /* used by the pool */
};

/* Up to `max_threads` (> 0) run jobs, and up to `max_waiting` more jobs are queued. ICA_ENOMEM. */
enum ica_status ica_http_thread_pool_open(struct ica_http_thread_pool **out, size_t max_threads,
                                          size_t max_waiting, struct ica_error *err) ICA_MUST_CHECK;

/* Queue `job`. False if the queue is full or the pool is stopping. Never blocks. */
bool ica_http_thread_pool_submit(struct ica_http_thread_pool *pool, struct ica_http_job *job);

/* A live flag that is true while jobs are waiting for a thread. */
const atomic_bool *ica_http_thread_pool_is_crowded(const struct ica_http_thread_pool *pool);

/* How many jobs are queued. */
size_t ica_http_thread_pool_waiting(struct ica_http_thread_pool *pool);

/* Refuse new jobs and wait until all queued ones are done. */
void ica_http_thread_pool_stop(struct ica_http_thread_pool *pool);

void ica_http_thread_pool_close(struct ica_http_thread_pool *pool);

#endif
