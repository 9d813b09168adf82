/* SPDX-License-Identifier: Apache-2.0 */
/* Requests that may be sent again (IETF draft "The Idempotency-Key HTTP Header Field"): a client
 * that saw no answer repeats its request with the same Idempotency-Key, and gets the first answer
 * without anything being done twice. For routes whose row says `is_repeatable`. */
#ifndef ICA_HTTP_REPLIES_IDEMPOTENCY_H
#define ICA_HTTP_REPLIES_IDEMPOTENCY_H

#include "http/replies/reply.h"

/* Run the route, or replay the reply stored under the request's key. Error replies are not stored.
 * A key used for a different request gets 422; one whose first request is still running gets
 * 409. */
enum MHD_Result ica_http_reply_once(struct ica_http_request *request);

#endif
