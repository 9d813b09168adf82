/* SPDX-License-Identifier: Apache-2.0 */
/* Receives and parses JSON request bodies, for the routes that declare one. */
#ifndef ICA_HTTP_REQUEST_JSON_BODY_H
#define ICA_HTTP_REQUEST_JSON_BODY_H

#include <stddef.h>

#include "http/request/request.h"

#define ICA_DEFAULT_HTTP_JSON_BYTES ((size_t)1 << 20)
#define ICA_MAX_HTTP_JSON_DEPTH     32 /* nesting of objects and arrays */

/* Check the headers: mark the request as having a JSON body, or refuse it with 400 (no body), 413
 * or 415. Call in the port's thread. */
void ica_http_json_begin(struct ica_http_request *request);

/* Wait for the body and parse it into `request->json`. False if the request is refused: 413 (too
 * many bytes or values), 503 (other bodies hold the memory), or 400 with the position if it is not
 * a JSON object, repeats a member or is nested too deeply. Call in the request's thread. */
bool ica_http_json_read(struct ica_http_request *request);

/* Free `request->json` and its share of the memory for bodies. In the request's thread. */
void ica_http_json_release(struct ica_http_request *request);

#endif
