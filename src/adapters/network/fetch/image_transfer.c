/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/network/fetch/image_transfer.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/public_address.h"
#include "support/curl/defaults.h"

#define MAX_REDIRECTS 5

/* ---- Address checks -------------------------------------------------------------------------- */

/* A host without the brackets of IPv6. */
static void strip_brackets(char *host)
{
    size_t length = strlen(host);
    if (length > 2 && host[0] == '[') {
        memmove(host, host + 1, length - 2);
        host[length - 2] = 0;
    }
}

static void check_host(struct ica_image_transfer *transfer, char *host, const char *port)
{
    strip_brackets(host);
    if (!ica_host_list_has(transfer->hosts, host, (uint16_t)strtoul(port, NULL, 10))) {
        ica_error_set(&transfer->failure, ICA_EINVALID,
                      "Fetching images from the host %.200s on port %s is not allowed.", host,
                      port);
    }
}

/* Check the URL as libcurl parsed it, so that the check and the request cannot disagree. */
static void check_address(struct ica_image_transfer *transfer)
{
    char *scheme = NULL;
    char *host = NULL;
    char *port = NULL;
    char *user = NULL;
    CURLU *address = transfer->address;
    bool is_whole = !curl_url_get(address, CURLUPART_SCHEME, &scheme, 0) &&
                    !curl_url_get(address, CURLUPART_HOST, &host, 0) &&
                    !curl_url_get(address, CURLUPART_PORT, &port, CURLU_DEFAULT_PORT);
    bool has_user = !curl_url_get(address, CURLUPART_USER, &user, 0);
    if (is_whole && !has_user && (strcmp(scheme, "http") == 0 || strcmp(scheme, "https") == 0)) {
        check_host(transfer, host, port);
    } else {
        ica_error_set(&transfer->failure, ICA_EINVALID,
                      "An image URL must start with http:// or https:// and have no user name.");
    }
    curl_free(scheme);
    curl_free(host);
    curl_free(port);
    curl_free(user);
}

static void set_address(struct ica_image_transfer *transfer, const char *url)
{
    transfer->was_refused = false;
    if (curl_url_set(transfer->address, CURLUPART_URL, url, 0)) {
        ica_error_set(&transfer->failure, ICA_EINVALID, "Invalid URL.");
        return;
    }
    check_address(transfer);
}

/* Whether the allow list names this IP address explicitly. */
static bool is_named(const struct ica_host_list *hosts, const struct sockaddr *address)
{
    char host[INET6_ADDRSTRLEN] = "";
    uint16_t port = 0;
    if (address->sa_family == AF_INET) {
        struct sockaddr_in ipv4;
        memcpy(&ipv4, address, sizeof ipv4);
        port = ntohs(ipv4.sin_port);
        (void)inet_ntop(AF_INET, &ipv4.sin_addr, host, sizeof host);
    } else if (address->sa_family == AF_INET6) {
        struct sockaddr_in6 ipv6;
        memcpy(&ipv6, address, sizeof ipv6);
        port = ntohs(ipv6.sin6_port);
        (void)inet_ntop(AF_INET6, &ipv6.sin6_addr, host, sizeof host);
    }
    return ica_host_list_names(hosts, host, port);
}

/* libcurl connects to this address, and to no other, with the socket that it gets here. */
static curl_socket_t open_socket(void *context, curlsocktype purpose, struct curl_sockaddr *address)
{
    struct ica_image_transfer *transfer = context;
    (void)purpose;
    if (!ica_is_public_address(&address->addr) && !is_named(transfer->hosts, &address->addr)) {
        transfer->was_refused = true;
        return CURL_SOCKET_BAD;
    }
    return socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
}

/* ---- The request ----------------------------------------------------------------------------- */

/* Write callback; a short count aborts the transfer with CURLE_WRITE_ERROR. */
static size_t receive(char *bytes, size_t unit, size_t count, void *context)
{
    struct ica_image_transfer *transfer = context;
    size_t size = unit * count;
    return ica_buffer_append(&transfer->content, bytes, size, &transfer->failure) ? 0 : size;
}

