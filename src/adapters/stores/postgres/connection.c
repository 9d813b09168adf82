/* SPDX-License-Identifier: Apache-2.0 */
/* One libpq connection: its transactions, its pipeline and its errors. */
#include "adapters/stores/postgres/connection.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "adapters/stores/postgres/driver.h"
#include "adapters/stores/sql/jobs/job_lease.h"
#include "base/deadline.h"
#include "base/log.h"

/* ---- Errors ---------------------------------------------------------------------------------- */

#define READ_ONLY "25006"

/* SQLSTATEs, or their classes (postgresql.org/docs/current/errcodes-appendix.html). */
static const struct error_kind {
    const char *state;
    enum ica_status status;
    enum ica_sql_failure failure;
    const char *text;
} kinds[] = {
    {"23", ICA_EIO, ICA_SQL_FAILURE_CONSTRAINT, "rejected a change"},
    {READ_ONLY, ICA_EDENIED, ICA_SQL_FAILURE_OTHER, "is read-only"},
    {"3F000", ICA_EDENIED, ICA_SQL_FAILURE_OTHER, "has no schema that this user may write to"},
    {"40001", ICA_EBUSY, ICA_SQL_FAILURE_TRANSIENT, "is busy"},
    {"40P01", ICA_EBUSY, ICA_SQL_FAILURE_TRANSIENT, "is busy"},
    {"42501", ICA_EDENIED, ICA_SQL_FAILURE_OTHER, "needs more privileges for this user"},
    {"42P01", ICA_EIO, ICA_SQL_FAILURE_NO_TABLE, "is missing a table"},
    {"42P07", ICA_ECORRUPT, ICA_SQL_FAILURE_OTHER,
     "has tables of another program, so use an empty database or schema"},
    {"53100", ICA_EFULL, ICA_SQL_FAILURE_OTHER, "is out of disk space"},
    {"53", ICA_EBUSY, ICA_SQL_FAILURE_OTHER, "is overloaded"},
    {"55P03", ICA_EBUSY, ICA_SQL_FAILURE_OTHER, "is locked by another process"},
    {"57014", ICA_EBUSY, ICA_SQL_FAILURE_OTHER, "cancelled a statement"},
    {"XX001", ICA_ECORRUPT, ICA_SQL_FAILURE_OTHER, "is damaged"},
    {"XX002", ICA_ECORRUPT, ICA_SQL_FAILURE_OTHER, "is damaged"},
    {"", ICA_EIO, ICA_SQL_FAILURE_OTHER, "reported an error"},
};

static bool is_lost(const struct ica_postgres_connection *connection, const PGresult *result)
{
    const char *severity = PQresultErrorField(result, PG_DIAG_SEVERITY_NONLOCALIZED);
    return PQstatus(connection->libpq) != CONNECTION_OK ||
           (severity && (strcmp(severity, "FATAL") == 0 || strcmp(severity, "PANIC") == 0));
}

/* Report the failure of `result`, or of the connection if that is NULL, and set
 * `connection->failure`. `is_uncommitted`: the statement cannot have committed anything. */
static enum ica_status postgres_error(struct ica_postgres_connection *connection,
                                      const PGresult *result, bool is_uncommitted,
                                      struct ica_error *err)
{
    const char *name = connection->database.path;
    if (is_lost(connection, result)) {
        connection->failure = is_uncommitted ? ICA_SQL_FAILURE_TRANSIENT : ICA_SQL_FAILURE_OTHER;
        return ica_error_set(err, ICA_EBUSY, "The connection to the database %.200s was lost%s.",
                             name, is_uncommitted ? "" : ": the last change may not be saved");
    }
    const char *state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    const char *reason = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
    const struct error_kind *kind = kinds;
    while (strncmp(state ? state : "", kind->state, strlen(kind->state)) != 0) {
        kind++;
    }
    reason = reason ? reason : PQerrorMessage(connection->libpq);
    connection->failure = kind->failure;
    if (strcmp(kind->state, READ_ONLY) == 0) {
        connection->is_read_only = true;
        if (connection->n_transactions > 0) { /* A newer session may be able to write. */
            connection->failure = ICA_SQL_FAILURE_TRANSIENT;
        }
    }
    return ica_error_set(err, kind->status, "The database %.200s %s: %.*s.", name, kind->text,
                         (int)strcspn(reason, "\n"), reason);
}

/* ---- Connecting ------------------------------------------------------------------------------ */

#define OLDEST_SERVER 140000
#define MAX_PIPELINED 1024
#define STOP_POLL_MS  100
#define FIRST_PING_S  2
#define LATER_PING_S  10
#define MAX_OPTIONS   128

/* The server ends a write transaction whose client has been silent for this long, so a stopped
 * process loses its locks before those who wait for them give up. */
