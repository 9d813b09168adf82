/* SPDX-License-Identifier: Apache-2.0 */
/* Stores embeddings in the database of collections, with an LRU cache of their matrices. */
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sql/collections/collection_database.h"
#include "adapters/stores/sql/collections/store_parts.h"
#include "adapters/stores/sql/collections/vector_rows.h"
#include "base/memory.h"
#include "ports/vector_index.h"
#include "support/sql/lookups.h"

#define MAX_RECENT_ROWS 4096 /* new rows beyond this count are merged into the cached matrix */

#define IS_SHOWN " collection = ?1 AND NOT is_gone"

#define FROM_VECTORS(dialect)                                                                      \
    " FROM images" ICA_SQL_JOIN(dialect, "vectors", "vectors",                                     \
                                ICA_SQL_VECTOR_OF_IMAGE) " WHERE" IS_SHOWN

#define SELECT_RANGE(dialect)                                                                      \
    "SELECT number, vector" FROM_VECTORS(dialect) " AND number BETWEEN ?6 AND ?7 ORDER BY number"

#define SELECT_KEYS(dialect) "SELECT number, vectors.id" FROM_VECTORS(dialect) " ORDER BY number"

#define NEW_VECTORS_SQLITE "vectors NOT INDEXED"
#define NEW_VECTORS_POSTGRES                                                                       \
    "(SELECT * FROM vectors WHERE in_collection = ?1 AND model = " ICA_SQL_MODEL ") vectors"
#define SELECT_RECENT_KEYS(dialect)                                                                \
    "SELECT number, vectors.id FROM " NEW_VECTORS_##dialect ICA_SQL_JOIN(                          \
        dialect, "images", "images",                                                               \
        "images.id = vectors.image") " WHERE vectors.id > ?6 AND" IS_SHOWN                         \
                                     " AND" ICA_SQL_VECTOR_OF_IMAGE " ORDER BY number"

static struct ica_sql_vector_store *store_of(struct ica_vector_store *self)
{
    return (struct ica_sql_vector_store *)self;
}

/* ---- put ---- */

struct image_row {
    int64_t id; /* 0: there is none with that content */
    bool has_vector;
};

static enum ica_status read_image_row(void *context, struct ica_statement *row,
                                      struct ica_error *err)
{
    (void)err;
    *(struct image_row *)context =
        (struct image_row){ica_column_int64(row, 0), ica_column_int(row, 1) != 0};
    return ICA_OK;
}

static enum ica_status put_entry(struct ica_vector_writer *writer, const char *id,
                                 struct ica_statement *mark, const struct ica_vector_entry *entry,
                                 struct ica_error *err)
{
    struct image_row row = {0};
    ica_bind_int(mark, 6, entry->image);
    ica_bind_text(mark, 7, entry->features->sha256);
    enum ica_status status = ica_rows_visit(writer->database, mark, read_image_row, &row, err);
    if (!status && row.id == 0) {
        return ica_error_set(err, ICA_ECONFLICT,
                             "Image %lld was changed or removed while it was being embedded.",
                             (long long)entry->image);
    }
    if (!status && row.has_vector) {
        status = ica_vector_rows_invalidate(writer->database, id, err);
    }
    return status ? status : ica_vector_writer_put(writer, row.id, entry->features, err);
}

struct put_args {
    const char *id;
    const struct ica_model *model;
    const struct ica_vector_entry *entries;
    size_t n;
};

static enum ica_status write_entries(const struct ica_database *database, void *context,
                                     struct ica_error *err)
{
    static const char mark_sql[] =
        "UPDATE images SET n_seen = CASE WHEN seen_by <> " ICA_SQL_MODEL " THEN n_seen ELSE ?5 END,"
        "  seen_by = coalesce(seen_by, " ICA_SQL_MODEL ")"
        " WHERE collection = ?1 AND number = ?6 AND sha256 = ?7 RETURNING id,"
        "  EXISTS (SELECT 1 FROM vectors WHERE image = images.id AND model = " ICA_SQL_MODEL ")";
    /* Under this lock, the ids of a collection's embeddings become visible in order. */
    const char *lock = ica_database_choose(
        database, "SELECT 1", "SELECT 1 FROM collections WHERE id = ?1 FOR NO KEY UPDATE");
    const struct put_args *args = context;
    const struct ica_sql marking = {mark_sql, {ICA_AS_TEXT(args->id), ICA_AS_MODEL(args->model)}};
    struct ica_vector_writer writer = {0};
    struct ica_statement *mark = NULL;
    enum ica_status status = ica_sql_execute(database, ICA_SQL(lock, ICA_AS_TEXT(args->id)), err);
    status =
        status ? status : ica_vector_writer_open(&writer, database, args->id, args->model, err);
    status = status ? status : ica_sql_prepare(database, &marking, &mark, err);
    for (size_t i = 0; i < args->n && !status; i++) {
        status = put_entry(&writer, args->id, mark, &args->entries[i], err);
    }
    ica_statement_free(mark);
    ica_vector_writer_close(&writer);
    return status;
}

