/* SPDX-License-Identifier: Apache-2.0 */
/* The HTTP server: two listening sockets, each with a libmicrohttpd daemon whose one thread serves
 * all connections. What may wait is done by other threads; see exchange.h. */
#include "http/server/server.h"

#include <microhttpd.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "base/log.h"
#include "http/access/caller.h"
#include "http/access/keyring.h"
#include "http/access/origin_list.h"
#include "http/capacity/connections.h"
#include "http/capacity/thread_pool.h"
#include "http/events/event_feed.h"
#include "http/routes/handlers.h"
#include "http/server/certificate.h"
#include "http/server/handler.h"
#include "http/server/listener.h"
#include "http/server/service_setup.h"

#define AREA "http"
/* Headers, and pieces of a body. libmicrohttpd clears all of it after each request, so an idle
 * connection takes as much. */
#define CONNECTION_MEMORY_BYTES ((size_t)48 << 10)
#define REPLY_TIMEOUT_MS        2000 /* for the last replies to go out */
#define CLOSE_POLL_MS           20
#define ENCRYPTION              "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2"

/* One port. */
struct port {
    struct ica_http_endpoint endpoint;
    struct MHD_Daemon *daemon;
    int socket; /* ours once the daemon is quiesced; -1 = none */
    uint16_t number;
};

struct ica_http_server {
    struct ica_http_service service;
    struct port api;
    struct port web;
};

/* What libmicrohttpd has to say is of use to developers only. */
static void log_library(void *context, const char *format, va_list args)
    __attribute__((format(printf, 2, 0)));

static void log_library(void *context, const char *format, va_list args)
{
    (void)context;
    char text[256];
    (void)vsnprintf(text, sizeof text, format, args);
    ica_log(ICA_LOG_DEBUG, AREA, "%s", text);
}

static bool has_certificate(const struct ica_http_config *config)
{
    return config->certificate && *config->certificate;
}

static enum ica_status read_certificate(const struct ica_http_config *config, struct ica_error *err)
{
    bool is_one_file = !config->private_key || !*config->private_key;
    if (!is_one_file && !has_certificate(config)) {
        return ica_error_set(
            err, ICA_EINVALID,
            "--tls-key needs --tls-certificate: without it, nothing would be encrypted.");
    }
    return has_certificate(config)
               ? ica_http_certificate_read(config->certificate,
                                           is_one_file ? config->certificate : config->private_key,
                                           err)
               : ICA_OK;
}

/* Start to serve on `port`. */
static enum ica_status port_open(struct port *port, uint16_t number, const char *option,
                                 bool has_web_client, struct ica_http_service *service,
                                 struct ica_error *err)
{
    const struct ica_http_config *config = &service->config;
    struct ica_http_connections *connections = service->connections;
    port->endpoint = (struct ica_http_endpoint){service, has_web_client};
    enum ica_status status =
        ica_http_listener_open(config->listen, number, option, &port->socket, &port->number, err);
    if (status) {
        return status;
    }
    const bool is_encrypted = has_certificate(config);
    const unsigned flags = MHD_USE_EPOLL_INTERNAL_THREAD | MHD_ALLOW_SUSPEND_RESUME |
                           MHD_USE_ERROR_LOG | (is_encrypted ? MHD_USE_TLS : 0);
    port->daemon = MHD_start_daemon(
        flags, port->number, ica_http_on_accept, connections, ica_http_on_request, &port->endpoint,
        MHD_OPTION_EXTERNAL_LOGGER, log_library, NULL, MHD_OPTION_LISTEN_SOCKET, port->socket,
        MHD_OPTION_NOTIFY_COMPLETED, ica_http_on_completed, &port->endpoint,
        MHD_OPTION_NOTIFY_CONNECTION, ica_http_on_connection, connections,
        MHD_OPTION_CONNECTION_LIMIT, (unsigned)ica_http_connections_max(connections),
        MHD_OPTION_CONNECTION_TIMEOUT, config->idle_timeout_s, MHD_OPTION_CONNECTION_MEMORY_LIMIT,
        CONNECTION_MEMORY_BYTES, is_encrypted ? MHD_OPTION_HTTPS_CERT_CALLBACK : MHD_OPTION_END,
        ica_http_certificate_give, MHD_OPTION_HTTPS_PRIORITIES, ENCRYPTION, MHD_OPTION_END);
    return port->daemon ? ICA_OK
                        : ica_error_set(err, ICA_EIO, "The HTTP server cannot be started.");
}

/* Take no new connections: who comes is refused by the system. The socket may be closed only after
 * the daemon. */