#define IDLE_TIMEOUT_MS "15000"
#define LOCK_TIMEOUT_MS 30000

static void log_notice(void *context, const char *message)
{
    (void)context;
    ica_log(ICA_LOG_DEBUG, "postgres", "%.*s", (int)strcspn(message, "\n"), message);
}

static enum ica_status check_server(const PGconn *libpq, const char *name, struct ica_error *err)
{
    const char *encoding = PQparameterStatus(libpq, "server_encoding");
    if (PQserverVersion(libpq) < OLDEST_SERVER) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "%.200s runs PostgreSQL %d, but version 14 or newer is required.",
                             name, PQserverVersion(libpq) / 10000);
    }
    if (encoding && strcmp(encoding, "UTF8") != 0 && strcmp(encoding, "SQL_ASCII") != 0) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "The database %.200s has the encoding %.20s: create it with ENCODING "
                             "'UTF8'.",
                             name, encoding);
    }
    return ICA_OK;
}

enum ica_status ica_postgres_connect(struct ica_postgres_connection *connection, const char *url,
                                     char *name, struct ica_error *err)
{
    /* The URL overrides what comes before it. The TCP settings detect a dead host within 30 s. */
    static const char *const keys[] = {
        "fallback_application_name", "connect_timeout", "keepalives_idle", "keepalives_interval",
        "tcp_user_timeout",          "dbname",          "client_encoding", NULL};
    const char *const values[] = {"image-cluster-ai",
                                  getenv("PGCONNECT_TIMEOUT") ? NULL : "5",
                                  "10",
                                  "5",
                                  "30000",
                                  url,
                                  "UTF8",
                                  NULL};
    *connection = (struct ica_postgres_connection){
        .database = {.driver = &ica_postgres_driver, .handle = connection},
        .libpq = PQconnectdbParams(keys, values, 1),
    };
    connection->database.path = name;
    if (!connection->libpq) {
        return ica_error_nomem(err, "a database connection");
    }
    if (PQstatus(connection->libpq) != CONNECTION_OK) {
        const char *reason = PQerrorMessage(connection->libpq);
        return ica_error_set(err, ICA_EUNAVAILABLE, "Cannot connect to %.200s: %.*s.", name,
                             (int)strcspn(reason, "\n"), reason);
    }
    (void)PQsetNoticeProcessor(connection->libpq, log_notice, NULL);
    return check_server(connection->libpq, name, err);
}

void ica_postgres_disconnect(struct ica_postgres_connection *connection)
{
    PQfinish(connection->libpq);
    connection->libpq = NULL;
    connection->database.handle = NULL;
}

bool ica_postgres_is_alive(struct ica_postgres_connection *connection)
{
    /* The first read may only get the server's last message, the second the end of the stream. */
    (void)PQconsumeInput(connection->libpq);
    return PQconsumeInput(connection->libpq) && PQstatus(connection->libpq) == CONNECTION_OK;
}

/* libpq gives no SQLSTATE for a failed connection. The last text is PgBouncer's. */
bool ica_postgres_is_full(const struct ica_postgres_connection *connection)
{
    const char *reason = PQerrorMessage(connection->libpq);
    return strstr(reason, "too many connections") || strstr(reason, "too many clients") ||
           strstr(reason, "remaining connection slots") || strstr(reason, "max_client_conn");
}

/* ---- Waiting ---- */

static void cancel(PGconn *libpq)
{
    char reason[256];
    PGcancel *request = PQgetCancel(libpq);
    if (request) {
        (void)PQcancel(request, reason, sizeof reason);
        PQfreeCancel(request);
    }
}

/* Whether this connection's host ignores a new connection too. A draining proxy refuses or drops
 * new connections while it serves the old ones. libpq calls that "no response" as well, so only the
 * time tells the two apart. Half of the timeout is enough, because libpq may round it down. */
static bool is_stalled(PGconn *libpq)
{
    const char *keys[MAX_OPTIONS + 1] = {"host", "hostaddr", "port"};
    const char *values[MAX_OPTIONS + 1] = {PQhost(libpq), PQhostaddr(libpq), PQport(libpq)};
    size_t n = 3;
    double timeout_s = 0;
    PQconninfoOption *options = PQconninfo(libpq);
    for (const PQconninfoOption *at = options; at && at->keyword && n < MAX_OPTIONS; at++) {
        if (strncmp(at->keyword, "host", strlen("host")) != 0 && strcmp(at->keyword, "port") != 0) {
            keys[n] = at->keyword;
            values[n++] = at->val;
        }
        if (at->val && strcmp(at->keyword, "connect_timeout") == 0) {
            timeout_s = strtod(at->val, NULL);
        }
    }
    double start_s = ica_now_s();
    bool is_silent = timeout_s > 0 && PQpingParams(keys, values, 0) == PQPING_NO_RESPONSE &&
                     ica_now_s() - start_s > timeout_s / 2;
    PQconninfoFree(options);
    return is_silent;
}

