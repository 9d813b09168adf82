/* SPDX-License-Identifier: Apache-2.0 */
/* Each row N of `vector_indexes` has a table `vector_index_N` with the normalised half-precision
 * embeddings of one collection and model, and its HNSW index `vector_index_N_hnsw`. With a table
 * each, one collection never lowers the recall of another.
 *
 * The table has the collection's rows of `vectors` up to the id `last_vector`. Writers lock their
 * collection, so no lower id appears later. It may also have rows that were deleted since. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_PGVECTOR_INDEX_TABLES_H
#define ICA_ADAPTERS_STORES_POSTGRES_PGVECTOR_INDEX_TABLES_H

#include <stddef.h>
#include <stdint.h>

#include "adapters/stores/sql/collections/vector_rows.h"
#include "ports/vector_index.h"
#include "support/sql/pool.h"
#include "support/sql/statement.h"

/* ---- Tables ---- */

#define ICA_PGVECTOR_TABLE "vector_index_%lld"

/* Conditions on a row of `vector_indexes` called `ix`. */
#define ICA_PGVECTOR_HAS_GRAPH " (to_regclass('vector_index_' || ix.id || '_hnsw') IS NOT NULL)"
#define ICA_PGVECTOR_IS_OF_MODEL                                                                   \
    " ix.n_numbers = ?5 AND ix.model ="                                                            \
    "  (SELECT id FROM models WHERE name = ?2 AND version = ?3 AND weights_sha256 = ?4)"

/* The rows of `vectors` that `ix` lacks. */
#define ICA_PGVECTOR_IS_PENDING                                                                    \
    " in_collection = ix.collection AND vectors.model = ix.model"                                  \
    " AND vectors.id > ix.last_vector"

/* Append pgvector's schema to the search path until the transaction ends. */
static inline enum ica_status ica_pgvector_use_schema(const struct ica_database *database,
                                                      struct ica_error *err)
{
    return ica_database_run(
        database,
        "SELECT set_config('search_path',"
        "  current_setting('search_path') || ',' || extnamespace::regnamespace, true)"
        " FROM pg_extension WHERE extname = 'vector'",
        err);
}

struct ica_pgvector_search {
    const char *collection;
    const struct ica_model *model;
    const struct ica_vector_query *query;
    ica_visit_vector *visit;
    void *context;
};

/* The port's `candidates`, in a read transaction. */
enum ica_status ica_pgvector_search(const struct ica_database *database,
                                    const struct ica_pgvector_search *search, bool *is_indexed,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* The port's `update`. */
enum ica_status ica_pgvector_update(struct ica_sql_pool *pool, const struct ica_model *model,
                                    const atomic_bool *stop, struct ica_error *err) ICA_MUST_CHECK;

/* ---- The binary format of pgvector's `halfvec` (halfvec.c) ----------------------------------- */

#define ICA_MAX_HALFVEC_DIM 4000 /* the most dimensions that HNSW can index */

struct ica_halfvec {
    uint8_t bytes[4 + 2 * ICA_MAX_HALFVEC_DIM];
    size_t size;
};

/* Encode a unit vector of at most ICA_MAX_HALFVEC_DIM dimensions. */
void ica_halfvec_encode(struct ica_halfvec *out, const float *vector, size_t dim);

#endif
