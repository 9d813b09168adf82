/* SPDX-License-Identifier: Apache-2.0 */
/* A fair counting semaphore: waiters get their slots in the order of arrival. */
#ifndef ICA_HTTP_CAPACITY_SEMAPHORE_H
#define ICA_HTTP_CAPACITY_SEMAPHORE_H

#include <pthread.h>
#include <stddef.h>

/* Begins as {.mutex = PTHREAD_MUTEX_INITIALIZER, .n = ...}. */
struct ica_http_semaphore {
    pthread_mutex_t mutex;
    size_t n; /* slots; > 0 */
    size_t n_taken;
    struct ica_http_waiter *first; /* head of the queue; NULL if empty */
};

/* Change to `n` slots (> 0). Excess slots in use disappear as they are released. */
void ica_http_semaphore_resize(struct ica_http_semaphore *semaphore, size_t n);

/* Wait for a slot, polling `goes_on`. Returns false, without a slot, once that returns false. */
bool ica_http_semaphore_acquire(struct ica_http_semaphore *semaphore,
                                bool (*goes_on)(void *context), void *context);

void ica_http_semaphore_release(struct ica_http_semaphore *semaphore);

/* The number of waiting threads. */
size_t ica_http_semaphore_waiting(struct ica_http_semaphore *semaphore);

#endif
