/* SPDX-License-Identifier: Apache-2.0 */
/* Rows go in batches, so that one pass over the matrix serves many. Products in float choose the
 * candidates; the exact distance and the miniatures decide. */
#include "domain/clustering/duplicates/new_rows.h"

#include "base/memory.h"
#include "base/scratch.h"
#include "base/top_k.h"
#include "domain/clustering/cancellation.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/duplicates/near_duplicates.h"
#include "domain/vectors/dot.h"

#define BATCH      64
#define COLUMNS    64   /* rows of the matrix that a worker takes at a time */
#define ALL_CHECKS 1500 /* rows; as in close_pairs.c */
#define MAX_CHECKS 32   /* per new row, among more than that */

struct candidate {
    size_t row;
    float product;
    bool is_copy;
};

struct batch {
    const struct ica_duplicate_search *search;
    struct ica_cosine_distance distance;
    struct ica_miniature *miniatures;
    struct ica_disjoint_sets *sets;
    const size_t *rows;
    size_t n_rows;
    float *products;              /* BATCH x all rows */
    struct candidate *candidates; /* BATCH x max_checks */
    size_t n_candidates[BATCH];
    size_t max_checks;
    size_t *needed; /* room for all rows: whose miniatures are to be loaded */
    bool *is_needed;
};

static void multiply(void *context, size_t task)
{
    const struct batch *batch = context;
    const struct ica_cosine_distance *all = &batch->distance;
    size_t first = task * COLUMNS;
    size_t n_columns = ica_size_min(COLUMNS, all->base.n - first);
    const float *rows[BATCH];
    double products[BATCH * COLUMNS];
    for (size_t r = 0; r < batch->n_rows; r++) {
        rows[r] = all->rows[batch->rows[r]];
    }
    ica_dot_block_fast(rows, batch->n_rows, all->rows + first, n_columns, all->dim, products);
    for (size_t r = 0; r < batch->n_rows; r++) {
        bool is_zero = all->squared_norms[batch->rows[r]] == 0;
        for (size_t c = 0; c < n_columns; c++) {
            bool are_zero = is_zero && all->squared_norms[first + c] == 0;
            batch->products[r * all->base.n + first + c] =
                are_zero ? 1 : (float)products[r * n_columns + c];
        }
    }
}

static int compare_candidates(const void *a, const void *b)
{
    const struct candidate *left = a;
    const struct candidate *right = b;
    if (left->product != right->product) {
        return left->product > right->product ? -1 : 1;
    }
    return (left->row > right->row) - (left->row < right->row);
}

static void choose_candidates(void *context, size_t r)
{
    struct batch *batch = context;
    const struct ica_duplicate_search *search = batch->search;
    size_t n = search->matrix->n;
    double least = 1 - search->threshold - 2 * ica_dot_fast_error(search->matrix->dim);
    struct ica_top_k top = {batch->candidates + r * batch->max_checks, 0, batch->max_checks,
                            sizeof *batch->candidates, compare_candidates};
    for (size_t row = 0; row < n; row++) {
        float product = batch->products[r * n + row];
        if (product >= least && row != batch->rows[r] &&
            !(search->is_excluded && search->is_excluded[row])) {
            ica_top_k_offer(&top, &(struct candidate){.row = row, .product = product});
        }
    }
    batch->n_candidates[r] = top.n;
}

static enum ica_status load_miniatures(struct batch *batch, struct ica_error *err)
{
    const struct ica_duplicate_search *search = batch->search;
    size_t n = 0;
    for (size_t r = 0; r < batch->n_rows; r++) {
        for (size_t k = 0; k < batch->n_candidates[r]; k++) {
            batch->is_needed[batch->rows[r]] = true;
            batch->is_needed[batch->candidates[r * batch->max_checks + k].row] = true;
        }
    }
    for (size_t row = 0; row < search->matrix->n; row++) {
        if (batch->is_needed[row] && batch->miniatures[row].width == 0) {
            batch->needed[n++] = row;
        }
        batch->is_needed[row] = false;
    }
    return search->load(search->context, batch->needed, n, batch->miniatures, err);
}

