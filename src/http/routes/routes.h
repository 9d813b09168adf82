/* SPDX-License-Identifier: Apache-2.0 */
/* The API's routing table: methods, paths and their handlers. */
#ifndef ICA_HTTP_ROUTES_ROUTES_H
#define ICA_HTTP_ROUTES_ROUTES_H

#include <stdbool.h>

#include "http/replies/reply.h"
#include "http/request/json_body.h"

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

    /* May compute for minutes, so it runs in a separate pool and is dropped if the client
     * leaves. */
    bool is_long;

    /* Such routes have their own pool, so that a stalled bucket holds up no other request. */
    bool reads_blobs;

    bool is_private; /* closed to cross-origin pages: see access/same_origin.h */

    /* Rights that the API key must have. Default: ICA_RIGHTS_READ for reads, otherwise
     * ICA_RIGHTS_WRITE. */
    enum ica_rights needs;
    bool needs_owner; /* only for the collection's owner; write access is not enough */
    bool is_open;     /* exempt from authentication and rate limits */

    enum ica_http_json_use json; /* whether the body is parsed into `request->json` */
    size_t max_json_bytes;       /* 0 = ICA_DEFAULT_HTTP_JSON_BYTES */
    bool is_repeatable; /* supports Idempotency-Key; must reply with JSON and take no images */
};

/* All API routes. A NULL method ends the table. */
extern const struct ica_http_route ica_http_api_routes[];

/* Route the request by its headers: set its route or static file, begin its upload, or refuse it.
 * The web client's files are served only if `has_web_client`. */
void ica_http_routes_begin(struct ica_http_request *request, bool has_web_client);

/* Whether producing the reply may block. */
bool ica_http_routes_may_wait(const struct ica_http_request *request);

/* Reply to a request that was routed. MHD_NO if there is nothing to reply with. */
enum MHD_Result ica_http_routes_reply(struct ica_http_request *request);

#endif
