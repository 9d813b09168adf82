/* SPDX-License-Identifier: Apache-2.0 */
/* The run keeps a fixed number of slots. Each holds one cluster from its first request to its text
 * or note; a free one takes the next cluster. Everything happens in the calling thread, which looks
 * after the connections, asks whether to go on, and prepares pictures in between.
 *
 * A server that fails several clusters in a row for the same reason will fail the others too: then
 * they all get that reason at once, instead of waiting for each.
 *
 * Many servers load their model when they are first asked, and some begin anew if the first to ask
 * has gone. Until there is an answer, a request may take as long as all attempts together. */
#include "adapters/describers/openai/caption_run.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/openai/chat_request.h"
#include "adapters/describers/openai/failure.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/text.h"
#include "base/trace.h"
#include "domain/stages.h"
#include "support/curl/client.h"
#include "support/curl/retry.h"

#define MAX_ANSWER_BYTES   ((size_t)1 << 20)
#define MAX_BODY_BYTES     ((size_t)64 << 20)
#define MAX_PICTURE_BYTES  ((size_t)4 << 20)
#define MAX_QUESTION_BYTES ((size_t)32 << 10)
#define CONNECT_TIMEOUT_S  10
#define MAX_MEMBERS_TRIED  16
#define WORK_MS            40 /* a cancellation is noticed within this and one picture */
#define MAX_SAME_FAILURES  3
#define MAX_LOADING_STEPS  3 /* of the waits that grow: a server that loads is asked often */

struct slot {
    bool is_busy;
    size_t cluster;
    struct ica_retries after_failure;
    struct ica_retries while_loading; /* before the server has its model */
    enum ica_chat_dialect dialect;    /* that the body is written in */
    struct ica_buffer body;
    struct ica_call call;
};

struct run {
    const struct ica_caption_settings *settings;
    const struct ica_describe_request *request;
    const struct ica_monitor *monitor;
    struct ica_group_caption *out;
    struct ica_client client;
    struct slot slots[ICA_MAX_OPENAI_PARALLEL];
    size_t n_begun; /* clusters that a slot was given */
    size_t n_done;
    size_t n_requests;
    double loading_since_s; /* 0: it has not said that it loads its model */
    bool is_awake;          /* it has answered as one that has its model */
    enum ica_chat_dialect dialect;
    struct ica_caption_failure last; /* of the clusters that failed last ... */
    size_t n_same;                   /* ... this many in a row */
    bool stopped;                    /* nothing more is asked, because of: */
    char stop_note[ICA_MAX_NOTE];
};

static double now_s(const struct run *run)
{
    return ica_clock_now_s(run->settings->config.clock);
}

/* How long a server may take for a cluster in all its attempts. */
static uint32_t patience_ms(const struct run *run)
{
    const struct ica_openai_config *config = &run->settings->config;
    return config->timeout_ms * (uint32_t)(config->n_retries + 1);
}

static enum ica_status check(const struct run *run, struct ica_error *err)
{
    size_t total = run->request->clustering->n_clusters;
    return ica_monitor_step(run->monitor, ICA_STAGE_DESCRIBING, run->n_done, total)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
}

static void end_cluster(struct run *run, struct slot *slot)
{
    ica_client_cancel(&run->client, &slot->call);
    slot->is_busy = false;
    run->n_done++;
}

static void end_with_note(struct run *run, struct slot *slot, const char *note)
{
    ica_text_store(run->out[slot->cluster].note, ICA_MAX_NOTE, note);
    end_cluster(run, slot);
}

/* Give the reason to all clusters that are not under way. */
static void stop(struct run *run, const char *note)
{
    size_t n = run->request->clustering->n_clusters;
    ica_text_store(run->stop_note, ICA_MAX_NOTE, note);
    run->stopped = true;
    ica_log(ICA_LOG_INFO, "openai", "%s Skipping the remaining groups.", run->stop_note);
    for (; run->n_begun < n; run->n_begun++) {
        ica_text_store(run->out[run->n_begun].note, ICA_MAX_NOTE, note);
        run->n_done++;
    }
}

/* The same, and do not wait for those under way. */
static void stop_at_once(struct run *run, const char *note)
{
    stop(run, note);
    for (size_t i = 0; i < run->settings->config.n_parallel; i++) {
        if (run->slots[i].is_busy) {
            end_with_note(run, &run->slots[i], note);
        }
    }
}

