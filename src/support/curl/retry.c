/* SPDX-License-Identifier: Apache-2.0 */
/* Exponential backoff with jitter from a hash. */
#include "support/curl/retry.h"

#include "base/random.h"

bool ica_retry_status(long http_status)
{
    switch (http_status) {
    case 408: /* request time-out */
    case 429: /* too many requests */
    case 500:
    case 502:
    case 503:
    case 504:
    case 529: /* overloaded, in Anthropic's API */
        return true;
    default:
        return false;
    }
}

double ica_retry_delay_s(double first_s, size_t attempt, size_t who, double retry_after_s)
{
    double delay_s = first_s;
    for (size_t i = 1; i < attempt && delay_s < ICA_MAX_BACKOFF_S; i++) {
        delay_s *= 2;
    }
    delay_s = delay_s < ICA_MAX_BACKOFF_S ? delay_s : ICA_MAX_BACKOFF_S;
    struct ica_random random = {(uint64_t)who * UINT64_C(0x9E3779B97F4A7C15) + attempt};
    delay_s *= 0.75 + 0.5 * ica_random_real(&random);
    return delay_s > retry_after_s ? delay_s : retry_after_s;
}
