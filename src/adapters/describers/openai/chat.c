/* SPDX-License-Identifier: Apache-2.0 */
/* A chat keeps a fixed number of slots. Each holds one question from its first request to its
 * answer or note; a free one takes the next question. Everything happens in the calling thread,
 * which looks after the connections and asks whether to go on.
 *
 * A server that fails several questions in a row for the same reason will fail the others too: then
 * they all get that reason at once, instead of waiting for each.
 *
 * Many servers load their model when they are first asked, and some restart that if the client
 * disconnects. Until there is an answer, a request may take as long as all attempts together. */
#include "adapters/describers/openai/chat.h"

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

#define MAX_ANSWER_BYTES  ((size_t)1 << 20)
#define MAX_BODY_BYTES    ((size_t)64 << 20)
#define MAX_PICTURE_BYTES ((size_t)6 << 20)
#define CONNECT_TIMEOUT_S 10
#define WORK_MS           40 /* a cancellation is noticed within this */
#define MAX_SAME_FAILURES 3
#define MAX_LOADING_STEPS 3 /* caps the backoff, so that a loading server is polled often */

struct slot {
    bool is_busy;
    size_t question;
    struct ica_retries after_failure;
    struct ica_retries while_loading; /* before the server has its model */
    enum ica_chat_dialect dialect;    /* the request variant that `body` uses */
    bool has_schema;
    struct ica_buffer body;
    struct ica_call call;
};

struct chat {
    struct ica_vision_chat base;
    const struct ica_chat_settings *settings;
    const struct ica_vision_question *questions; /* these four are of the current call */
    size_t n;
    const struct ica_monitor *monitor;
    struct ica_vision_answer *out;
    struct ica_client client;
    struct slot slots[ICA_MAX_OPENAI_PARALLEL];
    size_t n_begun; /* questions that a slot was given */
    size_t n_done;
    size_t *n_requests;
    size_t n_parallel;      /* lower than the configured number after a timeout */
    double loading_since_s; /* 0: it has not said that it loads its model */
    bool is_awake;          /* it has answered as one that has its model */
    enum ica_chat_dialect dialect;
    bool refuses_schema;
    struct ica_caption_failure last; /* the latest failure */
    size_t n_same;                   /* how many questions in a row have failed like that */
    bool stopped;                    /* nothing more is asked, because of: */
    char stop_note[ICA_MAX_NOTE];
};

static double now_s(const struct chat *chat)
{
    return ica_clock_now_s(chat->settings->config.clock);
}

/* How long a server may take for a question in all its attempts. */
static uint32_t patience_ms(const struct chat *chat)
{
    const struct ica_openai_config *config = &chat->settings->config;
    return config->timeout_ms * (uint32_t)(config->n_retries + 1);
}

static enum ica_status check(const struct chat *chat, struct ica_error *err)
{
    return ica_monitor_step(chat->monitor, ICA_STAGE_DESCRIBING, chat->n_done, chat->n)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
}

static void end_question(struct chat *chat, struct slot *slot)
{
    ica_client_cancel(&chat->client, &slot->call);
    slot->is_busy = false;
    chat->n_done++;
}

static void end_with_note(struct chat *chat, struct slot *slot, const char *note)
{
    ica_text_store(chat->out[slot->question].note, ICA_MAX_NOTE, note);
    chat->out[slot->question].is_hopeless |= chat->stopped;
    end_question(chat, slot);
}

static void skip_the_rest(struct chat *chat)
{
    for (; chat->n_begun < chat->n; chat->n_begun++, chat->n_done++) {
        ica_text_store(chat->out[chat->n_begun].note, ICA_MAX_NOTE, chat->stop_note);
        chat->out[chat->n_begun].is_hopeless = true;
    }
}

/* Give the reason to all questions that are not under way, and to all later ones. */
static void stop(struct chat *chat, const char *note)
{
    ica_text_store(chat->stop_note, ICA_MAX_NOTE, note);
    chat->stopped = true;
    ica_log(ICA_LOG_INFO, "openai", "%s Skipping the remaining groups.", chat->stop_note);
    skip_the_rest(chat);
}

/* The same, and do not wait for those under way. */
static void stop_at_once(struct chat *chat, const char *note)
{
    stop(chat, note);
    for (size_t i = 0; i < chat->settings->config.n_parallel; i++) {
        if (chat->slots[i].is_busy) {
            end_with_note(chat, &chat->slots[i], note);
        }
    }
}

/* Count the request that the slot has just queued, or withdraw it if the budget is spent. */
static void charge_budget(struct chat *chat, struct slot *slot)
{
    if (*chat->n_requests >= chat->settings->config.budget) {
        char note[ICA_MAX_NOTE];
        (void)snprintf(note, sizeof note,
                       "The limit of %zu request%s to the captioning server was reached.",
                       *chat->n_requests, ica_plural(*chat->n_requests));
        stop(chat, note);
        end_with_note(chat, slot, note);
        return;
    }
    ++*chat->n_requests;
}

static uint32_t timeout_ms(const struct chat *chat)
{
    return chat->is_awake ? chat->settings->config.timeout_ms : patience_ms(chat);
}

