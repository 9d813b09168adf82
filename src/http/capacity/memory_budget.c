/* SPDX-License-Identifier: Apache-2.0 */
/* One memory budget for the images of all requests. */
#include "http/capacity/memory_budget.h"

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

size_t ica_http_memory_budget_used(struct ica_http_memory_budget *budget)
{
    (void)pthread_mutex_lock(&budget->mutex);
    size_t bytes = budget->bytes;
    (void)pthread_mutex_unlock(&budget->mutex);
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
