/* SPDX-License-Identifier: Apache-2.0 */
/* The addresses of the API: one table of methods, paths and what answers there. */
#ifndef ICA_HTTP_ROUTES_ROUTES_H
#define ICA_HTTP_ROUTES_ROUTES_H

#include <stdbool.h>

#include "http/replies/reply.h"
#include "http/request/json_body.h"

struct ica_http_route {
    const char *method; /* "GET" answers HEAD as well */
    /* Parts in braces, "/v1/models/{name}", stand for any part of an address; the reply finds them
     * with ica_http_path_part(&request->parts, "name"). The first row that fits counts. */
    const char *path;

    /* The headers are there: open the upload, or refuse. NULL where no images are taken. */
    void (*begin)(struct ica_http_request *request);

    /* The headers are there, or, where no images are taken, the whole request, and it is not
     * refused. Called in a thread that may wait. */
    enum MHD_Result (*reply)(struct ica_http_request *request);

    /* It is answered at once, whatever else there is to do, so it must not wait nor take a body. */
    bool is_instant;

    /* It may compute for minutes, so it has a pool of its own, and is dropped if its client left.
     */
    bool is_long;

    /* Such routes have their own pool, so that a stalled bucket holds up no other request. */
    bool reads_blobs;

    bool is_private; /* it is not for pages of other origins: see access/same_origin.h */

    /* What a key must be for; unless it is said, reading needs ICA_RIGHTS_READ and all else
     * ICA_RIGHTS_WRITE. */
    enum ica_rights needs;
    bool needs_owner; /* of the collection: a grant to write is not enough */
    bool is_open;     /* nobody needs a key, and nobody is too many */

    enum ica_http_json_use json; /* whether the body is a JSON object, which is `request->json` */
    size_t max_json_bytes;       /* of it; 0 = ICA_DEFAULT_HTTP_JSON_BYTES */
    bool is_repeatable;          /* with an Idempotency-Key; answers with JSON, takes no images */
};

/* The addresses of the program. The last row has no method. */
extern const struct ica_http_route ica_http_api_routes[];

/* Decide from the headers what the request gets: set its route or its file, begin its upload, or
 * refuse it. The web client's files are there if `has_web_client`. */
void ica_http_routes_begin(struct ica_http_request *request, bool has_web_client);

/* Whether the reply may take time. */
bool ica_http_routes_may_wait(const struct ica_http_request *request);

/* Reply to a request that was routed. MHD_NO if there is nothing to reply with. */
enum MHD_Result ica_http_routes_reply(struct ica_http_request *request);

#endif
