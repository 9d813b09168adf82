/* SPDX-License-Identifier: Apache-2.0 */
/* A request and its reply. Every reply leaves through here, so that each carries the headers that
 * all have in common. */
#ifndef ICA_HTTP_REPLIES_REPLY_H
#define ICA_HTTP_REPLIES_REPLY_H

#include <jansson.h>
#include <microhttpd.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "http/access/caller.h"
#include "http/capacity/admission.h"
#include "http/capacity/thread_pool.h"
#include "http/events/event_source.h"
#include "http/replies/problem.h"
#include "http/request/path_parts.h"
#include "http/request/request_id.h"
#include "http/server/exchange.h"
#include "http/server/service.h"
#include "http/uploads/upload.h"

#define ICA_HTTP_CLIENT_GONE 499 /* status that appears only in the log */
#define ICA_MAX_HTTP_ORIGIN  256
#define ICA_HTTP_ETAG_SIZE   19 /* 16 digits in quotes and the final 0 */

struct ica_http_route;
struct ica_http_image_upload;

/* One request, from its headers to the last byte of its reply. It belongs to its port's I/O thread
 * until it is handed to a thread pool. From then on, the two threads share only `exchange`, the
 * channel for the body and the reply. */
struct ica_http_request {
    struct ica_http_service *service;
    struct MHD_Connection
        *connection; /* pool threads may use it only when no body is left to read */
    struct ica_http_exchange exchange;
    struct ica_http_job job;            /* thread pool job; run = NULL: not submitted */
    atomic_uint n_users;                /* reference count; the last thread frees the request */
    char method[16];                    /* as sent, truncated for the log */
    char path[ICA_MAX_HTTP_PATH + 1];   /* one extra byte, so a truncated path matches no route */
    struct ica_http_path_parts parts;   /* path parameters */
    char allowed[48];                   /* value of the Allow header */
    const struct ica_http_route *route; /* NULL = no match, or a static file */
    const struct ica_embedded_file *file;
    char id[ICA_HTTP_REQUEST_ID_SIZE]; /* shown in the log and the reply */
    struct ica_trace trace;
    double started_s;
    struct ica_http_caller caller;
    struct ica_http_ticket ticket;         /* admission slot of an image upload */
    char shared_with[ICA_MAX_HTTP_ORIGIN]; /* origin whose pages may read the reply; "" = none */
    bool has_body;
    bool body_is_wanted;
    bool answered_early; /* before the body was read */
    uint64_t received_bytes;
    bool is_assigned; /* a thread is responsible for the reply */
    bool has_released_backend;
    bool is_last;                         /* close the connection after the reply */
    struct ica_http_upload *upload;       /* owned; NULL = the body, if any, is not wanted */
    struct ica_http_image_upload *images; /* owned; NULL unless this is an upload to a collection */
    bool brings_json;                     /* has a JSON body that the route accepts */
    json_t *json;                         /* owned: the parsed body, an object; NULL = none */
    size_t json_bytes;                    /* its share of the service's `json_bytes` */
    bool wants_events;                    /* reply with server-sent events instead of a document */
    struct ica_http_event_source events;  /* owned; all zero = the reply has none */
    struct ica_http_problem problem;
    /* Status and headers of a successful reply */
    unsigned reply_status;               /* 0 = 200 */
    char etag[ICA_HTTP_ETAG_SIZE];       /* "" = none */
    char location[ICA_MAX_HTTP_PATH];    /* Location header; "" = none */
    char cookie[160];                    /* Set-Cookie header; "" = none */
    unsigned retry_after_s;              /* for a refusal; 0 = soon */
    char kept_key[ICA_SHA256_TEXT_SIZE]; /* idempotency key to store the reply under; "" = none */
    size_t reply_bytes;
};

/* The value of a request header; NULL if absent. */
const char *ica_http_header(const struct ica_http_request *request, const char *name);

/* The Content-Length; 0 if there is no body or its size is not known in advance. */
uint64_t ica_http_announced_bytes(const struct ica_http_request *request);

/* Whether the headers state the body's length unambiguously. */
bool ica_http_has_clear_size(const struct ica_http_request *request);

/* Record why the request is refused, and discard the body received so far. */
void ica_http_refuse(struct ica_http_request *request, unsigned status, uint64_t limit,
                     const char *text);

/* Refuse with 422 because the parameter or JSON member `name` is invalid. */
void ica_http_refuse_field(struct ica_http_request *request, const char *name, const char *text);

/* Reply with `response`, taking ownership of it. MHD_NO if it is NULL (out of memory). */
enum MHD_Result ica_http_reply(struct ica_http_request *request, unsigned status,
                               struct MHD_Response *response);

/* Reply without a body: 204. */
enum MHD_Result ica_http_reply_empty(struct ica_http_request *request, unsigned status);

/* Reply with the content of `body`, which is moved out. */
enum MHD_Result ica_http_reply_json(struct ica_http_request *request, struct ica_buffer *body);

/* Like ica_http_reply_json(), for text of any media type. */
enum MHD_Result ica_http_reply_text(struct ica_http_request *request, struct ica_buffer *body,
                                    const char *media_type);

/* Reply with the request's problem as application/problem+json. */
enum MHD_Result ica_http_reply_problem(struct ica_http_request *request);

/* Release the request's hold on the engine and the collections (service.h). A stream that may last
 * for days calls this, so that it does not keep a replaced model in memory. */
void ica_http_release_backend(struct ica_http_request *request);

/* Release the request's Idempotency-Key unless a reply was stored under it. Every reply function
 * does this itself. */
void ica_http_free_key(struct ica_http_request *request);

#endif
