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

static enum ica_status read_key(struct ica_access_keys *keys, struct ica_statement *row,
                                struct ica_error *err)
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
    struct ica_cursor rows = ica_pool_cursor(pool_of(self), &select, err);
    while (ica_cursor_next(&rows)) {
        rows.status = read_key(out, rows.row, err);
    }
    enum ica_status status = ica_cursor_close(&rows);
    if (status) {
        ica_access_keys_clear(out);
    }
    return status;
}

/* A checksum of 60 bits, so that changes made with psql or by a restore count too. */
static uint64_t version(struct ica_key_store *self)
{
    const struct ica_sql select = {
        .text = "SELECT ('x' || left(encode(sha256(string_agg(record_send(access_keys), ''"
                " ORDER BY rowid)), 'hex'), 15))::bit(60)::bigint FROM access_keys"};
    int64_t checksum = 0;
    return ica_pool_number(pool_of(self), &select, &checksum, NULL) ? UNKNOWN_VERSION
                                                                    : (uint64_t)checksum;
}

/* The sequence that numbers the rows has no last value until the first key is added. */
static bool has_had_keys(struct ica_key_store *self)
{
    const struct ica_sql select = {
        .text = "SELECT count(*) FROM pg_sequences WHERE last_value IS NOT NULL"
                " AND format('%I.%I', schemaname, sequencename)"
                " = pg_get_serial_sequence('access_keys', 'rowid')"};
    int64_t n_used = 0;
    return ica_pool_number(pool_of(self), &select, &n_used, NULL) || n_used > 0;
}

/* ---- Writing ---- */

static enum ica_status add_in_transaction(const struct ica_database *database, void *context,
                                          struct ica_error *err)
{
    const struct ica_access_key *key = context;
    const struct ica_sql insert = {
        "INSERT INTO access_keys (" COLUMNS ") SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7"
        " WHERE (SELECT count(*) FROM access_keys) < ?8",
        {ICA_AS_TEXT(key->id), ICA_AS_TEXT(key->name), ICA_AS_TEXT(key->sha256),
         ICA_AS_TEXT(ica_choice_name(ica_rights_names, (int)key->rights)),
         ICA_AS_INT(key->max_requests), ICA_AS_INT(key->max_images), ICA_AS_INT(key->created_s),
         ICA_AS_INT(ICA_MAX_ACCESS_KEYS)}};
    enum ica_status status = ica_sql_lock_name(database, "access_keys", err);
    status = status ? status : ica_sql_execute(database, &insert, err);
    return status || ica_database_changes(database) > 0
               ? status
               : ica_error_set(err, ICA_EFULL, "The limit of %d API keys is reached: revoke one.",
                               ICA_MAX_ACCESS_KEYS);
}

static enum ica_status add(struct ica_key_store *self, const struct ica_access_key *key,
                           struct ica_error *err)
{
    struct ica_access_key copy = *key;
    return ica_pool_write(pool_of(self), add_in_transaction, &copy, err);
}

struct edit {
    const char *sql;
    const char *id;     /* ?1 */
    const char *sha256; /* ?2 */
};

static enum ica_status edit_in_transaction(const struct ica_database *database, void *context,
                                           struct ica_error *err)
{
    const struct edit *edit = context;
    enum ica_status status = ica_sql_execute(
        database, ICA_SQL(edit->sql, ICA_AS_TEXT(edit->id), ICA_AS_TEXT(edit->sha256)), err);
    return status || ica_database_changes(database) > 0
               ? status
               : ica_error_set(err, ICA_ENOTFOUND, "API key %.40s not found.", edit->id);
}

static enum ica_status remove_key(struct ica_key_store *self, const char *id, struct ica_error *err)
{
    struct edit edit = {.sql = "DELETE FROM access_keys WHERE id = ?1", .id = id};
    return ica_pool_write(pool_of(self), edit_in_transaction, &edit, err);
}

static enum ica_status set_secret(struct ica_key_store *self, const char *id, const char *sha256,
                                  struct ica_error *err)
{
    struct edit edit = {"UPDATE access_keys SET sha256 = ?2 WHERE id = ?1", id, sha256};
    return ica_pool_write(pool_of(self), edit_in_transaction, &edit, err);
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
    .has_had_keys = has_had_keys,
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
