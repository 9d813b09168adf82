/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/network/download/transfer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/network_address.h"
#include "base/text.h"
#include "support/curl/defaults.h"

#define MAX_REDIRECTS 8
#define MAX_URL_SHOWN 200
#define STAGE         "pulling"

/* ---- Addresses --------------------------------------------------------------------------------
 */

enum ica_status ica_transfer_check_url(const char *url, struct ica_error *err)
{
    CURLU *address = curl_url();
    char *scheme = NULL;
    char *host = NULL;
    char *user = NULL;
    if (!address) {
        return ica_error_nomem(err, "a URL");
    }
    bool is_url = ica_text_is_utf8(url, strlen(url)) &&
                  !curl_url_set(address, CURLUPART_URL, url, 0) &&
                  !curl_url_get(address, CURLUPART_SCHEME, &scheme, 0) &&
                  !curl_url_get(address, CURLUPART_HOST, &host, 0);
    bool is_safe = is_url && (strcmp(scheme, "https") == 0 ||
                              (strcmp(scheme, "http") == 0 && ica_is_loopback(host)));
    bool has_user = is_url && !curl_url_get(address, CURLUPART_USER, &user, 0);
    curl_free(scheme);
    curl_free(host);
    curl_free(user);
    curl_url_cleanup(address);
    if (!is_safe || has_user) {
        return ica_error_set(
            err, ICA_EINVALID,
            "Cannot download from %.200s: the URL must start with https:// and have no user name.",
            has_user ? "the manifest's URL" : url);
    }
    return ICA_OK;
}

/* Before a request is sent, also after a redirection: without TLS only to this machine. */
static int check_connection(void *context, char *address, char *local, int port, int local_port)
{
    struct ica_transfer *transfer = context;
    char *scheme = NULL;
    (void)local;
    (void)port;
    (void)local_port;
    (void)curl_easy_getinfo(transfer->curl, CURLINFO_SCHEME, &scheme);
    bool is_secure = scheme && strcasecmp(scheme, "https") == 0;
    transfer->was_insecure = !is_secure && !ica_is_loopback(address);
    return transfer->was_insecure ? CURL_PREREQFUNC_ABORT : CURL_PREREQFUNC_OK;
}

/* ---- The answer -------------------------------------------------------------------------------
 */

/* Headers of each answer, redirections included: the last counts. A weak mark does not promise the
 * same bytes. */
static size_t read_header(char *bytes, size_t unit, size_t count, void *context)
{
    static const char name[] = "etag:";
    struct ica_transfer *transfer = context;
    size_t size = unit * count;
    if (size >= 5 && strncasecmp(bytes, "HTTP/", 5) == 0) {
        transfer->etag[0] = 0;
    }
    if (size > sizeof name && strncasecmp(bytes, name, sizeof name - 1) == 0) {
        const char *from = bytes + sizeof name - 1;
        const char *end = bytes + size;
        while (from < end && *from == ' ') {
            from++;
        }
        while (end > from && (end[-1] == '\r' || end[-1] == '\n' || end[-1] == ' ')) {
            end--;
        }
        size_t length = (size_t)(end - from);
        if (length > 2 && length < ICA_MAX_ETAG && from[0] == '"') {
            memcpy(transfer->etag, from, length);
            transfer->etag[length] = 0;
        }
    }
    return size;
}

static enum ica_status refuse_size(struct ica_transfer *transfer, uint64_t size)
{
    const struct ica_model_file *file = transfer->file;
    bool is_promised = file->size_bytes > 0;
    uint64_t limit = is_promised ? file->size_bytes : transfer->download->max_bytes;
    if (size <= limit) {
        return ICA_OK;
    }
    ica_part_file_discard(transfer->part);
    return is_promised ? ica_error_set(&transfer->failure, ICA_EMODEL,
                                       "The manifest expects %s to have %llu bytes, but the file "
                                       "on the server is larger.",
                                       file->name, (unsigned long long)limit)
                       : ica_error_set(
                             &transfer->failure, ICA_ETOOLARGE,
                             "%s is larger than %llu bytes: raise the limit with --max-model-size.",
                             file->name, (unsigned long long)limit);
}

/* The first bytes are here, and so are the headers: does the answer go on where the part ends? */
static enum ica_status begin_body(struct ica_transfer *transfer)
{
    long code = 0;
    curl_off_t length = -1;
    struct ica_error *err = &transfer->failure;
    (void)curl_easy_getinfo(transfer->curl, CURLINFO_RESPONSE_CODE, &code);
    (void)curl_easy_getinfo(transfer->curl, CURLINFO_CONTENT_LENGTH_DOWNLOAD_T, &length);
    transfer->began = true;
    enum ica_status status = ICA_OK;
    if (code != 206 || transfer->resumed_at == 0) {
        status = ica_part_file_restart(transfer->part, transfer->etag, err);
    }
    if (!status && length > 0) {
        status = refuse_size(transfer, transfer->part->size + (uint64_t)length);
    }
    if (!status && length > 0) {
        status = ica_part_file_reserve(transfer->part, (uint64_t)length, err);
    }
    return status;
}

