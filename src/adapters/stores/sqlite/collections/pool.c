/* SPDX-License-Identifier: Apache-2.0 */
/* A pool of SQLite connections: one writer, which threads use in turn, and readers on demand. */
#include "adapters/stores/sqlite/collections/pool.h"

#include <pthread.h>
#include <stdlib.h>
#include <time.h>

#include "adapters/stores/sqlite/collections/collection_schema.h"
#include "adapters/stores/sqlite/connection.h"
#include "base/file_io.h"
#include "base/locked_files.h"
#include "base/text.h"

#define MAX_IDLE_READERS 8
#define NS_PER_S         1000000000L

struct pool {
    struct ica_sql_pool base;
    struct ica_database writer;
    pthread_mutex_t writer_mutex; /* held by the thread that has the writer */
    pthread_mutex_t mutex;        /* guards the idle readers */
    struct ica_database *idle[MAX_IDLE_READERS];
    size_t n_idle;
    struct ica_locked_file locked;
};

static struct ica_database unopened(char *path)
{
    return (struct ica_database){
        .driver = &ica_sqlite_driver, .path = path, .schema = &ica_collection_schema};
}

static void close_reader(struct ica_database *reader)
{
    ica_database_close(reader);
    free(reader);
}

static enum ica_status acquire_reader(struct pool *pool, const struct ica_database **out,
                                      struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    (void)pthread_mutex_lock(&pool->mutex);
    struct ica_database *reader = pool->n_idle > 0 ? pool->idle[--pool->n_idle] : NULL;
    (void)pthread_mutex_unlock(&pool->mutex);
    if (!reader) {
        reader = malloc(sizeof *reader);
        if (!reader) {
            return ica_error_nomem(err, "the collection store");
        }
        *reader = unopened(pool->writer.path);
        status = ica_database_reopen(reader, err);
    }
    status = status ? status : ica_database_run(reader, "BEGIN", err);
    if (status) {
        close_reader(reader);
        return status;
    }
    *out = reader;
    return ICA_OK;
}

static bool lock_briefly(pthread_mutex_t *mutex)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_REALTIME, &now);
    long ns = now.tv_nsec + ICA_BRIEF_WAIT_MS * 1000000L;
    const struct timespec deadline = {now.tv_sec + ns / NS_PER_S, ns % NS_PER_S};
    return pthread_mutex_timedlock(mutex, &deadline) == 0;
}

static enum ica_status acquire_connection(struct ica_sql_pool *self, enum ica_connection_use use,
                                          const struct ica_database **out, struct ica_error *err)
{
    struct pool *pool = (struct pool *)self;
    if (use == ICA_CONNECTION_READ) {
        return acquire_reader(pool, out, err);
    }
    if (use == ICA_CONNECTION_WRITE) {
        (void)pthread_mutex_lock(&pool->writer_mutex);
    } else if (!lock_briefly(&pool->writer_mutex)) {
        return ica_error_set(err, ICA_EBUSY, "The collection store is busy.");
    }
    *out = &pool->writer;
    return ICA_OK;
}

static void release_connection(struct ica_sql_pool *self, const struct ica_database *database)
{
    struct pool *pool = (struct pool *)self;
    bool is_clean =
        !ica_database_in_transaction(database) || !ica_database_run(database, "ROLLBACK", NULL);
    if (database == &pool->writer) {
        (void)pthread_mutex_unlock(&pool->writer_mutex);
        return;
    }
    struct ica_database *reader = (struct ica_database *)(uintptr_t)database;
    (void)pthread_mutex_lock(&pool->mutex);
    bool is_kept = is_clean && pool->n_idle < MAX_IDLE_READERS;
    if (is_kept) {
        pool->idle[pool->n_idle++] = reader;
    }
    (void)pthread_mutex_unlock(&pool->mutex);
    if (!is_kept) {
        close_reader(reader);
    }
}

static void destroy(struct ica_sql_pool *self)
{
    struct pool *pool = (struct pool *)self;
    while (pool->n_idle > 0) {
        close_reader(pool->idle[--pool->n_idle]);
    }
    ica_database_close(&pool->writer);
    ica_locked_file_remove(&pool->locked);
    (void)pthread_mutex_destroy(&pool->mutex);
    (void)pthread_mutex_destroy(&pool->writer_mutex);
    free(pool->writer.path);
    free(pool);
}

static const struct ica_sql_pool_ops ops = {
    .take = acquire_connection, .give_back = release_connection, .destroy = destroy};

enum ica_status ica_sqlite_pool_open(struct ica_sql_pool **out, const char *path,
                                     struct ica_error *err)
{
    *out = NULL;
    struct pool *pool = calloc(1, sizeof *pool);
    char *copy = ica_text_copy(path);
    if (!pool || !copy) {
        free(copy);
        free(pool);
        return ica_error_nomem(err, "the collection store");
    }
    pool->base = (struct ica_sql_pool){.ops = &ops, .dialect = ICA_SQL_SQLITE, .path = copy};
    pool->writer = unopened(copy);
    (void)pthread_mutex_init(&pool->mutex, NULL);
    (void)pthread_mutex_init(&pool->writer_mutex, NULL);
    ica_file_make_folders(copy);
    enum ica_status status = ica_database_open(&pool->writer, err);
    if (status) {
        destroy(&pool->base);
        return status;
    }
    ica_locked_file_add(&pool->locked, copy);
    *out = &pool->base;
    return ICA_OK;
}

bool ica_sqlite_pool_is_read_only(const struct ica_sql_pool *self)
{
    return ((const struct pool *)self)->writer.is_read_only;
}
