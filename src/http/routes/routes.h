/* SPDX-License-Identifier: Apache-2.0 */
/* The API's routing table: methods, paths and their handlers. */
#ifndef ICA_HTTP_ROUTES_ROUTES_H
#define ICA_HTTP_ROUTES_ROUTES_H

#include "http/replies/reply.h"
#include "http/request/json_body.h"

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