/* The next result, or NULL after the last. No fixed timeout suits both a page and an index build,
 * so the wait lasts while the server responds to pings. A cancellation can be missed, so it is
 * repeated. `stop` may be NULL. */
static PGresult *await_result(PGconn *libpq, const atomic_bool *stop)
{
    double ping_s = ica_now_s() + FIRST_PING_S;
    while (PQisBusy(libpq)) {
        struct pollfd input = {.fd = PQsocket(libpq), .events = POLLIN};
        bool is_silent = poll(&input, 1, STOP_POLL_MS) == 0;
        if (is_silent && ica_now_s() > ping_s) {
            if (is_stalled(libpq) && poll(&input, 1, 0) == 0) {
                (void)shutdown(input.fd, SHUT_RDWR); /* libpq now reports a lost connection. */
            }
            ping_s = ica_now_s() + LATER_PING_S;
        } else if (is_silent && stop && atomic_load(stop)) {
            cancel(libpq);
        }
        if (!PQconsumeInput(libpq)) {
            break;
        }
    }
    return PQgetResult(libpq);
}

/* The last result of what was sent, as PQexec() returns it. */
static PGresult *await_outcome(PGconn *libpq)
{
    PGresult *last = NULL;
    for (PGresult *next; PQstatus(libpq) == CONNECTION_OK && (next = await_result(libpq, NULL));) {
        PQclear(last);
        last = next;
    }
    return last;
}

static PGresult *execute(PGconn *libpq, const char *sql)
{
    return PQsendQuery(libpq, sql) ? await_outcome(libpq) : NULL;
}

/* ---- Statements ---- */

static enum ica_status check(struct ica_postgres_connection *connection, const PGresult *result,
                             bool is_uncommitted, struct ica_error *err)
{
    ExecStatusType code = PQresultStatus(result);
    return code == PGRES_COMMAND_OK || code == PGRES_TUPLES_OK || code == PGRES_EMPTY_QUERY
               ? ICA_OK
               : postgres_error(connection, result, is_uncommitted, err);
}

/* Wait for everything that was sent, and report the first failure. */
static enum ica_status drain(struct ica_postgres_connection *connection, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (connection->n_pipelined > 0 && PQstatus(connection->libpq) == CONNECTION_OK) {
        PGresult *result = await_result(connection->libpq, NULL);
        if (result && PQresultStatus(result) == PGRES_PIPELINE_SYNC) {
            connection->n_pipelined--;
        } else if (result && !status) {
            status = check(connection, result, true, err);
        }
        PQclear(result);
    }
    if (connection->n_pipelined > 0 && !status) {
        status = postgres_error(connection, NULL, true, err);
    }
    connection->n_pipelined = 0;
    connection->parsed = NULL;
    (void)PQexitPipelineMode(connection->libpq);
    return status;
}

enum ica_status ica_postgres_send(struct ica_postgres_connection *connection,
                                  const struct ica_postgres_query *query, const void *owner,
                                  struct ica_error *err)
{
    PGconn *libpq = connection->libpq;
    bool is_sent = PQenterPipelineMode(libpq) &&
                   (connection->parsed == owner
                        ? PQsendQueryPrepared(libpq, "", query->n_parameters, query->values,
                                              query->sizes, query->formats, 1)
                        : PQsendQueryParams(libpq, query->sql, query->n_parameters, query->types,
                                            query->values, query->sizes, query->formats, 1));
    /* Sync after each statement, because only then does the server's idle timeout run. */
    if (!is_sent || !PQpipelineSync(libpq)) {
        enum ica_status status = drain(connection, err);
        return status ? status : postgres_error(connection, NULL, true, err);
    }
    connection->parsed = owner;
    return ++connection->n_pipelined < MAX_PIPELINED ? ICA_OK : drain(connection, err);
}

static void count_changes(struct ica_postgres_connection *connection, PGresult *result)
{
    const char *command = PQcmdStatus(result);
    if (strstr(command, "INSERT") || strstr(command, "UPDATE") || strstr(command, "DELETE")) {
        connection->n_changes = strtoll(PQcmdTuples(result), NULL, 10);
    }
}

/* Takes the result, and frees it unless it is wanted in `out`. */
static enum ica_status finish(struct ica_postgres_connection *connection, PGresult *result,
                              bool is_uncommitted, PGresult **out, struct ica_error *err)
{
    enum ica_status status = check(connection, result, is_uncommitted, err);
    if (!status) {
        connection->failure = ICA_SQL_FAILURE_OTHER;
        count_changes(connection, result);
    }
    if (!status && out) {
        *out = result;
    } else {
        PQclear(result);
    }
    return status;
}