/* Count the request that the slot has just queued, or withdraw it if the budget is spent. */
static void charge_budget(struct run *run, struct slot *slot)
{
    if (run->n_requests >= run->settings->config.budget) {
        char note[ICA_MAX_NOTE];
        (void)snprintf(note, sizeof note,
                       "The limit of %zu request%s to the captioning server was reached.",
                       run->n_requests, ica_plural(run->n_requests));
        stop(run, note);
        end_with_note(run, slot, note);
        return;
    }
    run->n_requests++;
}

static uint32_t timeout_ms(const struct run *run)
{
    return run->is_awake ? run->settings->config.timeout_ms : patience_ms(run);
}

/* ---- What is asked -----------------------------------------------------------------------------
 */

/* Pictures of one cluster. */
struct pictures {
    struct ica_buffer files[ICA_MAX_OPENAI_IMAGES];
    size_t n;
    struct ica_error failure; /* why the last one that is not there is not */
};

static void pictures_clear(struct pictures *pictures)
{
    for (size_t i = 0; i < pictures->n; i++) {
        ica_buffer_clear(&pictures->files[i]);
    }
}

/* Add one picture, or remember why it cannot be had. */
static enum ica_status add_picture(struct run *run, struct pictures *pictures, size_t row,
                                   struct ica_error *err)
{
    const struct ica_picture_size size = {.max_side = run->settings->config.image_side};
    struct ica_buffer *file = &pictures->files[pictures->n];
    struct ica_pixels pixels = {0};
    struct ica_error failure = {0};
    ica_buffer_init(file, MAX_PICTURE_BYTES);
    enum ica_status status =
        ica_pictures_get(run->request->pictures, row, &size, &pixels, &failure);
    if (!status) {
        status = run->settings->config.encoder->encode(&pixels, file, &failure);
    }
    ica_pixels_clear(&pixels);
    if (!status) {
        pictures->n++;
        return ICA_OK;
    }
    ica_buffer_clear(file);
    pictures->failure = failure;
    return ica_pictures_must_stop(status) ? ica_error_set(err, status, "%s", failure.text) : ICA_OK;
}

static bool is_representative(const struct ica_cluster *cluster, size_t row)
{
    for (size_t i = 0; i < cluster->n_representatives; i++) {
        if (cluster->representatives[i] == row) {
            return true;
        }
    }
    return false;
}

/* The representatives in their order - the first is the medoid, the others show how far the cluster
 * reaches - and then other members, the most central first, if more are wanted. Fewer
 * representatives than there may be mean that the others look like them: then one is enough. */
static enum ica_status get_pictures(struct run *run, const struct ica_cluster *cluster,
                                    struct pictures *pictures, struct ica_error *err)
{
    size_t n_shown = cluster->n_representatives;
    size_t n_rows = n_shown + ica_size_min(cluster->n_members, MAX_MEMBERS_TRIED);
    size_t n_wanted = run->settings->config.n_images;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n_rows && pictures->n < n_wanted && !status; i++) {
        size_t row = i < n_shown ? cluster->representatives[i] : cluster->members[i - n_shown];
        bool enough = n_shown < ICA_MAX_REPRESENTATIVES && pictures->n > 0;
        if (i >= n_shown && (enough || is_representative(cluster, row))) {
            continue;
        }
        ica_client_work(&run->client, 0); /* those under way go on meanwhile */
        status = check(run, err);
        if (!status) {
            status = add_picture(run, pictures, row, err);
        }
    }
    return status;
}

static enum ica_status write_body(const struct run *run, const struct pictures *pictures,
                                  struct slot *slot, struct ica_error *err)
{
    struct ica_buffer question = {.max_bytes = MAX_QUESTION_BYTES};
    slot->dialect = run->dialect;
    ica_buffer_clear(&slot->body);
    enum ica_status status = ica_chat_prompt(run->settings->config.prompt, run->request->language,
                                             pictures->n, &question, err);
    if (!status) {
        const struct ica_chat_request request = {
            .model = run->settings->config.model,
            .prompt = ica_buffer_text(&question),
            .dialect = slot->dialect,
            .pictures = pictures->files,
            .n_pictures = pictures->n,
        };
        status = ica_chat_request_write(&request, &slot->body, err);
    }
    ica_buffer_clear(&question);
    return status;
}