/* In canonical order, like the search of all pairs: comparing pictures is not quite symmetric. */
static bool are_copies(const struct batch *batch, size_t a, size_t b)
{
    const struct ica_vector_matrix *matrix = batch->search->matrix;
    const struct ica_features all = {
        .n = matrix->n, .dim = matrix->dim, .embeddings = matrix->rows};
    int order = ica_canonical_compare(&all, a, b);
    size_t first = order < 0 || (order == 0 && a < b) ? a : b;
    size_t second = first == a ? b : a;
    double distance = ica_cosine_distance_pair(&batch->distance, first, second);
    return distance <= batch->search->threshold &&
           ica_near_duplicates_confirm(&batch->miniatures[first], &batch->miniatures[second],
                                       distance);
}

/* One copy from each set is enough. */
static void check_candidates(void *context, size_t r)
{
    const struct batch *batch = context;
    struct candidate *candidates = batch->candidates + r * batch->max_checks;
    size_t own = ica_disjoint_sets_root(batch->sets, batch->rows[r]);
    for (size_t k = 0; k < batch->n_candidates[r]; k++) {
        size_t set = ica_disjoint_sets_root(batch->sets, candidates[k].row);
        bool is_joined = set == own;
        for (size_t i = 0; i < k && !is_joined; i++) {
            is_joined = candidates[i].is_copy &&
                        ica_disjoint_sets_root(batch->sets, candidates[i].row) == set;
        }
        candidates[k].is_copy = !is_joined && are_copies(batch, batch->rows[r], candidates[k].row);
    }
}

static enum ica_status join_batch(struct batch *batch, struct ica_error *err)
{
    struct ica_parallel *parallel = batch->search->work.parallel;
    ica_parallel_run(parallel, (batch->search->matrix->n + COLUMNS - 1) / COLUMNS, multiply, batch);
    ica_parallel_run(parallel, batch->n_rows, choose_candidates, batch);
    enum ica_status status = load_miniatures(batch, err);
    if (status) {
        return status;
    }
    ica_parallel_run(parallel, batch->n_rows, check_candidates, batch);
    for (size_t r = 0; r < batch->n_rows; r++) {
        const struct candidate *candidates = batch->candidates + r * batch->max_checks;
        for (size_t k = 0; k < batch->n_candidates[r]; k++) {
            if (candidates[k].is_copy) {
                (void)ica_disjoint_sets_join(batch->sets, batch->rows[r], candidates[k].row);
            }
        }
    }
    return ICA_OK;
}

enum ica_status ica_new_rows_join(const struct ica_duplicate_search *search, const size_t rows[],
                                  size_t n, struct ica_miniature miniatures[],
                                  struct ica_disjoint_sets *sets, struct ica_error *err)
{
    const struct ica_vector_matrix *matrix = search->matrix;
    size_t most = ica_size_min(n, BATCH);
    struct ica_scratch scratch = {0};
    struct batch batch = {.search = search,
                          .miniatures = miniatures,
                          .sets = sets,
                          .max_checks = matrix->n <= ALL_CHECKS ? matrix->n : MAX_CHECKS};
    batch.products = ica_scratch_array(&scratch, most * matrix->n, sizeof *batch.products);
    batch.candidates =
        ica_scratch_array(&scratch, most * batch.max_checks, sizeof *batch.candidates);
    batch.needed = ica_scratch_array(&scratch, matrix->n, sizeof *batch.needed);
    batch.is_needed = ica_scratch_array(&scratch, matrix->n, sizeof *batch.is_needed);
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "near-duplicates");
    }
    enum ica_status status =
        ica_cosine_distance_init(&batch.distance, matrix->rows, matrix->n, matrix->dim, NULL, err);
    for (size_t done = 0; done < n && !status; done += batch.n_rows) {
        batch.rows = rows + done;
        batch.n_rows = ica_size_min(n - done, BATCH);
        status = ica_clustering_look(search->work.monitor, done, n, err);
        status = status ? status : join_batch(&batch, err);
    }
    ica_cosine_distance_clear(&batch.distance);
    ica_scratch_clear(&scratch);
    return status;
}
