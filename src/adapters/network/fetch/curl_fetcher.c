/* SPDX-License-Identifier: Apache-2.0 */
/* The fetcher port on libcurl.
 *
 * Fetches several images concurrently and delivers them in order: an early one waits in its
 * slot. */
#include "adapters/network/fetch/curl_fetcher.h"

#include <arpa/inet.h>
#include <curl/curl.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "adapters/network/fetch/host_list.h"
#include "base/buffer.h"
#include "base/deadline.h"
#include "base/network_address.h"
#include "support/curl/defaults.h"

/* ---- One transfer ---- */

/* Fetches one image, following redirects. Each URL's host is checked against the allow list before
 * the request, and its IP address at connection time, which defeats DNS rebinding. */

struct image_transfer {
    const struct ica_host_list *hosts;
    CURL *curl;     /* to be run by the caller; NULL: there is nothing to run */
    CURLU *address; /* the current URL */
    struct ica_buffer content;
    struct ica_error failure; /* ICA_OK unless the fetch has failed */
    unsigned n_redirects;
    bool was_refused; /* one of the host's IP addresses was not allowed */
};

#define MAX_REDIRECTS 5

/* ---- Address checks ---- */

/* A host without the brackets of IPv6. */
static void strip_brackets(char *host)
{
    size_t length = strlen(host);
    if (length > 2 && host[0] == '[') {
        memmove(host, host + 1, length - 2);
        host[length - 2] = 0;
    }
}

static void check_host(struct image_transfer *transfer, char *host, const char *port)
{
    strip_brackets(host);
    if (!ica_host_list_has(transfer->hosts, host, (uint16_t)strtoul(port, NULL, 10))) {
        ica_error_set(&transfer->failure, ICA_EINVALID,
                      "Fetching images from the host %.200s on port %s is not allowed.", host,
                      port);
    }
}

/* Check the URL as libcurl parsed it, so that the check and the request cannot disagree. */
static void check_address(struct image_transfer *transfer)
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

static void set_address(struct image_transfer *transfer, const char *url)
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
    struct image_transfer *transfer = context;
    (void)purpose;
    if (!ica_is_public_address(&address->addr) && !is_named(transfer->hosts, &address->addr)) {
        transfer->was_refused = true;
        return CURL_SOCKET_BAD;
    }
    return socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
}

/* ---- The request ---- */

/* Write callback; a short count aborts the transfer with CURLE_WRITE_ERROR. */
static size_t receive(char *bytes, size_t unit, size_t count, void *context)
{
    struct image_transfer *transfer = context;
    size_t size = unit * count;
    return ica_buffer_append(&transfer->content, bytes, size, &transfer->failure) ? 0 : size;
}

#define SET(option, value) code = code ? code : curl_easy_setopt(transfer->curl, option, value)

static CURLcode set_options(struct image_transfer *transfer, const char *agent)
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

static void image_transfer_end(struct image_transfer *transfer)
{
    curl_easy_cleanup(transfer->curl);
    curl_url_cleanup(transfer->address);
    ica_buffer_clear(&transfer->content);
    *transfer = (struct image_transfer){0};
}

/* Prepare a request for `url`; sets `failure` if it is not allowed. `hosts` and `agent` are
 * borrowed until the transfer ends. Fails with ICA_ENOMEM. */
static enum ica_status image_transfer_begin(struct image_transfer *transfer,
                                            const struct ica_host_list *hosts, const char *agent,
                                            const char *url, size_t max_bytes,
                                            struct ica_error *err)
{
    *transfer =
        (struct image_transfer){.hosts = hosts, .address = curl_url(), .curl = curl_easy_init()};
    ica_buffer_init(&transfer->content, max_bytes);
    if (!transfer->address || !transfer->curl || set_options(transfer, agent)) {
        image_transfer_end(transfer);
        return ica_error_nomem(err, "a transfer");
    }
    set_address(transfer, url);
    return ICA_OK;
}

/* ---- The answer ---- */

static const char *explain(const struct image_transfer *transfer, CURLcode outcome)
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
static bool send_on(struct image_transfer *transfer, const char *url)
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

/* Handle the outcome of running `curl`. True after a redirect: run it again. Otherwise `content` or
 * `failure` is set. */
static bool image_transfer_follow_redirect(struct image_transfer *transfer, CURLcode outcome)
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

/* ---- Concurrent transfers ---- */

#define N_SLOTS 6 /* as many connections to a host as browsers make */
#define WAIT_MS 250

struct curl_fetcher {
    struct ica_fetcher base;
    struct ica_curl_fetcher_config config;
    struct ica_host_list hosts;
};

struct slot {
    struct image_transfer transfer;
    double began_s; /* start time on the run's `clock_s` */
    bool is_running;
};

struct run {
    const struct curl_fetcher *fetcher;
    const struct ica_fetch *fetch;
    CURLM *multi;
    struct slot slots[N_SLOTS]; /* URL i uses slot i % N_SLOTS */
    size_t n_begun;
    size_t n_taken;
    size_t n_running;
    double clock_s; /* timeout clock; paused while the caller works or waits for memory */
};

/* ---- One slot ---- */

static enum ica_status start(struct run *run, struct slot *slot, struct ica_error *err)
{
    slot->is_running = !curl_multi_add_handle(run->multi, slot->transfer.curl);
    run->n_running += slot->is_running;
    return slot->is_running ? ICA_OK : ica_error_nomem(err, "a transfer");
}

