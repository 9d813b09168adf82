/* SPDX-License-Identifier: Apache-2.0 */
/* An S3 client for put, get, delete and list. Requests are signed by libcurl, reuse connections,
 * and are retried with back-off. */
#include "adapters/stores/s3/s3_client.h"

#include <assert.h>
#include <nettle/base64.h>
#include <nettle/md5.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/s3/s3_credentials.h"
#include "base/log.h"
#include "base/percent_encoding.h"
#include "support/curl/client.h"
#include "support/curl/retry.h"

/* Older versions of libcurl sign neither the payload hash that S3 requires nor a session token. */
#define MIN_CURL_VERSION  0x075700
#define MAX_IDLE_CLIENTS  32
#define MAX_RETRIES       6 /* about 13 s of waiting */
#define MAX_TIMEOUTS      2
#define FIRST_DELAY_S     0.2
#define CONNECT_TIMEOUT_S 10
#define STALL_TIMEOUT_S   30
#define MAX_URL_BYTES     ((size_t)32 << 10)
#define MAX_FAILURE_BYTES ((size_t)64 << 10)
#define MAX_PAGE_BYTES    ((size_t)16 << 20)
#define EMPTY_SHA256      "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"

struct ica_s3_client {
    struct ica_s3_address address;
    char signature[96]; /* its scope */
    struct ica_s3_credentials credentials;
    bool is_direct;
    struct ica_s3_client *witness; /* NULL unless outages are reported */
    atomic_bool is_stalled;        /* The last request timed out. */
    atomic_size_t n_active;
    atomic_bool is_down;   /* retries failed, and are skipped until the server responds again */
    pthread_mutex_t mutex; /* guards what follows */
    enum ica_status outage;
    /* If a missing permission caused the outage, only this operation can end it. */
    const char *denied;
    char withheld[ICA_S3_KEY_SIZE];           /* the last key that was logged as such */
    struct ica_client idle[MAX_IDLE_CLIENTS]; /* Each keeps its connection. */
    size_t n_idle;
};

struct request {
    const char *method;
    const char *key;   /* NULL: a listing */
    const char *start; /* key prefix of a listing */
    const char *token; /* continuation token; "" for the first page */
    const void *bytes; /* body of a PUT */
    size_t size;
    const char *sha256; /* hash of the body */
    struct ica_buffer *out;
};

/* The attempts at one request. */
struct exchange {
    struct ica_s3_client *client;
    struct ica_call call;
    struct ica_retries retries;
    size_t n_timeouts;
    struct ica_buffer *out;
    size_t size_before; /* of `out` */
};

static struct ica_client acquire_connection(struct ica_s3_client *client)
{
    (void)pthread_mutex_lock(&client->mutex);
    struct ica_client http =
        client->n_idle ? client->idle[--client->n_idle] : (struct ica_client){0};
    (void)pthread_mutex_unlock(&client->mutex);
    return http;
}

static void release_connection(struct ica_s3_client *client, struct ica_client *http)
{
    (void)pthread_mutex_lock(&client->mutex);
    bool has_room = client->n_idle < MAX_IDLE_CLIENTS;
    if (has_room) {
        client->idle[client->n_idle++] = *http;
    }
    (void)pthread_mutex_unlock(&client->mutex);
    if (!has_room) {
        ica_client_clear(http);
    }
}

/* ---- Building a request ---- */

/* Append `lead`, then `text` percent-encoded as Signature Version 4 requires. */
static bool append_encoded(struct ica_buffer *url, const char *lead, const char *text, bool is_path)
{
    return !ica_buffer_append_text(url, lead, NULL) &&
           !ica_percent_encode(url, text, is_path, NULL);
}

/* libcurl before 8.3 signs the query as it stands, so the parameters are in canonical order. */
static bool write_url(struct ica_buffer *url, const struct ica_s3_address *address,
                      const struct request *request)
{
    if (ica_buffer_append_text(url, address->endpoint, NULL)) {
        return false;
    }
    if (request->key) {
        return append_encoded(url, "/", address->prefix, true) &&
               append_encoded(url, "", request->key, true);
    }
    assert(request->token); /* A request without a key is a listing. */
    bool has_token = *request->token;
    return append_encoded(url, has_token ? "/?continuation-token=" : "/?", request->token, false) &&
           append_encoded(url, has_token ? "&list-type=2&prefix=" : "list-type=2&prefix=",
                          address->prefix, false) &&
           append_encoded(url, "", request->start, false);
}