static void port_quiesce(struct port *port)
{
    if (port->daemon && MHD_quiesce_daemon(port->daemon) != MHD_INVALID_SOCKET) {
        (void)shutdown(port->socket, SHUT_RDWR);
    }
}

static void port_close(struct port *port)
{
    if (port->daemon) {
        MHD_stop_daemon(port->daemon);
    }
    if (port->socket >= 0) {
        (void)close(port->socket);
    }
}

enum ica_status ica_http_server_open(struct ica_http_server **out,
                                     const struct ica_http_config *config,
                                     const struct ica_engine *engine, const struct ica_report *json,
                                     struct ica_error *err)
{
    *out = NULL;
    struct ica_http_server *server = calloc(1, sizeof *server);
    if (!server) {
        return ica_error_nomem(err, "the HTTP server");
    }
    server->api.socket = -1;
    server->web.socket = -1;
    enum ica_status status = ica_http_service_open(&server->service, config, engine, json, err);
    if (!status) {
        status = read_certificate(&server->service.config, err);
    }
    if (!status) {
        status = port_open(&server->api, config->port, "--port", false, &server->service, err);
    }
    if (!status) {
        status =
            port_open(&server->web, config->web_port, "--web-port", true, &server->service, err);
    }
    if (status) {
        ica_http_server_close(server);
        return status;
    }
    ica_http_caller_warn(&server->service);
    ica_http_origins_warn(server->service.config.origins);
    *out = server;
    return ICA_OK;
}

uint16_t ica_http_server_port(const struct ica_http_server *server)
{
    return server->api.number;
}

uint16_t ica_http_server_web_port(const struct ica_http_server *server)
{
    return server->web.number;
}

enum ica_status ica_http_server_switch(struct ica_http_server *server,
                                       const struct ica_http_backend *backend,
                                       const struct ica_engine *engine, unsigned *number,
                                       struct ica_error *err)
{
    return ica_http_service_switch(&server->service, backend, engine, number, err);
}

bool ica_http_server_is_using(struct ica_http_server *server, unsigned number)
{
    return ica_http_service_is_using(server->service.shared, number);
}

enum ica_status ica_http_server_limit(struct ica_http_server *server,
                                      const struct ica_http_config *config, struct ica_error *err)
{
    return ica_http_service_limit(&server->service, config, err);
}

enum ica_status ica_http_server_refresh_keys(struct ica_http_server *server, struct ica_error *err)
{
    struct ica_http_service *service = ica_http_service_acquire(server->service.shared);
    bool had_keys = !ica_http_keyring_is_empty(service->keyring);
    enum ica_status status = ica_http_keyring_refresh(service->keyring, err);
    if (had_keys && ica_http_keyring_is_empty(service->keyring)) {
        ica_http_caller_warn(service);
    }
    ica_http_review_streams(service);
    ica_http_service_release(service);
    return status;
}

enum ica_status ica_http_server_refresh_certificate(struct ica_http_server *server,
                                                    struct ica_error *err)
{
    return read_certificate(&server->service.config, err);
}

void ica_http_server_announce_end(struct ica_http_server *server)
{
    atomic_store(&server->service.shared->is_leaving, true);
}

void ica_http_server_drain(struct ica_http_server *server)
{
    ica_http_server_announce_end(server);
    atomic_store(&server->service.shared->draining, true);
    port_quiesce(&server->api);
    port_quiesce(&server->web);
    if (server->service.feed) {
        ica_http_feed_end(server->service.feed);
    }
    if (server->service.connections) {
        ica_http_connections_drain(server->service.connections);
    }
}

bool ica_http_server_is_done(const struct ica_http_server *server)
{
    return atomic_load(&server->service.shared->n_active) == 0;
}

void ica_http_server_close(struct ica_http_server *server)
{
    if (!server || !server->service.shared) { /* nothing was opened */
        free(server);
        return;
    }
    const struct timespec pause = {.tv_nsec = CLOSE_POLL_MS * 1000000L};
    ica_http_server_drain(server);
    atomic_store(&server->service.shared->closing, true);
    for (size_t i = 0; i < ICA_N_POOLS; i++) {
        ica_http_thread_pool_stop(server->service.pools[i]);
    }
    for (int ms = 0; !ica_http_server_is_done(server) && ms < REPLY_TIMEOUT_MS;
         ms += CLOSE_POLL_MS) {
        (void)nanosleep(&pause, NULL);
    }
    port_close(&server->api);
    port_close(&server->web);
    if (has_certificate(&server->service.config)) {
        ica_http_certificate_forget();
    }
    ica_http_service_close(&server->service);
    free(server);
}
