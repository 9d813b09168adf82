/* SPDX-License-Identifier: Apache-2.0 */
/* Nearest-neighbour search on pgvector's HNSW graph. pgvector filters after searching the graph, so
 * it may return too few rows; the search is then repeated as an exact scan of the half-precision
 * table. */
#include <stdio.h>

#include "adapters/stores/postgres/driver.h"
#include "adapters/stores/postgres/pgvector/index_tables.h"
#include "base/buffer.h"
#include "base/memory.h"
#include "support/sql/lookups.h"

#define MIN_EF_SEARCH   300
#define MAX_EF_SEARCH   1000 /* pgvector's limit */
#define SPARE_ROWS      10   /* half precision may swap close neighbours at the end of the list */
#define MAX_EXACT_AMONG 5000 /* a filter this narrow is faster without the graph */
#define MAX_PENDING     5000 /* rows that are read besides the index */
#define SQL_SIZE        512

struct index {
    int64_t id; /* 0: there is none to use */
    size_t n_images;
    bool can_iterate; /* pgvector 0.8 scans on until enough rows have passed the filter */
};

/* A PostgreSQL array as text. */
struct number_list {
    struct ica_buffer text;
    size_t n;
};

static enum ica_status list_add(struct number_list *list, int64_t number, struct ica_error *err)
{
    return ica_buffer_printf(&list->text, err, "%s%lld", list->n++ ? "," : "", (long long)number);
}

#define AMONG_NUMBERS "SELECT unnest(string_to_array(?2, ',')::bigint[])"
#define BEST_IDS      "SELECT unnest(string_to_array(?1, ',')::bigint[])"
#define PENDING_IDS                                                                                \
    "SELECT pending.id FROM vector_indexes ix, LATERAL"                                            \
    " (SELECT id FROM vectors WHERE" ICA_PGVECTOR_IS_PENDING " OFFSET 0) pending WHERE ix.id = ?6"
#define WANTED_VECTOR ICA_SQL_JOIN(POSTGRES, "vectors", "vectors", "vectors.id = wanted.id")
#define ITS_IMAGE     ICA_SQL_JOIN(POSTGRES, "images", "images", "images.id = vectors.image")

static enum ica_status find_index(const struct ica_database *database,
                                  const struct ica_pgvector_search *search, struct index *out,
                                  struct ica_error *err)
{
    static const char sql[] =
        "SELECT ix.id, n_images, (SELECT extversion !~ '^0[.]7[.]' FROM pg_extension"
        "  WHERE extname = 'vector')"
        " FROM vector_indexes ix JOIN collections ON collections.id = ix.collection"
        " WHERE ix.collection = ?1 AND" ICA_PGVECTOR_IS_OF_MODEL " AND" ICA_PGVECTOR_HAS_GRAPH
        " AND to_regtype('halfvec') IS NOT NULL"
        " AND NOT EXISTS (SELECT FROM vectors WHERE" ICA_PGVECTOR_IS_PENDING
        "  ORDER BY vectors.id OFFSET ?6)";
    int64_t row[3];
    enum ica_status status =
        ica_sql_numbers(database,
                        ICA_SQL(sql, ICA_AS_TEXT(search->collection), ICA_AS_MODEL(search->model),
                                ICA_AS_INT(MAX_PENDING)),
                        row, 3, err);
    *out = (struct index){.id = row[0], .n_images = (size_t)row[1], .can_iterate = row[2] != 0};
    return status;
}

struct ranking {
    struct index index;
    struct ica_halfvec vector;
    struct number_list among;
    size_t limit;
    struct number_list best; /* ids of `vectors` */
};

/* Replace `ranking->best`. The scalar subquery stays a filter of the scan, which a join would not.
 */
static enum ica_status rank(const struct ica_database *database, struct ranking *ranking,
                            const char *filter, const char *order, struct ica_error *err)
{
    char sql[SQL_SIZE];
    (void)snprintf(sql, sizeof sql,
                   "SELECT id FROM " ICA_PGVECTOR_TABLE " entry WHERE %s AND (SELECT NOT is_gone"
                   "  FROM vectors" ITS_IMAGE " WHERE vectors.id = entry.id)"
                   " ORDER BY %s LIMIT ?3",
                   (long long)ranking->index.id, ranking->among.n ? filter : "true", order);
    ica_buffer_clear(&ranking->best.text);
    ranking->best.n = 0;
    struct ica_cursor rows = ica_cursor_open(database, ICA_PLAIN_SQL(sql), err);
    if (!rows.status) {
        ica_postgres_bind_binary(rows.row, 1, ranking->vector.bytes, ranking->vector.size);
        ica_bind_text(rows.row, 2, ica_buffer_text(&ranking->among.text));
        ica_bind_int(rows.row, 3, (int64_t)ranking->limit);
    }
    while (ica_cursor_next(&rows)) {
        rows.status = list_add(&ranking->best, ica_column_int64(rows.row, 0), err);
    }
    return ica_cursor_close(&rows);
}

