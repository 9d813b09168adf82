/* SPDX-License-Identifier: Apache-2.0 */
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
#define MAX_WAIT_MS    10000 /* for a free connection */
#define MAX_IDLE_S     60    /* until an unused connection is closed */
#define RESTART_S      5     /* of an outage, during which callers wait for its end */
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
    struct ica_error outage; /* why the last attempt to connect failed; ICA_OK if it did not */
    double outage_start_s;
};

/* ---- Slots; with the mutex ---- */

/* Making such a thread wait could deadlock. */
static bool caller_holds_one(const struct pool *pool)
{
    for (const struct slot *slot = pool->slots; slot; slot = slot->next) {
        if (slot->is_taken && pthread_equal(slot->holder, pthread_self())) {
            return true;
        }
    }
    return false;
}

static bool wait_for_turn(struct pool *pool)
{
    const struct timespec deadline = ica_deadline_after(MAX_WAIT_MS);
    while (pool->n_taken >= ICA_POSTGRES_MAX_CONNECTIONS && !caller_holds_one(pool)) {
        if (pthread_cond_timedwait(&pool->released, &pool->mutex, &deadline)) {
            return false;
        }
    }
    return true;
}

/* The first free one, so that few connections do most of the work. NULL when memory is short. */
static struct slot *claim(struct pool *pool)
{
    struct slot **link = &pool->slots;
    while (*link && (*link)->is_taken) {
        link = &(*link)->next;
    }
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
static void close_idle(struct pool *pool, double now_s)
{
    for (struct slot *slot = pool->slots; slot; slot = slot->next) {
        if (!slot->is_taken && now_s - slot->released_s > MAX_IDLE_S) {
            ica_postgres_disconnect(&slot->connection);
        }
    }
}

/* ---- Connecting ---- */

/* Log each new cause of an outage, and its end; `cause` is NULL after a success. Returns whether it
 * is recent enough to be a restart. */
static bool note_attempt(struct pool *pool, const struct ica_error *cause)
{
    (void)pthread_mutex_lock(&pool->mutex);
    if (!pool->outage.status) {
        pool->outage_start_s = ica_now_s();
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

/* The cause goes to the log only: it names hosts and users, and clients see this message. */
static enum ica_status reconnect(struct pool *pool, struct ica_postgres_connection *connection,
                                 struct ica_error *err)
{
    struct ica_error cause = {0};
    for (long pause_ms = FIRST_PAUSE_MS;; pause_ms *= pause_ms < MAX_PAUSE_MS ? 2 : 1) {
        ica_postgres_disconnect(connection);
        if (!ica_postgres_connect(connection, pool->url, pool->name, &cause)) {
            (void)note_attempt(pool, NULL);
            return ICA_OK;
        }
        if (!note_attempt(pool, &cause)) {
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

static void release(struct pool *pool, struct slot *slot)
{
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
    close_idle(pool, slot->released_s);
    (void)pthread_cond_signal(&pool->released);
    (void)pthread_mutex_unlock(&pool->mutex);
}

static enum ica_status take(struct ica_sql_pool *self, enum ica_connection_use use,
                            const struct ica_database **out, struct ica_error *err)
{
    struct pool *pool = (struct pool *)self;
    *out = NULL;
    (void)pthread_mutex_lock(&pool->mutex);
    bool has_turn = wait_for_turn(pool);
    struct slot *slot = has_turn ? claim(pool) : NULL;
    (void)pthread_mutex_unlock(&pool->mutex);
    if (!slot) {
        return has_turn ? ica_error_nomem(err, "a database connection")
                        : ica_error_set(err, ICA_EBUSY,
                                        "All %d connections to the database %.200s are in use: try "
                                        "again later.",
                                        ICA_POSTGRES_MAX_CONNECTIONS, pool->name);
    }
    enum ica_status status = make_ready(pool, &slot->connection, use, err);
    if (status) {
        release(pool, slot);
        return status;
    }
    *out = &slot->connection.database;
    return ICA_OK;
}

static void give_back(struct ica_sql_pool *self, const struct ica_database *database)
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
    .take = take, .give_back = give_back, .destroy = destroy};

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
    (void)pthread_mutex_init(&pool->mutex, NULL);
    enum ica_status status = connect_first(pool, url, err);
    if (status) {
        destroy(&pool->base);
        return status;
    }
    *out = &pool->base;
    return ICA_OK;
}

const char *ica_postgres_pool_url(const struct ica_sql_pool *pool)
{
    return ((const struct pool *)pool)->url;
}
