/* SPDX-License-Identifier: Apache-2.0 */
/* An S3 client for put, get, delete and list. Requests are signed by libcurl, reuse connections,
 * and are retried with back-off. */
#include "adapters/stores/s3/s3_client.h"

#include <assert.h>
#include <nettle/md5.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "adapters/stores/s3/s3_credentials.h"
#include "base/base64.h"
#include "base/log.h"
#include "base/percent_encoding.h"
#include "support/curl/defaults.h"
#include "support/curl/retry.h"

/* Older versions of libcurl sign neither the payload hash that S3 requires nor a session token. */
#define MIN_CURL_VERSION  0x075700
#define MAX_IDLE_HANDLES  32
#define MAX_ATTEMPTS      7 /* about 13 s of waiting */
#define MAX_TIMEOUTS      2
#define FIRST_DELAY_S     0.2
#define CONNECT_TIMEOUT_S 10L
#define STALL_TIMEOUT_S   30L
#define MAX_URL_BYTES     ((size_t)32 << 10)
#define MAX_HEADER_BYTES  ((size_t)32 << 10)
#define MAX_FAILURE_BYTES ((size_t)64 << 10)
#define MAX_PAGE_BYTES    ((size_t)16 << 20)
#define EMPTY_SHA256      "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"

#define SET(option, value) code = code ? code : curl_easy_setopt(curl, option, value)