enum ica_status ica_postgres_query(struct ica_postgres_connection *connection,
                                   const struct ica_postgres_query *query, PGresult **out,
                                   struct ica_error *err)
{
    *out = NULL;
    bool is_uncommitted = ica_postgres_in_transaction(&connection->database);
    enum ica_status status = drain(connection, err);
    if (status) {
        return status;
    }
    bool is_sent = PQsendQueryParams(connection->libpq, query->sql, query->n_parameters,
                                     query->types, query->values, query->sizes, query->formats, 1);
    PGresult *result = is_sent ? await_outcome(connection->libpq) : NULL;
    return finish(connection, result, is_uncommitted, out, err);
}

static enum ica_status run(struct ica_postgres_connection *connection, const char *sql,
                           bool is_uncommitted, struct ica_error *err)
{
    enum ica_status status = drain(connection, err);
    return status ? status
                  : finish(connection, execute(connection->libpq, sql), is_uncommitted, NULL, err);
}

enum ica_status ica_postgres_run(const struct ica_database *database, const char *sql,
                                 struct ica_error *err)
{
    return run(database->handle, sql, ica_postgres_in_transaction(database), err);
}

enum ica_status ica_postgres_run_until(const struct ica_database *database, const char *sql,
                                       const atomic_bool *stop, struct ica_error *err)
{
    struct ica_postgres_connection *connection = database->handle;
    enum ica_status status = drain(connection, err);
    if (status || !PQsendQuery(connection->libpq, sql)) {
        return status ? status : postgres_error(connection, NULL, true, err);
    }
    for (PGresult *result; (result = await_result(connection->libpq, stop));) {
        status = status ? status : check(connection, result, true, err);
        PQclear(result);
    }
    return status && atomic_load(stop)
               ? ica_error_set(err, ICA_ECANCELLED, "The statement was cancelled.")
               : status;
}

/* ---- Transactions ---- */

bool ica_postgres_in_transaction(const struct ica_database *database)
{
    const struct ica_postgres_connection *connection = database->handle;
    return PQtransactionStatus(connection->libpq) != PQTRANS_IDLE;
}

/* Compiling a plan (jit) takes longer than any of our queries gains from it. */
enum ica_status ica_postgres_begin_read(struct ica_postgres_connection *connection,
                                        struct ica_error *err)
{
    return run(connection, "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET LOCAL jit = off",
               true, err);
}

enum ica_status ica_postgres_begin(const struct ica_database *database, struct ica_error *err)
{
    struct ica_postgres_connection *connection = database->handle;
    char sql[256];
    (void)snprintf(sql, sizeof sql,
                   "BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL jit = off;"
                   "SET LOCAL idle_in_transaction_session_timeout = " IDLE_TIMEOUT_MS ";"
                   "SET LOCAL tcp_user_timeout = " IDLE_TIMEOUT_MS "; SET LOCAL lock_timeout = %d",
                   connection->lock_timeout_ms ? connection->lock_timeout_ms : LOCK_TIMEOUT_MS);
    enum ica_status status = run(connection, sql, true, err);
    status = status ? status : ica_job_lease_check(database, err);
    return status ? ica_postgres_end(database, status, err) : ICA_OK;
}

void ica_postgres_roll_back(struct ica_postgres_connection *connection)
{
    enum ica_sql_failure failure = connection->failure;
    (void)drain(connection, NULL);
    if (ica_postgres_in_transaction(&connection->database)) {
        PQclear(execute(connection->libpq, "ROLLBACK"));
    }
    connection->failure = failure;
    connection->n_transactions++;
}

static enum ica_status commit(struct ica_postgres_connection *connection, struct ica_error *err)
{
    enum ica_status status = drain(connection, err);
    if (status) {
        return status;
    }
    /* Once COMMIT is sent, a lost connection leaves the outcome unknown. */
    if (!ica_postgres_is_alive(connection)) {
        return postgres_error(connection, NULL, true, err);
    }
    if (PQtransactionStatus(connection->libpq) == PQTRANS_INERROR) { /* COMMIT would not say so */
        return ica_error_set(err, ICA_EIO,
                             "The database %.200s rolled back a transaction after an error.",
                             connection->database.path);
    }
    return run(connection, "COMMIT", false, err);
}

enum ica_status ica_postgres_end(const struct ica_database *database, enum ica_status status,
                                 struct ica_error *err)
{
    status = status ? status : commit(database->handle, err);
    ica_postgres_roll_back(database->handle);
    return status;
}
