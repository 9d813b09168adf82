/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sqlite/server_state/state_database.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "adapters/stores/sqlite/connection.h"
#include "adapters/stores/sqlite/schema.h"
#include "base/log.h"
#include "base/text.h"

#define AREA "state"
/* Short, because a port's thread counts requests. Writers never wait for the disk. */
#define BUSY_TIMEOUT_MS 2000

static const struct ica_upgrade upgrades[] = {
    {.version = 1,
     .sql = "CREATE TABLE realm (id TEXT NOT NULL);"
            "INSERT INTO realm VALUES (lower(hex(randomblob(8))));"
            "CREATE TABLE logins ("
            "  token_hash TEXT PRIMARY KEY NOT NULL,"
            "  key_hash TEXT NOT NULL,"
            "  expires REAL NOT NULL);"
            "CREATE TABLE quotas ("
            "  key TEXT NOT NULL,"
            "  unit TEXT NOT NULL,"
            "  refilled REAL NOT NULL," /* when the whole quota is available again */
            "  PRIMARY KEY (key, unit)) WITHOUT ROWID;"
            "CREATE TABLE responses ("
            "  id INTEGER PRIMARY KEY,"
            "  key TEXT UNIQUE NOT NULL,"
            "  request TEXT NOT NULL,"
            "  owner TEXT," /* of the claim; NULL once there is a response */
            "  expires REAL NOT NULL,"
            "  status INTEGER,"
            "  location TEXT,"
            "  etag TEXT,"
            "  body BLOB);"},
};

static const struct ica_schema schema = {
    .what = "server state",
    .option = "--collections",
    .application = 0x49434153, /* "ICAS" */
    .settings = "PRAGMA synchronous = OFF; PRAGMA journal_mode = WAL;"
                "PRAGMA journal_size_limit = 4194304;",
    .upgrades = upgrades,
    .n_upgrades = sizeof upgrades / sizeof *upgrades,
    .version = 1,
};

/* ---- Opening ---- */

static bool is_damaged(const char *path)
{
    sqlite3 *handle = NULL;
    sqlite3_stmt *check = NULL;
    int code = sqlite3_open_v2(path, &handle, SQLITE_OPEN_READWRITE, NULL);
    if (code == SQLITE_OK) {
        code = sqlite3_prepare_v2(
            handle, "SELECT 1 FROM pragma_quick_check WHERE quick_check != 'ok'", -1, &check, NULL);
    }
    if (code == SQLITE_OK) {
        code = sqlite3_step(check);
    }
    (void)sqlite3_finalize(check);
    (void)sqlite3_close(handle);
    return code == SQLITE_ROW || code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
}

void ica_state_discard_damaged(const char *path)
{
    static const char *const suffixes[] = {"-wal", "-shm", ""};
    if (!is_damaged(path)) {
        return;
    }
    ica_log(ICA_LOG_WARNING, AREA, "%s is damaged and is being recreated: all users are logged out",
            path);
    for (size_t i = 0; i < sizeof suffixes / sizeof *suffixes; i++) {
        char name[PATH_MAX];
        (void)snprintf(name, sizeof name, "%s%s", path, suffixes[i]);
        (void)unlink(name);
    }
}

static enum ica_status open_as(struct ica_database *database, const char *name,
                               struct ica_error *err)
{
    ica_database_close(database);
    if (ica_sqlite_connect(database, name, SQLITE_OPEN_READWRITE, NULL) != SQLITE_OK) {
        return ica_database_error(database, err);
    }
    (void)sqlite3_busy_timeout(database->handle, BUSY_TIMEOUT_MS);
    return sqlite3_db_readonly(database->handle, "main") == 1
               ? ica_database_refuse_write(database, err)
               : ica_schema_prepare(database, err);
}

static enum ica_status open_in_memory(struct ica_state_database *state, struct ica_error *err)
{
    state->is_in_memory = true;
    return open_as(&state->database, ":memory:", err);
}