/* Not every server checks the signed SHA-256 against the content: SeaweedFS does not. */
static void add_md5(struct ica_call *call, const struct request *request)
{
    struct md5_ctx md5;
    uint8_t digest[MD5_DIGEST_SIZE];
    char text[BASE64_ENCODE_RAW_LENGTH(MD5_DIGEST_SIZE)];
    md5_init(&md5);
    md5_update(&md5, request->size, request->bytes);
    md5_digest(&md5, sizeof digest, digest);
    base64_encode_raw(text, sizeof digest, digest);
    ica_call_add_header(call, "Content-MD5: %.*s", (int)sizeof text, text);
}

static void add_headers(struct ica_call *call, const char *token, const struct request *request)
{
    ica_call_add_header(call, "x-amz-content-sha256: %s",
                        request->bytes ? request->sha256 : EMPTY_SHA256);
    if (*token) {
        ica_call_add_header(call, "x-amz-security-token: %s", token);
    }
    if (request->bytes) {
        ica_call_add_header(call, "Content-Type: application/octet-stream");
        add_md5(call, request);
    }
}

/* ---- Sending it ---- */

static enum ica_status receive(void *context, const void *bytes, size_t size, struct ica_error *err)
{
    struct exchange *exchange = context;
    return ica_buffer_append(exchange->out, bytes, size, err);
}

static bool is_transient(const struct ica_call *call)
{
    CURLcode code = call->response.code;
    return ica_call_broke_off(call) || code == CURLE_COULDNT_RESOLVE_HOST ||
           code == CURLE_COULDNT_RESOLVE_PROXY || code == CURLE_COULDNT_CONNECT ||
           code == CURLE_OPERATION_TIMEDOUT || code == CURLE_SSL_CONNECT_ERROR;
}

/* ICA_EBUSY is temporary. ICA_EDENIED and ICA_EIO are faults of the configuration, as is every
 * unknown error: a job that waits loses nothing. Other statuses are about one object. */
static enum ica_status status_from_http(long http_status, const char *code)
{
    if (ica_retry_status(http_status) || strcmp(code, "RequestTimeout") == 0 ||
        strcmp(code, "BadDigest") == 0) {
        return ICA_EBUSY;
    }
    if (strcmp(code, "NoSuchKey") == 0) { /* a bare 404 may be a proxy's, or about the bucket */
        return ICA_ENOTFOUND;
    }
    if (strcmp(code, "InvalidObjectState") == 0) { /* The object is archived. */
        return ICA_EWITHHELD;
    }
    if (strcmp(code, "EntityTooLarge") == 0 || http_status == 413) {
        return ICA_ETOOLARGE;
    }
    if (http_status == 507 || strcmp(code, "QuotaExceeded") == 0) {
        return ICA_EFULL;
    }
    return http_status == 401 || http_status == 403 ? ICA_EDENIED : ICA_EIO;
}

static enum ica_status describe_failure(const struct ica_call *call, struct ica_error *err)
{
    const struct ica_call_response *response = &call->response;
    if (response->failure.status) {
        return ica_error_set(err, response->failure.status, "%s", response->failure.text);
    }
    if (response->code) {
        return ica_error_set(err, is_transient(call) ? ICA_EBUSY : ICA_EIO, "%s.",
                             curl_easy_strerror(response->code));
    }
    if (response->status / 100 == 2) {
        return ICA_OK;
    }
    const struct ica_s3_failure failure = ica_s3_parse_failure(&response->answer);
    return ica_error_set(err, status_from_http(response->status, failure.code), "HTTP %ld %s%s%s%s",
                         response->status, failure.code, *failure.message ? ": " : "",
                         failure.message, response->status / 100 == 3 ? " Check AWS_REGION." : "");
}