/* Less than what came ends the transfer. */
static size_t receive(char *bytes, size_t unit, size_t count, void *context)
{
    struct ica_transfer *transfer = context;
    size_t size = unit * count;
    enum ica_status status = transfer->began ? ICA_OK : begin_body(transfer);
    if (!status) {
        status = refuse_size(transfer, transfer->part->size + size);
    }
    if (!status) {
        status = ica_part_file_append(transfer->part, bytes, size, &transfer->failure);
    }
    return status ? 0 : size;
}

/* Other than 0 ends the transfer. */
static int report(void *context, curl_off_t total, curl_off_t now, curl_off_t up_total,
                  curl_off_t up_now)
{
    struct ica_transfer *transfer = context;
    (void)now;
    (void)up_total;
    (void)up_now;
    uint64_t whole = transfer->file->size_bytes;
    if (!whole && total > 0 && transfer->began) {
        curl_off_t got = 0;
        (void)curl_easy_getinfo(transfer->curl, CURLINFO_SIZE_DOWNLOAD_T, &got);
        whole = transfer->part->size - (uint64_t)got + (uint64_t)total;
    }
    if (ica_monitor_step(transfer->download->monitor, STAGE, (size_t)transfer->part->size,
                         (size_t)whole)) {
        return 0;
    }
    (void)ica_error_set(
        &transfer->failure, ICA_ECANCELLED,
        "The download of %s was cancelled; the partial file is kept: pull again to resume.",
        transfer->file->name);
    return 1;
}

/* ---- The request ------------------------------------------------------------------------------
 */

#define SET(option, value) code = code ? code : curl_easy_setopt(transfer->curl, option, value)

static CURLcode set_limits(struct ica_transfer *transfer)
{
    const struct ica_curl_downloader_config *config = transfer->config;
    /* Plain HTTP is for this machine only, and to a proxy that is another one. */
    CURLcode code = ica_curl_set_defaults(transfer->curl, strncmp(transfer->url, "http:", 5) == 0);
    SET(CURLOPT_FOLLOWLOCATION, 1L);
    SET(CURLOPT_MAXREDIRS, (long)MAX_REDIRECTS);
    SET(CURLOPT_FAILONERROR, 1L);
    SET(CURLOPT_CONNECTTIMEOUT, (long)(config->probe_s ? config->probe_s : config->connect_s));
    SET(CURLOPT_LOW_SPEED_LIMIT, 1L);
    SET(CURLOPT_LOW_SPEED_TIME, (long)(config->probe_s ? config->probe_s : config->silence_s));
#if CURL_AT_LEAST_VERSION(7, 87, 0)
    SET(CURLOPT_QUICK_EXIT, (long)(config->probe_s > 0)); /* or a hanging DNS query is awaited */
#endif
    SET(CURLOPT_PREREQFUNCTION, check_connection);
    SET(CURLOPT_PREREQDATA, transfer);
    return code;
}

static CURLcode add_header(struct ica_transfer *transfer, const char *line)
{
    struct curl_slist *headers = curl_slist_append(transfer->headers, line);
    if (!headers) {
        return CURLE_OUT_OF_MEMORY;
    }
    transfer->headers = headers;
    return curl_easy_setopt(transfer->curl, CURLOPT_HTTPHEADER, headers);
}

/* libcurl drops this header when a redirect leads to another host. */
static CURLcode set_token(struct ica_transfer *transfer)
{
    const struct ica_hub *hub = &transfer->config->hub;
    char line[ICA_HUB_MAX_TOKEN + 32];
    if (!hub->token[0] || hub->is_token_refused || !ica_hub_is_endpoint_url(hub, transfer->url)) {
        return CURLE_OK;
    }
    (void)snprintf(line, sizeof line, "Authorization: Bearer %s", hub->token);
    return add_header(transfer, line);
}

CURLcode ica_transfer_open(struct ica_transfer *transfer)
{
    transfer->http_status = 0;
    transfer->broke = false;
    transfer->curl = curl_easy_init();
    CURLcode code = set_limits(transfer);
    SET(CURLOPT_URL, transfer->url);
    SET(CURLOPT_USERAGENT, transfer->config->agent);
    return code ? code : set_token(transfer);
}

