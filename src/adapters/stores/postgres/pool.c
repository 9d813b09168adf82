/* SPDX-License-Identifier: Apache-2.0 */
/* A pool of PostgreSQL connections, which are opened on demand, replaced when lost or read-only,
 * and closed when idle for long. */
#include "adapters/stores/postgres/pool.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "adapters/stores/postgres/connection.h"
#include "adapters/stores/postgres/schema.h"
#include "adapters/stores/postgres/url.h"
#include "base/deadline.h"
#include "base/log.h"
#include "base/text.h"

#define AREA           "postgres"
#define DEFAULT_SIZE   16
#define FULL_S         5     /* delay before the pool tries to grow again after a refusal */
#define MAX_WAIT_MS    10000 /* longest wait for a free connection */
#define MAX_IDLE_S     60    /* idle time after which a connection is closed */
#define RESTART_S      5     /* callers wait for the server during this first part of an outage */
#define FIRST_PAUSE_MS 25
#define MAX_PAUSE_MS   400

struct slot {
    struct ica_postgres_connection connection; /* closed until it is needed */
    struct slot *next;
    bool is_taken;
    pthread_t holder;
    double released_s;
};

struct pool {
    struct ica_sql_pool base;
    char *url;
    char name[ICA_POSTGRES_NAME_SIZE];
    pthread_mutex_t mutex;
    pthread_cond_t released;
    struct slot *slots;
    size_t n_taken;
    size_t size;
    size_t n_granted; /* replaces the size until `full_until_s` */
    double full_until_s;
    atomic_long full_warning;
    atomic_long read_only_warning;
    struct ica_error outage; /* why the last attempt to connect failed; ICA_OK if it did not */
    double outage_start_s;
};

/* ---- Slots (call with the mutex held) -------------------------------------------------------- */

/* A thread that already holds a connection could deadlock if it had to wait. */
static bool caller_holds_one(const struct pool *pool)
{
    for (const struct slot *slot = pool->slots; slot; slot = slot->next) {
        if (slot->is_taken && pthread_equal(slot->holder, pthread_self())) {
            return true;
        }
    }
    return false;
}

static size_t current_size(const struct pool *pool)
{
    return ica_now_s() < pool->full_until_s && pool->n_granted < pool->size ? pool->n_granted
                                                                            : pool->size;
}

static bool wait_for_turn(struct pool *pool, const struct timespec *deadline)
{
    while (pool->n_taken >= current_size(pool) && !caller_holds_one(pool)) {
        if (pthread_cond_timedwait(&pool->released, &pool->mutex, deadline)) {
            return false;
        }
    }
    return true;
}

static struct slot **find_free(struct pool *pool, bool must_be_open)
{
    struct slot **link = &pool->slots;
    while (*link && ((*link)->is_taken || (must_be_open && !(*link)->connection.libpq))) {
        link = &(*link)->next;
    }
    return link;
}

/* Take the first free slot, so that few connections do most of the work. NULL if out of memory. */
static struct slot *claim(struct pool *pool)
{
    struct slot **link = find_free(pool, true);
    link = *link ? link : find_free(pool, false);
    if (!*link) {
        *link = calloc(1, sizeof **link);
    }
    if (*link) {
        (*link)->is_taken = true;
        (*link)->holder = pthread_self();
        pool->n_taken++;
    }
    return *link;
}

/* The server has few connections, so a burst must not keep them from other processes for good. */
static void close_idle(struct pool *pool, double since_s)
{
    for (struct slot *slot = pool->slots; slot; slot = slot->next) {
        if (!slot->is_taken && slot->released_s <= since_s) {
            ica_postgres_disconnect(&slot->connection);
        }
    }
}

/* ---- Connecting ---- */

/* Log each new cause of an outage, and its end; `cause` is NULL after a success. Returns whether it
 * is recent enough to be a restart. */
