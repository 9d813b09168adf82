/* SPDX-License-Identifier: Apache-2.0 */
/* Where the thread of a port and the thread that works on a request meet.
 *
 * The port's thread serves thousands of connections and must never wait. It hands over the body
 * piece by piece and collects the reply; while it has nothing to do for a connection, that is
 * suspended, which also makes a fast client wait for a slow server. */
#ifndef ICA_HTTP_SERVER_EXCHANGE_H
#define ICA_HTTP_SERVER_EXCHANGE_H

#include <microhttpd.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"

struct ica_http_exchange {
    struct MHD_Connection *connection;
    int socket;
    double patience_s;             /* with a body that comes too slowly */
    const atomic_bool *is_over;    /* nobody waits for clients any more */
    const atomic_bool *is_crowded; /* others wait for this thread; NULL = nobody ever does */
    /* Guarded by the mutex */
    pthread_mutex_t mutex;
    pthread_cond_t changed;
    bool is_suspended;         /* the connection */
    bool is_gone;              /* it may not be touched any more */
    bool is_woken;             /* while it was not suspended */
    struct ica_buffer arrived; /* of the body, for the worker */
    uint64_t n_received;       /* bytes of the body up to now */
    double began_s;
    double waited_s; /* for the client to send more */
    bool is_whole;   /* the body */
    bool has_reply;
    unsigned status;
    struct MHD_Response *response; /* owned; NULL = the connection is to be closed */
    /* Of the worker alone */
    struct ica_buffer piece; /* of the body, that it has in hand */
};

/* A request of `connection`. `patience_s` and `is_over`: see ica_http_exchange_next(). */
void ica_http_exchange_init(struct ica_http_exchange *exchange, struct MHD_Connection *connection,
                            double patience_s, const atomic_bool *is_over);

/* Both threads are done with it. */
void ica_http_exchange_clear(struct ica_http_exchange *exchange);

/* ---- For the port's thread ------------------------------------------------------------------- */

/* A piece of the body came. False when memory is short: the connection has to be closed. */
bool ica_http_exchange_add(struct ica_http_exchange *exchange, const char *bytes, size_t size);

/* The body is whole. Whether there is a reply; else the connection waits for it. */
bool ica_http_exchange_has_reply(struct ica_http_exchange *exchange);

/* Let the connection wait for ica_http_exchange_wake(). False if it was called since the last time.
 */
bool ica_http_exchange_pause(struct ica_http_exchange *exchange);

/* The connection is closed, or busy with its next request. Returns the reply's status; 0 = there
 * was none. */
unsigned ica_http_exchange_leave(struct ica_http_exchange *exchange);

/* ---- For the thread that works on the request ------------------------------------------------ */

/* Wait for the next piece of the body; it can be used until the next call. False after the last,
 * and when no more will come: the client is gone, or its connection was closed. That happens after
 * `patience_s` of waiting for it and a second more for each ICA_MIN_UPLOAD_SPEED bytes it sent;
 * sooner, by the numbers for crowds, while others wait for a thread; and soon after `is_over` was
 * set. */
bool ica_http_exchange_next(struct ica_http_exchange *exchange, const uint8_t **bytes,
                            size_t *size);

#define ICA_MIN_UPLOAD_SPEED     1000 /* bytes per second */
#define ICA_CROWDED_UPLOAD_SPEED 50000
#define ICA_CROWDED_PATIENCE_S   5

/* After the last piece: whether the body came to its end. */
bool ica_http_exchange_is_whole(struct ica_http_exchange *exchange);

/* Reply with `response`, which is taken; NULL closes the connection. What else comes of the body is
 * thrown away. From any thread, once. */
void ica_http_exchange_reply(struct ica_http_exchange *exchange, unsigned status,
                             struct MHD_Response *response);

/* There is more to send of a reply that comes bit by bit. */
void ica_http_exchange_wake(struct ica_http_exchange *exchange);

/* Whether the client is still there. */
bool ica_http_exchange_is_wanted(struct ica_http_exchange *exchange);

#endif
