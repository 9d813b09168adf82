/* SPDX-License-Identifier: Apache-2.0 */
/* Fetches several images concurrently and delivers them in order: an early one waits in its
 * slot. */
#include "adapters/network/fetch/curl_fetcher.h"

#include <stdlib.h>

#include "adapters/network/fetch/image_transfer.h"
#include "base/deadline.h"

#define N_SLOTS 6 /* as many connections to a host as browsers make */
#define WAIT_MS 250

struct curl_fetcher {
    struct ica_fetcher base;
    struct ica_curl_fetcher_config config;
    struct ica_host_list hosts;
};

struct slot {
    struct ica_image_transfer transfer;
    double began_s; /* start time on the run's `clock_s` */
    bool is_running;
};

struct run {
    const struct curl_fetcher *fetcher;
    const struct ica_fetch *fetch;
    CURLM *multi;
    struct slot slots[N_SLOTS]; /* URL i uses slot i % N_SLOTS */
    size_t n_begun;
    size_t n_taken;
    size_t n_running;
    double clock_s; /* timeout clock; paused while the caller works or waits for memory */
};

/* ---- One slot -------------------------------------------------------------------------------- */

static enum ica_status start(struct run *run, struct slot *slot, struct ica_error *err)
{
    slot->is_running = !curl_multi_add_handle(run->multi, slot->transfer.curl);
    run->n_running += slot->is_running;
    return slot->is_running ? ICA_OK : ica_error_nomem(err, "a transfer");
}

static void stop(struct run *run, struct slot *slot)
{
    if (slot->is_running) {
        (void)curl_multi_remove_handle(run->multi, slot->transfer.curl);
        slot->is_running = false;
        run->n_running--;
    }
}

static enum ica_status begin(struct run *run, struct slot *slot, const char *url,
                             struct ica_error *err)
{
    const struct curl_fetcher *fetcher = run->fetcher;
    enum ica_status status = ica_image_transfer_begin(
        &slot->transfer, &fetcher->hosts, fetcher->config.agent, url, run->fetch->max_bytes, err);
    slot->began_s = run->clock_s;
    return status || slot->transfer.failure.status ? status : start(run, slot, err);
}

static void stop_if_late(struct run *run, struct slot *slot)
{
    uint32_t timeout_s = run->fetcher->config.timeout_s;
    if (slot->is_running && run->clock_s - slot->began_s > timeout_s) {
        stop(run, slot);
        ica_error_set(&slot->transfer.failure, ICA_EINVALID, "The download timed out after %u s.",
                      timeout_s);
    }
}

/* ---- All slots ------------------------------------------------------------------------------- */

static enum ica_status begin_next(struct run *run, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (!status && run->n_begun < run->fetch->n_urls && run->n_begun - run->n_taken < N_SLOTS) {
        struct slot *slot = &run->slots[run->n_begun % N_SLOTS];
        status = begin(run, slot, run->fetch->urls[run->n_begun], err);
        run->n_begun++;
    }
    return status;
}

/* Handle the transfers that have finished. */
static enum ica_status read_outcomes(struct run *run, struct ica_error *err)
{
    int n;
    enum ica_status status = ICA_OK;
    for (CURLMsg *message; !status && (message = curl_multi_info_read(run->multi, &n));) {
        struct slot *slot = NULL; /* the transfer is its slot's first member */
        CURLcode outcome = message->data.result;
        (void)curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, (char **)&slot);
        stop(run, slot);
        if (ica_image_transfer_is_sent_on(&slot->transfer, outcome)) {
            status = start(run, slot, err);
        }
    }
    return status;
}

/* Wait briefly for network activity, then advance the transfers. */
static enum ica_status work(struct run *run, struct ica_error *err)
{
    int n;
    double before_s = ica_now_s();
    if (run->n_running > 0) {
        (void)curl_multi_poll(run->multi, NULL, 0, WAIT_MS, NULL);
    }
    (void)curl_multi_perform(run->multi, &n);
    run->clock_s += ica_now_s() - before_s;
    for (size_t i = 0; i < N_SLOTS; i++) {
        stop_if_late(run, &run->slots[i]);
    }
    return read_outcomes(run, err);
}

/* Deliver finished images, up to the first unfinished one. */
static enum ica_status hand_out(struct run *run, struct ica_error *err)
{
    const struct ica_fetch *fetch = run->fetch;
    enum ica_status status = ICA_OK;
    while (!status && run->n_taken < run->n_begun) {
        struct slot *slot = &run->slots[run->n_taken % N_SLOTS];
        if (slot->is_running) {
            break;
        }
        status = fetch->take(fetch->context, fetch->urls[run->n_taken], &slot->transfer.content,
                             &slot->transfer.failure, err);
        ica_image_transfer_end(&slot->transfer);
        run->n_taken++;
    }
    return status;
}

static bool may_go_on(const struct run *run)
{
    size_t bytes = 0;
    for (size_t i = 0; i < N_SLOTS; i++) {
        bytes += run->slots[i].transfer.content.capacity;
    }
    return run->fetch->may_go_on(run->fetch->context, bytes);
}

static enum ica_status fetch_all(struct run *run, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (!status && run->n_taken < run->fetch->n_urls) {
        if (!may_go_on(run)) {
            return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
        status = begin_next(run, err);
        if (!status) {
            status = work(run, err);
        }
        if (!status) {
            status = hand_out(run, err);
        }
    }
    return status;
}

/* ---- The port -------------------------------------------------------------------------------- */

static enum ica_status fetch(struct ica_fetcher *self, const struct ica_fetch *fetch,
                             struct ica_error *err)
{
    struct run run = {.fetcher = (struct curl_fetcher *)self, .fetch = fetch};
    run.multi = curl_multi_init();
    enum ica_status status = run.multi ? fetch_all(&run, err) : ica_error_nomem(err, "transfers");
    for (size_t i = 0; i < N_SLOTS; i++) {
        stop(&run, &run.slots[i]);
        ica_image_transfer_end(&run.slots[i].transfer);
    }
    (void)curl_multi_cleanup(run.multi);
    return status;
}

static void destroy(struct ica_fetcher *self)
{
    curl_global_cleanup();
    free(self);
}

static const struct ica_fetcher_ops ops = {.fetch = fetch, .destroy = destroy};

enum ica_status ica_curl_fetcher_open(struct ica_fetcher **out,
                                      const struct ica_curl_fetcher_config *config,
                                      struct ica_error *err)
{
    *out = NULL;
    struct curl_fetcher *self = calloc(1, sizeof *self);
    if (!self || curl_global_init(CURL_GLOBAL_DEFAULT)) {
        free(self);
        return ica_error_nomem(err, "the fetcher");
    }
    self->base.ops = &ops;
    self->config = *config;
    enum ica_status status = ica_host_list_read(&self->hosts, config->hosts, err);
    if (status) {
        destroy(&self->base);
        return status;
    }
    *out = &self->base;
    return ICA_OK;
}
