/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the stores of log-ins, quotas and idempotency keys on a disposable SQLite file. Each has a
 * pool of one connection, which falls back to memory if the disk is full or read-only. */
#include "adapters/stores/sqlite/server_state/server_state.h"

#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/stores/sql/server_state/server_state.h"
#include "adapters/stores/sqlite/connection.h"
#include "adapters/stores/sqlite/schema.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/text.h"

#define AREA     "state"
#define N_STORES 3

struct pool {
    struct ica_sql_pool base;
    pthread_mutex_t mutex; /* held by the thread that has the connection */
    struct ica_database database;
    bool is_in_memory;
};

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
            "  owner TEXT," /* holder of the claim; NULL once there is a response */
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
    .n_upgrades = ICA_ARRAY_LEN(upgrades),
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

static void discard_damaged(const char *path)
{
    static const char *const suffixes[] = {"-wal", "-shm", ""};
    if (!is_damaged(path)) {
        return;
    }
    ica_log(ICA_LOG_WARNING, AREA, "%s is damaged and is being recreated: all users are logged out",
            path);
    for (size_t i = 0; i < ICA_ARRAY_LEN(suffixes); i++) {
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
    (void)sqlite3_busy_timeout(database->handle, ICA_STATE_LOCK_TIMEOUT_MS);
    return sqlite3_db_readonly(database->handle, "main") == 1
               ? ica_database_refuse_write(database, err)
               : ica_schema_prepare(database, err);
}

static enum ica_status open_in_memory(struct pool *pool, struct ica_error *err)
{
    pool->is_in_memory = true;
    return open_as(&pool->database, ":memory:", err);
}

/* Move to memory if `cause` is a full, read-only or damaged file; else fail with it. A full disk
 * must not lock users out: they may have come to free space. */
static enum ica_status fall_back(struct ica_sql_pool *self, const struct ica_error *cause,
                                 struct ica_error *err)
{
    struct pool *pool = (struct pool *)self;
    enum ica_status status = ICA_OK;
    if (cause->status == ICA_EBUSY || cause->status == ICA_ENOMEM) {
        return ica_error_set(err, cause->status, "%s", cause->text);
    }
    (void)pthread_mutex_lock(&pool->mutex);
    if (!pool->is_in_memory) { /* else another thread was first */
        ica_log(cause->status == ICA_EDENIED ? ICA_LOG_INFO : ICA_LOG_WARNING, AREA,
                "server state is not shared with other servers until a restart: %s", cause->text);
        status = open_in_memory(pool, err);
    }
    (void)pthread_mutex_unlock(&pool->mutex);
    return status;
}

/* ---- The pool ---- */

static enum ica_status acquire_connection(struct ica_sql_pool *self, enum ica_connection_use use,
                                          const struct ica_database **out, struct ica_error *err)
{
    struct pool *pool = (struct pool *)self;
    (void)use; /* each read is a single statement */
    (void)err;
    (void)pthread_mutex_lock(&pool->mutex);
    *out = &pool->database;
    return ICA_OK;
}

static void release_connection(struct ica_sql_pool *self, const struct ica_database *database)
{
    (void)database;
    (void)pthread_mutex_unlock(&((struct pool *)self)->mutex);
}

static void destroy(struct ica_sql_pool *self)
{
    struct pool *pool = (struct pool *)self;
    ica_database_close(&pool->database);
    (void)pthread_mutex_destroy(&pool->mutex);
    free(pool->database.path);
    free(pool);
}

static const struct ica_sql_pool_ops ops = {
    .take = acquire_connection, .give_back = release_connection, .destroy = destroy};

/* `*out` is to be released even on failure. */
static enum ica_status open_pool(struct ica_sql_pool **out, const char *path, struct ica_error *err)
{
    struct ica_error cause = {0};
    struct pool *pool = calloc(1, sizeof *pool);
    char *name = ica_text_copy(path ? path : "in memory");
    *out = NULL;
    if (!pool || !name) {
        free(pool);
        free(name);
        return ica_error_nomem(err, schema.what);
    }
    pool->base = (struct ica_sql_pool){.ops = &ops, .dialect = ICA_SQL_SQLITE, .path = name};
    pool->database =
        (struct ica_database){.driver = &ica_sqlite_driver, .path = name, .schema = &schema};
    (void)pthread_mutex_init(&pool->mutex, NULL);
    *out = &pool->base;
    if (!path) {
        return open_in_memory(pool, err);
    }
    /* Without a descriptor: closing one would drop this process's locks on the file. */
    (void)mknod(path, S_IFREG | 0600, 0);
    return open_as(&pool->database, path, &cause) ? fall_back(*out, &cause, err) : ICA_OK;
}

/* ---- The stores ---- */

/* Each store has its own connection, so that looking up a log-in does not wait for another store's
 * write. */
enum ica_status ica_sqlite_server_state_open(struct ica_server_state *out, const char *path,
                                             struct ica_clock *clock, struct ica_error *err)
{
    struct ica_state_database states[N_STORES] = {0};
    enum ica_status status = ICA_OK;
    *out = (struct ica_server_state){0};
    if (path) {
        discard_damaged(path);
    }
    for (size_t i = 0; i < N_STORES && !status; i++) {
        states[i] = (struct ica_state_database){.clock = clock, .fall_back = fall_back};
        status = open_pool(&states[i].pool, path, err);
    }
    status = status ? status : ica_sql_login_store_open(&out->logins, &states[0], err);
    status = status ? status : ica_sql_quota_store_open(&out->quotas, &states[1], err);
    status = status ? status : ica_sql_idempotency_store_open(&out->idempotency, &states[2], err);
    for (size_t i = 0; i < N_STORES; i++) {
        ica_pool_release(states[i].pool);
    }
    return status;
}
