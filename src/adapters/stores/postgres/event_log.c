/* SPDX-License-Identifier: Apache-2.0 */
/* The SQL event log, woken by LISTEN/NOTIFY on a connection of its own. */
#include "adapters/stores/postgres/stores.h"

#include <poll.h>
#include <stdlib.h>

#include "adapters/stores/postgres/connection.h"
#include "adapters/stores/postgres/pool.h"
#include "adapters/stores/postgres/schema.h"
#include "adapters/stores/sql/collections/event_log.h"
#include "base/deadline.h"
#include "base/log.h"
#include "support/sql/rows.h"

#define RECONNECT_S 2
#define MAX_QUIET_S 1 /* read the table at least this often: a proxy may swallow notifications */

struct event_log {
    struct ica_event_log base;
    struct ica_event_log *table; /* holds the reference to the pool */
    const struct ica_sql_pool *pool;
    struct ica_postgres_connection listener; /* closed unless it listens */
    bool is_behind_pooler;
    double next_connect_s;
    double next_read_s;
};

static enum ica_status read_events(struct ica_event_log *self, uint64_t after,
                                   ica_visit_event *visit, void *context, struct ica_error *err)
{
    struct ica_event_log *table = ((struct event_log *)self)->table;
    return table->ops->read(table, after, visit, context, err);
}

/* Detect a pooler by the made-up process id that it gives its clients. Behind one, LISTEN would
 * stay on a server connection that it hands to others. */
static enum ica_status listen_if_direct(struct event_log *log)
{
    const struct ica_database *database = &log->listener.database;
    const struct ica_sql select = {.text = "SELECT pg_backend_pid()"};
    int64_t pid = 0;
    enum ica_status status = ica_sql_number(database, &select, &pid, NULL);
    log->is_behind_pooler = !status && pid != PQbackendPID(log->listener.libpq);
    if (log->is_behind_pooler) {
        ica_log(ICA_LOG_INFO, "postgres", "%s is behind a pooler: polling for events",
                database->path);
        return ICA_EUNAVAILABLE;
    }
    return status ? status : ica_database_run(database, "LISTEN " ICA_POSTGRES_EVENT_CHANNEL, NULL);
}

/* Fails silently, because the pool reports outages. */
static void start_listening(struct event_log *log)
{
    if (ica_postgres_connect(&log->listener, ica_postgres_pool_url(log->pool),
                             (char *)(uintptr_t)log->pool->path, NULL) ||
        listen_if_direct(log)) {
        ica_postgres_disconnect(&log->listener);
    }
    log->next_connect_s = ica_now_s() + RECONNECT_S;
    log->next_read_s = 0; /* catch up on earlier events */
}

/* True if a notification came, or the connection was lost. */
static bool wait_for_notification(struct ica_postgres_connection *listener)
{
    struct pollfd socket = {.fd = PQsocket(listener->libpq), .events = POLLIN};
    bool is_notified = false;
    (void)poll(&socket, 1, ICA_EVENT_WAIT_MS);
    if (!ica_postgres_is_alive(listener)) {
        ica_postgres_disconnect(listener);
        return true;
    }
    for (PGnotify *note = PQnotifies(listener->libpq); note; note = PQnotifies(listener->libpq)) {
        PQfreemem(note);
        is_notified = true;
    }
    return is_notified;
}

static bool wait_for_events(struct ica_event_log *self)
{
    struct event_log *log = (struct event_log *)self;
    if (!log->listener.libpq && !log->is_behind_pooler && ica_now_s() >= log->next_connect_s) {
        start_listening(log);
    }
    if (!log->listener.libpq) {
        return log->table->ops->wait(log->table);
    }
    bool is_due = wait_for_notification(&log->listener) || ica_now_s() >= log->next_read_s;
    if (is_due) {
        log->next_read_s = ica_now_s() + MAX_QUIET_S;
    }
    return is_due;
}

static void destroy(struct ica_event_log *self)
{
    struct event_log *log = (struct event_log *)self;
    ica_postgres_disconnect(&log->listener);
    ica_event_log_destroy(log->table);
    free(log);
}

static const struct ica_event_log_ops ops = {
    .read = read_events, .wait = wait_for_events, .destroy = destroy};

enum ica_status ica_postgres_event_log_open(struct ica_event_log **out, struct ica_sql_pool *pool,
                                            struct ica_error *err)
{
    struct event_log *log = calloc(1, sizeof *log);
    *out = NULL;
    if (!log) {
        return ica_error_nomem(err, "the event log");
    }
    log->base.ops = &ops;
    log->pool = pool;
    enum ica_status status = ica_sql_event_log_open(&log->table, pool, err);
    if (status) {
        free(log);
        return status;
    }
    *out = &log->base;
    return ICA_OK;
}
