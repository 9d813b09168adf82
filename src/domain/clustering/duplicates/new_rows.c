/* SPDX-License-Identifier: Apache-2.0 */
/* Rows are processed in batches. Their nearest neighbours are the candidates, and miniatures (small
 * thumbnails) confirm them. */
#include "domain/clustering/duplicates/new_rows.h"

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/cancellation.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/duplicates/near_duplicates.h"
#include "domain/clustering/neighbours/cross_search.h"

#define BATCH      256
#define ALL_CHECKS 1500 /* up to this many rows, check all candidates, as in close_pairs.c */
#define MAX_CHECKS 32   /* candidates per new row above that size */

struct candidate {
    size_t row;
    double distance;
    bool is_copy;
};

struct batch {
    const struct ica_duplicate_search *search;
    struct ica_miniature *miniatures;
    struct ica_disjoint_sets *sets;
    const size_t *rows;
    size_t n_rows;
    struct ica_cosine_distance others; /* the rows that are not excluded */
    size_t *other_rows;                /* matrix row of each of `others` */
    struct candidate *candidates;      /* BATCH x max_checks */
    size_t n_candidates[BATCH];
    size_t max_checks;
    size_t *needed; /* rows whose miniatures must be loaded; has room for all */
    bool *is_needed;
};

static void take_candidates(struct batch *batch, const struct ica_neighbour_lists *near, size_t r)
{
    const struct ica_neighbour *list = ica_neighbours_of(near, r);
    struct candidate *candidates = batch->candidates + r * batch->max_checks;
    size_t n = 0;
    for (size_t k = 0; k < near->k && n < batch->max_checks && list[k].row != ICA_NO_NEIGHBOUR;
         k++) {
        size_t row = batch->other_rows[list[k].row];
        if (row != batch->rows[r] && list[k].distance <= batch->search->threshold) {
            candidates[n++] = (struct candidate){.row = row, .distance = list[k].distance};
        }
    }
    batch->n_candidates[r] = n;
}

static enum ica_status find_candidates(struct batch *batch, struct ica_error *err)
{
    const struct ica_vector_matrix *matrix = batch->search->matrix;
    const struct ica_work work = {.parallel = batch->search->work.parallel};
    struct ica_cosine_distance rows = {0};
    struct ica_neighbour_lists near = {0};
    enum ica_status status =
        ica_cosine_distance_init(&rows, matrix->rows, batch->n_rows, matrix->dim, batch->rows, err);
    if (!status) { /* one neighbour is the row itself */
        status = ica_cross_search(&rows, &batch->others, batch->max_checks + 1, work,
                                  ICA_STAGE_CLUSTERING, &near, err);
    }
    for (size_t r = 0; r < batch->n_rows && !status; r++) {
        take_candidates(batch, &near, r);
    }
    ica_neighbour_lists_clear(&near);
    ica_cosine_distance_clear(&rows);
    return status;
}

static enum ica_status list_others(struct batch *batch, struct ica_error *err)
{
    const struct ica_duplicate_search *search = batch->search;
    size_t n = 0;
    for (size_t row = 0; row < search->matrix->n; row++) {
        if (!search->is_excluded || !search->is_excluded[row]) {
            batch->other_rows[n++] = row;
        }
    }
    return ica_cosine_distance_init(&batch->others, search->matrix->rows, n, search->matrix->dim,
                                    batch->other_rows, err);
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
static bool are_copies(const struct batch *batch, size_t a, size_t b, double distance)
{
    const struct ica_vector_matrix *matrix = batch->search->matrix;
    const struct ica_features all = {
        .n = matrix->n, .dim = matrix->dim, .embeddings = matrix->rows};
    int order = ica_canonical_compare(&all, a, b);
    size_t first = order < 0 || (order == 0 && a < b) ? a : b;
    size_t second = first == a ? b : a;
    return ica_near_duplicates_confirm(&batch->miniatures[first], &batch->miniatures[second],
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
        candidates[k].is_copy = !is_joined && are_copies(batch, batch->rows[r], candidates[k].row,
                                                         candidates[k].distance);
    }
}

static enum ica_status join_batch(struct batch *batch, struct ica_error *err)
{
    struct ica_parallel *parallel = batch->search->work.parallel;
    enum ica_status status = find_candidates(batch, err);
    status = status ? status : load_miniatures(batch, err);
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
    batch.other_rows = ica_scratch_array(&scratch, matrix->n, sizeof *batch.other_rows);
    batch.candidates =
        ica_scratch_array(&scratch, most * batch.max_checks, sizeof *batch.candidates);
    batch.needed = ica_scratch_array(&scratch, matrix->n, sizeof *batch.needed);
    batch.is_needed = ica_scratch_array(&scratch, matrix->n, sizeof *batch.is_needed);
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "near-duplicates");
    }
    enum ica_status status = n > 0 ? list_others(&batch, err) : ICA_OK;
    for (size_t done = 0; done < n && !status; done += batch.n_rows) {
        batch.rows = rows + done;
        batch.n_rows = ica_size_min(n - done, BATCH);
        status = ica_clustering_look(search->work.monitor, done, n, err);
        status = status ? status : join_batch(&batch, err);
    }

    ica_cosine_distance_clear(&batch.others);
    ica_scratch_clear(&scratch);
    return status;
}