static enum ica_status put(struct ica_vector_store *self, const char *id,
                           const struct ica_model *model, const struct ica_vector_entry entries[],
                           size_t n, struct ica_error *err)
{
    return ica_pool_write(store_of(self)->pool, write_entries,
                          &(struct put_args){id, model, entries, n}, err);
}

/* ---- scan ---- */

static enum ica_status scan(struct ica_vector_store *self, const char *id,
                            const struct ica_model *model, const int64_t which[], size_t n,
                            ica_visit_vector *visit, void *context, struct ica_error *err)
{
    float *vector = ica_array_new(model->dim, sizeof *vector);
    if (!vector) {
        return ica_error_nomem(err, "an embedding");
    }
    struct ica_sql_pool *pool = store_of(self)->pool;
    const struct ica_sql sql = {pool->dialect == ICA_SQL_SQLITE ? SELECT_RANGE(SQLITE)
                                                                : SELECT_RANGE(POSTGRES),
                                {ICA_AS_TEXT(id), ICA_AS_MODEL(model)}};
    struct ica_cursor rows = ica_pool_cursor(pool, &sql, err);
    if (!rows.status && !which) {
        ica_statement_stream(rows.row);
    }
    for (size_t i = 0; i < (which ? n : 1) && !rows.status; i++) {
        ica_bind_int(rows.row, 6, which ? which[i] : 0);
        ica_bind_int(rows.row, 7, which ? which[i] : INT64_MAX);
        while (ica_cursor_next(&rows)) {
            if (ica_column_copy(rows.row, 1, vector, model->dim * sizeof *vector)) {
                rows.status = visit(context, ica_column_int64(rows.row, 0), vector, err);
            }
        }
        ica_statement_reset(rows.row);
    }
    free(vector);
    return ica_cursor_close(&rows);
}

/* ---- matrix ---- */

struct loader {
    const struct ica_database *database;
    struct ica_statement *select; /* one vector; or with `ids`, the vector of each in turn */
    struct ica_buffer ids;
    size_t dim;
    struct ica_vector_key *keys;
    size_t n;
    size_t capacity;
};

static enum ica_status add_key(void *context, struct ica_statement *row, struct ica_error *err)
{
    struct loader *loader = context;
    if (!ICA_RESERVE(loader->keys, loader->capacity, loader->n + 1)) {
        return ica_error_nomem(err, "the embeddings");
    }
    loader->keys[loader->n++] =
        (struct ica_vector_key){ica_column_int64(row, 0), ica_column_int64(row, 1)};
    return ICA_OK;
}

static enum ica_status read_vector(void *context, struct ica_vector_key key, float *out,
                                   struct ica_error *err)
{
    const struct loader *loader = context;
    bool row = false;
    ica_bind_int(loader->select, 1, key.version);
    enum ica_status status = ica_database_step(loader->database, loader->select, &row, err);
    if (!status && !(row && ica_column_copy(loader->select, 0, out, loader->dim * sizeof *out))) {
        status = ica_collection_damaged(loader->database, err);
    }
    if (loader->ids.size == 0) {
        ica_statement_reset(loader->select);
    }
    return status;
}