static bool record_attempt(struct pool *pool, const struct ica_error *cause, double start_s)
{
    (void)pthread_mutex_lock(&pool->mutex);
    if (!pool->outage.status) {
        pool->outage_start_s = start_s;
    }
    if (cause && strcmp(cause->text, pool->outage.text) != 0) {
        ica_log(ICA_LOG_WARNING, AREA, "%s", cause->text);
    } else if (!cause && pool->outage.status) {
        ica_log(ICA_LOG_WARNING, AREA, "reconnected to %s", pool->name);
    }
    pool->outage = cause ? *cause : (struct ica_error){0};
    bool is_recent = ica_now_s() - pool->outage_start_s < RESTART_S;
    (void)pthread_mutex_unlock(&pool->mutex);
    return is_recent;
}

/* The cause goes to the log only: it names hosts and users, and clients see this message.
 * ICA_EQUOTA if the server accepts no more connections. */
static enum ica_status reconnect(struct pool *pool, struct ica_postgres_connection *connection,
                                 struct ica_error *err)
{
    struct ica_error cause = {0};
    double start_s = ica_now_s();
    for (long pause_ms = FIRST_PAUSE_MS;; pause_ms *= pause_ms < MAX_PAUSE_MS ? 2 : 1) {
        ica_postgres_disconnect(connection);
        if (!ica_postgres_connect(connection, pool->url, pool->name, &cause)) {
            (void)record_attempt(pool, NULL, start_s);
            return ICA_OK;
        }
        if (ica_postgres_is_full(connection)) {
            if (ica_log_is_due(&pool->full_warning)) {
                ica_log(ICA_LOG_WARNING, AREA, "%s Lower --database-connections.", cause.text);
            }
            ica_postgres_disconnect(connection);
            return ICA_EQUOTA;
        }
        if (!record_attempt(pool, &cause, start_s)) {
            ica_postgres_disconnect(connection);
            return ica_error_set(
                err, ICA_EBUSY, "The database %.200s is unreachable: try again later.", pool->name);
        }
        (void)nanosleep(&(struct timespec){.tv_nsec = pause_ms * 1000000}, NULL);
    }
}

static enum ica_status make_ready(struct pool *pool, struct ica_postgres_connection *connection,
                                  enum ica_connection_use use, struct ica_error *err)
{
    if (ica_postgres_is_alive(connection) &&
        (use != ICA_CONNECTION_READ || !ica_postgres_begin_read(connection, NULL))) {
        return ICA_OK;
    }
    enum ica_status status = reconnect(pool, connection, err);
    return status || use != ICA_CONNECTION_READ ? status : ica_postgres_begin_read(connection, err);
}

/* ---- The pool ---- */

/* A session stays read-only after the database has become writable, or has moved to another host.
 * If one refused a write, the idle ones would too, so they are all closed. */
static void release(struct pool *pool, struct slot *slot)
{
    bool is_read_only = slot->connection.is_read_only;
    if (is_read_only && ica_log_is_due(&pool->read_only_warning)) {
        ica_log(ICA_LOG_WARNING, AREA, "%s is read-only: reconnecting", pool->name);
    }
    if (slot->connection.libpq) {
        ica_postgres_roll_back(&slot->connection);
    }
    if (PQtransactionStatus(slot->connection.libpq) != PQTRANS_IDLE) {
        ica_postgres_disconnect(&slot->connection);
    }
    slot->connection.lock_timeout_ms = 0;
    (void)pthread_mutex_lock(&pool->mutex);
    slot->is_taken = false;
    slot->released_s = ica_now_s();
    pool->n_taken--;
    close_idle(pool, slot->released_s - (is_read_only ? 0 : MAX_IDLE_S));
    (void)pthread_cond_signal(&pool->released);
    (void)pthread_mutex_unlock(&pool->mutex);
}

/* Make do with the connections that the pool has, for a while. */
static void stop_growing(struct pool *pool)
{
    size_t n = 0;
    (void)pthread_mutex_lock(&pool->mutex);
    for (const struct slot *slot = pool->slots; slot; slot = slot->next) {
        n += slot->is_taken || slot->connection.libpq;
    }
    pool->n_granted = n > 1 ? n - 1 : 1; /* The caller's slot has no connection. */
    pool->full_until_s = ica_now_s() + FULL_S;
    (void)pthread_mutex_unlock(&pool->mutex);
}

