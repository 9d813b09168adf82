/* SPDX-License-Identifier: Apache-2.0 */
/* Bodies that are JSON, in the routes whose row says so. */
#ifndef ICA_HTTP_REQUEST_JSON_BODY_H
#define ICA_HTTP_REQUEST_JSON_BODY_H

#include <stdbool.h>
#include <stddef.h>

#define ICA_DEFAULT_HTTP_JSON_BYTES ((size_t)1 << 20)
#define ICA_MAX_HTTP_JSON_DEPTH     32 /* of objects and lists in one another */

/* What a route makes of a body. */
enum ica_http_json_use {
    ICA_HTTP_JSON_UNUSED,
    ICA_HTTP_JSON_NEEDED,   /* a request without one is refused */
    ICA_HTTP_JSON_OPTIONAL, /* a body of another type is read over */
};

struct ica_http_request;

/* The headers are there: note that the request brings JSON, or refuse it, with 400 (no body), 413
 * or 415. In the port's thread. */
void ica_http_json_begin(struct ica_http_request *request);

/* Take the body, waiting for it, and make `request->json` of it. False if the request is refused:
 * 413 (too many bytes or values), 503 (other bodies take the memory), or 400 with the position if
 * it is not a JSON object, repeats a member or is nested too deeply. In the request's thread. */
bool ica_http_json_read(struct ica_http_request *request);

/* Free `request->json` and its share of the memory for bodies. In the request's thread. */
void ica_http_json_release(struct ica_http_request *request);

#endif
