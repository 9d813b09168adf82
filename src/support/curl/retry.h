/* SPDX-License-Identifier: Apache-2.0 */
/* Retry policy for HTTP requests. Pure: uses no clock or random numbers. */
#ifndef ICA_SUPPORT_CURL_RETRY_H
#define ICA_SUPPORT_CURL_RETRY_H

#include <stddef.h>

/* The longest Retry-After that is waited for. */
#define ICA_MAX_RETRY_AFTER_S 60.0

#define ICA_MAX_BACKOFF_S 20.0

/* Whether a request that got this HTTP status is worth retrying. */
bool ica_retry_status(long http_status);

/* Exponential backoff: seconds to wait after failed attempt number `attempt` (from 1). Starts at
 * `first_s` and doubles up to ICA_MAX_BACKOFF_S. A jitter of up to 25% either way, determined by
 * `who` and `attempt`, spreads out requests that failed together. Never less than the server's
 * `retry_after_s` (0: none). */
double ica_retry_delay_s(double first_s, size_t attempt, size_t who, double retry_after_s);

#endif
