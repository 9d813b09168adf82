/* SPDX-License-Identifier: Apache-2.0 */
/* The exchange: the channel between a port's I/O thread and a request's worker thread. Lock order:
 * ours, then libmicrohttpd's, which runs no callbacks while it holds its own. */
#include "http/server/exchange.h"

#include <poll.h>
#include <sys/socket.h>

#include "base/deadline.h"
#include "base/log.h"

#define POLL_MS 1000 /* polling interval while a client is silent */
/* Body bytes queued for the worker before the connection is suspended. Data that libmicrohttpd has
 * already read still arrives. */
#define HIGH_WATER_BYTES ((size_t)128 << 10)
#define MAX_BYTES        ((size_t)1 << 20)

void ica_http_exchange_init(struct ica_http_exchange *exchange, struct MHD_Connection *connection,
                            double patience_s, const atomic_bool *is_over)
{
    *exchange = (struct ica_http_exchange){
        .connection = connection,
        .socket =
            MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd,
        .patience_s = patience_s,
        .is_over = is_over,
        .began_s = ica_now_s(),
    };
    (void)pthread_mutex_init(&exchange->mutex, NULL);
    (void)ica_condition_init(&exchange->changed);
    ica_buffer_init(&exchange->arrived, MAX_BYTES);
    ica_buffer_init(&exchange->piece, MAX_BYTES);
}

void ica_http_exchange_clear(struct ica_http_exchange *exchange)
{
    if (exchange->response) {
        MHD_destroy_response(exchange->response);
    }
    ica_buffer_clear(&exchange->arrived);
    ica_buffer_clear(&exchange->piece);
    (void)pthread_cond_destroy(&exchange->changed);
    (void)pthread_mutex_destroy(&exchange->mutex);
}

/* suspend() and resume() need the mutex held. */
static void suspend(struct ica_http_exchange *exchange)
{
    if (!exchange->is_suspended) {
        exchange->is_suspended = true;
        MHD_suspend_connection(exchange->connection);
    }
}

static void resume(struct ica_http_exchange *exchange)
{
    if (exchange->is_suspended) {
        exchange->is_suspended = false;
        MHD_resume_connection(exchange->connection);
    }
}

/* ---- Called by the I/O thread ---------------------------------------------------------------- */

bool ica_http_exchange_add(struct ica_http_exchange *exchange, const char *bytes, size_t size)
{
    (void)pthread_mutex_lock(&exchange->mutex);
    exchange->n_received += size;
    bool is_wanted = !exchange->has_reply;
    bool good = !is_wanted || ica_buffer_append(&exchange->arrived, bytes, size, NULL) == ICA_OK;
    (void)pthread_cond_signal(&exchange->changed);
    if (exchange->arrived.size >= HIGH_WATER_BYTES) {
        suspend(exchange);
    }
    (void)pthread_mutex_unlock(&exchange->mutex);
    return good;
}

/* Suspends only from the second call on. On resuming, libmicrohttpd continues with the step it was
 * about to take. Right after a request's last byte that step is a read, so a client that has
 * half-closed would be taken for gone. After one call without a reply, it only calls again, at
 * once. */
bool ica_http_exchange_has_reply(struct ica_http_exchange *exchange)
{
    (void)pthread_mutex_lock(&exchange->mutex);
    bool was_asked = exchange->is_whole;
    exchange->is_whole = true;
    (void)pthread_cond_signal(&exchange->changed);
    bool has_reply = exchange->has_reply;
    if (!has_reply && was_asked) {
        suspend(exchange);
    }
    (void)pthread_mutex_unlock(&exchange->mutex);
    return has_reply;
}

bool ica_http_exchange_pause(struct ica_http_exchange *exchange)
{
    (void)pthread_mutex_lock(&exchange->mutex);
    bool waits = !exchange->is_woken;
    exchange->is_woken = false;
    if (waits) {
        suspend(exchange);
    }
    (void)pthread_mutex_unlock(&exchange->mutex);
    return waits;
}

unsigned ica_http_exchange_leave(struct ica_http_exchange *exchange)
{
    (void)pthread_mutex_lock(&exchange->mutex);
    exchange->is_gone = true;
    unsigned status = exchange->status;
    (void)pthread_cond_signal(&exchange->changed);
    (void)pthread_mutex_unlock(&exchange->mutex);
    return status;
}

