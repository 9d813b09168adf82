/* SPDX-License-Identifier: Apache-2.0 */
/* A fair counting semaphore: waiters get their slots in order of arrival, and can be cancelled. */
#include "http/capacity/semaphore.h"

#include "base/deadline.h"

#define POLL_MS 200 /* interval between calls of `goes_on` */

struct ica_http_waiter {
    struct ica_http_waiter *next;
    pthread_cond_t turn;
};

/* Wake only the head of the queue: there may be many waiters. */
static void wake_first(struct ica_http_semaphore *semaphore)
{
    if (semaphore->first) {
        (void)pthread_cond_signal(&semaphore->first->turn);
    }
}

static void dequeue(struct ica_http_semaphore *semaphore, const struct ica_http_waiter *waiter)
{
    struct ica_http_waiter **at = &semaphore->first;
    while (*at != waiter) {
        at = &(*at)->next;
    }
    *at = waiter->next;
    wake_first(semaphore);
}

bool ica_http_semaphore_acquire(struct ica_http_semaphore *semaphore,
                                bool (*goes_on)(void *context), void *context)
{
    struct ica_http_waiter self = {0};
    bool wanted = true;
    (void)ica_condition_init(&self.turn);
    (void)pthread_mutex_lock(&semaphore->mutex);
    struct ica_http_waiter **end = &semaphore->first;
    while (*end) {
        end = &(*end)->next;
    }
    *end = &self;
    while ((semaphore->first != &self || semaphore->n_taken >= semaphore->n) && wanted) {
        const struct timespec deadline = ica_deadline_after(POLL_MS);
        (void)pthread_cond_timedwait(&self.turn, &semaphore->mutex, &deadline);
        wanted = goes_on(context);
    }
    semaphore->n_taken += wanted;
    dequeue(semaphore, &self);
    (void)pthread_mutex_unlock(&semaphore->mutex);
    (void)pthread_cond_destroy(&self.turn);
    return wanted;
}

void ica_http_semaphore_release(struct ica_http_semaphore *semaphore)
{
    (void)pthread_mutex_lock(&semaphore->mutex);
    semaphore->n_taken--;
    wake_first(semaphore);
    (void)pthread_mutex_unlock(&semaphore->mutex);
}

void ica_http_semaphore_resize(struct ica_http_semaphore *semaphore, size_t n)
{
    (void)pthread_mutex_lock(&semaphore->mutex);
    semaphore->n = n;
    wake_first(semaphore);
    (void)pthread_mutex_unlock(&semaphore->mutex);
}

size_t ica_http_semaphore_waiting(struct ica_http_semaphore *semaphore)
{
    size_t n = 0;
    (void)pthread_mutex_lock(&semaphore->mutex);
    for (const struct ica_http_waiter *waiter = semaphore->first; waiter; waiter = waiter->next) {
        n++;
    }
    (void)pthread_mutex_unlock(&semaphore->mutex);
    return n;
}
