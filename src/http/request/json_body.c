/* SPDX-License-Identifier: Apache-2.0 */
/* Receives and parses JSON request bodies within a shared memory budget. */
#include "http/request/json_body.h"

#include <malloc.h>
#include <string.h>

#include "base/buffer.h"
#include "http/replies/reply.h"
#include "http/uploads/header_value.h"

/* ---- Estimating the memory for parsing, without allocating any ------------------------------- */

struct json_cost {
    size_t tree_bytes;  /* an upper estimate of the parser's memory */
    size_t too_deep_at; /* offset of the first bracket beyond the depth; else the text's size */
};

/* What jansson allocates on a 64-bit system, with the allocator's overhead. */
#define OBJECT_BYTES    224
#define LIST_BYTES      128
#define MEMBER_BYTES    80
#define VALUE_BYTES     48 /* a number with its slot in a list, or the head of a string */
#define CHARACTER_BYTES 3  /* the string, and the parser's buffer that grows by doubling */

static size_t cost_of(uint8_t c)
{
    switch (c) {
    case '{':
        return OBJECT_BYTES;
    case '[':
        return LIST_BYTES + VALUE_BYTES;
    case ':':
        return MEMBER_BYTES;
    case ',':
    case '"':
        return VALUE_BYTES;
    default:
        return 0;
    }
}

/* The text need not be valid: that is for the parser to find out. */
static struct json_cost estimate_cost(const struct ica_buffer *text, size_t max_depth)
{
    size_t bytes = 0;
    size_t depth = 0;
    bool in_string = false;
    for (size_t i = 0; i < text->size; i++) {
        uint8_t c = text->data[i];
        bytes += in_string ? CHARACTER_BYTES : cost_of(c);
        if (c == '"') {
            in_string = !in_string;
        } else if (in_string) {
            i += c == '\\';
        } else if (c == '{' || c == '[') {
            depth++;
        } else if (c == '}' || c == ']') {
            depth -= depth > 0;
        }
        if (depth > max_depth) {
            return (struct json_cost){bytes, i};
        }
    }
    return (struct json_cost){bytes, text->size};
}

/* ---- Receiving and parsing ------------------------------------------------------------------- */

#define TREE_FACTOR 4 /* a parsed body may take this many times the route's limit on bytes */
#define SMALL_BYTES ((size_t)64 << 10) /* always allowed, and not counted */
/* after a body this large, return freed memory to the system */
#define TRIM_BYTES ((size_t)8 << 20)

static size_t max_bytes(const struct ica_http_request *request)
{
    size_t own = request->route->max_json_bytes;
    return own ? own : ICA_DEFAULT_HTTP_JSON_BYTES;
}

static void refuse_size(struct ica_http_request *request)
{
    struct ica_error error = {0};
    ica_error_set(&error, ICA_ETOOLARGE, "The body is larger than the limit of %s.",
                  ica_size_text(max_bytes(request)).text);
    ica_http_refuse(request, MHD_HTTP_CONTENT_TOO_LARGE, max_bytes(request), error.text);
}

static bool is_json(const struct ica_http_request *request)
{
    const char *type = ica_http_header(request, MHD_HTTP_HEADER_CONTENT_TYPE);
    return type && ica_slice_is(ica_header_type((struct ica_slice){type, strlen(type)}),
                                "application/json");
}

void ica_http_json_begin(struct ica_http_request *request)
{
    bool is_needed = request->route->json == ICA_HTTP_JSON_NEEDED;
    request->brings_json = request->has_body && is_json(request);
    if (is_needed && !request->has_body) {
        ica_http_refuse(request, MHD_HTTP_BAD_REQUEST, 0,
                        "The request has no body: send a JSON object.");
    } else if (is_needed && !request->brings_json) {
        ica_http_refuse(request, MHD_HTTP_UNSUPPORTED_MEDIA_TYPE, 0,
                        "Send a JSON object, with the Content-Type application/json.");
    } else if (request->brings_json && ica_http_announced_bytes(request) > max_bytes(request)) {
        refuse_size(request);
    }
}

static bool refuse_memory(struct ica_http_request *request)
{
    ica_http_refuse(request, MHD_HTTP_SERVICE_UNAVAILABLE, 0,
                    "The server is too low on memory for this request. Try again soon.");
    return false;
}