void ica_transfer_close(struct ica_transfer *transfer)
{
    curl_easy_cleanup(transfer->curl);
    curl_slist_free_all(transfer->headers);
    transfer->curl = NULL;
    transfer->headers = NULL;
}

static CURLcode set_callbacks(struct ica_transfer *transfer)
{
    CURLcode code = CURLE_OK;
    SET(CURLOPT_HEADERFUNCTION, read_header);
    SET(CURLOPT_HEADERDATA, transfer);
    SET(CURLOPT_WRITEFUNCTION, receive);
    SET(CURLOPT_WRITEDATA, transfer);
    SET(CURLOPT_NOPROGRESS, 0L);
    SET(CURLOPT_XFERINFOFUNCTION, report);
    SET(CURLOPT_XFERINFODATA, transfer);
    return code;
}

/* Ask for the rest, where it is sure to be that of the same file. */
static CURLcode set_range(struct ica_transfer *transfer)
{
    CURLcode code = CURLE_OK;
    const struct ica_part_file *part = transfer->part;
    char range[32];
    char condition[ICA_MAX_ETAG + 16];
    bool is_sure = part->etag[0] || transfer->file->sha256[0];
    transfer->resumed_at = is_sure ? part->size : 0;
    if (transfer->resumed_at == 0) {
        return CURLE_OK;
    }
    (void)snprintf(range, sizeof range, "%llu-", (unsigned long long)part->size);
    SET(CURLOPT_RANGE, range);
    if (part->etag[0]) {
        (void)snprintf(condition, sizeof condition, "If-Range: %s", part->etag);
        code = code ? code : add_header(transfer, condition);
    }
    return code;
}

/* ---- What went wrong --------------------------------------------------------------------------
 */

/* NULL for an answer that means nothing special on the hub. Without a valid token, the hub also
 * answers 401 for a repository that does not exist. */
static const char *explain_hub_answer(const struct ica_hub *hub, long code, char *text, size_t size)
{
    if (code == 404) {
        return "file, revision or repository not found";
    }
    if (code != 401 && code != 403) {
        return NULL;
    }
    if (!hub->token[0]) {
        return "the repository is gated or private, or does not exist: check its name, or accept "
               "the model's licence on its page and set HF_TOKEN";
    }
    (void)snprintf(
        text, size, "the repository is gated or private%s the token in %.200s",
        hub->is_token_refused
            ? ", or does not exist, and your token is invalid or expired: renew"
            : " and your token has no access: accept the model's licence on its page, and check",
        hub->token_source);
    return text;
}

/* Names the proxy by its variable, whose value may hold a password. */
static enum ica_status explain_proxy(const struct ica_transfer *transfer, long code,
                                     struct ica_error *err)
{
    static const char *const variables[] = {"ALL_PROXY", "all_proxy", "HTTPS_PROXY", "https_proxy"};
    const char *variable = "HTTPS_PROXY";
    for (size_t i = 0; i < ICA_ARRAY_LEN(variables); i++) { /* libcurl prefers the last */
        const char *value = getenv(variables[i]);
        variable = value && *value ? variables[i] : variable;
    }
    return ica_error_set(
        err, ICA_EUNAVAILABLE, "The proxy in %s returned %ld for %.200s: %s.", variable, code,
        transfer->url,
        code == 407 ? "it needs a valid login: give the proxy as http://USER:PASSWORD@HOST:PORT"
                    : "it blocks or cannot reach the server");
}

static enum ica_status explain_answer(const struct ica_transfer *transfer, long code,
                                      struct ica_error *err)
{
    const struct ica_hub *hub = &transfer->config->hub;
    char text[sizeof err->text];
    const char *on_hub = ica_hub_is_endpoint_url(hub, transfer->url)
                             ? explain_hub_answer(hub, code, text, sizeof text)
                             : NULL;
    const char *meaning =
        code == 401   ? "the file no longer exists or requires a login: check the URL in a browser"
        : code == 403 ? "the file requires a login or accepting a licence: download it in a browser"
        : code == 404 || code == 410 ? "the file no longer exists"
        : code == 429                ? "too many requests: try again later"
        : code >= 500                ? "server error: try again later"
                                     : "unexpected response";
    return ica_error_set(err, ICA_EUNAVAILABLE, "The server returned %ld for %.200s: %s.", code,
                         transfer->url, on_hub ? on_hub : meaning);
}

