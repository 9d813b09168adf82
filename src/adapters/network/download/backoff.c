/* SPDX-License-Identifier: Apache-2.0 */
/* Waiting before another request to a server that reported a temporary failure. */
#include "adapters/network/download/transfer.h"

#include <time.h>
#include <unistd.h>

#include "base/deadline.h"
#include "base/log.h"
#include "support/curl/retry.h"

#define POLL_NS    20000000L
#define MAX_WAIT_S 300.0 /* the window of the hub's rate limit */

/* False if cancelled. */
static bool sleep_for(double wait_s, const struct ica_transfer *transfer,
                      const struct ica_monitor *monitor)
{
    const struct timespec pause = {.tv_nsec = POLL_NS};
    size_t done = transfer->part ? (size_t)transfer->part->size : 0;
    double end_s = ica_now_s() + wait_s;
    while (ica_monitor_step(monitor, "pulling", done, (size_t)transfer->file->size_bytes)) {
        if (ica_now_s() >= end_s) {
            return true;
        }
        (void)nanosleep(&pause, NULL);
    }
    return false;
}

bool ica_backoff_wait(struct ica_transfer *transfer, const struct ica_monitor *monitor,
                      enum ica_status *status, struct ica_error *err)
{
    const struct ica_curl_downloader_config *config = transfer->config;
    if (!ica_retry_status(transfer->http_status) || transfer->n_retries >= config->n_retries ||
        transfer->retry_after_s > MAX_WAIT_S) {
        return false;
    }
    double wait_s = ica_retry_delay_s(config->first_wait_s, ++transfer->n_retries, (size_t)getpid(),
                                      transfer->retry_after_s);
    ica_log(ICA_LOG_WARNING, "download", "The server returned %ld; retry %u of %u in %.0f s.",
            transfer->http_status, transfer->n_retries, config->n_retries, wait_s);
    if (sleep_for(wait_s, transfer, monitor)) {
        return true;
    }
    *status = ica_error_set(err, ICA_ECANCELLED, "The download was cancelled.");
    return false;
}
