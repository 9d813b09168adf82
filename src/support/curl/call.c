/* SPDX-License-Identifier: Apache-2.0 */
/* Turns a request into libcurl's options, and what libcurl reports into a response. */
#include "support/curl/call.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/network_address.h"

#define MAX_HEADERS_BYTES ((size_t)64 << 10) /* of a response; lines beyond it are ignored */

/* ---- Headers ---- */

void ica_call_add_header(struct ica_call *call, const char *format, ...)
{
    char *line = NULL;
    va_list arguments;
    va_start(arguments, format);
    int length = vasprintf(&line, format, arguments);
    va_end(arguments);
    struct curl_slist *longer = NULL;
    if (length >= 0) {
        line[strcspn(line, "\r\n")] = 0;
        longer = curl_slist_append(call->headers, line);
        explicit_bzero(line, (size_t)length);
        free(line);
    }
    call->headers = longer ? longer : call->headers;
    call->lacks_header |= !longer;
}

void ica_call_clear_headers(struct ica_call *call)
{
    for (struct curl_slist *header = call->headers; header; header = header->next) {
        explicit_bzero(header->data, strlen(header->data));
    }
    curl_slist_free_all(call->headers);
    call->headers = NULL;
    call->lacks_header = false;
}

/* Keeps the lines of the last response, each followed by a 0. */
static size_t receive_header(char *line, size_t unit, size_t count, void *context)
{
    struct ica_buffer *headers = context;
    size_t length = unit * count;
    if (length >= 5 && strncasecmp(line, "HTTP/", 5) == 0) {
        ica_buffer_clear(headers);
    }
    while (length > 0 && isspace((unsigned char)line[length - 1])) {
        length--;
    }
    enum ica_status status = ica_buffer_printf(headers, NULL, "%.*s%c", (int)length, line, 0);
    return status == ICA_ENOMEM ? 0 : unit * count;
}

const char *ica_call_header(const struct ica_call *call, const char *name)
{
    const struct ica_buffer *headers = &call->response.headers;
    const char *lines = ica_buffer_text(headers);
    const char *value = "";
    size_t length = strlen(name);
    for (const char *line = lines; line < lines + headers->size; line += strlen(line) + 1) {
        if (strncasecmp(line, name, length) == 0 && line[length] == ':') {
            value = line + length + 1;
        }
    }
    return value + strspn(value, " \t");
}

/* ---- Guards ---- */

/* libcurl connects to this address, and to no other, with the socket that it gets here. */
static curl_socket_t open_socket(void *context, curlsocktype purpose, struct curl_sockaddr *address)
{
    struct ica_call *call = context;
    (void)purpose;
    if (!call->request.allows_address(call->request.context, &address->addr)) {
        call->response.was_forbidden = true;
        return CURL_SOCKET_BAD;
    }
    return socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
}

/* Runs before each request is sent, also after a redirect. */
static int require_tls(void *context, char *address, char *local, int port, int local_port)
{
    struct ica_call *call = context;
    char *scheme = NULL;
    (void)local;
    (void)port;
    (void)local_port;
    (void)curl_easy_getinfo(call->curl, CURLINFO_SCHEME, &scheme);
    bool is_tls = scheme && strcasecmp(scheme, "https") == 0;
    call->response.was_forbidden = !is_tls && !ica_is_loopback(address);
    return call->response.was_forbidden ? CURL_PREREQFUNC_ABORT : CURL_PREREQFUNC_OK;
}

static int check_cancellation(void *context, curl_off_t total, curl_off_t now, curl_off_t up_total,
                              curl_off_t up_now)
{
    struct ica_call *call = context;
    (void)total;
    (void)now;
    (void)up_total;
    (void)up_now;
    call->response.was_cancelled |= !call->request.may_go_on(call->request.context);
    return call->response.was_cancelled;
}

/* ---- The response ---- */

