/* SPDX-License-Identifier: Apache-2.0 */
/* The ports that the collection store provides on its own database. */
#ifndef ICA_ADAPTERS_STORES_SQL_COLLECTIONS_STORE_PARTS_H
#define ICA_ADAPTERS_STORES_SQL_COLLECTIONS_STORE_PARTS_H

#include <pthread.h>

#include "domain/collection/collection.h"
#include "ports/collection_queries.h"
#include "ports/derived_store.h"
#include "ports/embedding_queue.h"
#include "ports/vector_store.h"
#include "support/sql/pool.h"
#include "support/sql/rows.h"

/* ---- Queries (collection_queries.c) ---------------------------------------------------------- */

/* Each set of queries is one read transaction on a pooled connection. */

/* Borrows the pool. ICA_ENOTFOUND, and what the store fails with. */
enum ica_status ica_sql_queries_open(struct ica_collection_queries **out, struct ica_sql_pool *pool,
                                     const char *id, struct ica_error *err) ICA_MUST_CHECK;

/* ---- Derived results (derived_store.c) ------------------------------------------------------- */

struct ica_sql_derived_store {
    struct ica_derived_store base;
    struct ica_sql_pool *pool; /* borrowed */
};

void ica_sql_derived_store_init(struct ica_sql_derived_store *store, struct ica_sql_pool *pool);

/* ---- Embedding queue (embedding_queue.c) ----------------------------------------------------- */

struct ica_sql_embedding_queue {
    struct ica_embedding_queue base;
    struct ica_sql_pool *pool; /* borrowed */
};

void ica_sql_embedding_queue_init(struct ica_sql_embedding_queue *queue, struct ica_sql_pool *pool);

/* ---- Vector store (vector_store.c) ----------------------------------------------------------- */

#define ICA_CACHED_MATRICES 2 /* a text search reads two models */

struct ica_cached_matrix {
    struct ica_vector_matrix *matrix; /* NULL: none is cached */
    struct ica_vector_matrix *recent; /* rows added after `matrix` was read; NULL: not read yet */
    char collection[ICA_COLLECTION_ID_SIZE];
    struct ica_model model;
    int64_t revision; /* revision in collection_models; adding an embedding does not change it */
    int64_t last_row; /* last id in `vectors` when `matrix` was read */
};

struct ica_sql_vector_store {
    struct ica_vector_store base;
    struct ica_sql_pool *pool;                           /* borrowed */
    pthread_mutex_t mutex;                               /* guards the cache */
    struct ica_cached_matrix cache[ICA_CACHED_MATRICES]; /* most recently used first */
};

void ica_sql_vector_store_init(struct ica_sql_vector_store *store, struct ica_sql_pool *pool);

void ica_sql_vector_store_clear(struct ica_sql_vector_store *store);

/* ---- Annotations (annotation_store.c) ---- */

struct ica_sql_annotation_store {
    struct ica_annotation_store base;
    struct ica_sql_pool *pool; /* borrowed */
};

void ica_sql_annotation_store_init(struct ica_sql_annotation_store *store,
                                   struct ica_sql_pool *pool);

/* The three queries of ports/collection_queries.h, for the collection `id`. */
enum ica_status ica_sql_analysis_state(const struct ica_database *database, const char *id,
                                       const char *analyser, enum ica_analysis_state *out,
                                       struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_sql_annotations(const struct ica_database *database, const char *id,
                                    const struct ica_annotation_query *query,
                                    ica_visit_stored_annotation *visit, void *context,
                                    struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_sql_find_phrase(const struct ica_database *database, const char *id,
                                    const char *phrase, bool may_be_start, ica_visit_text *visit,
                                    void *context, struct ica_error *err) ICA_MUST_CHECK;

/* ---- An image query as SQL (image_filter.c) ---- */

/* Whether every image matches. */
bool ica_image_filter_is_empty(const struct ica_image_filter *filter);

/* Visit the rows of a page, by number. `select` is "SELECT ... FROM images ...", in which ?1 is the
 * collection and ?2 the grouping. Fails like the store. */
enum ica_status ica_image_filter_run(const struct ica_database *database, const char *collection,
                                     const char *select, const struct ica_image_query *query,
                                     ica_visit_row *visit, void *context,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* ---- Nearest neighbours (vector_search.c) ---- */

/* The vector store's `nearest`: among the candidates of its index, or else by an exact scan. */
enum ica_status ica_vector_search(struct ica_vector_store *store, const char *id,
                                  const struct ica_model *model,
                                  const struct ica_vector_query *query,
                                  struct ica_vector_hit hits[], size_t *n, struct ica_error *err);

#endif