/* A full or read-only disk must not lock users out: they may have come to free space. */
static enum ica_status fall_back(struct ica_state_database *state, enum ica_status status,
                                 const struct ica_error *cause, struct ica_error *err)
{
    if (state->is_in_memory || status == ICA_EBUSY || status == ICA_ENOMEM) {
        return ica_error_set(err, status, "%s", cause->text);
    }
    ica_log(status == ICA_EDENIED ? ICA_LOG_INFO : ICA_LOG_WARNING, AREA,
            "not shared with other servers until a restart: %s", cause->text);
    return open_in_memory(state, err);
}

enum ica_status ica_state_open(struct ica_state_database *state, const char *path,
                               struct ica_clock *clock, struct ica_error *err)
{
    struct ica_error cause = {0};
    *state = (struct ica_state_database){
        .database = {.path = ica_text_copy(path ? path : "in memory"),
                     .driver = &ica_sqlite_driver,
                     .schema = &schema},
        .clock = clock,
    };
    (void)pthread_mutex_init(&state->mutex, NULL);
    if (!state->database.path) {
        return ica_error_nomem(err, schema.what);
    }
    if (!path) {
        return open_in_memory(state, err);
    }
    /* Without a descriptor: closing one would drop this process's locks on the file. */
    (void)mknod(path, S_IFREG | 0600, 0);
    enum ica_status status = open_as(&state->database, path, &cause);
    return status ? fall_back(state, status, &cause, err) : ICA_OK;
}

void ica_state_close(struct ica_state_database *state)
{
    ica_database_close(&state->database);
    (void)pthread_mutex_destroy(&state->mutex);
    free(state->database.path);
}

/* ---- Statements ---- */

double ica_state_now_s(const struct ica_state_database *state)
{
    struct timespec now;
    if (state->clock) {
        return ica_clock_now_s(state->clock);
    }
    (void)clock_gettime(CLOCK_REALTIME, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

/* Binding a parameter that the statement lacks does nothing. */
static void bind(struct ica_statement *statement, const struct ica_state_query *query, double now_s)
{
    for (int i = 0; i < (int)(sizeof query->texts / sizeof *query->texts); i++) {
        ica_bind_text(statement, i + 1, query->texts[i]);
    }
    ica_bind_double(statement, 6, query->number);
    ica_bind_double(statement, 7, now_s);
    if (query->blob) {
        ica_bind_blob(statement, 8, query->blob->data, query->blob->size);
    }
}

enum ica_status ica_state_step(struct ica_state_database *state,
                               const struct ica_state_query *query, struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    bool row = false;
    enum ica_status status = ica_database_prepare(&state->database, query->sql, &statement, err);
    if (!status) {
        bind(statement, query, ica_state_now_s(state));
        status = ica_database_step(&state->database, statement, &row, err);
    }
    if (row && query->read) {
        status = query->read(statement, query->out, err);
    }
    ica_statement_free(statement);
    return status;
}

enum ica_status ica_state_run(struct ica_state_database *state, const struct ica_state_query *query,
                              struct ica_error *err)
{
    (void)pthread_mutex_lock(&state->mutex);
    enum ica_status status = ica_state_step(state, query, err);
    (void)pthread_mutex_unlock(&state->mutex);
    return status;
}

static enum ica_status transact(struct ica_state_database *state, ica_state_transaction *body,
                                void *context, struct ica_error *err)
{
    enum ica_status status = ica_database_begin(&state->database, err);
    return status ? status : ica_database_end(&state->database, body(state, context, err), err);
}

enum ica_status ica_state_write(struct ica_state_database *state, ica_state_transaction *body,
                                void *context, struct ica_error *err)
{
    struct ica_error cause = {0};
    (void)pthread_mutex_lock(&state->mutex);
    enum ica_status status = transact(state, body, context, &cause);
    if (status) {
        status = fall_back(state, status, &cause, err);
        status = status ? status : transact(state, body, context, err);
    }
    (void)pthread_mutex_unlock(&state->mutex);
    return status;
}