static void read_status_and_length(struct ica_call *call)
{
    curl_off_t length = -1;
    (void)curl_easy_getinfo(call->curl, CURLINFO_RESPONSE_CODE, &call->response.status);
    (void)curl_easy_getinfo(call->curl, CURLINFO_CONTENT_LENGTH_DOWNLOAD_T, &length);
    call->response.length = length;
}

/* A short count ends the attempt. */
static size_t receive_body(char *bytes, size_t unit, size_t count, void *context)
{
    struct ica_call *call = context;
    const struct ica_call_request *request = &call->request;
    struct ica_call_response *response = &call->response;
    size_t size = unit * count;
    read_status_and_length(call);
    if (request->receive && response->status / 100 == 2) {
        return request->receive(request->context, bytes, size, &response->failure) ? 0 : size;
    }
    enum ica_status status = ica_buffer_append(&response->answer, bytes, size, NULL);
    if (status) {
        response->code = status == ICA_ETOOLARGE ? CURLE_FILESIZE_EXCEEDED : CURLE_OUT_OF_MEMORY;
    }
    return status ? 0 : size;
}

void ica_call_end_attempt(struct ica_call *call, CURLcode code)
{
    struct ica_call_response *response = &call->response;
    curl_off_t retry_after_s = 0;
    curl_off_t until_sending_us = 0;
    read_status_and_length(call);
    (void)curl_easy_getinfo(call->curl, CURLINFO_REDIRECT_URL, &response->redirect);
    (void)curl_easy_getinfo(call->curl, CURLINFO_HTTP_CONNECTCODE, &response->proxy_status);
    (void)curl_easy_getinfo(call->curl, CURLINFO_RETRY_AFTER, &retry_after_s);
    (void)curl_easy_getinfo(call->curl, CURLINFO_PRETRANSFER_TIME_T, &until_sending_us);
    response->retry_after_s = retry_after_s > 0 ? (double)retry_after_s : 0;
    response->was_sent = until_sending_us > 0;
    response->code = response->code ? response->code : code;
}

bool ica_call_broke_off(const struct ica_call *call)
{
    CURLcode code = call->response.code;
    return code == CURLE_GOT_NOTHING || code == CURLE_PARTIAL_FILE || code == CURLE_RECV_ERROR ||
           code == CURLE_SEND_ERROR || code == CURLE_HTTP2 || code == CURLE_HTTP2_STREAM;
}

static void clear_response(struct ica_call *call)
{
    curl_easy_cleanup(call->curl); /* owns `redirect` */
    call->curl = NULL;
    ica_buffer_clear(&call->response.answer);
    ica_buffer_clear(&call->response.headers);
    call->response = (struct ica_call_response){.answer.max_bytes = call->request.max_answer_bytes,
                                                .headers.max_bytes = MAX_HEADERS_BYTES};
}

void ica_call_clear(struct ica_call *call)
{
    clear_response(call);
    ica_call_clear_headers(call);
}

/* ---- The request ---- */

const char *ica_curl_ca_bundle(void)
{
    const char *file = getenv("CURL_CA_BUNDLE");
    file = file && *file ? file : getenv("SSL_CERT_FILE");
    return file && *file ? file : NULL;
}

#define SET(option, value) code = code ? code : curl_easy_setopt(call->curl, option, value)

static CURLcode set_message(struct ica_call *call)
{
    const struct ica_call_request *request = &call->request;
    CURLcode code = call->lacks_header ? CURLE_OUT_OF_MEMORY : CURLE_OK;
    /* Only one is set, because newer versions of libcurl clear the URL even for a null CURLU. */
    if (request->checked_url) {
        SET(CURLOPT_CURLU, request->checked_url->parsed);
    } else {
        SET(CURLOPT_URL, request->url);
    }
    SET(CURLOPT_CUSTOMREQUEST, request->method);
    SET(CURLOPT_NOBODY, (long)(request->method && strcmp(request->method, "HEAD") == 0));
    SET(CURLOPT_USERAGENT, request->agent);
    SET(CURLOPT_HTTPHEADER, call->headers);
    if (request->body) {
        SET(CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)request->body_size);
        SET(CURLOPT_POSTFIELDS, request->body);
    }
    if (request->aws_signature.scope) {
        SET(CURLOPT_AWS_SIGV4, request->aws_signature.scope);
        SET(CURLOPT_USERNAME, request->aws_signature.key_id);
        SET(CURLOPT_PASSWORD, request->aws_signature.secret);
    }
    return code;
}