/* Raise this request's reservation to `bytes`. False if that exceeds the shared budget, unless no
 * other request holds any. */
static bool reserve(struct ica_http_request *request, size_t bytes)
{
    struct ica_http_service *service = request->service;
    if (bytes <= SMALL_BYTES || bytes <= request->json_bytes) {
        return true;
    }
    size_t more = bytes - request->json_bytes;
    size_t total = atomic_fetch_add(&service->shared->json_bytes, more) + more;
    if (total > service->max_json_bytes && total > bytes) {
        atomic_fetch_sub(&service->shared->json_bytes, more);
        return false;
    }
    request->json_bytes = bytes;
    return true;
}

/* Refuse a text that is too deep or too costly to parse. */
static bool may_parse(struct ica_http_request *request, const struct ica_buffer *text)
{
    struct ica_error error = {0};
    const struct json_cost measure = estimate_cost(text, ICA_MAX_HTTP_JSON_DEPTH);
    if (measure.too_deep_at < text->size) {
        ica_error_set(&error, ICA_EINVALID,
                      "The JSON body is nested more than %d levels deep, at byte %zu.",
                      ICA_MAX_HTTP_JSON_DEPTH, measure.too_deep_at + 1);
        ica_http_refuse(request, MHD_HTTP_BAD_REQUEST, 0, error.text);
        return false;
    }
    if (measure.tree_bytes > TREE_FACTOR * max_bytes(request) + SMALL_BYTES) {
        ica_http_refuse(request, MHD_HTTP_CONTENT_TOO_LARGE, 0,
                        "The body has too many values for this route.");
        return false;
    }
    return reserve(request, text->capacity + measure.tree_bytes) || refuse_memory(request);
}

static bool parse(struct ica_http_request *request, const struct ica_buffer *text)
{
    struct ica_error error = {0};
    json_error_t place;
    request->json = json_loadb(ica_buffer_text(text), text->size,
                               JSON_REJECT_DUPLICATES | JSON_DECODE_ANY, &place);
    if (!request->json && !place.text[0]) { /* jansson gives no reason when an allocation fails */
        return refuse_memory(request);
    }
    if (!request->json) {
        ica_error_set(&error, ICA_EINVALID, "Invalid JSON in the body: line %d, column %d: %s.",
                      place.line, place.column,
                      json_error_code(&place) == json_error_null_character
                          ? "a string must not contain \\u0000"
                          : place.text);
    } else if (!json_is_object(request->json)) {
        ica_error_set(&error, ICA_EINVALID, "The body must be a JSON object.");
    }
    if (error.status) {
        ica_http_refuse(request, MHD_HTTP_BAD_REQUEST, 0, error.text);
    }
    return !error.status;
}

bool ica_http_json_read(struct ica_http_request *request)
{
    struct ica_buffer text = {.max_bytes = max_bytes(request)};
    const uint8_t *bytes;
    size_t size;
    enum ica_status status = ICA_OK;
    while (!status && ica_http_exchange_next(&request->exchange, &bytes, &size)) {
        status = ica_buffer_append(&text, bytes, size, NULL);
        status = status || reserve(request, text.capacity) ? status : ICA_ENOMEM;
    }
    bool good = false;
    if (status == ICA_ETOOLARGE) {
        refuse_size(request); /* no Content-Length announced the size */
    } else if (status) {
        (void)refuse_memory(request);
    } else if (!ica_http_exchange_is_whole(&request->exchange)) {
        ica_http_refuse(request, MHD_HTTP_BAD_REQUEST, 0, "The body ended early.");
    } else {
        good = may_parse(request, &text) && parse(request, &text);
    }
    ica_buffer_clear(&text);
    return good;
}

void ica_http_json_release(struct ica_http_request *request)
{
    ica_buffer_clear(&request->settings);
    json_decref(request->json);
    request->json = NULL;
#ifdef __GLIBC__
    if (request->json_bytes >= TRIM_BYTES) {
        (void)malloc_trim(0); /* or each thread's arena keeps its largest tree */
    }
#endif
    atomic_fetch_sub(&request->service->shared->json_bytes, request->json_bytes);
    request->json_bytes = 0;
}
