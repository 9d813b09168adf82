/* SPDX-License-Identifier: Apache-2.0 */
/* A JSON client for another server's HTTP API, on one reused connection. */
#include "adapters/network/remote_collections/api_client.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "support/curl/client.h"

#define MAX_RESPONSE_BYTES ((size_t)1 << 30)
#define CONNECT_TIMEOUT_S  10
#define STALL_TIMEOUT_S    60 /* a request fails after this long without data */

struct ica_api_client {
    char *url;             /* base URL, without a trailing slash */
    char *key;             /* "" for none */
    pthread_mutex_t mutex; /* guards `http` */
    struct ica_client http;
};

/* ---- One request ----------------------------------------------------------------------------- */

struct request {
    const char *method;
    const char *path;
    json_t *body;
    int64_t revision;
};

static enum ica_status receive(void *out, const void *bytes, size_t size, struct ica_error *err)
{
    return ica_buffer_append(out, bytes, size, err);
}

static void add_headers(struct ica_call *call, const char *key, const struct request *request)
{
    ica_call_add_header(call, "Expect:");
    if (*key) {
        ica_call_add_header(call, "Authorization: Bearer %s", key);
    }
    if (request->body) {
        ica_call_add_header(call, "Content-Type: application/json");
    }
    if (request->revision) {
        ica_call_add_header(call, "If-Match: \"%016llx\"", (unsigned long long)request->revision);
    }
}

static enum ica_status status_from_http(long http)
{
    switch (http) {
    case 404:
        return ICA_ENOTFOUND;
    case 401:
    case 403:
        return ICA_EDENIED;
    case 409:
    case 412:
        return ICA_ECONFLICT;
    case 429:
    case 503:
        return ICA_EBUSY;
    default:
        return http < 500 ? ICA_EINVALID : ICA_EIO;
    }
}

static enum ica_status check_response(const struct ica_api_client *client,
                                      const struct ica_call_response *response,
                                      struct ica_error *err)
{
    long http = response->status;
    if (response->code) {
        return ica_error_set(err, ICA_EBUSY, "Cannot reach %.200s: %s.", client->url,
                             curl_easy_strerror(response->code));
    }
    if (http / 100 == 2) {
        return ICA_OK;
    }
    json_t *problem = json_loads(ica_buffer_text(&response->answer), 0, NULL);
    const char *detail = json_string_value(json_object_get(problem, "detail"));
    enum ica_status status =
        detail ? ica_error_set(err, status_from_http(http), "%s", detail)
               : ica_error_set(
                     err, status_from_http(http),
                     "%.200s returned status %ld: check that it is an Image Cluster AI server.",
                     client->url, http);
    json_decref(problem);
    return status;
}

/* Nothing is retried: a change may have been made although its response was lost. */
static enum ica_status perform(struct ica_api_client *client, const struct request *request,
                               struct ica_buffer *out, struct ica_error *err)
{
    char *url = NULL;
    char *body = request->body ? json_dumps(request->body, JSON_COMPACT) : NULL;
    if ((request->body && !body) || asprintf(&url, "%s%s", client->url, request->path) < 0) {
        free(body);
        return ica_error_nomem(err, "a request");
    }
    struct ica_call call = {.request = {
                                .url = url,
                                .method = request->method,
                                .body = body,
                                .body_size = body ? strlen(body) : 0,
                                .connect_s = CONNECT_TIMEOUT_S,
                                .silence_s = STALL_TIMEOUT_S,
                                .max_answer_bytes = out->max_bytes,
                                .context = out,
                                .receive = receive,
                            }};
    add_headers(&call, client->key, request);
    (void)pthread_mutex_lock(&client->mutex);
    ica_client_send(&client->http, &call, NULL);
    (void)pthread_mutex_unlock(&client->mutex);
    enum ica_status status = check_response(client, &call.response, err);
    ica_call_clear(&call);
    free(url);
    free(body);
    return status;
}

enum ica_status ica_api_client_ask(struct ica_api_client *client, const char *method,
                                   const char *path, json_t *body, int64_t revision, json_t **json,
                                   struct ica_error *err)
{
    const struct request request = {method, path, body, revision};
    struct ica_buffer answer = {.max_bytes = MAX_RESPONSE_BYTES};
    enum ica_status status = perform(client, &request, &answer, err);
    if (!status && json) {
        *json = json_loadb(ica_buffer_text(&answer), answer.size, 0, NULL);
        status = *json ? ICA_OK
                       : ica_error_set(err, ICA_EIO, "%.200s returned invalid JSON.", client->url);
    }
    ica_buffer_clear(&answer);
    return status;
}

enum ica_status ica_api_client_fetch(struct ica_api_client *client, const char *path,
                                     struct ica_buffer *out, struct ica_error *err)
{
    const struct request request = {.method = "GET", .path = path};
    return perform(client, &request, out, err);
}

/* ---- Opening --------------------------------------------------------------------------------- */

enum ica_status ica_api_client_open(struct ica_api_client **out, const char *url, const char *key,
                                    struct ica_error *err)
{
    *out = NULL;
    if (strncmp(url, "http://", 7) != 0 && strncmp(url, "https://", 8) != 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "Invalid server URL %.200s: expected a URL such as http://nas:8001.",
                             url);
    }
    struct ica_api_client *client = calloc(1, sizeof *client);
    if (client) {
        (void)pthread_mutex_init(&client->mutex, NULL);
        client->url = ica_text_copy(url);
        client->key = ica_text_copy(key);
    }
    if (!client || !client->url || !client->key) {
        ica_api_client_close(client);
        return ica_error_nomem(err, "the HTTP client");
    }
    size_t length = strlen(client->url);
    while (length > 0 && client->url[length - 1] == '/') {
        client->url[--length] = 0;
    }
    *out = client;
    return ICA_OK;
}

const char *ica_api_client_url(const struct ica_api_client *client)
{
    return client->url;
}

void ica_api_client_close(struct ica_api_client *client)
{
    if (client) {
        ica_client_clear(&client->http);
        (void)pthread_mutex_destroy(&client->mutex);
        if (client->key) {
            explicit_bzero(client->key, strlen(client->key));
        }
        free(client->key);
        free(client->url);
        free(client);
    }
}
