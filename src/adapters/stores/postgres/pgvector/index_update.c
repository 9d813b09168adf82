/* SPDX-License-Identifier: Apache-2.0 */
/* Updates the pgvector indexes in short transactions, each of which locks only its row of
 * `vector_indexes`. A new table is filled first and gets its HNSW graph at the end, which is
 * several times faster than growing the graph row by row. */
#include <stdarg.h>
#include <stdio.h>

#include "adapters/stores/postgres/connection.h"
#include "adapters/stores/postgres/driver.h"
#include "adapters/stores/postgres/pgvector/index_tables.h"
#include "base/log.h"
#include "base/memory.h"
#include "domain/vectors/dot.h"
#include "support/sql/rows.h"

#define BATCH_ROWS 200
#define SQL_SIZE   512

struct update {
    ica_sql_transaction *step;
    const struct ica_model *model;
    const atomic_bool *stop;
    bool made_progress; /* the last transaction made progress */
};

struct index {
    long long id; /* 0: none */
    bool has_graph;
    int64_t revision; /* from `collection_models` */
};

/* Run a statement that has the model as ?2 to ?5 and `number` as ?1, and read its first row. */
static enum ica_status select_index(const struct ica_database *database, const char *sql,
                                    const struct ica_model *model, int64_t number,
                                    struct index *out, struct ica_error *err)
{
    int64_t row[3];
    enum ica_status status = ica_sql_numbers(
        database, ICA_SQL(sql, ICA_AS_INT(number), ICA_AS_MODEL(model)), row, 3, err);
    *out = (struct index){.id = row[0], .has_graph = row[1] != 0, .revision = row[2]};
    return status;
}

