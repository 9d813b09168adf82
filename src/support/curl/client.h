/* SPDX-License-Identifier: Apache-2.0 */
/* The HTTP client: sends calls, one or several at once, and repeats those that its caller wants
 * repeated. It keeps its connections open between calls. Used by one thread at a time. */
#ifndef ICA_SUPPORT_CURL_CLIENT_H
#define ICA_SUPPORT_CURL_CLIENT_H

#include "support/curl/call.h"

/* Begins as {0}. Private. */
struct ica_client {
    CURLM *multi;
    struct ica_call *waiting;
    double not_before_s; /* a server's Retry-After holds back all calls */
};

/* How often one kind of failure may be retried. The waits are those of ica_retry_delay_s(). */
struct ica_retries {
    size_t max;
    double first_wait_s;
    double max_retry_after_s; /* a server that asks for a longer wait is not tried again */
    const char *log_area;     /* where to warn of each retry; NULL: nowhere */
    size_t n_used;
};

/* Looks at the response of an attempt, and may change the request. Returns the retries that another
 * attempt counts against, or NULL if the response is final. Gets the request's `context`. */
typedef struct ica_retries *ica_judge_response(void *context);

/* Send a call and wait for its final response. Only `judge`, which may be NULL, gets it repeated. A
 * NULL `client` uses a connection of its own. */
void ica_client_send(struct ica_client *client, struct ica_call *call, ica_judge_response *judge);

/* Close the connections. No call may be waiting or under way. */
void ica_client_clear(struct ica_client *client);

/* ---- Several calls at once ---- */

/* Queue an idle call. It is idle again when it has its response. */
void ica_client_start(struct ica_client *client, struct ica_call *call);

/* Queue an idle call again, after a wait. False if `retries` do not allow that. */
bool ica_client_retry(struct ica_client *client, struct ica_call *call,
                      struct ica_retries *retries);

/* Advance all calls. If none has ended, wait up to `wait_ms` for activity, even without a call. */
void ica_client_work(struct ica_client *client, int wait_ms);

/* End a call at once, unless it is idle. */
void ica_client_cancel(struct ica_client *client, struct ica_call *call);

#endif
