/* SPDX-License-Identifier: Apache-2.0 */
/* The state of one HTTP request. Authentication, routing, handlers and replies all work on it, and
 * it depends on none of them. */
#ifndef ICA_HTTP_REQUEST_REQUEST_H
#define ICA_HTTP_REQUEST_REQUEST_H

#include <jansson.h>
#include <microhttpd.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/parallel.h"
#include "base/trace.h"
#include "domain/access/access_key.h"
#include "http/access/sessions.h"
#include "http/capacity/admission.h"
#include "http/capacity/thread_pool.h"
#include "http/replies/problem.h"
#include "http/request/path_parts.h"
#include "http/server/exchange.h"
#include "http/server/service.h"

#define ICA_HTTP_CLIENT_GONE 499 /* status that appears only in the log */
#define ICA_MAX_HTTP_ORIGIN  256
#define ICA_HTTP_ETAG_SIZE   19 /* 16 digits in quotes and the final 0 */

#define ICA_HTTP_REQUEST_ID_SIZE 65

struct ica_http_image_upload;
struct ica_http_request;
struct ica_http_upload;
struct ica_snapshot;

/* Whether a route takes a JSON body. */
enum ica_http_json_use {
    ICA_HTTP_JSON_UNUSED,
    ICA_HTTP_JSON_NEEDED,   /* a request without a JSON body is refused */
    ICA_HTTP_JSON_OPTIONAL, /* a body of another type is discarded */
};

/* A row of the routing table, http/routes/routes.c. */
struct ica_http_route {
    const char *method; /* "GET" answers HEAD as well */
    /* Segments in braces, "/v1/models/{name}", are path parameters, read with
     * ica_http_path_part(&request->parts, "name"). The first matching row wins. */
    const char *path;

    /* Called after the headers to open the upload or refuse it. NULL if the route takes no
     * images. */
    void (*begin)(struct ica_http_request *request);

    /* The handler. Called after the headers for image uploads, otherwise after the whole request,
     * unless it was refused. Runs in a thread that may block. */
    enum MHD_Result (*reply)(struct ica_http_request *request);

    /* Answered immediately even under load, so the handler must not block or take a body. */
    bool is_instant;

    /* Where the handler runs, unless the request brings images or JSON. */
    enum ica_http_pool pool;

    bool is_private; /* closed to cross-origin pages: see access/same_origin.h */

    /* Rights that the API key must have. Default: ICA_RIGHTS_READ for reads, otherwise
     * ICA_RIGHTS_WRITE. */
    enum ica_rights needs;
    bool needs_owner; /* only for the collection's owner; write access is not enough */
    bool allows_view; /* open to the role `view`: it reveals nothing of hidden images to it */
    bool is_open;     /* exempt from authentication and rate limits */

    enum ica_http_json_use json; /* whether the body is parsed into `request->json` */
    size_t max_json_bytes;       /* 0 = ICA_DEFAULT_HTTP_JSON_BYTES */
    bool is_repeatable; /* supports Idempotency-Key; must reply with JSON and take no images */
};

/* Who sent a request, as found by http/access/caller.h. */
struct ica_http_caller {
    enum ica_rights rights;              /* ICA_RIGHTS_NONE: must authenticate first */
    char key[ICA_RANDOM_ID_SIZE];        /* id of the API key; "" = none */
    char name[ICA_MAX_ACCESS_KEY_NAME];  /* name of the key */
    char sha256[ICA_SHA256_TEXT_SIZE];   /* hash of the key's secret */
    char session[ICA_HTTP_SESSION_SIZE]; /* session cookie sent instead of the key; "" = none */
    uint64_t max_requests;               /* the key's limit per minute; 0 = unlimited */
    uint64_t max_images;                 /* the key's limit per day; 0 = unlimited */
    bool has_collections;                /* collections are available to this caller */
    bool has_invalid_key;                /* sent an unknown or revoked key */
    bool is_unchecked; /* sent a key or cookie that cannot be checked during an outage */
};

/* The producer of a reply that consists of server-sent events: see http/events/event_source.h. */
struct ica_http_event_source {
    /* Copy up to `max_bytes` of pending output to `bytes`. Returns the count or an ICA_HTTP_STREAM_
     * value. Called in the port's thread, so it must not block. */
    ssize_t (*read)(void *context, char *bytes, size_t max_bytes);
    void (*close)(void *context); /* called when the reader is gone */
    void *context;
};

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
    bool is_viewer; /* its role in the collection is `view`; set when access is checked */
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
    struct ica_buffer settings;           /* its member "settings" as text, once that is read */
    struct ica_snapshot *snapshot;        /* owned until the handler returns; NULL = none */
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

/* Give the request the id that correlates its log lines, reply and trace, and begin its span,
 * continuing its traceparent (W3C Trace Context) if any. The id is the client's X-Request-Id, or
 * else the client's trace id. A random id is used if there is neither, or if it is too long or has
 * characters other than letters, digits, '-', '_' and '.'. */
void ica_http_request_identify(struct MHD_Connection *connection, struct ica_trace *trace,
                               char id[ICA_HTTP_REQUEST_ID_SIZE]);

/* A monitor that asks to stop once the client has left or the server is shutting down. Borrows the
 * request. */
struct ica_monitor ica_http_client_monitor(struct ica_http_request *request);

#endif