/* On a server, a query for each row would be too slow: ask for all that `older` lacks at once. */
static enum ica_status prepare_reads(struct loader *loader, const struct ica_vector_matrix *older,
                                     struct ica_error *err)
{
    static const char all_sql[] = "SELECT (SELECT vector FROM vectors WHERE id = wanted)"
                                  " FROM unnest(string_to_array(?2, ',')::bigint[]) AS wanted";
    if (ica_database_dialect(loader->database) == ICA_SQL_SQLITE) {
        return ica_database_prepare(loader->database, "SELECT vector FROM vectors WHERE id = ?1",
                                    &loader->select, err);
    }
    enum ica_status status = ica_database_prepare(loader->database, all_sql, &loader->select, err);
    for (size_t i = 0; i < loader->n && !status; i++) {
        if (!ica_vector_matrix_has(older, loader->keys[i])) {
            status = ica_buffer_printf(&loader->ids, err, "%s%lld", loader->ids.size ? "," : "",
                                       (long long)loader->keys[i].version);
        }
    }
    if (!status) {
        ica_bind_text(loader->select, 2, ica_buffer_text(&loader->ids));
        ica_statement_stream(loader->select);
    }
    return status;
}

/* Replace `*matrix` with a matrix of the keys that `sql` selects, reusing its rows. */
static enum ica_status load(const struct ica_database *database,
                            const struct ica_cached_matrix *cached, const char *sql,
                            struct ica_vector_matrix **matrix, struct ica_error *err)
{
    struct loader loader = {.database = database, .dim = cached->model.dim};
    struct ica_vector_matrix *loaded = NULL;
    const struct ica_sql keys = {sql,
                                 {ICA_AS_TEXT(cached->collection), ICA_AS_MODEL(&cached->model),
                                  ICA_AS_INT(cached->last_row)}};
    ica_buffer_init(&loader.ids, SIZE_MAX);
    enum ica_status status = ica_sql_run(database, &keys, add_key, &loader, err);
    status = status ? status : prepare_reads(&loader, *matrix, err);
    if (!status) {
        const struct ica_vector_source source = {loader.keys, loader.n, loader.dim, read_vector,
                                                 &loader};
        status = ica_vector_matrix_make(&loaded, &source, *matrix, err);
    }
    ica_statement_free(loader.select);
    ica_buffer_clear(&loader.ids);
    free(loader.keys);
    ica_vector_matrix_release(*matrix);
    *matrix = loaded;
    return status;
}

static enum ica_status load_all(const struct ica_database *database,
                                struct ica_cached_matrix *cached, int64_t last_row,
                                struct ica_error *err)
{
    cached->last_row = last_row;
    return load(database, cached, ICA_SQL_FOR(database, SELECT_KEYS), &cached->matrix, err);
}

static enum ica_status load_recent(const struct ica_database *database,
                                   struct ica_cached_matrix *cached, struct ica_error *err)
{
    return load(database, cached, ICA_SQL_FOR(database, SELECT_RECENT_KEYS), &cached->recent, err);
}

/* With `merges`, `cached->recent` is left empty. */
static enum ica_status refresh(const struct ica_database *database,
                               struct ica_cached_matrix *cached, bool merges, struct ica_error *err)
{
    static const char revision_sql[] =
        "SELECT revision FROM collection_models WHERE collection = ?1 AND model = " ICA_SQL_MODEL;
    /* On PostgreSQL, writers of different collections commit their ids in any order. */
    const char *last_row_sql = ica_database_choose(
        database, "SELECT max(id) FROM vectors",
        "SELECT max(id) FROM vectors WHERE in_collection = ?1 AND model = " ICA_SQL_MODEL);
    int64_t revision = 0;
    int64_t last_row = 0;
    enum ica_status status = ica_sql_number(
        database,
        ICA_SQL(revision_sql, ICA_AS_TEXT(cached->collection), ICA_AS_MODEL(&cached->model)),
        &revision, err);
    if (!status) {
        status = ica_sql_number(
            database,
            ICA_SQL(last_row_sql, ICA_AS_TEXT(cached->collection), ICA_AS_MODEL(&cached->model)),
            &last_row, err);
    }
    if (!status && (!cached->matrix || cached->revision != revision ||
                    last_row - cached->last_row > MAX_RECENT_ROWS)) {
        cached->revision = revision;
        status = load_all(database, cached, last_row, err);
    }
    status = status ? status : load_recent(database, cached, err);
    if (!status && merges && cached->recent->n > 0) {
        status = load_all(database, cached, last_row, err);
        status = status ? status : load_recent(database, cached, err);
    }
    return status;
}

static void clear_entry(struct ica_cached_matrix *cached)
{
    ica_vector_matrix_release(cached->matrix);
    ica_vector_matrix_release(cached->recent);
    *cached = (struct ica_cached_matrix){0};
}

