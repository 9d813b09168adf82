/* SPDX-License-Identifier: Apache-2.0 */
/* /v1/session: the web page exchanges an API key for a session cookie. */
#ifndef ICA_HTTP_ACCESS_SESSION_ROUTES_H
#define ICA_HTTP_ACCESS_SESSION_ROUTES_H

#include "http/replies/reply.h"

/* The token in the request's cookie (borrowed), or NULL. Call in the port's thread. */
const char *ica_http_session_token(const struct ica_http_request *request);

enum MHD_Result ica_http_session_reply(struct ica_http_request *request);
enum MHD_Result ica_http_session_begin_reply(struct ica_http_request *request);
enum MHD_Result ica_http_session_end_reply(struct ica_http_request *request);

#endif