static const char *explain_code(CURLcode code)
{
    switch (code) {
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_COULDNT_RESOLVE_PROXY:
        return "cannot resolve the host name; check your network connection";
    case CURLE_COULDNT_CONNECT:
        return "cannot connect; if you are behind a proxy, set HTTPS_PROXY";
    case CURLE_OPERATION_TIMEDOUT:
        return "the connection timed out";
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_SSL_CACERT_BADFILE:
        return "TLS verification failed; if a proxy uses its own certificate, set SSL_CERT_FILE";
    case CURLE_TOO_MANY_REDIRECTS:
        return "too many redirects";
    case CURLE_UNSUPPORTED_PROTOCOL:
        return "the server redirects to a URL that is not HTTPS";
    case CURLE_PARTIAL_FILE:
    case CURLE_RECV_ERROR:
    case CURLE_GOT_NOTHING:
        return "the connection was interrupted; the partial file is kept: pull again to resume";
    default:
        return NULL;
    }
}

/* The hub says when its limit ends as in `RateLimit: "api";r=0;t=55`. Returns 0 if it does not. */
static double rate_limit_reset_s(CURL *curl)
{
#if CURL_AT_LEAST_VERSION(7, 84, 0)
    struct curl_header *header;
    if (curl_easy_header(curl, "RateLimit", 0, CURLH_HEADER, -1, &header) == CURLHE_OK) {
        for (const char *at = strchr(header->value, ';'); at; at = strchr(at, ';')) {
            at += strspn(at, "; ");
            if (strncmp(at, "t=", 2) == 0) {
                return (double)strtoul(at + 2, NULL, 10);
            }
        }
    }
#else
    (void)curl;
#endif
    return 0;
}

/* A server that was never reached is not tried again, so that an offline machine fails quickly. */
static bool is_broken(const struct ica_transfer *transfer, CURLcode code)
{
    bool is_unreachable = code == CURLE_OPERATION_TIMEDOUT || code == CURLE_COULDNT_CONNECT ||
                          code == CURLE_COULDNT_RESOLVE_HOST || code == CURLE_SSL_CONNECT_ERROR;
    return code == CURLE_PARTIAL_FILE || code == CURLE_RECV_ERROR || code == CURLE_SEND_ERROR ||
           code == CURLE_GOT_NOTHING || code == CURLE_HTTP2 || code == CURLE_HTTP2_STREAM ||
           (is_unreachable && (transfer->began || transfer->most_bytes > 0));
}

enum ica_status ica_transfer_explain(struct ica_transfer *transfer, CURLcode code,
                                     struct ica_error *err)
{
    long answer = 0;
    long proxy_answer = 0;
    curl_off_t retry_after_s = 0;
    (void)curl_easy_getinfo(transfer->curl, CURLINFO_HTTP_CONNECTCODE, &proxy_answer);
    (void)curl_easy_getinfo(transfer->curl, CURLINFO_RETRY_AFTER, &retry_after_s);
    (void)curl_easy_getinfo(transfer->curl, CURLINFO_RESPONSE_CODE, &answer);
    if (transfer->failure.status) {
        return ica_error_set(err, transfer->failure.status, "%s", transfer->failure.text);
    }
    if (code == CURLE_OUT_OF_MEMORY) {
        return ica_error_nomem(err, "a download");
    }
    if (proxy_answer >= 300) {
        return explain_proxy(transfer, proxy_answer, err);
    }
    transfer->broke = is_broken(transfer, code);
    if (code == CURLE_HTTP_RETURNED_ERROR) {
        transfer->http_status = answer;
        transfer->retry_after_s = answer == 429 && retry_after_s == 0
                                      ? rate_limit_reset_s(transfer->curl)
                                      : (double)retry_after_s;
        return explain_answer(transfer, answer, err);
    }
    const char *reason =
        transfer->was_insecure ? explain_code(CURLE_UNSUPPORTED_PROTOCOL) : explain_code(code);
    return ica_error_set(err, ICA_EUNAVAILABLE, "%.*s: %s.", MAX_URL_SHOWN, transfer->url,
                         reason ? reason : curl_easy_strerror(code));
}

enum ica_status ica_transfer_run(struct ica_transfer *transfer, struct ica_error *err)
{
    transfer->began = false;
    CURLcode code = ica_transfer_open(transfer);
    code = code ? code : set_callbacks(transfer);
    code = code ? code : set_range(transfer);
    if (code) {
        ica_transfer_close(transfer);
        return ica_error_nomem(err, "a download");
    }
    code = curl_easy_perform(transfer->curl);
    enum ica_status status = ICA_OK;
    if (code) {
        status = ica_transfer_explain(transfer, code, err);
    } else if (!transfer->began && begin_body(transfer)) { /* an answer without bytes */
        status = ica_error_set(err, transfer->failure.status, "%s", transfer->failure.text);
    }
    ica_transfer_close(transfer);
    return status;
}