static void stop(struct run *run, struct slot *slot)
{
    if (slot->is_running) {
        (void)curl_multi_remove_handle(run->multi, slot->transfer.curl);
        slot->is_running = false;
        run->n_running--;
    }
}

static enum ica_status begin(struct run *run, struct slot *slot, const char *url,
                             struct ica_error *err)
{
    const struct curl_fetcher *fetcher = run->fetcher;
    enum ica_status status = image_transfer_begin(
        &slot->transfer, &fetcher->hosts, fetcher->config.agent, url, run->fetch->max_bytes, err);
    slot->began_s = run->clock_s;
    return status || slot->transfer.failure.status ? status : start(run, slot, err);
}

static void stop_if_late(struct run *run, struct slot *slot)
{
    uint32_t timeout_s = run->fetcher->config.timeout_s;
    if (slot->is_running && run->clock_s - slot->began_s > timeout_s) {
        stop(run, slot);
        ica_error_set(&slot->transfer.failure, ICA_EINVALID, "The download timed out after %u s.",
                      timeout_s);
    }
}

/* ---- All slots ---- */

static enum ica_status begin_next(struct run *run, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (!status && run->n_begun < run->fetch->n_urls && run->n_begun - run->n_taken < N_SLOTS) {
        struct slot *slot = &run->slots[run->n_begun % N_SLOTS];
        status = begin(run, slot, run->fetch->urls[run->n_begun], err);
        run->n_begun++;
    }
    return status;
}

/* Handle the transfers that have finished. */
static enum ica_status read_outcomes(struct run *run, struct ica_error *err)
{
    int n;
    enum ica_status status = ICA_OK;
    for (CURLMsg *message; !status && (message = curl_multi_info_read(run->multi, &n));) {
        struct slot *slot = NULL; /* the transfer is its slot's first member */
        CURLcode outcome = message->data.result;
        (void)curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, (char **)&slot);
        stop(run, slot);
        if (image_transfer_follow_redirect(&slot->transfer, outcome)) {
            status = start(run, slot, err);
        }
    }
    return status;
}

/* Wait briefly for network activity, then advance the transfers. */
static enum ica_status work(struct run *run, struct ica_error *err)
{
    int n;
    double before_s = ica_now_s();
    if (run->n_running > 0) {
        (void)curl_multi_poll(run->multi, NULL, 0, WAIT_MS, NULL);
    }
    (void)curl_multi_perform(run->multi, &n);
    run->clock_s += ica_now_s() - before_s;
    for (size_t i = 0; i < N_SLOTS; i++) {
        stop_if_late(run, &run->slots[i]);
    }
    return read_outcomes(run, err);
}

/* Deliver finished images, up to the first unfinished one. */
static enum ica_status hand_out(struct run *run, struct ica_error *err)
{
    const struct ica_fetch *fetch = run->fetch;
    enum ica_status status = ICA_OK;
    while (!status && run->n_taken < run->n_begun) {
        struct slot *slot = &run->slots[run->n_taken % N_SLOTS];
        if (slot->is_running) {
            break;
        }
        status = fetch->take(fetch->context, fetch->urls[run->n_taken], &slot->transfer.content,
                             &slot->transfer.failure, err);
        image_transfer_end(&slot->transfer);
        run->n_taken++;
    }
    return status;
}

static bool may_go_on(const struct run *run)
{
    size_t bytes = 0;
    for (size_t i = 0; i < N_SLOTS; i++) {
        bytes += run->slots[i].transfer.content.capacity;
    }
    return run->fetch->may_go_on(run->fetch->context, bytes);
}

static enum ica_status fetch_all(struct run *run, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (!status && run->n_taken < run->fetch->n_urls) {
        if (!may_go_on(run)) {
            return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
        status = begin_next(run, err);
        if (!status) {
            status = work(run, err);
        }
        if (!status) {
            status = hand_out(run, err);
        }
    }
    return status;
}

/* ---- The port ---- */

static enum ica_status fetch(struct ica_fetcher *self, const struct ica_fetch *fetch,
                             struct ica_error *err)
{
    struct run run = {.fetcher = (struct curl_fetcher *)self, .fetch = fetch};
    run.multi = curl_multi_init();
    enum ica_status status = run.multi ? fetch_all(&run, err) : ica_error_nomem(err, "transfers");
    for (size_t i = 0; i < N_SLOTS; i++) {
        stop(&run, &run.slots[i]);
        image_transfer_end(&run.slots[i].transfer);
    }
    (void)curl_multi_cleanup(run.multi);
    return status;
}

static void destroy(struct ica_fetcher *self)
{
    curl_global_cleanup();
    free(self);
}

static const struct ica_fetcher_ops ops = {.fetch = fetch, .destroy = destroy};

enum ica_status ica_curl_fetcher_open(struct ica_fetcher **out,
                                      const struct ica_curl_fetcher_config *config,
                                      struct ica_error *err)
{
    *out = NULL;
    struct curl_fetcher *self = calloc(1, sizeof *self);
    if (!self || curl_global_init(CURL_GLOBAL_DEFAULT)) {
        free(self);
        return ica_error_nomem(err, "the fetcher");
    }
    self->base.ops = &ops;
    self->config = *config;
    enum ica_status status = ica_host_list_read(&self->hosts, config->hosts, err);
    if (status) {
        destroy(&self->base);
        return status;
    }
    *out = &self->base;
    return ICA_OK;
}