static enum ica_status rank_by_graph(const struct ica_database *database, struct ranking *ranking,
                                     struct ica_error *err)
{
    /* The fewer images pass the filter, the more candidates it takes. */
    size_t ef_search = ranking->limit * 2 < MIN_EF_SEARCH ? MIN_EF_SEARCH : ranking->limit * 2;
    if (ranking->among.n > 0 && ranking->among.n < ranking->index.n_images) {
        ef_search = ef_search * ranking->index.n_images / ranking->among.n;
    }
    /* Without sorting, the graph is the only plan, whatever the planner's statistics say. */
    char settings[SQL_SIZE];
    (void)snprintf(
        settings, sizeof settings, "SET LOCAL enable_sort = off; SET LOCAL hnsw.ef_search = %zu%s",
        ica_size_min(ef_search, MAX_EF_SEARCH),
        ranking->index.can_iterate ? "; SET LOCAL hnsw.iterative_scan = relaxed_order" : "");
    enum ica_status status = ica_database_run(database, settings, err);
    /* IS TRUE makes it a hashed subplan instead of a join. */
    status = status ? status
                    : rank(database, ranking, "(number IN (" AMONG_NUMBERS ")) IS TRUE",
                           "embedding <#> ?1::halfvec", err);
    return status ? status : ica_database_run(database, "SET LOCAL enable_sort = on", err);
}

static enum ica_status rank_exactly(const struct ica_database *database, struct ranking *ranking,
                                    struct ica_error *err)
{
    /* The graph cannot supply the order of a sum. */
    return rank(database, ranking, "number IN (" AMONG_NUMBERS ")",
                "(embedding <#> ?1::halfvec) + 0, number", err);
}

/* Visit the full-precision embeddings of the best rows, and of those that are not indexed yet. */
static enum ica_status visit_rows(const struct ica_database *database,
                                  const struct ica_pgvector_search *search,
                                  const struct ranking *ranking, struct ica_error *err)
{
    static const char sql[] =
        "SELECT number, vector FROM (" BEST_IDS " UNION ALL " PENDING_IDS
        ") wanted (id)" WANTED_VECTOR ITS_IMAGE " WHERE NOT is_gone AND n_numbers = ?5";
    float vector[ICA_MAX_HALFVEC_DIM];
    const struct ica_sql select = {sql,
                                   {ICA_AS_TEXT(ica_buffer_text(&ranking->best.text)),
                                    ICA_AS_MODEL(search->model), ICA_AS_INT(ranking->index.id)}};
    struct ica_cursor rows = ica_cursor_open(database, &select, err);
    while (ica_cursor_next(&rows)) {
        if (ica_column_copy(rows.row, 1, vector, search->model->dim * sizeof *vector)) {
            rows.status =
                search->visit(search->context, ica_column_int64(rows.row, 0), vector, err);
        }
    }
    return ica_cursor_close(&rows);
}

enum ica_status ica_pgvector_search(const struct ica_database *database,
                                    const struct ica_pgvector_search *search, bool *is_indexed,
                                    struct ica_error *err)
{
    const struct ica_vector_query *query = search->query;
    struct ranking ranking = {0};
    enum ica_status status = ica_pgvector_use_schema(database, err);
    status = status ? status : find_index(database, search, &ranking.index, err);
    *is_indexed = ranking.index.id != 0;
    if (status || !*is_indexed || (query->among && query->n_among == 0)) {
        return status;
    }
    ranking.limit = ica_size_min(query->limit, ranking.index.n_images) + SPARE_ROWS;
    ica_halfvec_encode(&ranking.vector, query->vector, search->model->dim);
    ica_buffer_init(&ranking.among.text, SIZE_MAX);
    ica_buffer_init(&ranking.best.text, SIZE_MAX);
    for (size_t i = 0; query->among && i < query->n_among && !status; i++) {
        status = list_add(&ranking.among, query->among[i], err);
    }
    bool is_narrow = query->among && query->n_among <= MAX_EXACT_AMONG;
    if (!status && !is_narrow && ranking.limit <= MAX_EF_SEARCH) {
        status = rank_by_graph(database, &ranking, err);
    }
    if (!status && ranking.best.n < ranking.limit) {
        status = rank_exactly(database, &ranking, err);
    }
    status = status ? status : visit_rows(database, search, &ranking, err);
    ica_buffer_clear(&ranking.best.text);
    ica_buffer_clear(&ranking.among.text);
    return status;
}
