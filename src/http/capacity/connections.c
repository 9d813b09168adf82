/* SPDX-License-Identifier: Apache-2.0 */
/* Tracks connections and evicts idle ones by shutting down their sockets. libmicrohttpd then closes
 * the connection, and notifies us before it closes the descriptor. */
#include "http/capacity/connections.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/resource.h>

#include "base/deadline.h"
#include "base/log.h"

#define MAX_CONNECTIONS 4096
/* 1/OTHERS_SHARE of the file descriptors, and at least MIN_OTHERS, are left for other uses:
 * libraries, the index, collections, and a temporary file for each large upload. */
#define OTHERS_SHARE 4
#define MIN_OTHERS   96 /* an idle server with a store has 43 open, and each query two more */
/* 1/RESERVE_SHARE of the connection slots are reserved for health checks. */
#define RESERVE_SHARE 8
#define MAX_RESERVE   16
#define GRACE_S       1 /* grace period for a new connection's first request */

struct client {
    TAILQ_ENTRY(client) link;
    int socket;
    enum { IDLE, BUSY, CLOSING } state; /* only IDLE clients are in the list */
    bool is_new;                        /* there was no request yet */
    double since;                       /* when it became idle */
};

struct ica_http_connections {
    struct ica_http_upkeep *upkeep;
    struct ica_http_reminder reminder;
    pthread_mutex_t mutex; /* guards the members below */
    size_t max;
    size_t max_busy;
    size_t n;                  /* open connections, excluding CLOSING */
    size_t n_busy;             /* connections with a request in progress */
    TAILQ_HEAD(, client) idle; /* from the longest idle to the most recent */
    bool is_draining;
    atomic_long last_warning; /* rate-limits the warning that slots are scarce */
};

/* ---- The idle list --------------------------------------------------------------------------- */

static void append(struct ica_http_connections *connections, struct client *client)
{
    client->state = IDLE;
    client->since = ica_now_s();
    TAILQ_INSERT_TAIL(&connections->idle, client, link);
}

/* Peek at the socket: 1 if there is unread data, 0 at end of stream, otherwise -1. */
static int peek(const struct client *client)
{
    char byte;
    return (int)recv(client->socket, &byte, 1, MSG_PEEK | MSG_DONTWAIT);
}

/* Close an idle connection. To the client it looks like an idle timeout. */
static void close_idle(struct ica_http_connections *connections, struct client *client)
{
    TAILQ_REMOVE(&connections->idle, client, link);
    client->state = CLOSING;
    connections->n--;
    (void)shutdown(client->socket, SHUT_RDWR);
}

static void warn_of_few_slots(struct ica_http_connections *connections)
{
    if (ica_log_is_due(&connections->last_warning)) {
        ica_log(ICA_LOG_WARNING, "http",
                "all %zu connection slots are in use, %zu by requests: closing idle connections%s",
                connections->max_busy, connections->n_busy,
                connections->max < MAX_CONNECTIONS
                    ? "; raise the open-file limit (ulimit -n) to allow more"
                    : "");
    }
}

/* Evict idle connections if slots are scarce. */
static void evict_idle(struct ica_http_connections *connections)
{
    if (connections->n > connections->max_busy) {
        warn_of_few_slots(connections);
    }
    struct client *client = TAILQ_FIRST(&connections->idle);
    while (client && connections->n > connections->max_busy) {
        struct client *next = TAILQ_NEXT(client, link);
        bool is_fresh = client->is_new && ica_now_s() - client->since <= GRACE_S;
        if (!is_fresh && peek(client) <= 0) {
            close_idle(connections, client);
        }
        client = next;
    }
}

/* After a short read libmicrohttpd waits for the next epoll edge, so it misses an end of stream
 * that arrived with the last bytes. Shutting down our read side produces that edge, and a complete
 * request is still answered. */
static void wake_half_closed(const struct ica_http_connections *connections)
{
    for (const struct client *client = TAILQ_FIRST(&connections->idle); client;
         client = TAILQ_NEXT(client, link)) {
        if (peek(client) == 0) {
            (void)shutdown(client->socket, SHUT_RD);
        }
    }
}

/* Called once a second by the housekeeping ("upkeep") thread. */
static void on_tick(void *context)
{
    struct ica_http_connections *connections = context;
    (void)pthread_mutex_lock(&connections->mutex);
    wake_half_closed(connections);
    evict_idle(connections); /* some grace periods may have ended */
    (void)pthread_mutex_unlock(&connections->mutex);
}

/* ---- Connections ----------------------------------------------------------------------------- */

enum MHD_Result ica_http_on_accept(void *context, const struct sockaddr *address, socklen_t size)
{
    struct ica_http_connections *connections = context;
    (void)address;
    (void)size;
    (void)pthread_mutex_lock(&connections->mutex);
    bool has_room = connections->n < connections->max;
    (void)pthread_mutex_unlock(&connections->mutex);
    return has_room ? MHD_YES : MHD_NO;
}

