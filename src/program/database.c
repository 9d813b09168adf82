/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the stores in PostgreSQL when --collections is a URL. Fails in builds without libpq. */
#include "program/database.h"

#include <string.h>

#include "base/text.h"

#ifdef ICA_WITH_POSTGRES
#include "adapters/stores/postgres/inspection.h"
#include "adapters/stores/postgres/pool.h"
#include "adapters/stores/postgres/schema.h"
#include "adapters/stores/postgres/stores.h"
#endif

bool ica_is_database_url(const char *location)
{
    const char *slash = strchr(location, '/');
    return slash && slash > location && ica_text_starts_with(slash - 1, "://");
}

#ifndef ICA_WITH_POSTGRES
static enum ica_status refuse_without_libpq(struct ica_error *err)
{
    return ica_error_set(err, ICA_EINVALID,
                         "This build has no PostgreSQL support: install libpq-dev and rebuild, or "
                         "use the .deb or the container image.");
}
#endif

enum ica_status ica_check_database_url(const char *url, struct ica_error *err)
{
    if (!ica_text_starts_with(url, "postgres://") && !ica_text_starts_with(url, "postgresql://")) {
        return ica_error_set(err, ICA_EINVALID,
                             "Collections cannot be stored at a %.*s:// URL: give a folder or "
                             "postgres://USER@HOST/DATABASE. For a running server, use --server.",
                             (int)strcspn(url, ":"), url);
    }
#ifdef ICA_WITH_POSTGRES
    return ICA_OK;
#else
    return refuse_without_libpq(err);
#endif
}

enum ica_status ica_open_database(struct ica_sql_pool **out, const char *url, size_t n_connections,
                                  struct ica_error *err)
{
    *out = NULL;
    enum ica_status status = ica_check_database_url(url, err);
#ifdef ICA_WITH_POSTGRES
    status = status ? status : ica_postgres_pool_open(out, url, err);
    if (!status && n_connections) {
        ica_postgres_pool_set_size(*out, n_connections);
    }
#else
    (void)n_connections;
#endif
    return status;
}

#ifdef ICA_WITH_POSTGRES
static enum ica_status require_current_format(const char *url, struct ica_error *err)
{
    struct ica_postgres_facts info;
    enum ica_status status = ica_postgres_inspect(url, &info, err);
    if (status || info.format == ica_postgres_newest_format()) {
        return status;
    }
    return info.format == 0
               ? ica_error_set(err, ICA_ENOTFOUND, "%.200s has no collections.", info.name)
               : ica_error_set(err, ICA_EUNAVAILABLE,
                               "%.200s has an older format. Upgrade it first, for example with "
                               "`image-cluster-ai collections list`.",
                               info.name);
}
#endif

enum ica_status ica_open_existing_database(struct ica_sql_pool **out, const char *url,
                                           struct ica_error *err)
{
    *out = NULL;
    enum ica_status status = ica_check_database_url(url, err);
#ifdef ICA_WITH_POSTGRES
    status = status ? status : require_current_format(url, err);
#endif
    return status ? status : ica_open_database(out, url, 0, err);
}

enum ica_status ica_open_database_collections(struct ica_collection_store **out,
                                              struct ica_sql_pool *pool, struct ica_error *err)
{
#ifdef ICA_WITH_POSTGRES
    return ica_postgres_collection_store_open(out, pool, err);
#else
    (void)pool;
    *out = NULL;
    return refuse_without_libpq(err);
#endif
}

enum ica_status ica_open_database_events(struct ica_event_log **out, struct ica_sql_pool *pool,
                                         struct ica_error *err)
{
#ifdef ICA_WITH_POSTGRES
    return ica_postgres_event_log_open(out, pool, err);
#else
    (void)pool;
    *out = NULL;
    return refuse_without_libpq(err);
#endif
}

enum ica_status ica_open_database_keys(struct ica_key_store **out, struct ica_sql_pool *pool,
                                       struct ica_error *err)
{
#ifdef ICA_WITH_POSTGRES
    return ica_postgres_key_store_open(out, pool, err);
#else
    (void)pool;
    *out = NULL;
    return refuse_without_libpq(err);
#endif
}
