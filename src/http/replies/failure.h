/* SPDX-License-Identifier: Apache-2.0 */
/* Maps errors to HTTP replies. */
#ifndef ICA_HTTP_REPLIES_FAILURE_H
#define ICA_HTTP_REPLIES_FAILURE_H

#include "http/replies/reply.h"

/* Refuse the request with `error`. For an internal error, the client gets only status 500 and the
 * request id; the reason goes to the log, because it may contain server paths. */
void ica_http_refuse_failure(struct ica_http_request *request, const struct ica_error *error);

/* Call ica_http_refuse_failure() and send the reply. */
enum MHD_Result ica_http_reply_failure(struct ica_http_request *request,
                                       const struct ica_error *error);

#endif