static struct ica_retries *judge(void *context)
{
    struct exchange *exchange = context;
    struct ica_buffer *out = exchange->out;
    enum ica_status status = describe_failure(&exchange->call, NULL);
    if (status && out && out->data) {
        out->size = exchange->size_before;
        out->data[out->size] = 0;
    }
    exchange->n_timeouts += exchange->call.response.code == CURLE_OPERATION_TIMEDOUT;
    bool is_hopeless =
        exchange->n_timeouts == MAX_TIMEOUTS || atomic_load(&exchange->client->is_down);
    return status == ICA_EBUSY && !is_hopeless ? &exchange->retries : NULL;
}

static enum ica_status send_signed(struct ica_s3_client *client, const struct ica_s3_key *key,
                                   const struct request *request, struct ica_error *err)
{
    struct ica_buffer url = {.max_bytes = MAX_URL_BYTES};
    if (!write_url(&url, &client->address, request)) {
        ica_buffer_clear(&url);
        return ica_error_nomem(err, "an S3 request");
    }
    struct exchange exchange = {
        .client = client,
        .retries = {.max = MAX_RETRIES,
                    .first_wait_s = FIRST_DELAY_S,
                    .max_retry_after_s = ICA_MAX_BACKOFF_S},
        .out = request->out,
        .size_before = request->out ? request->out->size : 0,
    };
    struct ica_call *call = &exchange.call;
    call->request = (struct ica_call_request){
        .url = ica_buffer_text(&url),
        .method = request->method,
        .body = request->bytes,
        .body_size = request->size,
        .aws_signature = {client->signature, key->id, key->secret},
        .connect_s = CONNECT_TIMEOUT_S,
        .silence_s = STALL_TIMEOUT_S,
        .max_answer_bytes = MAX_FAILURE_BYTES,
        .is_direct = client->is_direct,
        .ca_bundle = client->address.ca_bundle,
        .context = &exchange,
        .receive = request->out ? receive : NULL,
    };
    add_headers(call, key->token, request);
    struct ica_client http = acquire_connection(client);
    ica_client_send(&http, call, judge);
    release_connection(client, &http);
    enum ica_status status = describe_failure(call, err);
    atomic_store(&client->is_down, status == ICA_EBUSY);
    atomic_store(&client->is_stalled, call->response.code == CURLE_OPERATION_TIMEDOUT);
    ica_call_clear(call);
    ica_buffer_clear(&url);
    return status;
}

static bool is_refusal(enum ica_status status)
{
    return status == ICA_EDENIED || status == ICA_EIO;
}

/* Servers differ in how they reject a key, so any refusal is a reason to look for a newer one. */
static enum ica_status send_with_current_key(struct ica_s3_client *client,
                                             const struct request *request, struct ica_error *err)
{
    struct ica_s3_key key;
    struct ica_s3_key next;
    enum ica_status status = ica_s3_credentials_get(&client->credentials, false, &key, err);
    status = status ? status : send_signed(client, &key, request, err);
    bool has_next = is_refusal(status) &&
                    !ica_s3_credentials_get(&client->credentials, true, &next, NULL) &&
                    (strcmp(key.id, next.id) != 0 || strcmp(key.secret, next.secret) != 0 ||
                     strcmp(key.token, next.token) != 0);
    return has_next ? send_signed(client, &next, request, err) : status;
}

static const char *operation_of(const struct request *request)
{
    return request->key ? request->method : "listing";
}

static void log_failure(const struct ica_s3_client *client, const struct request *request,
                        const struct ica_error *cause)
{
    ica_log(ICA_LOG_WARNING, "s3", "S3 %s at %s/%s%s failed: %s", operation_of(request),
            client->address.endpoint, client->address.prefix, request->key ? request->key : "",
            cause->text);
}

/* Log the start of an outage, a change of its kind, and its end. `cause` is NULL if S3 worked. */
static void record_outcome(struct ica_s3_client *client, const struct request *request,
                           const struct ica_error *cause)
{
    const char *operation = operation_of(request);
    (void)pthread_mutex_lock(&client->mutex);
    if (cause && cause->status != client->outage) {
        log_failure(client, request, cause);
        client->outage = cause->status;
        client->denied = strstr(cause->text, "AccessDenied") ? operation : NULL;
    } else if (!cause && client->outage &&
               (!client->denied || strcmp(client->denied, operation) == 0)) {
        ica_log(ICA_LOG_WARNING, "s3", "S3 is available again");
        client->outage = ICA_OK;
    }
    (void)pthread_mutex_unlock(&client->mutex);
}

