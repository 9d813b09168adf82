/* SPDX-License-Identifier: Apache-2.0 */
/* Answering when something failed. */
#ifndef ICA_HTTP_REPLIES_FAILURE_H
#define ICA_HTTP_REPLIES_FAILURE_H

#include "http/replies/reply.h"

/* Refuse the request for what is wrong. Where that is no matter of the client, it gets status 500
 * and the request's number, under which the log has the reason: that may name files of the server.
 */
void ica_http_refuse_failure(struct ica_http_request *request, const struct ica_error *error);

/* The same, and reply with it. */
enum MHD_Result ica_http_reply_failure(struct ica_http_request *request,
                                       const struct ica_error *error);

#endif