static void start(struct ica_http_connections *connections, struct MHD_Connection *connection,
                  void **socket_context)
{
    struct client *client = *socket_context = calloc(1, sizeof *client);
    if (client) {
        client->socket =
            MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd;
        client->is_new = true;
        append(connections, client);
        connections->n++;
        evict_idle(connections);
    }
}

void ica_http_on_connection(void *context, struct MHD_Connection *connection, void **socket_context,
                            enum MHD_ConnectionNotificationCode code)
{
    struct ica_http_connections *connections = context;
    struct client *client = *socket_context;
    (void)pthread_mutex_lock(&connections->mutex);
    if (code == MHD_CONNECTION_NOTIFY_STARTED) {
        start(connections, connection, socket_context);
    } else if (client) {
        if (client->state == IDLE) {
            TAILQ_REMOVE(&connections->idle, client, link);
            connections->n--;
        }
        free(client);
        *socket_context = NULL;
    }
    (void)pthread_mutex_unlock(&connections->mutex);
}

/* NULL if allocation failed when the connection was accepted. */
static struct client *client_of(struct MHD_Connection *connection)
{
    return MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT)->socket_context;
}

bool ica_http_connections_begin(struct ica_http_connections *connections,
                                struct MHD_Connection *connection)
{
    struct client *client = client_of(connection);
    (void)pthread_mutex_lock(&connections->mutex);
    if (client && client->state == IDLE) {
        TAILQ_REMOVE(&connections->idle, client, link);
        client->state = BUSY;
        client->is_new = false;
        connections->n_busy++;
    }
    bool has_room = connections->n_busy <= connections->max_busy;
    (void)pthread_mutex_unlock(&connections->mutex);
    return has_room;
}

void ica_http_connections_end(struct ica_http_connections *connections,
                              struct MHD_Connection *connection)
{
    struct client *client = client_of(connection);
    (void)pthread_mutex_lock(&connections->mutex);
    if (client && client->state == BUSY) {
        connections->n_busy--;
        append(connections, client);
        /* libmicrohttpd may have missed a half-close during the request. */
        if (connections->is_draining || peek(client) == 0) {
            close_idle(connections, client);
        }
    }
    (void)pthread_mutex_unlock(&connections->mutex);
}

void ica_http_connections_drain(struct ica_http_connections *connections)
{
    (void)pthread_mutex_lock(&connections->mutex);
    connections->is_draining = true;
    while (!TAILQ_EMPTY(&connections->idle)) {
        close_idle(connections, TAILQ_FIRST(&connections->idle));
    }
    (void)pthread_mutex_unlock(&connections->mutex);
}

/* ---- Opening and closing --------------------------------------------------------------------- */

/* Raise the open-file limit as far as is useful, and return it. */
static size_t max_files(void)
{
    const rlim_t wanted = MAX_CONNECTIONS + MAX_CONNECTIONS / (OTHERS_SHARE - 1);
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit)) {
        return 1024; /* the usual default */
    }
    if (limit.rlim_cur < wanted) {
        struct rlimit more = limit;
        more.rlim_cur = limit.rlim_max < wanted ? limit.rlim_max : wanted;
        if (setrlimit(RLIMIT_NOFILE, &more) == 0) {
            limit = more;
        }
    }
    return limit.rlim_cur < wanted ? (size_t)limit.rlim_cur : (size_t)wanted;
}

enum ica_status ica_http_connections_open(struct ica_http_connections **out,
                                          struct ica_http_upkeep *upkeep, struct ica_error *err)
{
    struct ica_http_connections *connections = *out = calloc(1, sizeof *connections);
    if (!connections) {
        return ica_error_nomem(err, "the connections");
    }
    size_t files = max_files();
    size_t others = files / OTHERS_SHARE > MIN_OTHERS ? files / OTHERS_SHARE : MIN_OTHERS;
    connections->max = files > others + 1 ? files - others : 2;
    size_t reserve = connections->max / RESERVE_SHARE;
    reserve = reserve < 1 ? 1 : reserve > MAX_RESERVE ? MAX_RESERVE : reserve;
    connections->max_busy = connections->max - reserve;
    (void)pthread_mutex_init(&connections->mutex, NULL);
    TAILQ_INIT(&connections->idle);
    connections->upkeep = upkeep;
    connections->reminder = (struct ica_http_reminder){.call = on_tick, .context = connections};
    ica_http_upkeep_start(upkeep, &connections->reminder);
    return ICA_OK;
}

size_t ica_http_connections_max(const struct ica_http_connections *connections)
{
    return connections->max;
}

void ica_http_connections_close(struct ica_http_connections *connections)
{
    if (connections) {
        ica_http_upkeep_stop(connections->upkeep, &connections->reminder);
        (void)pthread_mutex_destroy(&connections->mutex);
        free(connections);
    }
}
