/* SPDX-License-Identifier: Apache-2.0 */
#include "http/replies/idempotency.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "http/replies/failure.h"

#define HEADER        "Idempotency-Key"
#define MAX_KEY_BYTES 255

static void add_text(struct ica_sha256 *hash, const char *text)
{
    ica_sha256_add(hash, text, strlen(text) + 1);
}

/* MHD_KeyValueIterator */
static enum MHD_Result add_parameter(void *hash, enum MHD_ValueKind kind, const char *name,
                                     const char *value)
{
    (void)kind;
    add_text(hash, name);
    add_text(hash, value ? value : "");
    return MHD_YES;
}

/* Hash what the request asks for, however its JSON is laid out. False when memory is short. */
static bool hash_request(const struct ica_http_request *request, char text[ICA_SHA256_TEXT_SIZE])
{
    struct ica_sha256 hash;
    char *body = request->json ? json_dumps(request->json, JSON_COMPACT | JSON_SORT_KEYS) : NULL;
    if (request->json && !body) {
        return false;
    }
    ica_sha256_init(&hash);
    add_text(&hash, request->method);
    add_text(&hash, request->path);
    add_text(&hash, body ? body : "");
    (void)MHD_get_connection_values(request->connection, MHD_GET_ARGUMENT_KIND, add_parameter,
                                    &hash);
    ica_sha256_text(&hash, text);
    free(body);
    return true;
}

/* Scope the idempotency key by API key, so that callers who pick the same one do not get each
 * other's replies. */
static void name_answer(const struct ica_http_request *request, const char *given,
                        char key[ICA_SHA256_TEXT_SIZE])
{
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    add_text(&hash, request->caller.key);
    add_text(&hash, given);
    ica_sha256_text(&hash, key);
}

static enum MHD_Result reply_first(struct ica_http_request *request, const char *key)
{
    (void)snprintf(request->kept_key, sizeof request->kept_key, "%s", key);
    enum MHD_Result result = request->route->reply(request);
    ica_http_free_key(request);
    return result;
}

static enum MHD_Result reply_again(struct ica_http_request *request,
                                   struct ica_stored_response *answer)
{
    request->reply_status = answer->status;
    (void)snprintf(request->location, sizeof request->location, "%s", answer->location);
    (void)snprintf(request->etag, sizeof request->etag, "%s", answer->etag);
    return ica_http_reply_json(request, &answer->body);
}

enum MHD_Result ica_http_reply_once(struct ica_http_request *request)
{
    struct ica_idempotency_store *store = request->service->config.state.idempotency;
    const char *given = ica_http_header(request, HEADER);
    char key[ICA_SHA256_TEXT_SIZE];
    char hash[ICA_SHA256_TEXT_SIZE];
    struct ica_stored_response answer;
    struct ica_error error = {0};
    enum ica_claim claim;
    if (!given) {
        return request->route->reply(request);
    }
    if (!*given || strlen(given) > MAX_KEY_BYTES) {
        ica_http_refuse_field(request, HEADER, "It must have 1 to 255 bytes.");
        return ica_http_reply_problem(request);
    }
    name_answer(request, given, key);
    if (!hash_request(request, hash)) {
        return MHD_NO;
    }
    if (store->ops->claim(store, key, hash, &claim, &answer, &error)) {
        return ica_http_reply_failure(request, &error);
    }
    switch (claim) {
    case ICA_CLAIM_GRANTED:
        return reply_first(request, key);
    case ICA_CLAIM_ANSWERED:
        return reply_again(request, &answer);
    case ICA_CLAIM_MISMATCH:
        ica_http_refuse_field(
            request, HEADER,
            "This Idempotency-Key was already used for a different request. Use a new one.");
        break;
    case ICA_CLAIM_PENDING:
        ica_http_refuse(
            request, MHD_HTTP_CONFLICT, 0,
            "The first request with this Idempotency-Key is still in progress. Try again soon.");
        break;
    case ICA_CLAIM_NO_ROOM:
        ica_http_refuse(request, MHD_HTTP_SERVICE_UNAVAILABLE, 0,
                        "Too many idempotent responses are stored. Try again soon.");
        break;
    }
    return ica_http_reply_problem(request);
}
