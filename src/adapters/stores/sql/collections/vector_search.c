/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the nearest embeddings by reranking an index's candidates, or else by an exact scan. */
#include "adapters/stores/sql/collections/store_parts.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/top_k.h"
#include "domain/collection/collection.h"
#include "domain/vectors/dot.h"
#include "ports/vector_index.h"

#define BLOCK    1024   /* rows that a worker compares at a time */
#define EXCLUDED (-2.0) /* below every threshold */

struct search {
    const struct ica_vector_query *query;
    size_t dim;
    struct ica_top_k top;
};

static double score_row(const struct search *search, int64_t image, const float *row)
{
    const struct ica_vector_query *query = search->query;
    bool passes = !query->among || ica_number_find(query->among, query->n_among, image) != SIZE_MAX;
    return passes ? ica_dot(query->vector, row, search->dim) : EXCLUDED;
}

static void offer(struct search *search, int64_t image, double score)
{
    if (score >= search->query->threshold) {
        ica_top_k_offer(&search->top, &(struct ica_vector_hit){image, score});
    }
}

/* ---- With an index ---- */

struct reranking {
    struct search *search;
    float *row;
};

static enum ica_status offer_candidate(void *context, int64_t image, const float *vector,
                                       struct ica_error *err)
{
    const struct reranking *reranking = context;
    (void)err;
    (void)ica_unit_length(vector, reranking->search->dim, reranking->row);
    offer(reranking->search, image, score_row(reranking->search, image, reranking->row));
    return ICA_OK;
}

static enum ica_status search_index(struct search *search, struct ica_vector_index *index,
                                    const char *id, const struct ica_model *model, bool *is_indexed,
                                    struct ica_error *err)
{
    struct reranking reranking = {search, ica_array_new(model->dim, sizeof(float))};
    enum ica_status status =
        reranking.row ? index->ops->candidates(index, id, model, search->query, offer_candidate,
                                               &reranking, is_indexed, err)
                      : ica_error_nomem(err, "a search");
    free(reranking.row);
    return status;
}

/* ---- Exact scan ------------------------------------------------------------------------------ */

struct scan {
    const struct search *search;
    const struct ica_vector_matrix *matrix;
    double *scores; /* per row */
};

static void score_block(void *context, size_t block)
{
    const struct scan *scan = context;
    const struct ica_vector_matrix *all = scan->matrix;
    size_t end = ica_size_min((block + 1) * BLOCK, all->n);
    for (size_t i = block * BLOCK; i < end; i++) {
        scan->scores[i] = score_row(scan->search, all->keys[i].image, all->rows + i * all->dim);
    }
}

static enum ica_status search_matrix(struct search *search, const struct ica_vector_matrix *all,
                                     struct ica_error *err)
{
    struct scan scan = {search, all, ica_array_new(all->n, sizeof(double))};
    if (!scan.scores) {
        return ica_error_nomem(err, "a search");
    }
    ica_parallel_run(search->query->parallel, (all->n + BLOCK - 1) / BLOCK, score_block, &scan);
    for (size_t i = 0; i < all->n; i++) {
        offer(search, all->keys[i].image, scan.scores[i]);
    }
    free(scan.scores);
    return ICA_OK;
}

enum ica_status ica_vector_search(struct ica_vector_store *store, const char *id,
                                  const struct ica_model *model,
                                  const struct ica_vector_query *query,
                                  struct ica_vector_hit hits[], size_t *n, struct ica_error *err)
{
    struct search search = {
        query, model->dim, {hits, 0, query->limit, sizeof *hits, ica_vector_hit_compare}};
    bool is_indexed = false;
    enum ica_status status =
        store->index ? search_index(&search, store->index, id, model, &is_indexed, err) : ICA_OK;
    if (!status && !is_indexed) {
        struct ica_vector_matrix *all = NULL;
        status = store->ops->matrix(store, id, model, &all, err);
        status = status ? status : search_matrix(&search, all, err);
        ica_vector_matrix_release(all);
    }
    ica_top_k_sort(&search.top);
    *n = status ? 0 : search.top.n;
    return status;
}
