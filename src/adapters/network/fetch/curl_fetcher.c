/* SPDX-License-Identifier: Apache-2.0 */
/* Fetches images concurrently, and delivers them in order: one that finishes early
 * waits in its slot. */
#include "adapters/network/fetch/curl_fetcher.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/network/fetch/host_list.h"
#include "base/buffer.h"
#include "base/deadline.h"
#include "base/network_address.h"
#include "support/curl/client.h"

#define MAX_REDIRECTS 5
#define N_SLOTS       6 /* as many connections to a host as browsers make */
#define WAIT_MS       250

struct curl_fetcher {
    struct ica_fetcher base;
    struct ica_curl_fetcher_config config;
    struct ica_host_list hosts;
};

/* Fetches one image, following redirects. Each URL's host is checked against the allow list before
 * the request, and its IP address at connection time, which defeats DNS rebinding. */
struct slot {
    const struct ica_host_list *hosts;
    struct ica_url url; /* the current one */
    struct ica_call call;
    struct ica_error failure; /* ICA_OK unless the fetch has failed */
    unsigned n_redirects;
    double began_s; /* start time on the run's `clock_s` */
    bool is_running;
};

struct run {
    const struct curl_fetcher *fetcher;
    const struct ica_fetch *fetch;
    struct ica_client client;
    struct slot slots[N_SLOTS]; /* URL i uses slot i % N_SLOTS */
    size_t n_begun;
    size_t n_delivered;
    double clock_s; /* timeout clock; paused while the caller works or waits for memory */
};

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

static enum ica_status read_allowed_url(struct slot *slot, const char *text, struct ica_error *err)
{
    struct ica_url *url = &slot->url;
    if (!ica_url_read(url, text)) {
        return ica_error_set(err, ICA_EINVALID, "Invalid URL.");
    }
    if (!url->is_web || ica_url_has(url, CURLUPART_USER)) {
        return ica_error_set(
            err, ICA_EINVALID,
            "An image URL must start with http:// or https:// and have no user name.");
    }
    strip_brackets(url->host);
    if (!ica_host_list_has(slot->hosts, url->host, (uint16_t)strtoul(url->port, NULL, 10))) {
        return ica_error_set(err, ICA_EINVALID,
                             "Fetching images from the host %.200s on port %s is not allowed.",
                             url->host, url->port);
    }
    return ICA_OK;
}

/* Whether the allow list names this IP address explicitly. */
static bool is_listed_address(const struct ica_host_list *hosts, const struct sockaddr *address)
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

static bool allows_address(void *context, const struct sockaddr *address)
{
    const struct slot *slot = context;
    return ica_is_public_address(address) || is_listed_address(slot->hosts, address);
}

/* ---- One slot ---- */

/* Ask for `url` if it is allowed, and else fail. */
static void request(struct run *run, struct slot *slot, const char *url)
{
    slot->is_running = read_allowed_url(slot, url, &slot->failure) == ICA_OK;
    if (slot->is_running) {
        ica_client_start(&run->client, &slot->call);
    }
}

static void begin(struct run *run, struct slot *slot, const char *url)
{
    *slot = (struct slot){.hosts = &run->fetcher->hosts, .began_s = run->clock_s};
    slot->call.request = (struct ica_call_request){
        .checked_url = &slot->url,
        .agent = run->fetcher->config.agent,
        .max_answer_bytes = run->fetch->max_bytes,
        .is_direct = true, /* A proxy would bypass the address checks. */
        .context = slot,
        .allows_address = allows_address,
    };
    request(run, slot, url);
}

static void end(struct run *run, struct slot *slot)
{
    ica_client_cancel(&run->client, &slot->call);
    ica_call_clear(&slot->call);
    ica_url_clear(&slot->url);
}

