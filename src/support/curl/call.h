/* SPDX-License-Identifier: Apache-2.0 */
/* An HTTP request and its response; client.h sends it. Only HTTP and HTTPS are spoken. Certificates
 * are verified, and the environment's proxies and certificate authorities are used, as by curl(1).
 */
#ifndef ICA_SUPPORT_CURL_CALL_H
#define ICA_SUPPORT_CURL_CALL_H

#include <curl/curl.h>
#include <stdint.h>
#include <sys/socket.h>

#include "base/buffer.h"
#include "base/error.h"
#include "support/curl/url.h"

/* What to send, and its limits. Pointers are borrowed, and a zero leaves an option out. It may be
 * changed between attempts. */
struct ica_call_request {
    const char *url;
    const struct ica_url *checked_url; /* instead of `url`, to send exactly what was checked */
    const char *method;                /* NULL: POST if there is a body, else GET */
    const void *body;
    size_t body_size;
    const char *agent;
    struct {
        const char *scope; /* "aws:amz:REGION:SERVICE" */
        const char *key_id;
        const char *secret;
    } aws_signature;

    uint32_t timeout_ms;     /* for a whole attempt */
    uint32_t connect_s;      /* for connecting */
    uint32_t silence_s;      /* between bytes */
    size_t max_answer_bytes; /* for a body that `receive` does not take; zero allows none */
    uint32_t max_redirects;  /* to follow; Authorization goes to no other host */
    bool is_direct;          /* use no proxy */
    bool needs_tls;          /* except to this machine; also after a redirect */
    bool trusts_any_certificate;
    const char *ca_bundle; /* replaces the environment's */

    void *context; /* of the callbacks */
    /* Asked before each connection. With a proxy, the address is the proxy's. */
    bool (*allows_address)(void *context, const struct sockaddr *address);
    /* Takes the body of a 2xx response, piece by piece. A failure ends the attempt. */
    enum ica_status (*receive)(void *context, const void *bytes, size_t size,
                               struct ica_error *err);
    /* Polled while the call is sent, and in ica_client_send() while it waits. False cancels it. */
    bool (*may_go_on)(void *context);
};

/* What the last attempt brought. `status`, `length` and the headers are set before `receive` is
 * called. */
struct ica_call_response {
    CURLcode code;  /* CURLE_OK: a whole response, of any status */
    long status;    /* 0: none was received */
    int64_t length; /* of the body; -1: unknown */
    struct ica_buffer answer;
    struct ica_buffer headers; /* for ica_call_header() */
    struct ica_error failure;  /* of `receive` */
    const char *redirect;      /* the URL of a redirect that was not followed, or NULL */
    double retry_after_s;      /* 0: the server named no time */
    long proxy_status;         /* the proxy's answer to CONNECT */
    bool was_sent;             /* the request went out, so the server could have answered */
    bool was_forbidden;        /* by `allows_address` or `needs_tls` */
    bool was_cancelled;
};

enum ica_call_state { ICA_CALL_IDLE, ICA_CALL_WAITING, ICA_CALL_SENDING };

/* Begins as {.request = ...}, and must not move while it is with a client. */
struct ica_call {
    struct ica_call_request request;
    struct ica_call_response response;
    enum ica_call_state state;
    double not_before_s; /* while it waits: its time, by ica_now_s() */

    /* Private */
    CURL *curl;
    struct curl_slist *headers;
    bool lacks_header;
    struct ica_call *next_waiting;
};

/* Add a line such as "Name: value" to the request. It is cut at a line break. "Name:" suppresses a
 * header of libcurl's own. If memory is short, the call ends with CURLE_OUT_OF_MEMORY unsent. */
void ica_call_add_header(struct ica_call *call, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Remove the request's headers, and wipe them: they may hold a key. */
void ica_call_clear_headers(struct ica_call *call);

/* The value of a header of the last response, or "". Valid until the next attempt. */
const char *ica_call_header(const struct ica_call *call, const char *name);

/* Whether the connection ended before the response did. */
bool ica_call_broke_off(const struct ica_call *call);

/* Free the headers and the response of an idle call. */
void ica_call_clear(struct ica_call *call);

/* The CA bundle named by the environment variables that curl(1) reads; NULL: use the system's.
 * Borrowed from the environment. */
const char *ica_curl_ca_bundle(void);

/* For client.c: forget the last response, and set `curl` up for an attempt. */
CURLcode ica_call_begin_attempt(struct ica_call *call);

/* For client.c: complete the response of an attempt that ended with `code`. */
void ica_call_end_attempt(struct ica_call *call, CURLcode code);

#endif
