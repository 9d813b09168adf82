/* SPDX-License-Identifier: Apache-2.0 */
/* The store of derived results in the database of collections. */
#include "adapters/stores/sql/collections/store_parts.h"

#include "support/sql/rows.h"

#define INTO_RESULTS                                                                               \
    " INTO derived_results (collection, name, inputs, content) SELECT id, ?2, ?3, ?4 FROM "        \
    "collections WHERE id = ?1"

static struct ica_sql_pool *pool_of(struct ica_derived_store *self)
{
    return ((struct ica_sql_derived_store *)self)->pool;
}

static enum ica_status prepare(const struct ica_database *database, const char *sql,
                               const struct ica_derived_key *key, struct ica_statement **out,
                               struct ica_error *err)
{
    enum ica_status status = ica_database_prepare(database, sql, out, err);
    if (!status) {
        ica_bind_text(*out, 1, key->collection);
        ica_bind_text(*out, 2, key->name);
        ica_bind_text(*out, 3, key->inputs);
    }
    return status;
}

static enum ica_status get(struct ica_derived_store *self, const struct ica_derived_key *key,
                           struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_database *database;
    struct ica_statement *statement = NULL;
    bool row = false;
    enum ica_status status = ica_pool_take(pool_of(self), ICA_CONNECTION_READ, &database, err);
    status = status ? status
                    : prepare(database,
                              "SELECT content FROM derived_results WHERE collection = ?1 AND name "
                              "= ?2 AND inputs = ?3",
                              key, &statement, err);
    status = status ? status : ica_database_step(database, statement, &row, err);
    if (!status && row) {
        const void *bytes = ica_column_blob(statement, 0);
        size_t size = ica_column_size(statement, 0);
        status = ica_buffer_append(out, size ? bytes : "", size, err);
    }
    ica_statement_free(statement);
    return ica_pool_give_back(pool_of(self), database, status);
}

static enum ica_status insert(const struct ica_database *database,
                              const struct ica_derived_key *key, const void *bytes, size_t size,
                              struct ica_error *err)
{
    /* A replacement gets a new id, which makes it the newest. */
    const char *sql =
        ica_database_choose(database, "INSERT OR REPLACE" INTO_RESULTS,
                            "INSERT" INTO_RESULTS " FOR KEY SHARE ON CONFLICT (collection, name)"
                            " DO UPDATE SET id = excluded.id, inputs = ?3, content = ?4");
    struct ica_statement *statement = NULL;
    enum ica_status status = prepare(database, sql, key, &statement, err);
    if (!status) {
        ica_bind_blob(statement, 4, size ? bytes : "", size);
        status = ica_database_execute(database, statement, err);
    }
    ica_statement_free(statement);
    return status;
}

static enum ica_status evict(const struct ica_database *database, const struct ica_derived_key *key,
                             struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    enum ica_status status =
        prepare(database,
                "DELETE FROM derived_results WHERE id IN (SELECT id FROM derived_results"
                " WHERE collection = ?1 ORDER BY id DESC" ICA_SQL_NO_LIMIT " OFFSET ?4)",
                key, &statement, err);
    if (!status) {
        ica_bind_int(statement, 4, ICA_MAX_DERIVED_RESULTS);
        status = ica_database_execute(database, statement, err);
    }
    ica_statement_free(statement);
    return status;
}

struct result {
    const struct ica_derived_key *key;
    const void *bytes;
    size_t size;
};

static enum ica_status write_result(const struct ica_database *database, void *context,
                                    struct ica_error *err)
{
    const struct result *result = context;
    enum ica_status status = insert(database, result->key, result->bytes, result->size, err);
    return status ? status : evict(database, result->key, err);
}

static enum ica_status put(struct ica_derived_store *self, const struct ica_derived_key *key,
                           const void *bytes, size_t size, struct ica_error *err)
{
    return ica_pool_write(pool_of(self), write_result, &(struct result){key, bytes, size}, err);
}

static const struct ica_derived_store_ops ops = {.get = get, .put = put};

void ica_sql_derived_store_init(struct ica_sql_derived_store *store, struct ica_sql_pool *pool)
{
    *store = (struct ica_sql_derived_store){.base = {&ops}, .pool = pool};
}
