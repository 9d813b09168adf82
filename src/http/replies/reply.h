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

#define ICA_HTTP_CLIENT_GONE 499 /* in the log alone */
#define ICA_MAX_HTTP_ORIGIN  256
#define ICA_HTTP_ETAG_SIZE   19 /* a number of 16 digits in quotes, and the end */

struct ica_http_route;
struct ica_http_image_upload;

/* One request, from its headers to the last byte of its reply. It belongs to the thread of its port
 * until it is given to a pool; then the two have only the exchange in common. */
struct ica_http_request {
    struct ica_http_service *service;
    struct MHD_Connection
        *connection; /* for the pool only when there is no body, or no more of it */
    struct ica_http_exchange exchange;
    struct ica_http_job job;            /* of the pool; run = NULL: none has it */
    atomic_uint n_users;                /* threads that know of it; the last one frees it */
    char method[16];                    /* as asked, cut for the log */
    char path[ICA_MAX_HTTP_PATH + 1];   /* so that one that was cut fits no route */
    struct ica_http_path_parts parts;   /* that the route leaves open */
    char allowed[48];                   /* methods of the address, as the header Allow has them */
    const struct ica_http_route *route; /* NULL = none, or a file */
    const struct ica_embedded_file *file;
    char id[ICA_HTTP_REQUEST_ID_SIZE]; /* in the log and in the reply */
    struct ica_trace trace;
    double started_s;
    struct ica_http_caller caller;
    struct ica_http_ticket ticket;         /* among those that bring images */
    char shared_with[ICA_MAX_HTTP_ORIGIN]; /* origin whose pages may read the reply; "" = none */
    bool has_body;
    bool body_is_wanted;
    bool answered_early; /* before the body was read */
    uint64_t received_bytes;
    bool is_assigned; /* somebody makes the reply */
    bool has_released_backend;
    bool is_last;                         /* of its connection */
    struct ica_http_upload *upload;       /* owned; NULL = the body, if any, is not wanted */
    struct ica_http_image_upload *images; /* owned; NULL = no images come to a collection */
    bool brings_json;                     /* which the route takes */
    json_t *json;                         /* owned: the body, an object; NULL = it brings none */
    size_t json_bytes;                    /* its share of the service's `json_bytes` */
    bool wants_events;                    /* as the reply, instead of a document */
    struct ica_http_event_source events;  /* owned; all zero = the reply has none */
    struct ica_http_problem problem;
    /* What a reply says that is no refusal */
    unsigned reply_status;               /* 0 = 200 */
    char etag[ICA_HTTP_ETAG_SIZE];       /* "" = none */
    char location[ICA_MAX_HTTP_PATH];    /* likewise */
    char cookie[160];                    /* to be set; likewise */
    unsigned retry_after_s;              /* for a refusal; 0 = soon */
    char kept_key[ICA_SHA256_TEXT_SIZE]; /* under which the answer is to be kept; "" = none */
    size_t reply_bytes;
};

/* The value of a header of the request; NULL without. */
const char *ica_http_header(const struct ica_http_request *request, const char *name);

/* The announced size of the body; 0 if there is none, or if only its end will tell. */
uint64_t ica_http_announced_bytes(const struct ica_http_request *request);

/* Whether there is no more than one way to read how large the body is. */
bool ica_http_has_clear_size(const struct ica_http_request *request);

/* Note why the request is refused. What came of its body so far is dropped. */
void ica_http_refuse(struct ica_http_request *request, unsigned status, uint64_t limit,
                     const char *text);

/* The same with status 422 for a parameter or a member that is wrong; the problem names it. */
void ica_http_refuse_field(struct ica_http_request *request, const char *name, const char *text);

/* Reply with `response`, which is taken. MHD_NO if it is NULL (out of memory). */
enum MHD_Result ica_http_reply(struct ica_http_request *request, unsigned status,
                               struct MHD_Response *response);

/* Reply without a body: 204. */
enum MHD_Result ica_http_reply_empty(struct ica_http_request *request, unsigned status);

/* Reply with the content of `body`, which is moved out. */
enum MHD_Result ica_http_reply_json(struct ica_http_request *request, struct ica_buffer *body);

/* The same for text of that media type. */
enum MHD_Result ica_http_reply_text(struct ica_http_request *request, struct ica_buffer *body,
                                    const char *media_type);

/* Reply with the request's problem as application/problem+json. */
enum MHD_Result ica_http_reply_problem(struct ica_http_request *request);

/* The request needs the engine and the collections no more (service.h). A stream that may last for
 * days calls this, so that it does not keep a replaced model in memory. */
void ica_http_release_backend(struct ica_http_request *request);

/* Unless an answer was kept under the request's Idempotency-Key, that is free again. Each reply
 * does this itself. */
void ica_http_free_key(struct ica_http_request *request);

#endif
