/* SPDX-License-Identifier: Apache-2.0 */
/* The housekeeping thread: periodic callbacks ("reminders") and lingering closes. */
#include "http/server/upkeep.h"

#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/deadline.h"

#define PERIOD_MS   1000
#define STACK_BYTES ((size_t)256 << 10)
/* Limits of the lingering close, for clients that read an early reply only after sending
 * everything. */
#define MAX_LINGERING  64                   /* further sockets are closed at once */
#define LINGER_BYTES   ((uint64_t)64 << 20) /* most bytes to discard */
#define LINGER_IDLE_S  2                    /* idle timeout */
#define LINGER_TOTAL_S 20

struct lingering {
    int socket;
    uint64_t n_read;
    double began;
    double last_read; /* when the client last sent data */
};

struct ica_http_upkeep {
    pthread_t thread;
    int wake_fd; /* eventfd that wakes the thread */
    /* Guarded by the mutex */
    pthread_mutex_t mutex;
    bool is_closing;
    LIST_HEAD(, ica_http_reminder) reminders;
    struct lingering lingering[MAX_LINGERING];
    size_t n_lingering;
};

static void wake_thread(struct ica_http_upkeep *upkeep)
{
    const uint64_t one = 1;
    (void)!write(upkeep->wake_fd, &one, sizeof one);
}

/* ---- Connections that linger ----------------------------------------------------------------- */

/* Discard incoming data. False when the socket should be closed. */
static bool drain(struct lingering *lingering, bool is_readable)
{
    char discarded[16384];
    ssize_t n = 1;
    if (is_readable) {
        n = recv(lingering->socket, discarded, sizeof discarded, MSG_DONTWAIT);
        lingering->n_read += n > 0 ? (uint64_t)n : 0;
        lingering->last_read = ica_now_s();
    }
    return n > 0 && lingering->n_read < LINGER_BYTES &&
           ica_now_s() - lingering->last_read < LINGER_IDLE_S &&
           ica_now_s() - lingering->began < LINGER_TOTAL_S;
}

void ica_http_upkeep_linger(struct ica_http_upkeep *upkeep, int socket)
{
    (void)shutdown(socket, SHUT_WR);
    (void)pthread_mutex_lock(&upkeep->mutex);
    int copy = upkeep->n_lingering < MAX_LINGERING ? fcntl(socket, F_DUPFD_CLOEXEC, 0) : -1;
    if (copy >= 0) {
        upkeep->lingering[upkeep->n_lingering++] =
            (struct lingering){.socket = copy, .began = ica_now_s(), .last_read = ica_now_s()};
        wake_thread(upkeep);
    }
    (void)pthread_mutex_unlock(&upkeep->mutex);
}

/* ---- The thread ------------------------------------------------------------------------------ */

/* Close the finished sockets among the `n` that were polled; more may have been added since. */
static void reap_lingering(struct ica_http_upkeep *upkeep, const struct pollfd *polled, size_t n)
{
    for (size_t i = n; i-- > 0;) {
        if (!drain(&upkeep->lingering[i], polled[i].revents != 0)) {
            (void)close(upkeep->lingering[i].socket);
            upkeep->lingering[i] = upkeep->lingering[--upkeep->n_lingering];
        }
    }
}

static void *thread_main(void *argument)
{
    struct ica_http_upkeep *upkeep = argument;
    struct pollfd polled[1 + MAX_LINGERING] = {{.fd = upkeep->wake_fd, .events = POLLIN}};
    double called = ica_now_s();
    (void)pthread_mutex_lock(&upkeep->mutex);
    while (!upkeep->is_closing) {
        size_t n = upkeep->n_lingering;
        for (size_t i = 0; i < n; i++) {
            polled[1 + i] = (struct pollfd){.fd = upkeep->lingering[i].socket, .events = POLLIN};
        }
        (void)pthread_mutex_unlock(&upkeep->mutex);
        uint64_t rings;
        if (poll(polled, 1 + n, PERIOD_MS) > 0 && polled[0].revents) {
            (void)!read(upkeep->wake_fd, &rings, sizeof rings);
        }
        (void)pthread_mutex_lock(&upkeep->mutex);
        reap_lingering(upkeep, polled + 1, n);
        if (ica_now_s() - called >= PERIOD_MS / 1e3) {
            called = ica_now_s();
            for (struct ica_http_reminder *r = LIST_FIRST(&upkeep->reminders); r;
                 r = LIST_NEXT(r, link)) {
                r->call(r->context);
            }
        }
    }
    (void)pthread_mutex_unlock(&upkeep->mutex);
    return NULL;
}

void ica_http_upkeep_start(struct ica_http_upkeep *upkeep, struct ica_http_reminder *reminder)
{
    (void)pthread_mutex_lock(&upkeep->mutex);
    LIST_INSERT_HEAD(&upkeep->reminders, reminder, link);
    (void)pthread_mutex_unlock(&upkeep->mutex);
}

void ica_http_upkeep_stop(struct ica_http_upkeep *upkeep, struct ica_http_reminder *reminder)
{
    (void)pthread_mutex_lock(&upkeep->mutex);
    LIST_REMOVE(reminder, link);
    (void)pthread_mutex_unlock(&upkeep->mutex);
}

enum ica_status ica_http_upkeep_open(struct ica_http_upkeep **out, struct ica_error *err)
{
    *out = NULL;
    struct ica_http_upkeep *upkeep = calloc(1, sizeof *upkeep);
    if (!upkeep) {
        return ica_error_nomem(err, "the server's upkeep");
    }
    pthread_attr_t attributes;
    upkeep->wake_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    (void)pthread_mutex_init(&upkeep->mutex, NULL);
    (void)pthread_attr_init(&attributes);
    (void)pthread_attr_setstacksize(&attributes, STACK_BYTES);
    int failed = upkeep->wake_fd < 0 ||
                 pthread_create(&upkeep->thread, &attributes, thread_main, upkeep) != 0;
    (void)pthread_attr_destroy(&attributes);
    if (failed) {
        if (upkeep->wake_fd >= 0) {
            (void)close(upkeep->wake_fd);
        }
        (void)pthread_mutex_destroy(&upkeep->mutex);
        free(upkeep);
        return ica_error_set(err, ICA_ENOMEM, "Cannot start a thread.");
    }
    *out = upkeep;
    return ICA_OK;
}

void ica_http_upkeep_close(struct ica_http_upkeep *upkeep)
{
    if (!upkeep) {
        return;
    }
    (void)pthread_mutex_lock(&upkeep->mutex);
    upkeep->is_closing = true;
    (void)pthread_mutex_unlock(&upkeep->mutex);
    wake_thread(upkeep);
    (void)pthread_join(upkeep->thread, NULL);
    while (upkeep->n_lingering > 0) {
        (void)close(upkeep->lingering[--upkeep->n_lingering].socket);
    }
    (void)close(upkeep->wake_fd);
    (void)pthread_mutex_destroy(&upkeep->mutex);
    free(upkeep);
}
