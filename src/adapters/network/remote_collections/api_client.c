/* SPDX-License-Identifier: Apache-2.0 */
/* A JSON client for another server's HTTP API, on one reused libcurl connection. */
#include "adapters/network/remote_collections/api_client.h"

#include <curl/curl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "support/curl/defaults.h"

#define MAX_RESPONSE_BYTES ((size_t)1 << 30)
#define CONNECT_TIMEOUT_MS 10000L
#define STALL_TIMEOUT_S    60L /* a request fails after this long without data */
#define HTTP_BAD_REQUEST   400

struct ica_api_client {
    char *url;           /* base URL, without a trailing slash */
    char *authorization; /* the header; owned; NULL = there is no key */
    CURL *curl;
    pthread_mutex_t mutex; /* guards the reused connection */
};

/* ---- One request ----------------------------------------------------------------------------- */

struct request {
    const char *method;
    const char *path;
    json_t *body;
    int64_t revision;
};

static size_t receive(char *bytes, size_t unit, size_t count, void *context)
{
    return ica_buffer_append(context, bytes, unit * count, NULL) ? 0 : unit * count;
}

/* NULL if memory is short: a request must never go out without one of its headers. */
static struct curl_slist *make_headers(const struct ica_api_client *client,
                                       const struct request *request)
{
    char match[64];
    (void)snprintf(match, sizeof match, "If-Match: \"%016llx\"",
                   (unsigned long long)request->revision);
    const char *const lines[] = {client->authorization,
                                 request->body ? "Content-Type: application/json" : NULL,
                                 request->revision ? match : NULL};
    struct curl_slist *headers = curl_slist_append(NULL, "Expect:");
    for (size_t i = 0; i < ICA_ARRAY_LEN(lines) && headers; i++) {
        if (lines[i] && !curl_slist_append(headers, lines[i])) {
            curl_slist_free_all(headers);
            headers = NULL;
        }
    }
    return headers;
}

static void set_options(CURL *curl, const char *url, const char *method, const char *body,
                        struct curl_slist *headers, struct ica_buffer *answer)
{
    curl_easy_reset(curl); /* keeps the connection open */
    (void)curl_easy_setopt(curl, CURLOPT_URL, url);
    (void)ica_curl_set_defaults(curl, false);
    (void)curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS, CONNECT_TIMEOUT_MS);
    (void)curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, 1L);
    (void)curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, STALL_TIMEOUT_S);
    (void)curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
    (void)curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, receive);
    (void)curl_easy_setopt(curl, CURLOPT_WRITEDATA, answer);
    if (body) {
        (void)curl_easy_setopt(curl, CURLOPT_POSTFIELDS, body);
    }
    (void)curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, method);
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

/* Turn an error response into a status and a message. */
static enum ica_status error_from_response(const struct ica_api_client *client, long http,
                                           const struct ica_buffer *answer, struct ica_error *err)
{
    json_t *problem = json_loadb(ica_buffer_text(answer), answer->size, 0, NULL);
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

static enum ica_status perform(struct ica_api_client *client, const struct request *request,
                               struct ica_buffer *answer, struct ica_error *err)
{
    char *url = NULL;
    char *body = request->body ? json_dumps(request->body, JSON_COMPACT) : NULL;
    struct curl_slist *headers = make_headers(client, request);
    if (!headers || (request->body && !body) ||
        asprintf(&url, "%s%s", client->url, request->path) < 0) {
        free(body);
        curl_slist_free_all(headers);
        return ica_error_nomem(err, "a request");
    }

    long http = 0;
    (void)pthread_mutex_lock(&client->mutex);
    set_options(client->curl, url, request->method, body, headers, answer);
    CURLcode code = curl_easy_perform(client->curl);
    (void)curl_easy_getinfo(client->curl, CURLINFO_RESPONSE_CODE, &http);
    (void)pthread_mutex_unlock(&client->mutex);
    free(url);
    free(body);
    curl_slist_free_all(headers);
    if (code != CURLE_OK) {
        return ica_error_set(err, ICA_EBUSY, "Cannot reach %.200s: %s.", client->url,
                             curl_easy_strerror(code));
    }
    return http >= HTTP_BAD_REQUEST ? error_from_response(client, http, answer, err) : ICA_OK;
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
    bool has_key = true;
    if (client) {
        (void)pthread_mutex_init(&client->mutex, NULL);
        client->url = ica_text_copy(url);
        has_key = !*key || asprintf(&client->authorization, "Authorization: Bearer %s", key) >= 0;
        client->curl = curl_global_init(CURL_GLOBAL_DEFAULT) ? NULL : curl_easy_init();
    }
    if (!client || !client->url || !has_key || !client->curl) {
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
        curl_easy_cleanup(client->curl);
        (void)pthread_mutex_destroy(&client->mutex);
        if (client->authorization) {
            explicit_bzero(client->authorization, strlen(client->authorization));
        }
        free(client->authorization);
        free(client->url);
        free(client);
    }
}
