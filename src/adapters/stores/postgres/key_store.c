/* SPDX-License-Identifier: Apache-2.0 */
/* The key store port in PostgreSQL, where all servers of the store see the same keys. */
#include "adapters/stores/postgres/stores.h"

#include <stdlib.h>

#include "adapters/stores/sql/coordination.h"
#include "support/sql/rows.h"

#define COLUMNS "id, name, sha256, rights, max_requests, max_images, created"

/* Unlike any checksum, so that the caller goes on to load() and learns why it failed. */
#define UNKNOWN_VERSION UINT64_MAX

struct key_store {
    struct ica_key_store base;
    struct ica_sql_pool *pool;
};

static struct ica_sql_pool *pool_of(struct ica_key_store *self)
{
    return ((struct key_store *)self)->pool;
}

/* ---- Reading ---- */

static enum ica_status read_key(void *keys, struct ica_statement *row, struct ica_error *err)
{
    int rights = ICA_RIGHTS_NONE;
    bool has_rights = ica_choice_find(ica_rights_names, ica_row_text(row, 3), &rights);
    struct ica_access_key key = {
        .rights = (enum ica_rights)rights,
        .max_requests = (uint64_t)ica_column_int64(row, 4),
        .max_images = (uint64_t)ica_column_int64(row, 5),
        .created_s = ica_column_int64(row, 6),
    };
    if (!has_rights || !ica_column_text(row, 0, key.id, sizeof key.id) ||
        !ica_column_text(row, 1, key.name, sizeof key.name) ||
        !ica_column_text(row, 2, key.sha256, sizeof key.sha256)) {
        return ica_error_set(err, ICA_EINVALID,
                             "The API key %.40s in the table access_keys is invalid.",
                             ica_row_text(row, 0));
    }
    return ica_access_keys_add(keys, &key) ? ICA_OK : ica_error_nomem(err, "the API keys");
}

static enum ica_status load(struct ica_key_store *self, struct ica_access_keys *out,
                            struct ica_error *err)
{
    const struct ica_sql select = {.text = "SELECT " COLUMNS " FROM access_keys ORDER BY rowid"};
    const struct ica_database *database;
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, err);
    status = status ? status : ica_sql_run(database, &select, read_key, out, err);
    if (status) {
        ica_access_keys_clear(out);
    }
    return ica_pool_give_back(pool_of(self), database, status);
}

/* A checksum of 60 bits, so that changes made with psql or by a restore count too. */
static uint64_t version(struct ica_key_store *self)
{
    const struct ica_sql select = {
        .text = "SELECT ('x' || left(encode(sha256(string_agg(record_send(access_keys), ''"
                " ORDER BY rowid)), 'hex'), 15))::bit(60)::bigint FROM access_keys"};
    const struct ica_database *database;
    int64_t checksum = 0;
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, NULL);
    status = status ? status : ica_sql_number(database, &select, &checksum, NULL);
    return ica_pool_give_back(pool_of(self), database, status) ? UNKNOWN_VERSION
                                                               : (uint64_t)checksum;
}

/* ---- Writing ---- */

static enum ica_status add_within(const struct ica_database *database, void *context,
                                  struct ica_error *err)
{
    static const char sql[] =
        "INSERT INTO access_keys (" COLUMNS ") SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7"
        " WHERE (SELECT count(*) FROM access_keys) < ?8";
    const struct ica_access_key *key = context;
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_sql_lock_name(database, "access_keys", err);
    status = status ? status : ica_database_prepare(database, sql, &statement, err);
    if (!status) {
        ica_bind_text(statement, 1, key->id);
        ica_bind_text(statement, 2, key->name);
        ica_bind_text(statement, 3, key->sha256);
        ica_bind_text(statement, 4, ica_choice_name(ica_rights_names, (int)key->rights));
        ica_bind_int(statement, 5, (int64_t)key->max_requests);
        ica_bind_int(statement, 6, (int64_t)key->max_images);
        ica_bind_int(statement, 7, key->created_s);
        ica_bind_int(statement, 8, ICA_MAX_ACCESS_KEYS);
        status = ica_database_execute(database, statement, err);
    }
    ica_statement_free(statement);
    return status || ica_database_changes(database) > 0
               ? status
               : ica_error_set(err, ICA_EFULL, "The limit of %d API keys is reached: revoke one.",
                               ICA_MAX_ACCESS_KEYS);
}

static enum ica_status add(struct ica_key_store *self, const struct ica_access_key *key,
                           struct ica_error *err)
{
    struct ica_access_key copy = *key;
    return ica_pool_write(pool_of(self), add_within, &copy, err);
}

struct edit {
    const char *sql;
    const char *id;     /* ?1 */
    const char *sha256; /* ?2 */
};

static enum ica_status edit_within(const struct ica_database *database, void *context,
                                   struct ica_error *err)
{
    const struct edit *edit = context;
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_database_prepare(database, edit->sql, &statement, err);
    if (!status) {
        ica_bind_text(statement, 1, edit->id);
        ica_bind_text(statement, 2, edit->sha256);
        status = ica_database_execute(database, statement, err);
    }
    ica_statement_free(statement);
    return status || ica_database_changes(database) > 0
               ? status
               : ica_error_set(err, ICA_ENOTFOUND, "API key %.40s not found.", edit->id);
}

static enum ica_status remove_key(struct ica_key_store *self, const char *id, struct ica_error *err)
{
    struct edit edit = {.sql = "DELETE FROM access_keys WHERE id = ?1", .id = id};
    return ica_pool_write(pool_of(self), edit_within, &edit, err);
}

static enum ica_status set_secret(struct ica_key_store *self, const char *id, const char *sha256,
                                  struct ica_error *err)
{
    struct edit edit = {"UPDATE access_keys SET sha256 = ?2 WHERE id = ?1", id, sha256};
    return ica_pool_write(pool_of(self), edit_within, &edit, err);
}

/* ---- Opening ---- */

static void destroy(struct ica_key_store *self)
{
    ica_pool_release(pool_of(self));
    free(self);
}

static const struct ica_key_store_ops ops = {
    .load = load,
    .add = add,
    .remove = remove_key,
    .set_secret = set_secret,
    .version = version,
    .destroy = destroy,
};

enum ica_status ica_postgres_key_store_open(struct ica_key_store **out, struct ica_sql_pool *pool,
                                            struct ica_error *err)
{
    struct key_store *store = malloc(sizeof *store);
    *out = NULL;
    if (!store) {
        return ica_error_nomem(err, "the API keys");
    }
    *store =
        (struct key_store){.base = {.ops = &ops, .path = pool->path}, .pool = ica_pool_keep(pool)};
    *out = &store->base;
    return ICA_OK;
}
