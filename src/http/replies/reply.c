/* SPDX-License-Identifier: Apache-2.0 */
/* Replies, with the headers that all have in common. */
#include "http/replies/reply.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/log.h"
#include "base/text.h"
#include "http/uploads/upload.h"

#define RETRY_AFTER_S 2

const char *ica_http_header(const struct ica_http_request *request, const char *name)
{
    return MHD_lookup_connection_value(request->connection, MHD_HEADER_KIND, name);
}

uint64_t ica_http_announced_bytes(const struct ica_http_request *request)
{
    const char *length = ica_http_header(request, MHD_HTTP_HEADER_CONTENT_LENGTH);
    uint64_t size = 0;
    return length && ica_text_parse_uint(length, 0, UINT64_MAX, &size) ? size : 0;
}

struct sizes {
    const char *length; /* the first that is given; NULL = none */
    bool is_chunked;
    bool is_unclear;
};

/* MHD_KeyValueIterator */
static enum MHD_Result look_at_size(void *context, enum MHD_ValueKind kind, const char *name,
                                    const char *value)
{
    struct sizes *sizes = context;
    (void)kind;
    if (strcasecmp(name, MHD_HTTP_HEADER_TRANSFER_ENCODING) == 0) {
        sizes->is_chunked = true;
    } else if (strcasecmp(name, MHD_HTTP_HEADER_CONTENT_LENGTH) == 0) {
        sizes->is_unclear |= sizes->length && strcmp(sizes->length, value ? value : "") != 0;
        sizes->length = value ? value : "";
    }
    return MHD_YES;
}

bool ica_http_has_clear_size(const struct ica_http_request *request)
{
    struct sizes sizes = {0};
    (void)MHD_get_connection_values(request->connection, MHD_HEADER_KIND, look_at_size, &sizes);
    return !sizes.is_unclear && !(sizes.length && sizes.is_chunked);
}

void ica_http_refuse(struct ica_http_request *request, unsigned status, uint64_t limit,
                     const char *text)
{
    request->problem = (struct ica_http_problem){
        .status = status, .limit = limit, .taken = request->problem.taken};
    ica_error_set(&request->problem.error, ICA_EINVALID, "%s", text);
    ica_http_upload_close(request->upload);
    request->upload = NULL;
}

void ica_http_refuse_field(struct ica_http_request *request, const char *name, const char *text)
{
    ica_http_refuse(request, MHD_HTTP_UNPROCESSABLE_CONTENT, 0, text);
    char *clean = ica_text_copy_utf8(name, ica_text_cut(name, ICA_MAX_HTTP_FIELD / 4));
    (void)snprintf(request->problem.field, sizeof request->problem.field, "%s", clean ? clean : "");
    free(clean);
}

/* Pages of other origins see only the headers that are named to them. */
static void add_notes(const struct ica_http_request *request, struct MHD_Response *response)
{
    if (request->etag[0]) {
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_ETAG, request->etag);
    }
    if (request->location[0]) {
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_LOCATION, request->location);
    }
    if (request->etag[0] || request->location[0]) {
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_ACCESS_CONTROL_EXPOSE_HEADERS,
                                      "ETag, Location");
    }
    if (request->cookie[0]) {
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_SET_COOKIE, request->cookie);
    }
}

void ica_http_release_backend(struct ica_http_request *request)
{
    if (!request->has_released_backend) {
        request->has_released_backend = true;
        ica_http_service_release(request->service);
    }
}

/* The work is done, so a failure is only logged; the claim then expires. */
static void finish_claim(struct ica_http_request *request,
                         const struct ica_stored_response *response)
{
    struct ica_idempotency_store *store = request->service->config.state.idempotency;
    struct ica_error error = {0};
    if (request->kept_key[0] && store->ops->finish(store, request->kept_key, response, &error)) {
        ica_log(ICA_LOG_WARNING, "http", "%s", error.text);
    }
    request->kept_key[0] = 0;
}

void ica_http_free_key(struct ica_http_request *request)
{
    finish_claim(request, NULL);
}

