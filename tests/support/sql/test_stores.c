/* SPDX-License-Identifier: Apache-2.0 */
#include "support/sql/test_stores.h"

#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/key_file/key_file.h"
#include "adapters/stores/sql/jobs/job_store.h"
#include "adapters/stores/sqlite/collections/pool.h"
#include "adapters/stores/sqlite/collections/stores.h"
#ifdef ICA_WITH_POSTGRES
#include <libpq-fe.h>

#include "adapters/stores/postgres/pool.h"
#include "adapters/stores/postgres/stores.h"
#endif

static void require(enum ica_status status, const struct ica_error *err)
{
    if (status) {
        fail_msg("%s", err->text);
    }
}

#ifdef ICA_WITH_POSTGRES
static const char *server_url(void)
{
    const char *url = getenv("ICA_TEST_POSTGRES");
    return url ? url : "";
}

/* The database is named after the path, and created unless it exists. */
static struct ica_sql_pool *open_postgres(const char *path)
{
    char name[64];
    char text[512];
    struct ica_sql_pool *pool = NULL;
    struct ica_error err = {0};
    assert_true(strlen(path) < sizeof name);
    (void)snprintf(name, sizeof name, "%s", path);
    for (char *slash; (slash = strchr(name, '/'));) {
        *slash = '_';
    }
    PGconn *server = PQconnectdb(server_url());
    (void)snprintf(text, sizeof text, "CREATE DATABASE \"%s\"", name);
    PQclear(PQexec(server, text));
    PQfinish(server);
    (void)snprintf(text, sizeof text, "%s?dbname=%s", server_url(), name);
    require(ica_postgres_pool_open(&pool, text, &err), &err);
    return pool;
}
#endif

bool test_uses_postgres(void)
{
    return getenv("ICA_TEST_POSTGRES") != NULL;
}

struct ica_sql_pool *test_pool_open(const char *path)
{
    struct ica_sql_pool *pool = NULL;
    struct ica_error err = {0};
#ifdef ICA_WITH_POSTGRES
    if (test_uses_postgres()) {
        return open_postgres(path);
    }
#endif
    require(ica_sqlite_pool_open(&pool, path, &err), &err);
    return pool;
}

struct ica_collection_store *test_collection_store_open(const char *path)
{
    struct ica_collection_store *store = NULL;
    struct ica_error err = {0};
#ifdef ICA_WITH_POSTGRES
    if (test_uses_postgres()) {
        struct ica_sql_pool *pool = open_postgres(path);
        require(ica_postgres_collection_store_open(&store, pool, &err), &err);
        ica_pool_release(pool);
        return store;
    }
#endif
    require(ica_sqlite_collection_store_open(&store, path, &err), &err);
    return store;
}

struct ica_job_store *test_job_store_open(const char *path)
{
    struct ica_job_store *store = NULL;
    struct ica_error err = {0};
    struct ica_sql_pool *pool = test_pool_open(path);
    require(ica_sql_job_store_open(&store, pool, &err), &err);
    ica_pool_release(pool);
    return store;
}

struct ica_key_store *test_key_store_open(const char *path)
{
    struct ica_key_store *store = NULL;
    struct ica_error err = {0};
#ifdef ICA_WITH_POSTGRES
    if (test_uses_postgres()) {
        struct ica_sql_pool *pool = open_postgres(path);
        require(ica_postgres_key_store_open(&store, pool, &err), &err);
        ica_pool_release(pool);
        return store;
    }
#endif
    require(ica_key_file_open(&store, path, "", &err), &err);
    return store;
}
