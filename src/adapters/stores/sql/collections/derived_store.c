/* SPDX-License-Identifier: Apache-2.0 */
/* Caches results computed from a collection in its database, and evicts the oldest. */
#include "adapters/stores/sql/collections/store_parts.h"

#include "support/sql/rows.h"

#define INTO_RESULTS                                                                               \
    " INTO derived_results (collection, name, inputs, content) SELECT id, ?2, ?3, ?4 FROM "        \
    "collections WHERE id = ?1"

static struct ica_sql_pool *pool_of(struct ica_derived_store *self)
{
    return ((struct ica_sql_derived_store *)self)->pool;
}

static enum ica_status get(struct ica_derived_store *self, const struct ica_derived_key *key,
                           struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT content FROM derived_results WHERE collection = ?1 AND (name = ?2 OR ?2 = '')"
        " AND inputs = ?3 LIMIT 1",
        {ICA_AS_TEXT(key->collection), ICA_AS_TEXT(key->name), ICA_AS_TEXT(key->inputs)}};
    struct ica_cursor rows = ica_pool_cursor(pool_of(self), &sql, err);
    if (ica_cursor_next(&rows)) {
        const void *bytes = ica_column_blob(rows.row, 0);
        size_t size = ica_column_size(rows.row, 0);
        rows.status = ica_buffer_append(out, size ? bytes : "", size, err);
    }
    return ica_cursor_close(&rows);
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
    const struct ica_derived_key *key = result->key;
    /* A replacement gets a new id, which makes it the newest. */
    const struct ica_sql insert = {
        ica_database_choose(database, "INSERT OR REPLACE" INTO_RESULTS,
                            "INSERT" INTO_RESULTS " FOR KEY SHARE ON CONFLICT (collection, name)"
                            " DO UPDATE SET id = excluded.id, inputs = ?3, content = ?4"),
        {ICA_AS_TEXT(key->collection), ICA_AS_TEXT(key->name), ICA_AS_TEXT(key->inputs),
         ICA_AS_BLOB(result->bytes, result->size)}};
    const struct ica_sql evict = {
        "DELETE FROM derived_results WHERE id IN (SELECT id FROM derived_results"
        " WHERE collection = ?1 ORDER BY id DESC" ICA_SQL_NO_LIMIT " OFFSET ?2)",
        {ICA_AS_TEXT(key->collection), ICA_AS_INT(ICA_MAX_DERIVED_RESULTS)}};
    enum ica_status status = ica_sql_execute(database, &insert, err);
    return status ? status : ica_sql_execute(database, &evict, err);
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
