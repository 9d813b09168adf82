/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a request's headers, and sends its reply. Every reply leaves through here, so that each
 * carries the common headers. */
#ifndef ICA_HTTP_REPLIES_REPLY_H
#define ICA_HTTP_REPLIES_REPLY_H

#include "base/buffer.h"
#include "http/request/request.h"

/* The value of a request header; NULL if absent. */
const char *ica_http_header(const struct ica_http_request *request, const char *name);

/* The Content-Length; 0 if there is no body or its size is not known in advance. */
uint64_t ica_http_announced_bytes(const struct ica_http_request *request);

/* Whether the headers state the body's length unambiguously. */
bool ica_http_has_clear_size(const struct ica_http_request *request);

/* Record why the request is refused, and discard the body received so far. */
void ica_http_refuse(struct ica_http_request *request, unsigned status, uint64_t limit,
                     const char *text);

/* Refuse with 422 because the parameter or JSON member `name` is invalid. */
void ica_http_refuse_field(struct ica_http_request *request, const char *name, const char *text);

/* Reply with `response`, taking ownership of it. MHD_NO if it is NULL (out of memory). */
enum MHD_Result ica_http_reply(struct ica_http_request *request, unsigned status,
                               struct MHD_Response *response);

/* Reply without a body: 204. */
enum MHD_Result ica_http_reply_empty(struct ica_http_request *request, unsigned status);

/* Reply with the content of `body`, which is moved out. */
enum MHD_Result ica_http_reply_json(struct ica_http_request *request, struct ica_buffer *body);

/* Like ica_http_reply_json(), for text of any media type. */
enum MHD_Result ica_http_reply_text(struct ica_http_request *request, struct ica_buffer *body,
                                    const char *media_type);

/* Reply with the request's problem as application/problem+json. */
enum MHD_Result ica_http_reply_problem(struct ica_http_request *request);

/* Release the request's hold on the engine and the collections (service.h). A stream that may last
 * for days calls this, so that it does not keep a replaced model in memory. */
void ica_http_release_backend(struct ica_http_request *request);

/* Release the request's Idempotency-Key unless a reply was stored under it. Every reply function
 * does this itself. */
void ica_http_free_key(struct ica_http_request *request);

/* Refuse like ica_http_refuse() or ica_http_refuse_field(), and send the problem at once. */
enum MHD_Result ica_http_reply_refusal(struct ica_http_request *request, unsigned status,
                                       const char *text);
enum MHD_Result ica_http_reply_bad_field(struct ica_http_request *request, const char *name,
                                         const char *text);

#endif
