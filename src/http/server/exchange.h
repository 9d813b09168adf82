/* SPDX-License-Identifier: Apache-2.0 */
/* The exchange: a channel with backpressure between a port's I/O thread and the worker thread that
 * handles a request.
 *
 * The port's thread serves thousands of connections and must never wait. It hands over the body
 * piece by piece and collects the reply; while it has nothing to do for a connection, that is
 * suspended, which also makes a fast client wait for a slow server. */
#ifndef ICA_HTTP_SERVER_EXCHANGE_H
#define ICA_HTTP_SERVER_EXCHANGE_H

#include <microhttpd.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"

struct ica_http_exchange {
    struct MHD_Connection *connection;
    int socket;
    double patience_s;             /* grace period for a slow body */
    const atomic_bool *is_over;    /* set at shutdown: stop waiting for clients */
    const atomic_bool *is_crowded; /* other requests are waiting for a thread; NULL = never */
    /* Guarded by the mutex */
    pthread_mutex_t mutex;
    pthread_cond_t changed;
    bool is_suspended;         /* the connection is suspended */
    bool is_gone;              /* the connection must no longer be used */
    bool is_woken;             /* a wake-up arrived while not suspended */
    struct ica_buffer arrived; /* body bytes queued for the worker */
    uint64_t n_received;       /* bytes of the body up to now */
    double began_s;
    double waited_s; /* time spent waiting for the client's data */
    bool is_whole;   /* the whole body has arrived */
    bool has_reply;
    unsigned status;
    struct MHD_Response *response; /* owned; NULL = the connection is to be closed */
    /* Used only by the worker */
    struct ica_buffer piece; /* the body chunk being processed */
};

/* A request of `connection`. `patience_s` and `is_over`: see ica_http_exchange_next(). */
void ica_http_exchange_init(struct ica_http_exchange *exchange, struct MHD_Connection *connection,
                            double patience_s, const atomic_bool *is_over);

/* Call once both threads are done with the exchange. */
void ica_http_exchange_clear(struct ica_http_exchange *exchange);

/* ---- For the port's thread ------------------------------------------------------------------- */

/* Queue a chunk of the body. False if out of memory: the connection must be closed. */
bool ica_http_exchange_add(struct ica_http_exchange *exchange, const char *bytes, size_t size);

/* Mark the body as complete. True if the reply is ready; otherwise the connection waits for it. */
bool ica_http_exchange_has_reply(struct ica_http_exchange *exchange);

/* Suspend the connection until ica_http_exchange_wake(). False if a wake-up is already pending. */
bool ica_http_exchange_pause(struct ica_http_exchange *exchange);

/* Detach from the connection, which has closed or moved on to its next request. Returns the reply's
 * status; 0 = no reply. */
unsigned ica_http_exchange_leave(struct ica_http_exchange *exchange);

/* ---- For the thread that works on the request ------------------------------------------------ */

/* Wait for the next chunk of the body, which is valid until the next call. False after the last
 * chunk, or if the client left or timed out. The timeout is `patience_s` of waiting plus one second
 * per ICA_MIN_UPLOAD_SPEED bytes received. The stricter ICA_CROWDED_ limits apply while other
 * requests wait for a thread. Also gives up soon after `is_over` is set. */
bool ica_http_exchange_next(struct ica_http_exchange *exchange, const uint8_t **bytes,
                            size_t *size);

#define ICA_MIN_UPLOAD_SPEED     1000 /* bytes per second */
#define ICA_CROWDED_UPLOAD_SPEED 50000
#define ICA_CROWDED_PATIENCE_S   5

/* After the last chunk: whether the body arrived completely. */
bool ica_http_exchange_is_whole(struct ica_http_exchange *exchange);

/* Reply with `response`, taking ownership; NULL closes the connection. The rest of the body is
 * discarded. Call once, from any thread. */
void ica_http_exchange_reply(struct ica_http_exchange *exchange, unsigned status,
                             struct MHD_Response *response);

/* Signal that a streamed reply has more data. */
void ica_http_exchange_wake(struct ica_http_exchange *exchange);

/* Whether the client is still there. */
bool ica_http_exchange_is_wanted(struct ica_http_exchange *exchange);

#endif