static enum ica_status run(const struct ica_database *database, const struct update *update,
                           struct ica_error *err, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

static enum ica_status run(const struct ica_database *database, const struct update *update,
                           struct ica_error *err, const char *format, ...)
{
    char sql[SQL_SIZE];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(sql, sizeof sql, format, arguments);
    va_end(arguments);
    return ica_postgres_run_until(database, sql, update->stop, err);
}

/* Only a superuser may create the extension; `doctor` tells everyone else to ask one. */
static enum ica_status create_extension(const struct ica_database *database, void *context,
                                        struct ica_error *err)
{
    static const char sql[] =
        "SELECT 1, false, 0 FROM pg_available_extensions WHERE name = 'vector'"
        " AND installed_version IS NULL AND default_version !~ '^0[.][0-6][.]'"
        " AND current_setting('is_superuser')::boolean AND to_regtype('halfvec') IS NULL"
        " AND EXISTS (SELECT FROM collections WHERE n_images >= ?1)";
    struct update *update = context;
    struct index needed;
    enum ica_status status =
        select_index(database, sql, update->model, ICA_MIN_INDEXED_IMAGES, &needed, err);
    update->made_progress = false;
    return needed.id ? run(database, update, err,
                           "SELECT pg_advisory_xact_lock('vector_indexes'::regclass::bigint);"
                           "CREATE EXTENSION IF NOT EXISTS vector")
                     : status;
}

/* Drop an index whose collection is gone, or that lost its embeddings with the extension. */
static enum ica_status drop_obsolete(const struct ica_database *database, void *context,
                                     struct ica_error *err)
{
    static const char sql[] =
        "DELETE FROM vector_indexes WHERE id = (SELECT id FROM vector_indexes ix"
        "  WHERE NOT EXISTS (SELECT FROM collections WHERE collections.id = ix.collection)"
        "  OR NOT EXISTS (SELECT FROM pg_attribute WHERE attname = 'embedding'"
        "   AND attrelid = to_regclass('vector_index_' || ix.id))"
        "  LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id, false, 0";
    struct update *update = context;
    struct index index;
    enum ica_status status = select_index(database, sql, update->model, 0, &index, err);
    update->made_progress = index.id != 0;
    return index.id
               ? run(database, update, err, "DROP TABLE IF EXISTS " ICA_PGVECTOR_TABLE, index.id)
               : status;
}

/* PLAIN keeps an embedding in its row, where a scan reads it without a TOAST lookup. */
static enum ica_status create_missing(const struct ica_database *database, void *context,
                                      struct ica_error *err)
{
    static const char sql[] =
        "INSERT INTO vector_indexes (collection, model, n_numbers)"
        " SELECT collection, model, ?5 FROM collections"
        "  JOIN collection_models used ON collection = collections.id"
        "  JOIN models ON models.id = model"
        " WHERE n_images >= ?1 AND models.name = ?2 AND version = ?3 AND weights_sha256 = ?4"
        "  AND to_regtype('halfvec') IS NOT NULL AND NOT EXISTS (SELECT FROM vector_indexes ix"
        "   WHERE (ix.collection, ix.model, ix.n_numbers) = (used.collection, used.model, ?5))"
        " LIMIT 1 ON CONFLICT DO NOTHING RETURNING id, false, 0";
    struct update *update = context;
    struct index index;
    enum ica_status status =
        select_index(database, sql, update->model, ICA_MIN_INDEXED_IMAGES, &index, err);
    update->made_progress = index.id != 0;
    return index.id ? run(database, update, err,
                          "CREATE TABLE " ICA_PGVECTOR_TABLE " (id bigint PRIMARY KEY,"
                          "  number bigint NOT NULL, embedding halfvec(%zu) NOT NULL);"
                          "ALTER TABLE " ICA_PGVECTOR_TABLE " ALTER embedding SET STORAGE PLAIN;"
                          "CREATE INDEX ON " ICA_PGVECTOR_TABLE " (number)",
                          index.id, update->model->dim, index.id, index.id)
                    : status;
}

/* `row` has the id, the image's number and the embedding. */
static enum ica_status insert_row(const struct ica_database *database, struct ica_statement *insert,
                                  struct ica_statement *row, size_t dim, struct ica_error *err)
{
    float vector[ICA_MAX_HALFVEC_DIM];
    struct ica_halfvec half;
    if (!ica_column_copy(row, 2, vector, dim * sizeof *vector)) {
        return ICA_OK;
    }
    (void)ica_unit_length(vector, dim, vector);
    ica_halfvec_encode(&half, vector, dim);
    ica_bind_int(insert, 1, ica_column_int64(row, 0));
    ica_bind_int(insert, 2, ica_column_int64(row, 1));
    ica_postgres_bind_binary(insert, 3, half.bytes, half.size);
    return ica_database_enqueue(database, insert, err);
}

static enum ica_status append_batch(const struct ica_database *database,
                                    const struct update *update, const struct index *index,
                                    size_t *n_rows, struct ica_error *err)
{
    static const char select_sql[] =
        "SELECT vectors.id, (SELECT number FROM images WHERE images.id = image),"
        "  CASE WHEN vectors.n_numbers = ix.n_numbers THEN vector END"
        " FROM vector_indexes ix, LATERAL (SELECT * FROM vectors WHERE" ICA_PGVECTOR_IS_PENDING
        "  ORDER BY id LIMIT ?2) vectors WHERE ix.id = ?1 ORDER BY 1";
    char insert_sql[SQL_SIZE];
    (void)snprintf(insert_sql, sizeof insert_sql,
                   "INSERT INTO " ICA_PGVECTOR_TABLE " VALUES (?1, ?2, ?3::halfvec)", index->id);
    struct ica_statement *insert = NULL;
    long long last_vector = 0;
    struct ica_cursor rows = ica_cursor_open(
        database, ICA_SQL(select_sql, ICA_AS_INT(index->id), ICA_AS_INT(BATCH_ROWS)), err);
    rows.status =
        rows.status ? rows.status : ica_database_prepare(database, insert_sql, &insert, err);
    while (ica_cursor_next(&rows)) {
        last_vector = ica_column_int64(rows.row, 0);
        rows.status = insert_row(database, insert, rows.row, update->model->dim, err);
        ++*n_rows;
    }
    ica_statement_free(insert);
    enum ica_status status = ica_cursor_close(&rows);
    return status || *n_rows == 0
               ? status
               : run(database, update, err,
                     "UPDATE vector_indexes SET last_vector = %lld WHERE id = %lld", last_vector,
                     index->id);
}

/* Embeddings are deleted or replaced only with a new revision. */
static enum ica_status prune(const struct ica_database *database, const struct update *update,
                             const struct index *index, struct ica_error *err)
{
    return run(database, update, err,
               "DELETE FROM " ICA_PGVECTOR_TABLE " WHERE id = ANY (ARRAY ("
               "  SELECT id FROM " ICA_PGVECTOR_TABLE " entry"
               "  WHERE NOT EXISTS (SELECT FROM vectors WHERE vectors.id = entry.id)));"
               "UPDATE vector_indexes SET revision = %lld WHERE id = %lld",
               index->id, index->id, (long long)index->revision, index->id);
}

/* The embeddings have length one, so the inner product ranks them as the cosine does. */
static enum ica_status build_graph(const struct ica_database *database, const struct update *update,
                                   const struct index *index, struct ica_error *err)
{
    ica_log(ICA_LOG_INFO, "collections", "building the HNSW index of " ICA_PGVECTOR_TABLE,
            index->id);
    return run(database, update, err,
               "SET LOCAL statement_timeout = 0;"
               "CREATE INDEX " ICA_PGVECTOR_TABLE "_hnsw ON " ICA_PGVECTOR_TABLE
               "  USING hnsw (embedding halfvec_ip_ops);"
               "ANALYZE " ICA_PGVECTOR_TABLE " (id, number)",
               index->id, index->id, index->id);
}

/* Take the next step for an index that is behind and that no other process is updating. */
static enum ica_status advance(const struct ica_database *database, void *context,
                               struct ica_error *err)
{
    static const char sql[] =
        "SELECT ix.id," ICA_PGVECTOR_HAS_GRAPH ", used.revision FROM vector_indexes ix"
        "  JOIN collection_models used USING (collection, model)"
        " WHERE" ICA_PGVECTOR_IS_OF_MODEL " AND (ix.revision <> used.revision"
        "  OR NOT" ICA_PGVECTOR_HAS_GRAPH " OR ix.last_vector < (SELECT max(id) FROM vectors"
        "   WHERE in_collection = ix.collection AND vectors.model = ix.model))"
        "  AND to_regtype('halfvec') IS NOT NULL"
        " ORDER BY ix.last_vector LIMIT 1 FOR UPDATE OF ix SKIP LOCKED";
    struct update *update = context;
    struct index index;
    size_t n_rows = 0;
    enum ica_status status = select_index(database, sql, update->model, 0, &index, err);
    update->made_progress = index.id != 0;
    if (!index.id) {
        return status;
    }
    status = append_batch(database, update, &index, &n_rows, err);
    if (status || n_rows == BATCH_ROWS) {
        return status;
    }
    status = prune(database, update, &index, err);
    return status || index.has_graph ? status : build_graph(database, update, &index, err);
}

static enum ica_status run_step(const struct ica_database *database, void *context,
                                struct ica_error *err)
{
    struct update *update = context;
    enum ica_status status = ica_pgvector_use_schema(database, err);
    return status ? status : update->step(database, update, err);
}

enum ica_status ica_pgvector_update(struct ica_sql_pool *pool, const struct ica_model *model,
                                    const atomic_bool *stop, struct ica_error *err)
{
    static ica_sql_transaction *const steps[] = {create_extension, drop_obsolete, create_missing,
                                                 advance};
    struct update update = {.model = model, .stop = stop};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < ICA_ARRAY_LEN(steps) && !status; i++) {
        update.step = steps[i];
        do {
            status = atomic_load(stop)
                         ? ica_error_set(err, ICA_ECANCELLED, "Indexing was cancelled.")
                         : ica_pool_write(pool, run_step, &update, err);
        } while (!status && update.made_progress);
    }
    return status;
}