static enum ica_status acquire_connection(struct ica_sql_pool *self, enum ica_connection_use use,
                                          const struct ica_database **out, struct ica_error *err)
{
    struct pool *pool = (struct pool *)self;
    const struct timespec deadline = ica_deadline_after(MAX_WAIT_MS);
    double end_s = ica_now_s() + MAX_WAIT_MS / 1000.0;
    *out = NULL;
    do {
        (void)pthread_mutex_lock(&pool->mutex);
        bool has_turn = wait_for_turn(pool, &deadline);
        struct slot *slot = has_turn ? claim(pool) : NULL;
        (void)pthread_mutex_unlock(&pool->mutex);
        if (!has_turn) {
            break;
        }
        if (!slot) {
            return ica_error_nomem(err, "a database connection");
        }
        enum ica_status status = make_ready(pool, &slot->connection, use, err);
        if (!status) {
            *out = &slot->connection.database;
            return ICA_OK;
        }
        if (status != ICA_EQUOTA) {
            release(pool, slot);
            return status;
        }
        stop_growing(pool);
        release(pool, slot);
        (void)nanosleep(&(struct timespec){.tv_nsec = MAX_PAUSE_MS * 1000000L}, NULL);
    } while (ica_now_s() < end_s);
    return ica_error_set(err, ICA_EBUSY,
                         "All connections to the database %.200s are in use: try again later.",
                         pool->name);
}

static void release_connection(struct ica_sql_pool *self, const struct ica_database *database)
{
    release((struct pool *)self, database->handle);
}

static void destroy(struct ica_sql_pool *self)
{
    struct pool *pool = (struct pool *)self;
    while (pool->slots) {
        struct slot *slot = pool->slots;
        pool->slots = slot->next;
        ica_postgres_disconnect(&slot->connection);
        free(slot);
    }
    (void)pthread_cond_destroy(&pool->released);
    (void)pthread_mutex_destroy(&pool->mutex);
    free(pool->url);
    free(pool);
}

static const struct ica_sql_pool_ops ops = {
    .take = acquire_connection, .give_back = release_connection, .destroy = destroy};

/* Without retries: a wrong URL should fail at once, with its cause. */
static enum ica_status connect_first(struct pool *pool, const char *url, struct ica_error *err)
{
    pool->url = ica_text_copy(url);
    pool->slots = calloc(1, sizeof *pool->slots);
    if (!pool->url || !pool->slots) {
        return ica_error_nomem(err, "a database connection");
    }
    struct ica_postgres_connection *first = &pool->slots->connection;
    enum ica_status status = ica_postgres_url_name(url, pool->name, err);
    status = status ? status : ica_postgres_connect(first, url, pool->name, err);
    return status ? status : ica_postgres_migrate(&first->database, err);
}

enum ica_status ica_postgres_pool_open(struct ica_sql_pool **out, const char *url,
                                       struct ica_error *err)
{
    *out = NULL;
    struct pool *pool = calloc(1, sizeof *pool);
    if (!pool || !ica_condition_init(&pool->released)) {
        free(pool);
        return ica_error_nomem(err, "a database connection");
    }
    pool->base =
        (struct ica_sql_pool){.ops = &ops, .dialect = ICA_SQL_POSTGRES, .path = pool->name};
    pool->size = DEFAULT_SIZE;
    (void)pthread_mutex_init(&pool->mutex, NULL);
    enum ica_status status = connect_first(pool, url, err);
    if (status) {
        destroy(&pool->base);
        return status;
    }
    *out = &pool->base;
    return ICA_OK;
}

void ica_postgres_pool_set_size(struct ica_sql_pool *pool, size_t size)
{
    ((struct pool *)pool)->size = size;
}

const char *ica_postgres_pool_url(const struct ica_sql_pool *pool)
{
    return ((const struct pool *)pool)->url;
}
