/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sqlite/collections/derived_store.h"

static struct ica_shared_connection connection_of(struct ica_derived_store *self)
{
    return ((struct ica_sqlite_derived_store *)self)->connection;
}

static enum ica_status prepare(const struct ica_database *database, const char *sql,
                               const struct ica_derived_key *key, sqlite3_stmt **out,
                               struct ica_error *err)
{
    enum ica_status status = ica_database_prepare(database, sql, out, err);
    if (!status) {
        (void)sqlite3_bind_text(*out, 1, key->collection, -1, SQLITE_STATIC);
        (void)sqlite3_bind_text(*out, 2, key->name, -1, SQLITE_STATIC);
        (void)sqlite3_bind_text(*out, 3, key->inputs, -1, SQLITE_STATIC);
    }
    return status;
}

static enum ica_status get(struct ica_derived_store *self, const struct ica_derived_key *key,
                           struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_database *database = ica_connection_lock(connection_of(self));
    sqlite3_stmt *statement = NULL;
    bool row = false;
    enum ica_status status = prepare(
        database,
        "SELECT content FROM derived_results WHERE collection = ?1 AND name = ?2 AND inputs = ?3",
        key, &statement, err);
    status = status ? status : ica_database_step(database, statement, &row, err);
    if (!status && row) {
        const void *bytes = sqlite3_column_blob(statement, 0);
        size_t size = (size_t)sqlite3_column_bytes(statement, 0);
        status = ica_buffer_append(out, size ? bytes : "", size, err);
    }
    (void)sqlite3_finalize(statement);
    return ica_connection_unlock(connection_of(self), status);
}

static enum ica_status insert(const struct ica_database *database,
                              const struct ica_derived_key *key, const void *bytes, size_t size,
                              struct ica_error *err)
{
    sqlite3_stmt *statement = NULL;
    enum ica_status status =
        prepare(database,
                "INSERT OR REPLACE INTO derived_results (collection, name, inputs, content)"
                " SELECT id, ?2, ?3, ?4 FROM collections WHERE id = ?1",
                key, &statement, err);
    if (!status) {
        (void)sqlite3_bind_blob64(statement, 4, size ? bytes : "", size, SQLITE_STATIC);
        status = ica_database_execute(database, statement, err);
    }
    (void)sqlite3_finalize(statement);
    return status;
}

static enum ica_status evict(const struct ica_database *database, const struct ica_derived_key *key,
                             struct ica_error *err)
{
    sqlite3_stmt *statement = NULL;
    enum ica_status status =
        prepare(database,
                "DELETE FROM derived_results WHERE id IN (SELECT id FROM derived_results"
                " WHERE collection = ?1 ORDER BY id DESC LIMIT -1 OFFSET ?4)",
                key, &statement, err);
    if (!status) {
        (void)sqlite3_bind_int(statement, 4, ICA_MAX_DERIVED_RESULTS);
        status = ica_database_execute(database, statement, err);
    }
    (void)sqlite3_finalize(statement);
    return status;
}

static enum ica_status put(struct ica_derived_store *self, const struct ica_derived_key *key,
                           const void *bytes, size_t size, struct ica_error *err)
{
    const struct ica_database *database = ica_connection_lock(connection_of(self));
    enum ica_status status = ica_database_begin(database, err);
    if (!status) {
        status = insert(database, key, bytes, size, err);
        status = ica_database_end(database, status ? status : evict(database, key, err), err);
    }
    return ica_connection_unlock(connection_of(self), status);
}

static const struct ica_derived_store_ops ops = {.get = get, .put = put};

void ica_sqlite_derived_store_init(struct ica_sqlite_derived_store *store,
                                   struct ica_shared_connection connection)
{
    *store = (struct ica_sqlite_derived_store){.base = {&ops}, .connection = connection};
}