/* ---- Called by the worker thread ------------------------------------------------------------- */

/* Whether the other side closed its connection. */
static bool hung_up(const struct ica_http_exchange *exchange)
{
    struct pollfd poller = {.fd = exchange->socket, .events = POLLRDHUP};
    return exchange->is_gone ||
           (poll(&poller, 1, 0) > 0 && (poller.revents & (POLLRDHUP | POLLHUP | POLLERR)));
}

static bool is_waiting(const struct ica_http_exchange *exchange)
{
    return exchange->arrived.size == 0 && !exchange->is_whole && !exchange->is_gone;
}

/* The total waiting time allowed for the bytes received so far. */
static double allowed_s(const struct ica_http_exchange *exchange)
{
    double n = (double)exchange->n_received;
    return exchange->is_crowded && atomic_load(exchange->is_crowded)
               ? ICA_CROWDED_PATIENCE_S + n / ICA_CROWDED_UPLOAD_SPEED
               : exchange->patience_s + n / ICA_MIN_UPLOAD_SPEED;
}

/* Wait for a chunk or the end of the body. libmicrohttpd itself closes a connection that is silent
 * for long or whose socket was shut down. */
static void wait_for_client(struct ica_http_exchange *exchange)
{
    static const char too_slow[] = "the upload is too slow";
    const char *reason = NULL;
    /* Backdate the start by all earlier waits. If nothing has arrived, count from the request's
     * start. */
    double since_s = exchange->n_received ? ica_now_s() - exchange->waited_s : exchange->began_s;
    while (is_waiting(exchange) && !reason) {
        const struct timespec deadline = ica_deadline_after(POLL_MS);
        int late = pthread_cond_timedwait(&exchange->changed, &exchange->mutex, &deadline);
        reason = !late || !is_waiting(exchange)                ? NULL
                 : hung_up(exchange)                           ? "the client disconnected"
                 : atomic_load(exchange->is_over)              ? "the server is shutting down"
                 : ica_now_s() - since_s > allowed_s(exchange) ? too_slow
                                                               : NULL;
    }
    exchange->waited_s = ica_now_s() - since_s;
    if (!exchange->is_whole && exchange->waited_s > allowed_s(exchange)) {
        reason = too_slow;
    }
    if (reason && !exchange->is_gone) {
        ica_log(ICA_LOG_INFO, "http", "connection closed: %s", reason);
        ica_buffer_clear(&exchange->arrived);
        (void)shutdown(exchange->socket, SHUT_RDWR);
    }
}

bool ica_http_exchange_next(struct ica_http_exchange *exchange, const uint8_t **bytes, size_t *size)
{
    struct ica_buffer read = exchange->piece;
    read.size = 0;
    (void)pthread_mutex_lock(&exchange->mutex);
    wait_for_client(exchange);
    exchange->piece = exchange->arrived;
    exchange->arrived = read;
    resume(exchange);
    (void)pthread_mutex_unlock(&exchange->mutex);
    *bytes = exchange->piece.data;
    *size = exchange->piece.size;
    return *size > 0;
}

bool ica_http_exchange_is_whole(struct ica_http_exchange *exchange)
{
    (void)pthread_mutex_lock(&exchange->mutex);
    bool is_whole = exchange->is_whole;
    (void)pthread_mutex_unlock(&exchange->mutex);
    return is_whole;
}

void ica_http_exchange_reply(struct ica_http_exchange *exchange, unsigned status,
                             struct MHD_Response *response)
{
    (void)pthread_mutex_lock(&exchange->mutex);
    exchange->has_reply = true;
    ica_buffer_clear(&exchange->arrived);
    exchange->status = status;
    exchange->response = response;
    resume(exchange);
    (void)pthread_mutex_unlock(&exchange->mutex);
}

void ica_http_exchange_wake(struct ica_http_exchange *exchange)
{
    (void)pthread_mutex_lock(&exchange->mutex);
    exchange->is_woken = !exchange->is_suspended;
    resume(exchange);
    (void)pthread_mutex_unlock(&exchange->mutex);
}

bool ica_http_exchange_is_wanted(struct ica_http_exchange *exchange)
{
    (void)pthread_mutex_lock(&exchange->mutex);
    bool wanted = !hung_up(exchange);
    (void)pthread_mutex_unlock(&exchange->mutex);
    return wanted;
}
