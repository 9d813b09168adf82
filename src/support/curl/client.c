/* SPDX-License-Identifier: Apache-2.0 */
/* Runs calls on libcurl's multi interface. A call that is to be repeated waits in a queue, so that
 * the others go on meanwhile. */
#include "support/curl/client.h"

#include <math.h>
#include <pthread.h>
#include <unistd.h>

#include "base/deadline.h"
#include "base/log.h"
#include "support/curl/retry.h"

#define POLL_MS 20 /* a cancellation, or the end of a wait, is noticed within this */

/* ---- The queue ---- */

static void enqueue(struct ica_client *client, struct ica_call *call, double not_before_s)
{
    struct ica_call **end = &client->waiting;
    while (*end) {
        end = &(*end)->next_waiting;
    }
    *end = call;
    call->next_waiting = NULL;
    call->not_before_s = not_before_s;
    call->state = ICA_CALL_WAITING;
}

/* Take a call out of the queue, or away from libcurl. */
static void make_idle(struct ica_client *client, struct ica_call *call)
{
    if (call->state == ICA_CALL_SENDING) {
        (void)curl_multi_remove_handle(client->multi, call->curl);
    }
    for (struct ica_call **link = &client->waiting; *link; link = &(*link)->next_waiting) {
        if (*link == call) {
            *link = call->next_waiting;
            break;
        }
    }
    call->state = ICA_CALL_IDLE;
}

void ica_client_start(struct ica_client *client, struct ica_call *call)
{
    enqueue(client, call, 0);
}

bool ica_client_retry(struct ica_client *client, struct ica_call *call, struct ica_retries *retries)
{
    const struct ica_call_response *response = &call->response;
    if (retries->n_used >= retries->max || response->retry_after_s > retries->max_retry_after_s) {
        return false;
    }
    size_t who = (size_t)getpid() + (uintptr_t)call;
    double wait_s =
        ica_retry_delay_s(retries->first_wait_s, ++retries->n_used, who, response->retry_after_s);
    if (retries->log_area) {
        ica_log(ICA_LOG_WARNING, retries->log_area,
                "The server returned %ld; retry %zu of %zu in %.0f s.", response->status,
                retries->n_used, retries->max, wait_s);
    }
    client->not_before_s = fmax(client->not_before_s, ica_now_s() + response->retry_after_s);
    enqueue(client, call, ica_now_s() + wait_s);
    return true;
}

void ica_client_cancel(struct ica_client *client, struct ica_call *call)
{
    call->response.was_cancelled |= call->state != ICA_CALL_IDLE;
    make_idle(client, call);
}

/* ---- Transfers ---- */

/* Not thread-safe before libcurl 7.84. If it fails, so does each curl_easy_init(). */
static void init_libcurl(void)
{
    (void)curl_global_init(CURL_GLOBAL_DEFAULT);
}

static void begin(struct ica_client *client, struct ica_call *call)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    (void)pthread_once(&once, init_libcurl);
    client->multi = client->multi ? client->multi : curl_multi_init();
    make_idle(client, call);
    CURLcode code = ica_call_begin_attempt(call);
    if (code || curl_multi_add_handle(client->multi, call->curl)) {
        call->response.code = code ? code : CURLE_OUT_OF_MEMORY;
    } else {
        call->state = ICA_CALL_SENDING;
    }
}

static void begin_due_calls(struct ica_client *client)
{
    double now_s = ica_now_s();
    for (struct ica_call *call = client->waiting, *next; call; call = next) {
        next = call->next_waiting;
        if (now_s >= fmax(call->not_before_s, client->not_before_s)) {
            begin(client, call);
        }
    }
}

/* Whether a call has ended. */
static bool perform(struct ica_client *client)
{
    int n;
    bool has_ended = false;
    (void)curl_multi_perform(client->multi, &n);
    for (CURLMsg *message; (message = curl_multi_info_read(client->multi, &n));) {
        struct ica_call *call = NULL;
        (void)curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, (char **)&call);
        ica_call_end_attempt(call, message->data.result);
        make_idle(client, call);
        has_ended = true;
    }
    return has_ended;
}

void ica_client_work(struct ica_client *client, int wait_ms)
{
    begin_due_calls(client);
    if (!perform(client) && wait_ms > 0) {
        (void)curl_multi_poll(client->multi, NULL, 0, wait_ms, NULL);
        (void)perform(client);
    }
}

void ica_client_clear(struct ica_client *client)
{
    (void)curl_multi_cleanup(client->multi);
    *client = (struct ica_client){0};
}

/* ---- One call, with its retries ---- */

/* False if the call was cancelled. */
static bool await_response(struct ica_client *client, struct ica_call *call)
{
    const struct ica_call_request *request = &call->request;
    while (call->state != ICA_CALL_IDLE) {
        ica_client_work(client, POLL_MS);
        bool is_waiting = call->state == ICA_CALL_WAITING;
        if (is_waiting && request->may_go_on && !request->may_go_on(request->context)) {
            ica_client_cancel(client, call);
        }
    }
    return !call->response.was_cancelled;
}

void ica_client_send(struct ica_client *client, struct ica_call *call, ica_judge_response *judge)
{
    struct ica_client own = {0};
    client = client ? client : &own;
    ica_client_start(client, call);
    while (await_response(client, call) && judge) {
        struct ica_retries *retries = judge(call->request.context);
        if (!retries || !ica_client_retry(client, call, retries)) {
            break;
        }
    }
    ica_client_clear(&own);
}