/* The cause goes to the log only: it can name the bucket and the role. */
static enum ica_status report_withheld(struct ica_s3_client *client, const struct request *request,
                                       const struct ica_error *cause, struct ica_error *err)
{
    (void)pthread_mutex_lock(&client->mutex);
    if (request->key && strcmp(client->withheld, request->key) != 0) {
        (void)snprintf(client->withheld, sizeof client->withheld, "%s", request->key);
        log_failure(client, request, cause);
    }
    (void)pthread_mutex_unlock(&client->mutex);
    return ica_error_set(err, ICA_EWITHHELD, "%s",
                         cause->status == ICA_EWITHHELD
                             ? "This file is archived: restore it in the file store."
                             : "The file store denies access to this file.");
}

static enum ica_status report(struct ica_s3_client *client, const struct request *request,
                              enum ica_status status, const struct ica_error *cause,
                              struct ica_error *err)
{
    const char *operation = operation_of(request);
    bool is_outage =
        status == ICA_EBUSY || status == ICA_EDENIED || status == ICA_EIO || status == ICA_EINVALID;
    if (!client->witness) {
        return status ? ica_error_set(err, status, "S3 %s at %.150s failed: %s", operation,
                                      client->address.endpoint, cause->text)
                      : ICA_OK;
    }
    record_outcome(client, request, is_outage ? cause : NULL);
    if (status == ICA_EWITHHELD) {
        return report_withheld(client, request, cause, err);
    }
    if (is_outage) {
        return ica_error_set(err, ICA_EBUSY, "The file store is unavailable: try again later.");
    }
    return status ? ica_error_set(err, status, "S3 %s failed: %s", operation, cause->text) : ICA_OK;
}

/* While the server is stalled, one request at a time waits for it, and the others fail at once. */
static enum ica_status send_unreported(struct ica_s3_client *client, const struct request *request,
                                       struct ica_error *cause)
{
    bool is_turned_away =
        atomic_fetch_add(&client->n_active, 1) > 0 && atomic_load(&client->is_stalled);
    enum ica_status status = is_turned_away
                                 ? ica_error_set(cause, ICA_EBUSY, "The server does not respond.")
                                 : send_with_current_key(client, request, cause);
    atomic_fetch_sub(&client->n_active, 1);
    if (!status && !request->key) { /* A proxy's maintenance page may come with status 200. */
        char next[ICA_S3_TOKEN_SIZE];
        status = ica_s3_parse_page(request->out, NULL, NULL, next, cause);
    }
    return status;
}

static enum ica_status send_request(struct ica_s3_client *client, const struct request *request,
                                    struct ica_error *err)
{
    struct ica_error cause = {0};
    return report(client, request, send_unreported(client, request, &cause), &cause, err);
}

enum ica_status ica_s3_client_report_outages(struct ica_s3_client *client, const char *witness_url,
                                             struct ica_error *err)
{
    return ica_s3_client_open(&client->witness, witness_url, err);
}

bool ica_s3_client_is_down(struct ica_s3_client *client)
{
    (void)pthread_mutex_lock(&client->mutex);
    bool is_down = client->outage != ICA_OK;
    (void)pthread_mutex_unlock(&client->mutex);
    return is_down;
}

/* ---- The requests ---- */

enum ica_status ica_s3_put(struct ica_s3_client *client, const char *key, const void *bytes,
                           size_t size, const char *sha256, struct ica_error *err)
{
    const struct request request = {
        .method = "PUT", .key = key, .bytes = size ? bytes : "", .size = size, .sha256 = sha256};
    return send_request(client, &request, err);
}

static enum ica_status stop_if_readable(void *witness, const struct ica_s3_object *object,
                                        struct ica_error *err)
{
    const struct request request = {.method = "GET", .key = object->key};
    return send_request(witness, &request, err) ? ICA_OK : ICA_ECANCELLED;
}