static CURLcode set_guards(struct ica_call *call)
{
    const struct ica_call_request *request = &call->request;
    const char *ca_bundle = request->ca_bundle ? request->ca_bundle : ica_curl_ca_bundle();
    CURLcode code = CURLE_OK;
#if CURL_AT_LEAST_VERSION(7, 85, 0)
    SET(CURLOPT_PROTOCOLS_STR, "http,https");
    SET(CURLOPT_REDIR_PROTOCOLS_STR, "http,https");
#else
    SET(CURLOPT_PROTOCOLS, CURLPROTO_HTTP | CURLPROTO_HTTPS);
    SET(CURLOPT_REDIR_PROTOCOLS, CURLPROTO_HTTP | CURLPROTO_HTTPS);
#endif
    SET(CURLOPT_FOLLOWLOCATION, (long)(request->max_redirects > 0));
    SET(CURLOPT_MAXREDIRS, (long)request->max_redirects);
    if (request->is_direct) {
        SET(CURLOPT_PROXY, "");
    }
    if (ca_bundle) {
        SET(CURLOPT_CAINFO, ca_bundle);
    }
    if (request->trusts_any_certificate) {
        SET(CURLOPT_SSL_VERIFYPEER, 0L);
        SET(CURLOPT_SSL_VERIFYHOST, 0L);
    }
    if (request->needs_tls) {
        SET(CURLOPT_PREREQFUNCTION, require_tls);
        SET(CURLOPT_PREREQDATA, call);
    }
    if (request->allows_address) {
        SET(CURLOPT_OPENSOCKETFUNCTION, open_socket);
        SET(CURLOPT_OPENSOCKETDATA, call);
    }
    return code;
}

static CURLcode set_limits(struct ica_call *call)
{
    const struct ica_call_request *request = &call->request;
    CURLcode code = CURLE_OK;
    SET(CURLOPT_NOSIGNAL, 1L);
    SET(CURLOPT_TIMEOUT_MS, (long)request->timeout_ms);
    SET(CURLOPT_CONNECTTIMEOUT, (long)request->connect_s);
    SET(CURLOPT_LOW_SPEED_LIMIT, (long)(request->silence_s > 0));
    SET(CURLOPT_LOW_SPEED_TIME, (long)request->silence_s);
#if CURL_AT_LEAST_VERSION(7, 87, 0)
    SET(CURLOPT_QUICK_EXIT, 1L); /* or a cancelled call waits for its name lookup */
#endif
    if (!request->receive) { /* A body that is announced as too large is not even read. */
        SET(CURLOPT_MAXFILESIZE_LARGE, (curl_off_t)request->max_answer_bytes);
    }
    if (request->may_go_on) {
        SET(CURLOPT_NOPROGRESS, 0L);
        SET(CURLOPT_XFERINFOFUNCTION, check_cancellation);
        SET(CURLOPT_XFERINFODATA, call);
    }
    return code;
}

CURLcode ica_call_begin_attempt(struct ica_call *call)
{
    clear_response(call);
    call->curl = curl_easy_init();
    CURLcode code = call->curl ? set_message(call) : CURLE_OUT_OF_MEMORY;
    code = code ? code : set_guards(call);
    code = code ? code : set_limits(call);
    SET(CURLOPT_HEADERFUNCTION, receive_header);
    SET(CURLOPT_HEADERDATA, &call->response.headers);
    SET(CURLOPT_WRITEFUNCTION, receive_body);
    SET(CURLOPT_WRITEDATA, call);
    SET(CURLOPT_PRIVATE, call);
    return code;
}