/* ---- What is asked -----------------------------------------------------------------------------
 */

static enum ica_status write_body(const struct chat *chat, struct slot *slot, struct ica_error *err)
{
    const struct ica_vision_question *question = &chat->questions[slot->question];
    struct ica_buffer jpeg = {.max_bytes = MAX_PICTURE_BYTES};
    slot->dialect = chat->dialect;
    slot->has_schema = !chat->refuses_schema;
    ica_buffer_clear(&slot->body);
    enum ica_status status = chat->settings->config.encoder->encode(question->picture, &jpeg, err);
    if (!status) {
        const struct ica_chat_request request = {
            .model = chat->settings->config.model,
            .prompt = question->prompt,
            .jpeg = &jpeg,
            .n_names = question->n_names,
            .dialect = slot->dialect,
            .has_schema = slot->has_schema,
        };
        status = ica_chat_request_write(&request, &slot->body, err);
    }
    ica_buffer_clear(&jpeg);
    return status;
}

static void start_call(struct chat *chat, struct slot *slot)
{
    const struct ica_openai_config *config = &chat->settings->config;
    struct ica_call *call = &slot->call;
    ica_call_clear(call);
    call->request = (struct ica_call_request){
        .url = config->url,
        .body = slot->body.data,
        .body_size = slot->body.size,
        .timeout_ms = timeout_ms(chat),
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
    ica_client_start(&chat->client, call);
    charge_budget(chat, slot);
}

static enum ica_status send_question(struct chat *chat, struct slot *slot, struct ica_error *err)
{
    enum ica_status status = write_body(chat, slot, err);
    if (!status) {
        start_call(chat, slot);
    }
    return status;
}

/* ---- What comes back ---------------------------------------------------------------------------
 */

/* Count failures of the same kind, and stop when there are too many in a row. */
static void end_failed(struct chat *chat, struct slot *slot,
                       const struct ica_caption_failure *failure, const char *note)
{
    bool same = failure->trouble == chat->last.trouble && failure->status == chat->last.status;
    bool general = ica_caption_failure_is_general(failure);
    chat->n_same = !general ? 0 : same ? chat->n_same + 1 : 1;
    chat->last = *failure;
    chat->out[slot->question].is_hopeless = !ica_caption_failure_may_be_size(failure);
    end_with_note(chat, slot, note);
    if (!chat->stopped && (chat->n_same >= MAX_SAME_FAILURES || failure->lasts)) {
        stop_at_once(chat, note);
    }
}

/* Whether `retries` allow the request to be sent again. */
static bool ask_again(struct chat *chat, struct slot *slot, struct ica_retries *retries)
{
    if (chat->stopped || !ica_client_retry(&chat->client, &slot->call, retries)) {
        return false;
    }
    ica_log(ICA_LOG_INFO, "openai", "Retrying question %zu.", slot->question);
    slot->call.request.timeout_ms = timeout_ms(chat);
    return true;
}

/* Whether to go on waiting for the server's model. What it refuses meanwhile costs nobody anything
 * and does not count. */
static bool wait_for_model(struct chat *chat, struct slot *slot)
{
    double now = now_s(chat);
    chat->loading_since_s = chat->loading_since_s > 0 ? chat->loading_since_s : now;
    slot->while_loading.n_used = ica_size_min(slot->while_loading.n_used, MAX_LOADING_STEPS - 1);
    return now - chat->loading_since_s < patience_ms(chat) / 1e3 &&
           ask_again(chat, slot, &slot->while_loading);
}

/* Ask again later if that may help. */
static void fail(struct chat *chat, struct slot *slot, struct ica_caption_failure failure,
                 const struct ica_chat_answer *answer)
{
    const struct ica_openai_config *config = &chat->settings->config;
    char note[ICA_MAX_NOTE];
    if (failure.trouble == ICA_CAPTION_LOADING && wait_for_model(chat, slot)) {
        return;
    }
    /* A retry would only restart the loading. */
    bool is_loading = failure.trouble == ICA_CAPTION_LOADING;
    failure.lasts |= is_loading || (failure.trouble == ICA_CAPTION_TIMED_OUT && !chat->is_awake);
    const struct ica_caption_circumstances circumstances = {
        .host = chat->settings->host,
        .key = config->key,
        .n_attempts = slot->after_failure.n_used + 1,
        .timeout_s =
            ((is_loading ? patience_ms(chat) : slot->call.request.timeout_ms) + 999) / 1000,
    };
    ica_caption_failure_say(&failure, &circumstances, &slot->call, answer, note);
    ica_log(ICA_LOG_INFO, "openai", "question %zu: %s", slot->question, note);
    /* Ollama serves one request at a time, and the others spend their time waiting. */
    if (failure.trouble == ICA_CAPTION_TIMED_OUT) {
        chat->n_parallel = 1;
    }
    if (failure.may_heal && !failure.lasts && ask_again(chat, slot, &slot->after_failure)) {
        charge_budget(chat, slot);
    } else {
        end_failed(chat, slot, &failure, note);
    }
}

/* Whether the request is worth another one that is put in a different way. */
static bool change_dialect(struct chat *chat, const struct slot *slot,
                           const struct ica_chat_answer *answer)
{
    enum ica_chat_dialect next =
        ica_chat_next_dialect(slot->dialect, slot->call.response.status, answer);
    if (slot->call.response.code || chat->stopped) {
        return false;
    }
    if (slot->has_schema && ica_chat_refuses_schema(slot->call.response.status, answer)) {
        chat->refuses_schema = true;
        return true;
    }
    chat->dialect = next > chat->dialect ? next : chat->dialect;
    return next != slot->dialect;
}

static enum ica_status take_answer(struct chat *chat, struct slot *slot, struct ica_error *err)
{
    struct ica_chat_answer answer = {0};
    if (slot->call.response.code == CURLE_OUT_OF_MEMORY) {
        return ica_error_nomem(err, "a response");
    }
    if (!slot->call.response.code) {
        ica_chat_answer_read(&slot->call.response.answer, &answer);
        if (answer.retry_after_s > slot->call.response.retry_after_s) {
            slot->call.response.retry_after_s = answer.retry_after_s;
        }
        chat->is_awake |= slot->call.response.status < 500;
    }
    if (change_dialect(chat, slot, &answer)) {
        return send_question(chat, slot, err);
    }
    struct ica_caption_failure failure = ica_caption_failure_of(&slot->call, &answer);
    if (failure.trouble) {
        fail(chat, slot, failure, &answer);
        return ICA_OK;
    }
    memcpy(chat->out[slot->question].names, answer.names, sizeof answer.names);
    chat->n_same = 0;
    chat->loading_since_s = 0;
    end_question(chat, slot);
    return ICA_OK;
}

/* ---- The chat ----------------------------------------------------------------------------------
 */

static enum ica_status begin_question(struct chat *chat, struct slot *slot, struct ica_error *err)
{
    const struct ica_openai_config *config = &chat->settings->config;
    slot->is_busy = true;
    slot->question = chat->n_begun++;
    slot->after_failure = (struct ica_retries){.max = config->n_retries,
                                               .first_wait_s = config->first_wait_ms / 1e3,
                                               .max_retry_after_s = ICA_MAX_RETRY_AFTER_S};
    slot->while_loading = slot->after_failure;
    slot->while_loading.max = SIZE_MAX;
    return send_question(chat, slot, err);
}

/* Whether a slot could begin with a question right now. */
static bool can_begin(const struct chat *chat)
{
    return chat->n_begun < chat->n && chat->n_begun - chat->n_done < chat->n_parallel;
}

/* Move the slot on as far as it goes without waiting. */
static enum ica_status move(struct chat *chat, struct slot *slot, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    if (slot->is_busy && slot->call.state == ICA_CALL_IDLE) {
        status = take_answer(chat, slot, err);
    }
    return !status && !slot->is_busy && can_begin(chat) ? begin_question(chat, slot, err) : status;
}

static enum ica_status ask(struct ica_vision_chat *self,
                           const struct ica_vision_question questions[], size_t n,
                           const struct ica_monitor *monitor, struct ica_vision_answer answers[],
                           struct ica_error *err)
{
    struct chat *chat = (struct chat *)self;
    chat->questions = questions;
    chat->n = n;
    chat->monitor = monitor;
    chat->out = answers;
    chat->n_begun = chat->n_done = 0;
    if (chat->stopped) {
        skip_the_rest(chat);
    }
    enum ica_status status = ICA_OK;
    while (!status && chat->n_done < n) {
        status = check(chat, err);
        for (size_t i = 0; i < chat->settings->config.n_parallel && !status; i++) {
            status = move(chat, &chat->slots[i], err);
        }
        if (!status && chat->n_done < n) {
            ica_client_work(&chat->client, can_begin(chat) ? 0 : WORK_MS);
        }
    }
    return status ? status : check(chat, err);
}

static void close_chat(struct ica_vision_chat *self)
{
    struct chat *chat = (struct chat *)self;
    for (size_t i = 0; i < chat->settings->config.n_parallel; i++) {
        struct slot *slot = &chat->slots[i];
        ica_client_cancel(&chat->client, &slot->call);
        ica_call_clear(&slot->call);
        ica_buffer_clear(&slot->body);
    }
    ica_client_clear(&chat->client);
    free(chat);
}

enum ica_status ica_openai_chat_open(struct ica_vision_chat **out,
                                     const struct ica_chat_settings *settings, size_t *n_requests,
                                     struct ica_error *err)
{
    struct chat *chat = calloc(1, sizeof *chat);
    if (!chat) {
        return ica_error_nomem(err, "the description");
    }
    chat->base = (struct ica_vision_chat){ask, close_chat};
    chat->settings = settings;
    chat->n_requests = n_requests;
    chat->n_parallel = settings->config.n_parallel;
    for (size_t i = 0; i < settings->config.n_parallel; i++) {
        ica_buffer_init(&chat->slots[i].body, MAX_BODY_BYTES);
    }
    *out = &chat->base;
    return ICA_OK;
}