static const char *error_message(const struct ica_call_response *response)
{
    if (response->was_forbidden) {
        return "The host does not resolve to a public address.";
    }
    switch (response->code) {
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

static void take_response(struct run *run, struct slot *slot)
{
    const struct ica_call_response *response = &slot->call.response;
    struct ica_error *failure = &slot->failure;
    slot->is_running = false;
    if (response->code == CURLE_OUT_OF_MEMORY) {
        ica_error_nomem(failure, "a download");
    } else if (response->code == CURLE_FILESIZE_EXCEEDED) {
        ica_error_set(failure, ICA_ETOOLARGE, "The download is larger than %zu bytes.",
                      run->fetch->max_bytes);
    } else if (response->code) {
        ica_error_set(failure, ICA_EINVALID, "%s", error_message(response));
    } else if (response->redirect && ++slot->n_redirects > MAX_REDIRECTS) {
        ica_error_set(failure, ICA_EINVALID, "Too many redirects: the limit is %d.", MAX_REDIRECTS);
    } else if (response->redirect) {
        request(run, slot, response->redirect);
    } else if (response->status != 200) {
        ica_error_set(failure, ICA_EINVALID, "The host returned status %ld.", response->status);
    }
}

static void advance(struct run *run, struct slot *slot)
{
    uint32_t timeout_s = run->fetcher->config.timeout_s;
    if (slot->is_running && slot->call.state == ICA_CALL_IDLE) {
        take_response(run, slot);
    }
    if (slot->is_running && run->clock_s - slot->began_s > timeout_s) {
        ica_client_cancel(&run->client, &slot->call);
        slot->is_running = false;
        ica_error_set(&slot->failure, ICA_EINVALID, "The download timed out after %u s.",
                      timeout_s);
    }
}

/* ---- All slots ---- */

static void begin_next(struct run *run)
{
    while (run->n_begun < run->fetch->n_urls && run->n_begun - run->n_delivered < N_SLOTS) {
        begin(run, &run->slots[run->n_begun % N_SLOTS], run->fetch->urls[run->n_begun]);
        run->n_begun++;
    }
}

/* Wait briefly for network activity, unless an image can be delivered. */
static void poll_transfers(struct run *run)
{
    double before_s = ica_now_s();
    bool must_wait = run->slots[run->n_delivered % N_SLOTS].is_running;
    ica_client_work(&run->client, must_wait ? WAIT_MS : 0);
    run->clock_s += ica_now_s() - before_s;
    for (size_t i = 0; i < N_SLOTS; i++) {
        advance(run, &run->slots[i]);
    }
}

/* Deliver finished images, up to the first unfinished one. */
static enum ica_status deliver_finished(struct run *run, struct ica_error *err)
{
    const struct ica_fetch *fetch = run->fetch;
    enum ica_status status = ICA_OK;
    while (!status && run->n_delivered < run->n_begun) {
        struct slot *slot = &run->slots[run->n_delivered % N_SLOTS];
        if (slot->is_running) {
            break;
        }
        status = fetch->take(fetch->context, fetch->urls[run->n_delivered],
                             &slot->call.response.answer, &slot->failure, err);
        end(run, slot);
        run->n_delivered++;
    }
    return status;
}

static bool should_continue(const struct run *run)
{
    size_t bytes = 0;
    for (size_t i = 0; i < N_SLOTS; i++) {
        bytes += run->slots[i].call.response.answer.capacity;
    }
    return run->fetch->may_go_on(run->fetch->context, bytes);
}

static enum ica_status fetch_all(struct run *run, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (!status && run->n_delivered < run->fetch->n_urls) {
        if (!should_continue(run)) {
            return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
        begin_next(run);
        poll_transfers(run);
        status = deliver_finished(run, err);
    }
    return status;
}

/* ---- The port ---- */

static enum ica_status fetch(struct ica_fetcher *self, const struct ica_fetch *fetch,
                             struct ica_error *err)
{
    struct run run = {.fetcher = (struct curl_fetcher *)self, .fetch = fetch};
    enum ica_status status = fetch_all(&run, err);
    for (size_t i = 0; i < N_SLOTS; i++) {
        end(&run, &run.slots[i]);
    }
    ica_client_clear(&run.client);
    return status;
}

static void destroy(struct ica_fetcher *self)
{
    free(self);
}

static const struct ica_fetcher_ops ops = {.fetch = fetch, .destroy = destroy};

enum ica_status ica_curl_fetcher_open(struct ica_fetcher **out,
                                      const struct ica_curl_fetcher_config *config,
                                      struct ica_error *err)
{
    *out = NULL;
    struct curl_fetcher *self = calloc(1, sizeof *self);
    if (!self) {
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
