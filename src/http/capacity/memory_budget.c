/* SPDX-License-Identifier: Apache-2.0 */
/* One memory budget for the images of all requests. */
#include "http/capacity/memory_budget.h"

#include <pthread.h>
#include <stdlib.h>

struct ica_http_memory_budget {
    pthread_mutex_t mutex;
    size_t max_bytes;
    size_t bytes;
    LIST_HEAD(, ica_http_share) shares;
};

void ica_http_memory_budget_join(struct ica_http_memory_budget *budget,
                                 struct ica_http_share *share)
{
    (void)pthread_mutex_lock(&budget->mutex);
    share->takes_more = true;
    LIST_INSERT_HEAD(&budget->shares, share, link);
    (void)pthread_mutex_unlock(&budget->mutex);
}

/* Whether `share` is the largest among the requests that are still receiving. */
static bool is_largest(const struct ica_http_memory_budget *budget,
                       const struct ica_http_share *share)
{
    const struct ica_http_share *other = LIST_FIRST(&budget->shares);
    while (other && (!other->takes_more || other->bytes <= share->bytes)) {
        other = LIST_NEXT(other, link);
    }
    return !other;
}

bool ica_http_memory_budget_note(struct ica_http_memory_budget *budget,
                                 struct ica_http_share *share, size_t bytes, bool takes_more)
{
    (void)pthread_mutex_lock(&budget->mutex);
    budget->bytes += bytes - share->bytes;
    share->bytes = bytes;
    share->takes_more = takes_more;
    bool may_continue = budget->bytes <= budget->max_bytes || bytes <= ICA_HTTP_LITTLE_BYTES ||
                        is_largest(budget, share);
    (void)pthread_mutex_unlock(&budget->mutex);
    return may_continue;
}

size_t ica_http_memory_budget_used(struct ica_http_memory_budget *budget, size_t *max_bytes)
{
    (void)pthread_mutex_lock(&budget->mutex);
    size_t bytes = budget->bytes;
    (void)pthread_mutex_unlock(&budget->mutex);
    *max_bytes = budget->max_bytes;
    return bytes;
}

void ica_http_memory_budget_leave(struct ica_http_memory_budget *budget,
                                  struct ica_http_share *share)
{
    (void)pthread_mutex_lock(&budget->mutex);
    budget->bytes -= share->bytes;
    LIST_REMOVE(share, link);
    (void)pthread_mutex_unlock(&budget->mutex);
}

enum ica_status ica_http_memory_budget_open(struct ica_http_memory_budget **out, size_t max_bytes,
                                            struct ica_error *err)
{
    struct ica_http_memory_budget *budget = *out = calloc(1, sizeof *budget);
    if (!budget) {
        return ica_error_nomem(err, "the memory of requests");
    }
    budget->max_bytes = max_bytes;
    (void)pthread_mutex_init(&budget->mutex, NULL);
    return ICA_OK;
}

void ica_http_memory_budget_close(struct ica_http_memory_budget *budget)
{
    if (budget) {
        (void)pthread_mutex_destroy(&budget->mutex);
        free(budget);
    }
}
