/* SPDX-License-Identifier: Apache-2.0 */
/* HTTP POST requests to one address, several at once. Used from one thread. */
#ifndef ICA_ADAPTERS_DESCRIBERS_OPENAI_HTTP_CLIENT_H
#define ICA_ADAPTERS_DESCRIBERS_OPENAI_HTTP_CLIENT_H

#include <curl/curl.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"

#define ICA_MAX_HOST         80
#define ICA_MAX_CONTENT_TYPE 48

/* How a call has ended. */
enum ica_http_outcome {
    ICA_HTTP_UNSET,     /* still in progress */
    ICA_HTTP_ANSWERED,  /* a complete response, with any status */
    ICA_HTTP_REFUSED,   /* connection refused */
    ICA_HTTP_TIMED_OUT, /* connected, but the response was too slow */
    ICA_HTTP_BROKEN,    /* the connection ended before the answer did */
    ICA_HTTP_TOO_LARGE, /* the answer's body is over the limit */
    ICA_HTTP_NO_MEMORY,
    ICA_HTTP_UNREACHABLE, /* anything else: unknown host, connect timeout, bad certificate ... */
};

/* One request and its answer, in the caller's memory. */
struct ica_http_call {
    struct ica_buffer body;   /* request body; must not change until the call has ended */
    struct ica_buffer answer; /* initialise with the size limit; cleared at each start */
    uint32_t timeout_ms;      /* limit for the whole call */
    enum ica_http_outcome outcome;
    long status; /* HTTP status; 0 if none was received */
    char content_type[ICA_MAX_CONTENT_TYPE];
    double retry_after_s; /* Retry-After; 0 if absent */
    const char *reason;   /* libcurl's static error message */
    CURL *curl;           /* set while the call is in progress */
};

struct ica_http_client;

/* Build an endpoint's URL: `base`, "/v1" if `base` has no path, then `path` unless `base` already
 * ends with it. `host` gets the server's name for messages: "localhost:8080". Fails with
 * ICA_EINVALID (not an http or https URL, or it has a user, password, query or fragment) or
 * ICA_ENOMEM. */
enum ica_status ica_http_endpoint(const char *base, const char *path, struct ica_buffer *url,
                                  char host[ICA_MAX_HOST], struct ica_error *err) ICA_MUST_CHECK;

/* Needs curl_global_init(). Borrows `url`, which is from ica_http_endpoint(). `key` is sent as a
 * bearer token, and never to another host; "" for none. Redirects are not followed, and
 * certificates are verified. The environment's proxies are used, but not for this machine, and its
 * certificate authorities trusted (CURL_CA_BUNDLE, SSL_CERT_FILE), as curl does. ICA_ENOMEM. */
enum ica_status ica_http_client_open(struct ica_http_client **out, const char *url, const char *key,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Calls under way must have been cancelled. `client` may be NULL. */
void ica_http_client_close(struct ica_http_client *client);

/* Begin the call. ICA_ENOMEM. */
enum ica_status ica_http_client_start(struct ica_http_client *client, struct ica_http_call *call,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Advance all calls. If none has finished, wait up to `wait_ms` for activity, even with no call in
 * progress. Finished calls have their `outcome` set. */
void ica_http_client_work(struct ica_http_client *client, int wait_ms);

/* End the call at once, if it is under way. */
void ica_http_client_cancel(struct ica_http_client *client, struct ica_http_call *call);

#endif