struct ica_s3_client {
    struct ica_s3_address address;
    char signature[96]; /* for CURLOPT_AWS_SIGV4 */
    struct ica_s3_credentials credentials;
    bool is_direct;
    struct ica_s3_client *witness; /* NULL unless outages are reported */
    atomic_bool is_stalled;        /* The last request timed out. */
    atomic_size_t n_active;
    atomic_size_t n_requests; /* varies the back-off */
    atomic_bool is_down;      /* retries failed, and are skipped until the server responds again */
    pthread_mutex_t mutex;    /* guards what follows */
    enum ica_status outage;
    /* If a missing permission caused the outage, only this operation can end it. */
    const char *denied;
    char withheld[ICA_S3_KEY_SIZE]; /* the last key that was logged as such */
    CURL *idle[MAX_IDLE_HANDLES];   /* Each keeps its connection. */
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

/* One attempt at a request. */
struct attempt {
    CURL *curl;
    struct ica_buffer *out;
    struct ica_buffer failure; /* the body, unless the status is 200 */
    struct ica_error write_error;
    CURLcode code;
    long http_status;
    curl_off_t retry_after_s;
};

static CURL *acquire_handle(struct ica_s3_client *client)
{
    (void)pthread_mutex_lock(&client->mutex);
    CURL *curl = client->n_idle ? client->idle[--client->n_idle] : NULL;
    (void)pthread_mutex_unlock(&client->mutex);
    return curl ? curl : curl_easy_init();
}

static void release_handle(struct ica_s3_client *client, CURL *curl)
{
    curl_easy_reset(curl);
    (void)pthread_mutex_lock(&client->mutex);
    bool has_room = client->n_idle < MAX_IDLE_HANDLES;
    if (has_room) {
        client->idle[client->n_idle++] = curl;
    }
    (void)pthread_mutex_unlock(&client->mutex);
    if (!has_room) {
        curl_easy_cleanup(curl);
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

static bool add_header(struct curl_slist **headers, const char *name, const char *value)
{
    struct ica_buffer line = {.max_bytes = MAX_HEADER_BYTES};
    struct curl_slist *longer = ica_buffer_printf(&line, NULL, "%s: %s", name, value)
                                    ? NULL
                                    : curl_slist_append(*headers, ica_buffer_text(&line));
    ica_buffer_clear(&line);
    *headers = longer ? longer : *headers;
    return longer != NULL;
}

/* Not every server checks the signed SHA-256 against the content: SeaweedFS does not. */
static bool add_md5(struct curl_slist **headers, const struct request *request)
{
    struct md5_ctx md5;
    uint8_t digest[MD5_DIGEST_SIZE];
    struct ica_buffer text = {.max_bytes = MAX_HEADER_BYTES};
    md5_init(&md5);
    md5_update(&md5, request->size, request->bytes);
    md5_digest(&md5, sizeof digest, digest);
    bool is_added = !ica_base64_append(&text, digest, sizeof digest, NULL) &&
                    add_header(headers, "Content-MD5", ica_buffer_text(&text));
    ica_buffer_clear(&text);
    return is_added;
}

static bool write_headers(struct curl_slist **headers, const char *token,
                          const struct request *request)
{
    return add_header(headers, "x-amz-content-sha256",
                      request->bytes ? request->sha256 : EMPTY_SHA256) &&
           (!*token || add_header(headers, "x-amz-security-token", token)) &&
           (!request->bytes || (add_header(headers, "Content-Type", "application/octet-stream") &&
                                add_md5(headers, request)));
}

static size_t receive(char *bytes, size_t size, size_t n, void *context)
{
    struct attempt *attempt = context;
    long http_status = 0;
    (void)curl_easy_getinfo(attempt->curl, CURLINFO_RESPONSE_CODE, &http_status);
    if (http_status == 200 && attempt->out) {
        return ica_buffer_append(attempt->out, bytes, size * n, &attempt->write_error) ? 0
                                                                                       : size * n;
    }
    return ica_buffer_append(&attempt->failure, bytes, size * n, NULL) ? 0 : size * n;
}

static CURLcode set_up(CURL *curl, const struct ica_s3_client *client, const struct ica_s3_key *key,
                       const struct request *request, const char *url, struct curl_slist *headers)
{
    CURLcode code = ica_curl_set_defaults(curl, client->is_direct);
    SET(CURLOPT_URL, url);
    SET(CURLOPT_CUSTOMREQUEST, request->method);
    SET(CURLOPT_HTTPHEADER, headers);
    SET(CURLOPT_AWS_SIGV4, client->signature);
    SET(CURLOPT_USERNAME, key->id);
    SET(CURLOPT_PASSWORD, key->secret);
    SET(CURLOPT_CONNECTTIMEOUT, CONNECT_TIMEOUT_S);
    SET(CURLOPT_LOW_SPEED_LIMIT, 1L);
    SET(CURLOPT_LOW_SPEED_TIME, STALL_TIMEOUT_S);
    SET(CURLOPT_WRITEFUNCTION, receive);
    if (client->address.ca_bundle) {
        SET(CURLOPT_CAINFO, client->address.ca_bundle);
    }
    if (request->bytes) {
        SET(CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)request->size);
        SET(CURLOPT_POSTFIELDS, request->bytes);
    }
    return code;
}

/* ---- Sending it ---- */

static bool is_transient(CURLcode code)
{
    return code == CURLE_COULDNT_RESOLVE_HOST || code == CURLE_COULDNT_RESOLVE_PROXY ||
           code == CURLE_COULDNT_CONNECT || code == CURLE_OPERATION_TIMEDOUT ||
           code == CURLE_SEND_ERROR || code == CURLE_RECV_ERROR || code == CURLE_GOT_NOTHING ||
           code == CURLE_PARTIAL_FILE || code == CURLE_SSL_CONNECT_ERROR || code == CURLE_HTTP2 ||
           code == CURLE_HTTP2_STREAM;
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

static enum ica_status describe_failure(const struct attempt *attempt, struct ica_error *err)
{
    if (attempt->write_error.status) {
        return ica_error_set(err, attempt->write_error.status, "%s", attempt->write_error.text);
    }
    if (attempt->code) {
        return ica_error_set(err, is_transient(attempt->code) ? ICA_EBUSY : ICA_EIO, "%s.",
                             curl_easy_strerror(attempt->code));
    }
    if (attempt->http_status / 100 == 2) {
        return ICA_OK;
    }
    const struct ica_s3_failure failure = ica_s3_parse_failure(&attempt->failure);
    return ica_error_set(err, status_from_http(attempt->http_status, failure.code),
                         "HTTP %ld %s%s%s%s", attempt->http_status, failure.code,
                         *failure.message ? ": " : "", failure.message,
                         attempt->http_status / 100 == 3 ? " Check AWS_REGION." : "");
}

static enum ica_status try_once(struct attempt *attempt, struct ica_error *err)
{
    CURL *curl = attempt->curl;
    CURLcode code = CURLE_OK;
    size_t size_before = attempt->out ? attempt->out->size : 0;
    ica_buffer_init(&attempt->failure, MAX_FAILURE_BYTES);
    SET(CURLOPT_WRITEDATA, attempt);
    attempt->code = code ? code : curl_easy_perform(curl);
    (void)curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &attempt->http_status);
    (void)curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &attempt->retry_after_s);
    enum ica_status status = describe_failure(attempt, err);
    if (status && attempt->out && attempt->out->data) {
        attempt->out->size = size_before;
        attempt->out->data[size_before] = 0;
    }
    ica_buffer_clear(&attempt->failure);
    return status;
}

static enum ica_status try_with_retries(struct ica_s3_client *client, CURL *curl,
                                        struct ica_buffer *out, struct ica_error *err)
{
    size_t who = (size_t)getpid() + atomic_fetch_add(&client->n_requests, 1);
    size_t n_timeouts = 0;
    for (size_t n = 1;; n++) {
        struct attempt attempt = {.curl = curl, .out = out};
        enum ica_status status = try_once(&attempt, err);
        n_timeouts += attempt.code == CURLE_OPERATION_TIMEDOUT;
        if (status != ICA_EBUSY || n == MAX_ATTEMPTS || n_timeouts == MAX_TIMEOUTS ||
            (double)attempt.retry_after_s > ICA_MAX_BACKOFF_S || atomic_load(&client->is_down)) {
            atomic_store(&client->is_down, status == ICA_EBUSY);
            atomic_store(&client->is_stalled, attempt.code == CURLE_OPERATION_TIMEDOUT);
            return status;
        }
        double delay_s = ica_retry_delay_s(FIRST_DELAY_S, n, who, (double)attempt.retry_after_s);
        (void)usleep((useconds_t)(delay_s * 1e6));
    }
}

static enum ica_status send_signed(struct ica_s3_client *client, const struct ica_s3_key *key,
                                   const struct request *request, struct ica_error *err)
{
    struct ica_buffer url = {.max_bytes = MAX_URL_BYTES};
    struct curl_slist *headers = NULL;
    CURL *curl = acquire_handle(client);
    bool is_ready = write_url(&url, &client->address, request) &&
                    write_headers(&headers, key->token, request) &&
                    !set_up(curl, client, key, request, ica_buffer_text(&url), headers);
    enum ica_status status = is_ready ? try_with_retries(client, curl, request->out, err)
                                      : ica_error_nomem(err, "an S3 request");
    if (curl) {
        release_handle(client, curl);
    }
    curl_slist_free_all(headers);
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
    if (!client || curl_global_init(CURL_GLOBAL_DEFAULT)) {
        free(client);
        return ica_error_nomem(err, "the S3 client");
    }
    client->address = address;
    ica_s3_credentials_init(&client->credentials, &client->address);
    client->is_direct = ica_curl_is_near(address.endpoint);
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
        curl_easy_cleanup(client->idle[i]);
    }
    ica_s3_credentials_clear(&client->credentials);
    (void)pthread_mutex_destroy(&client->mutex);
    free(client);
    curl_global_cleanup();
}

void ica_s3_client_close(struct ica_s3_client *client)
{
    destroy(client ? client->witness : NULL);
    destroy(client);
}