static bool entry_matches(const struct ica_cached_matrix *cached, const char *id,
                          const struct ica_model *model)
{
    return strcmp(cached->collection, id) == 0 && ica_model_is_same(&cached->model, model) &&
           cached->model.dim == model->dim && cached->model.n_classes == model->n_classes;
}

/* Move the entry to the front; a new one replaces the least recently used. */
static struct ica_cached_matrix *use_entry(struct ica_cached_matrix cache[], const char *id,
                                           const struct ica_model *model)
{
    size_t at = 0;
    while (at < ICA_CACHED_MATRICES - 1 && !entry_matches(&cache[at], id, model)) {
        at++;
    }
    struct ica_cached_matrix entry = cache[at];
    if (!entry_matches(&entry, id, model)) {
        clear_entry(&entry);
        (void)snprintf(entry.collection, sizeof entry.collection, "%s", id);
        entry.model = *model;
    }
    memmove(cache + 1, cache, at * sizeof *cache);
    cache[0] = entry;
    return cache;
}

/* `recent` is NULL if all rows are wanted in `*out`. */
static enum ica_status read_cached(struct ica_sql_vector_store *store, const char *id,
                                   const struct ica_model *model, struct ica_vector_matrix **out,
                                   struct ica_vector_matrix **recent, struct ica_error *err)
{
    const struct ica_database *database;
    (void)pthread_mutex_lock(&store->mutex);
    struct ica_cached_matrix *cached = use_entry(store->cache, id, model);
    /* One read transaction, so that revision, keys and rows agree. */
    enum ica_status status = ica_pool_take(store->pool, ICA_CONNECTION_READ, &database, err);
    status = status ? status : refresh(database, cached, !recent, err);
    *out = status ? NULL : ica_vector_matrix_keep(cached->matrix);
    if (recent) {
        *recent = status ? NULL : ica_vector_matrix_keep(cached->recent);
    }
    (void)pthread_mutex_unlock(&store->mutex);
    return ica_pool_give_back(store->pool, database, status);
}

static enum ica_status matrix(struct ica_vector_store *self, const char *id,
                              const struct ica_model *model, struct ica_vector_matrix **out,
                              struct ica_error *err)
{
    return read_cached(store_of(self), id, model, out, NULL, err);
}

static enum ica_status parts(struct ica_vector_store *self, const char *id,
                             const struct ica_model *model, struct ica_vector_matrix *out[2],
                             struct ica_error *err)
{
    assert(out);
    return read_cached(store_of(self), id, model, &out[0], &out[1], err);
}

/* ---- models ---- */

static enum ica_status models(struct ica_vector_store *self, const char *id, ica_visit_model *visit,
                              void *context, struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT name, version, weights_sha256 FROM collection_models"
        " JOIN models ON models.id = model WHERE collection = ?1 ORDER BY 1, 2, 3",
        {ICA_AS_TEXT(id)}};
    struct ica_cursor rows = ica_pool_cursor(store_of(self)->pool, &sql, err);
    while (ica_cursor_next(&rows)) {
        const char *name = ica_column_string(rows.row, 0);
        const char *version = ica_column_string(rows.row, 1);
        const char *weights = ica_column_string(rows.row, 2);
        rows.status = name && version && weights ? visit(context, name, version, weights, err)
                                                 : ica_error_nomem(err, "the list of models");
    }
    return ica_cursor_close(&rows);
}

static const struct ica_vector_store_ops ops = {
    .put = put,
    .scan = scan,
    .nearest = ica_vector_search,
    .matrix = matrix,
    .parts = parts,
    .models = models,
};

void ica_sql_vector_store_init(struct ica_sql_vector_store *store, struct ica_sql_pool *pool)
{
    *store = (struct ica_sql_vector_store){.base = {.ops = &ops}, .pool = pool};
    (void)pthread_mutex_init(&store->mutex, NULL);
}

void ica_sql_vector_store_clear(struct ica_sql_vector_store *store)
{
    for (size_t i = 0; i < ICA_CACHED_MATRICES; i++) {
        clear_entry(&store->cache[i]);
    }
    ica_vector_index_destroy(store->base.index);
    (void)pthread_mutex_destroy(&store->mutex);
}