static void start_call(struct run *run, struct slot *slot)
{
    const struct ica_openai_config *config = &run->settings->config;
    struct ica_call *call = &slot->call;
    ica_call_clear(call);
    call->request = (struct ica_call_request){
        .url = config->url,
        .body = slot->body.data,
        .body_size = slot->body.size,
        .timeout_ms = timeout_ms(run),
        .connect_s = CONNECT_TIMEOUT_S,
        .max_answer_bytes = MAX_ANSWER_BYTES,
        .is_direct = ica_url_is_near(config->url),
    };
    ica_call_add_header(call, "Content-Type: application/json");
    ica_call_add_header(call, "Accept: application/json");
    ica_call_add_header(call, "Expect:"); /* do not ask whether the body is welcome */
    if (*config->key) {
        ica_call_add_header(call, "Authorization: Bearer %s", config->key);
    }
    if (ica_trace_current()) { /* Tell the server for which request it works. */
        char parent[ICA_TRACEPARENT_SIZE];
        ica_trace_header(ica_trace_current(), parent);
        ica_call_add_header(call, "traceparent: %s", parent);
    }
    ica_client_start(&run->client, call);
    charge_budget(run, slot);
}

/* Make the request of the slot's cluster; without a picture there is none. */
static enum ica_status ask(struct run *run, struct slot *slot, struct ica_error *err)
{
    struct pictures pictures = {.n = 0};
    const struct ica_cluster *cluster = &run->request->clustering->clusters[slot->cluster];
    enum ica_status status = get_pictures(run, cluster, &pictures, err);
    if (!status && pictures.n > 0) {
        status = write_body(run, &pictures, slot, err);
        if (!status) {
            start_call(run, slot);
        }
    } else if (!status) {
        char note[ICA_MAX_ERROR_TEXT + 80];
        (void)snprintf(note, sizeof note, "Cannot reload any image of this group: %s",
                       pictures.failure.text);
        end_with_note(run, slot, note);
    }
    pictures_clear(&pictures);
    return status;
}

/* ---- What comes back ---------------------------------------------------------------------------
 */

/* Count failures of the same kind, and stop when there are too many in a row. */
static void end_failed(struct run *run, struct slot *slot,
                       const struct ica_caption_failure *failure, const char *note)
{
    bool same = failure->trouble == run->last.trouble && failure->status == run->last.status;
    bool general = ica_caption_failure_is_general(failure);
    run->n_same = !general ? 0 : same ? run->n_same + 1 : 1;
    run->last = *failure;
    end_with_note(run, slot, note);
    if (!run->stopped && run->n_done < run->request->clustering->n_clusters &&
        (run->n_same >= MAX_SAME_FAILURES || failure->lasts)) {
        stop_at_once(run, note);
    }
}

/* Whether `retries` allow the request to be sent again. */
static bool ask_again(struct run *run, struct slot *slot, struct ica_retries *retries)
{
    if (run->stopped || !ica_client_retry(&run->client, &slot->call, retries)) {
        return false;
    }
    ica_log(ICA_LOG_INFO, "openai", "Retrying group %zu.", slot->cluster);
    slot->call.request.timeout_ms = timeout_ms(run);
    return true;
}

/* Whether to go on waiting for the server's model. What it refuses meanwhile costs nobody anything
 * and does not count. */
static bool wait_for_model(struct run *run, struct slot *slot)
{
    double now = now_s(run);
    run->loading_since_s = run->loading_since_s > 0 ? run->loading_since_s : now;
    slot->while_loading.n_used = ica_size_min(slot->while_loading.n_used, MAX_LOADING_STEPS - 1);
    return now - run->loading_since_s < patience_ms(run) / 1e3 &&
           ask_again(run, slot, &slot->while_loading);
}

/* Ask again later if that may help. */
static void fail(struct run *run, struct slot *slot, struct ica_caption_failure failure,
                 const struct ica_chat_answer *answer)
{
    const struct ica_openai_config *config = &run->settings->config;
    char note[ICA_MAX_NOTE];
    if (failure.trouble == ICA_CAPTION_LOADING && wait_for_model(run, slot)) {
        return;
    }
    /* Nobody waits a second time for what would only begin anew. */
    bool is_loading = failure.trouble == ICA_CAPTION_LOADING;
    failure.lasts |= is_loading || (failure.trouble == ICA_CAPTION_TIMED_OUT && !run->is_awake);
    const struct ica_caption_circumstances circumstances = {
        .host = run->settings->host,
        .key = config->key,
        .n_attempts = slot->after_failure.n_used + 1,
        .timeout_s = ((is_loading ? patience_ms(run) : slot->call.request.timeout_ms) + 999) / 1000,
    };
    ica_caption_failure_say(&failure, &circumstances, &slot->call, answer, note);
    ica_log(ICA_LOG_INFO, "openai", "group %zu: %s", slot->cluster, note);
    if (failure.may_heal && !failure.lasts && ask_again(run, slot, &slot->after_failure)) {
        charge_budget(run, slot);
    } else {
        end_failed(run, slot, &failure, note);
    }
}