enum MHD_Result ica_http_reply(struct ica_http_request *request, unsigned status,
                               struct MHD_Response *response)
{
    if (!response) {
        return MHD_NO;
    }
    ica_http_free_key(request); /* before the client can ask again */
    if (status < MHD_HTTP_BAD_REQUEST) {
        add_notes(request, response);
    }
    if (request->shared_with[0]) {
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_ACCESS_CONTROL_ALLOW_ORIGIN,
                                      request->shared_with);
    }
    if (request->shared_with[0] && strcmp(request->shared_with, "*") != 0) {
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_VARY, MHD_HTTP_HEADER_ORIGIN);
    }
    (void)MHD_add_response_header(response, "X-Content-Type-Options", "nosniff");
    char traceparent[ICA_TRACEPARENT_SIZE];
    ica_trace_header(&request->trace, traceparent);
    (void)MHD_add_response_header(response, "X-Request-Id", request->id);
    (void)MHD_add_response_header(response, "traceparent", traceparent);
    if (request->is_last) {
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CONNECTION, "close");
    }
    ica_http_exchange_reply(&request->exchange, status, response);
    return MHD_YES;
}

/* A response with `size` bytes that were allocated with malloc and are taken. */
static struct MHD_Response *new_response(struct ica_http_request *request, void *bytes, size_t size,
                                         const char *media_type)
{
    struct MHD_Response *response =
        bytes ? MHD_create_response_from_buffer(size, bytes, MHD_RESPMEM_MUST_FREE) : NULL;
    if (!response) {
        free(bytes);
        return NULL;
    }
    request->reply_bytes = size;
    (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, media_type);
    bool has_version = request->etag[0] && !request->problem.status;
    (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CACHE_CONTROL,
                                  has_version ? "private, no-cache" : "no-store");
    return response;
}

enum MHD_Result ica_http_reply_empty(struct ica_http_request *request, unsigned status)
{
    return ica_http_reply(request, status,
                          MHD_create_response_from_buffer(0, "", MHD_RESPMEM_PERSISTENT));
}

/* For who repeats the request with its Idempotency-Key, if it has one. */
static void keep_answer(struct ica_http_request *request, const struct ica_buffer *body)
{
    if (request->kept_key[0]) {
        struct ica_stored_response answer = {.status = request->reply_status, .body = *body};
        (void)snprintf(answer.location, sizeof answer.location, "%s", request->location);
        (void)snprintf(answer.etag, sizeof answer.etag, "%s", request->etag);
        finish_claim(request, &answer);
    }
}

enum MHD_Result ica_http_reply_json(struct ica_http_request *request, struct ica_buffer *body)
{
    keep_answer(request, body);
    return ica_http_reply_text(request, body, "application/json; charset=utf-8");
}

enum MHD_Result ica_http_reply_text(struct ica_http_request *request, struct ica_buffer *body,
                                    const char *media_type)
{
    struct MHD_Response *response = new_response(request, body->data, body->size, media_type);
    ica_buffer_init(body, body->max_bytes);
    return ica_http_reply(request, request->reply_status ? request->reply_status : MHD_HTTP_OK,
                          response);
}

/* What a client needs to know beside the problem itself. */
static void add_advice(const struct ica_http_request *request, struct MHD_Response *response)
{
    const struct ica_http_problem *problem = &request->problem;
    char seconds[16];
    if (problem->allow) {
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_ALLOW, problem->allow);
    }
    if (problem->status == MHD_HTTP_UNAUTHORIZED) {
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_WWW_AUTHENTICATE, "Bearer");
    }
    if (problem->status == MHD_HTTP_SERVICE_UNAVAILABLE ||
        problem->status == MHD_HTTP_TOO_MANY_REQUESTS) {
        (void)snprintf(seconds, sizeof seconds, "%u",
                       request->retry_after_s ? request->retry_after_s : RETRY_AFTER_S);
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_RETRY_AFTER, seconds);
    }
}

enum MHD_Result ica_http_reply_problem(struct ica_http_request *request)
{
    const struct ica_http_problem *problem = &request->problem;
    char *text = ica_http_problem_text(problem);
    struct MHD_Response *response =
        new_response(request, text, text ? strlen(text) : 0, "application/problem+json");
    if (response) {
        add_advice(request, response);
    }
    return ica_http_reply(request, problem->status, response);
}

enum MHD_Result ica_http_reply_refusal(struct ica_http_request *request, unsigned status,
                                       const char *text)
{
    ica_http_refuse(request, status, 0, text);
    return ica_http_reply_problem(request);
}

enum MHD_Result ica_http_reply_bad_field(struct ica_http_request *request, const char *name,
                                         const char *text)
{
    ica_http_refuse_field(request, name, text);
    return ica_http_reply_problem(request);
}
