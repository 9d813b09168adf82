/* SPDX-License-Identifier: Apache-2.0 */
/* Backpressure: one memory budget for the images of all requests. When it is used up, requests that
 * hold little may still read more, and so may the largest one, because finishing it frees the most;
 * the others wait. So memory is bounded, some request always makes progress, and a slow client
 * blocks nobody. */
#ifndef ICA_HTTP_CAPACITY_MEMORY_BUDGET_H
#define ICA_HTTP_CAPACITY_MEMORY_BUDGET_H

#include <pthread.h>
#include <stddef.h>
#include <sys/queue.h>

#define ICA_HTTP_LITTLE_BYTES ((size_t)8 << 20)

/* Begins as {.mutex = PTHREAD_MUTEX_INITIALIZER, .max_bytes = ...}. */
struct ica_http_memory_budget {
    pthread_mutex_t mutex;
    size_t max_bytes;
    size_t bytes;
    LIST_HEAD(, ica_http_share) shares;
};

/* One request's share of the budget; starts all zero. */
struct ica_http_share {
    LIST_ENTRY(ica_http_share) link;
    size_t bytes;
    bool takes_more; /* its body is still being received */
};

/* Add a request. */
void ica_http_memory_budget_join(struct ica_http_memory_budget *budget,
                                 struct ica_http_share *share);

/* The request holds `bytes` now. False if it must wait before it reads more. */
bool ica_http_memory_budget_note(struct ica_http_memory_budget *budget,
                                 struct ica_http_share *share, size_t bytes, bool takes_more);

/* Remove a request and give back what it held. */
void ica_http_memory_budget_leave(struct ica_http_memory_budget *budget,
                                  struct ica_http_share *share);

/* Total bytes held by all requests. */
size_t ica_http_memory_budget_used(struct ica_http_memory_budget *budget);

#endif