/* Whether the request is worth another one that is put in a different way. */
static bool change_dialect(struct run *run, const struct slot *slot,
                           const struct ica_chat_answer *answer)
{
    enum ica_chat_dialect next =
        ica_chat_next_dialect(slot->dialect, slot->call.response.status, answer);
    if (slot->call.response.code || next == slot->dialect || run->stopped) {
        return false;
    }
    run->dialect = next > run->dialect ? next : run->dialect;
    return true;
}

static enum ica_status take_answer(struct run *run, struct slot *slot, struct ica_error *err)
{
    struct ica_chat_answer answer = {0};
    if (slot->call.response.code == CURLE_OUT_OF_MEMORY) {
        return ica_error_nomem(err, "a response");
    }
    if (!slot->call.response.code) {
        ica_chat_answer_read(&slot->call.response.answer, &answer);
        run->is_awake |= slot->call.response.status < 500;
    }
    if (change_dialect(run, slot, &answer)) {
        return ask(run, slot, err);
    }
    struct ica_caption_failure failure = ica_caption_failure_of(&slot->call, &answer);
    if (failure.trouble) {
        fail(run, slot, failure, &answer);
        return ICA_OK;
    }
    memcpy(run->out[slot->cluster].text, answer.text, sizeof answer.text);
    run->n_same = 0;
    run->loading_since_s = 0;
    end_cluster(run, slot);
    return ICA_OK;
}

/* ---- The run -----------------------------------------------------------------------------------
 */

static enum ica_status begin_cluster(struct run *run, struct slot *slot, struct ica_error *err)
{
    const struct ica_openai_config *config = &run->settings->config;
    slot->is_busy = true;
    slot->cluster = run->n_begun++;
    slot->after_failure = (struct ica_retries){.max = config->n_retries,
                                               .first_wait_s = config->first_wait_ms / 1e3,
                                               .max_retry_after_s = ICA_MAX_RETRY_AFTER_S};
    slot->while_loading = slot->after_failure;
    slot->while_loading.max = SIZE_MAX;
    return ask(run, slot, err);
}

/* Move the slot on as far as it goes without waiting. */
static enum ica_status move(struct run *run, struct slot *slot, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    if (slot->is_busy && slot->call.state == ICA_CALL_IDLE) {
        status = take_answer(run, slot, err);
    }
    if (!status && !slot->is_busy && run->n_begun < run->request->clustering->n_clusters) {
        status = begin_cluster(run, slot, err);
    }
    return status;
}

/* Whether a slot could begin with a cluster right now. */
static bool can_begin(const struct run *run)
{
    bool can = false;
    for (size_t i = 0; i < run->settings->config.n_parallel; i++) {
        can = can || !run->slots[i].is_busy;
    }
    return can && run->n_begun < run->request->clustering->n_clusters;
}

static enum ica_status work(struct run *run, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (!status && run->n_done < run->request->clustering->n_clusters) {
        status = check(run, err);
        for (size_t i = 0; i < run->settings->config.n_parallel && !status; i++) {
            status = move(run, &run->slots[i], err);
        }
        if (!status && run->n_done < run->request->clustering->n_clusters) {
            ica_client_work(&run->client, can_begin(run) ? 0 : WORK_MS);
        }
    }
    return status ? status : check(run, err);
}

enum ica_status ica_caption_run(const struct ica_caption_settings *settings,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_group_caption *out,
                                struct ica_error *err)
{
    struct run *run = calloc(1, sizeof *run);
    if (!run) {
        return ica_error_nomem(err, "the description");
    }
    run->settings = settings;
    run->request = request;
    run->monitor = monitor;
    run->out = out;
    for (size_t i = 0; i < settings->config.n_parallel; i++) {
        ica_buffer_init(&run->slots[i].body, MAX_BODY_BYTES);
    }
    enum ica_status status = work(run, err);
    for (size_t i = 0; i < settings->config.n_parallel; i++) {
        struct slot *slot = &run->slots[i];
        ica_client_cancel(&run->client, &slot->call);
        ica_call_clear(&slot->call);
        ica_buffer_clear(&slot->body);
    }
    ica_client_clear(&run->client);
    free(run);
    return status;
}