/* S3 refuses one object, for its owner, tags or encryption key, in the same words as all of them.
 * The second attempt covers an outage that ended just before the witness was read. */
enum ica_status ica_s3_get(struct ica_s3_client *client, const char *key, struct ica_buffer *out,
                           struct ica_error *err)
{
    const struct request request = {.method = "GET", .key = key, .out = out};
    struct ica_error cause = {0};
    enum ica_status status = send_unreported(client, &request, &cause);
    if (is_refusal(status) && client->witness &&
        ica_s3_list(client->witness, "", stop_if_readable, client->witness, NULL) ==
            ICA_ECANCELLED) {
        status = send_unreported(client, &request, &cause);
        status = is_refusal(status) ? ICA_EWITHHELD : status;
    }
    return report(client, &request, status, &cause, err);
}

enum ica_status ica_s3_delete(struct ica_s3_client *client, const char *key, struct ica_error *err)
{
    const struct request request = {.method = "DELETE", .key = key};
    enum ica_status status = send_request(client, &request, err);
    return status == ICA_ENOTFOUND ? ICA_OK : status;
}

struct listing {
    const char *prefix;
    ica_visit_s3_object *visit;
    void *context;
};

static enum ica_status visit_relative(void *context, const struct ica_s3_object *object,
                                      struct ica_error *err)
{
    const struct listing *listing = context;
    size_t length = strlen(listing->prefix);
    if (strncmp(object->key, listing->prefix, length) != 0) {
        return ICA_OK;
    }
    struct ica_s3_object relative = *object;
    memcpy(relative.key, object->key + length, sizeof relative.key - length);
    return listing->visit(listing->context, &relative, err);
}

enum ica_status ica_s3_list(struct ica_s3_client *client, const char *start,
                            ica_visit_s3_object *visit, void *context, struct ica_error *err)
{
    char token[ICA_S3_TOKEN_SIZE] = "";
    struct ica_buffer page;
    struct listing listing = {client->address.prefix, visit, context};
    const struct request request = {.method = "GET", .start = start, .token = token, .out = &page};
    enum ica_status status;
    ica_buffer_init(&page, MAX_PAGE_BYTES);
    do {
        status = send_request(client, &request, err);
        status = status ? status : ica_s3_parse_page(&page, visit_relative, &listing, token, err);
        ica_buffer_clear(&page);
    } while (!status && *token);
    return status;
}

enum ica_status ica_s3_client_open(struct ica_s3_client **out, const char *url,
                                   struct ica_error *err)
{
    struct ica_s3_address address;
    const curl_version_info_data *curl = curl_version_info(CURLVERSION_NOW);
    *out = NULL;
    if (curl->version_num < MIN_CURL_VERSION) {
        return ica_error_set(
            err, ICA_EUNAVAILABLE,
            "S3 needs libcurl 7.87 or newer, but this is %s: use the Docker image, "
            "or a shared folder for --blobs.",
            curl->version);
    }
    enum ica_status status = ica_s3_address_parse(&address, url, err);
    if (status) {
        return status;
    }
    struct ica_s3_client *client = calloc(1, sizeof *client);
    if (!client) {
        return ica_error_nomem(err, "the S3 client");
    }
    client->address = address;
    ica_s3_credentials_init(&client->credentials, &client->address);
    client->is_direct = ica_url_is_near(address.endpoint);
    (void)snprintf(client->signature, sizeof client->signature, "aws:amz:%s:s3", address.region);
    (void)pthread_mutex_init(&client->mutex, NULL);
    *out = client;
    return ICA_OK;
}

static void destroy(struct ica_s3_client *client)
{
    if (!client) {
        return;
    }
    for (size_t i = 0; i < client->n_idle; i++) {
        ica_client_clear(&client->idle[i]);
    }
    ica_s3_credentials_clear(&client->credentials);
    (void)pthread_mutex_destroy(&client->mutex);
    free(client);
}

void ica_s3_client_close(struct ica_s3_client *client)
{
    destroy(client ? client->witness : NULL);
    destroy(client);
}
