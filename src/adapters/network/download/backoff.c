/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a failed request is repeated, and waits before it is. */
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

/* The hub answers an expired token with 401 even for public files. */
static bool drop_refused_token(struct ica_transfer *transfer)
{
    struct ica_hub *hub = &transfer->config->hub;
    if (transfer->http_status != 401 || !hub->token[0] || hub->is_token_refused ||
        !ica_hub_is_endpoint_url(hub, transfer->url)) {
        return false;
    }
    ica_log(ICA_LOG_WARNING, "download", "The hub refused the token in %s; trying without it.",
            hub->token_source);
    hub->is_token_refused = true;
    return true;
}

/* Only new bytes are progress: a server that cannot resume might send the same ones for ever. */
static bool note_progress(struct ica_transfer *transfer)
{
    if (!transfer->began || transfer->part->size <= transfer->most_bytes) {
        return false;
    }
    transfer->most_bytes = transfer->part->size;
    transfer->n_fruitless = transfer->n_retries = 0;
    return true;
}

bool ica_backoff_wait(struct ica_transfer *transfer, const struct ica_monitor *monitor,
                      enum ica_status *status, struct ica_error *err)
{
    const struct ica_curl_downloader_config *config = transfer->config;
    if (transfer->http_status == 416 && transfer->resumed_at > 0) { /* the part is too long */
        return ica_part_file_restart(transfer->part, "", NULL) == ICA_OK;
    }
    if (drop_refused_token(transfer) || (transfer->broke && note_progress(transfer))) {
        return true;
    }
    double wait_s;
    if (transfer->broke && ++transfer->n_fruitless < config->n_attempts) {
        wait_s =
            ica_retry_delay_s(config->first_wait_s, transfer->n_fruitless, (size_t)getpid(), 0);
    } else if (ica_retry_status(transfer->http_status) && transfer->n_retries < config->n_retries &&
               transfer->retry_after_s <= MAX_WAIT_S) {
        wait_s = ica_retry_delay_s(config->first_wait_s, ++transfer->n_retries, (size_t)getpid(),
                                   transfer->retry_after_s);
        ica_log(ICA_LOG_WARNING, "download", "The server returned %ld; retry %u of %u in %.0f s.",
                transfer->http_status, transfer->n_retries, config->n_retries, wait_s);
    } else {
        return false;
    }
    if (sleep_for(wait_s, transfer, monitor)) {
        return true;
    }
    *status = ica_error_set(err, ICA_ECANCELLED, "The download was cancelled.");
    return false;
}