#define SET(option, value) code = code ? code : curl_easy_setopt(transfer->curl, option, value)

static CURLcode set_options(struct ica_image_transfer *transfer, const char *agent)
{
    /* No proxy: it would bypass the address checks. */
    CURLcode code = ica_curl_set_defaults(transfer->curl, true);
    SET(CURLOPT_FOLLOWLOCATION, 0L);
    SET(CURLOPT_OPENSOCKETFUNCTION, open_socket);
    SET(CURLOPT_OPENSOCKETDATA, transfer);
    SET(CURLOPT_MAXFILESIZE_LARGE, (curl_off_t)transfer->content.max_bytes);
    SET(CURLOPT_USERAGENT, agent);
    SET(CURLOPT_CURLU, transfer->address);
    SET(CURLOPT_WRITEFUNCTION, receive);
    SET(CURLOPT_WRITEDATA, transfer);
    SET(CURLOPT_PRIVATE, transfer);
    return code;
}

enum ica_status ica_image_transfer_begin(struct ica_image_transfer *transfer,
                                         const struct ica_host_list *hosts, const char *agent,
                                         const char *url, size_t max_bytes, struct ica_error *err)
{
    *transfer = (struct ica_image_transfer){
        .hosts = hosts, .address = curl_url(), .curl = curl_easy_init()};
    ica_buffer_init(&transfer->content, max_bytes);
    if (!transfer->address || !transfer->curl || set_options(transfer, agent)) {
        ica_image_transfer_end(transfer);
        return ica_error_nomem(err, "a transfer");
    }
    set_address(transfer, url);
    return ICA_OK;
}

void ica_image_transfer_end(struct ica_image_transfer *transfer)
{
    curl_easy_cleanup(transfer->curl);
    curl_url_cleanup(transfer->address);
    ica_buffer_clear(&transfer->content);
    *transfer = (struct ica_image_transfer){0};
}

/* ---- The answer ------------------------------------------------------------------------------ */

static const char *explain(const struct ica_image_transfer *transfer, CURLcode outcome)
{
    if (transfer->was_refused) {
        return "The host does not resolve to a public address.";
    }
    switch (outcome) {
    case CURLE_COULDNT_RESOLVE_HOST:
        return "Cannot resolve the host name.";
    case CURLE_COULDNT_CONNECT:
        return "Cannot connect to the host.";
    case CURLE_PEER_FAILED_VERIFICATION:
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_SSL_CACERT_BADFILE:
        return "TLS verification failed.";
    default:
        return "The connection was interrupted.";
    }
}

/* Follow a redirect. */
static bool send_on(struct ica_image_transfer *transfer, const char *url)
{
    ica_buffer_clear(&transfer->content);
    if (++transfer->n_redirects > MAX_REDIRECTS) {
        ica_error_set(&transfer->failure, ICA_EINVALID, "Too many redirects: the limit is %d.",
                      MAX_REDIRECTS);
        return false;
    }
    set_address(transfer, url);
    return !transfer->failure.status;
}

bool ica_image_transfer_is_sent_on(struct ica_image_transfer *transfer, CURLcode outcome)
{
    long status = 0;
    char *next = NULL;
    (void)curl_easy_getinfo(transfer->curl, CURLINFO_RESPONSE_CODE, &status);
    (void)curl_easy_getinfo(transfer->curl, CURLINFO_REDIRECT_URL, &next);
    if (transfer->failure.status) {
        return false;
    }
    if (outcome == CURLE_FILESIZE_EXCEEDED) {
        ica_error_set(&transfer->failure, ICA_ETOOLARGE, "The download is larger than %zu bytes.",
                      transfer->content.max_bytes);
    } else if (outcome) {
        ica_error_set(&transfer->failure, ICA_EINVALID, "%s", explain(transfer, outcome));
    } else if (next) {
        return send_on(transfer, next);
    } else if (status != 200) {
        ica_error_set(&transfer->failure, ICA_EINVALID, "The host returned status %ld.", status);
    }
    return false;
}
