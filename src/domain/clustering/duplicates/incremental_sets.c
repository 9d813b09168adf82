/* SPDX-License-Identifier: Apache-2.0 */
/* Sets of near-duplicates, brought up to date without comparing known images again.
 *
 * Sets are connected components. A new image can only join sets, and a removed one can only split
 * its own, so all other sets stay as they are. */
#include "domain/clustering/duplicates/incremental_sets.h"

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/cancellation.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/disjoint_sets.h"
#include "domain/clustering/duplicates/near_duplicates.h"
#include "domain/clustering/index_sort.h"
#include "domain/clustering/neighbours/list_search.h"

/* ---- Comparing new rows with all rows ----
 * Rows are processed in batches. Their nearest neighbours are the candidates, and miniatures (small
 * thumbnails) confirm them. */

#define BATCH      256
#define ALL_CHECKS 1500 /* up to this many rows, check all candidates, as in close_pairs.c */
#define MAX_CHECKS 32   /* candidates per new row above that size */

/* Load the miniatures of `n` rows, which are compared among `n_compared`. Where all pairs may be
 * checked, their samples go into `memory`: a set of look-alikes would otherwise read each from the
 * database once for every other image. */
static enum ica_status load_rows(const struct ica_duplicate_search *search, const size_t rows[],
                                 size_t n, size_t n_compared, struct ica_miniature miniatures[],
                                 struct ica_scratch *memory, struct ica_error *err)
{
    enum ica_status status = search->load(search->context, rows, n, miniatures, err);
    for (size_t i = 0; i < n && n_compared <= ALL_CHECKS && !status; i++) {
        struct ica_miniature *miniature = &miniatures[rows[i]];
        const struct ica_miniature_source *shelf = miniature->shelf;
        size_t size = ica_miniature_size(miniature);
        uint8_t *samples = shelf ? ica_scratch_array(memory, size, 1) : NULL;
        if (samples && shelf->read(shelf, miniature->place, samples, size)) {
            miniature->samples = samples;
            miniature->shelf = NULL;
        }
    }
    return status;
}

struct candidate {
    size_t row;
    double distance;
    bool is_copy;
};

struct batch {
    const struct ica_duplicate_search *search;
    struct ica_miniature *miniatures;
    struct ica_scratch *memory; /* for their samples */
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

static void select_candidates(struct batch *batch, const struct ica_neighbour_lists *near, size_t r)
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
        select_candidates(batch, &near, r);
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
    return load_rows(search, batch->needed, n, search->matrix->n, batch->miniatures, batch->memory,
                     err);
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

/* Join the set of each of the `n` `rows` with those of its near-duplicates. `miniatures`
 * (thumbnails for confirmation) and `sets` have an item per row of the matrix. Fails like
 * ica_duplicate_sets_update(). */
static enum ica_status join_new_rows(const struct ica_duplicate_search *search, const size_t rows[],
                                     size_t n, struct ica_miniature miniatures[],
                                     struct ica_scratch *memory, struct ica_disjoint_sets *sets,
                                     struct ica_error *err)
{
    const struct ica_vector_matrix *matrix = search->matrix;
    size_t most = ica_size_min(n, BATCH);
    struct ica_scratch scratch = {0};
    struct batch batch = {.search = search,
                          .miniatures = miniatures,
                          .memory = memory,
                          .sets = sets,
                          .max_checks = matrix->n <= ALL_CHECKS ? matrix->n : MAX_CHECKS};
    batch.other_rows = ica_scratch_array(&scratch, matrix->n, sizeof *batch.other_rows);
    batch.candidates =
        ica_scratch_array(&scratch, most * batch.max_checks, sizeof *batch.candidates);
    batch.needed = ica_scratch_array(&scratch, matrix->n, sizeof *batch.needed);
    batch.is_needed = ica_scratch_array(&scratch, matrix->n, sizeof *batch.is_needed);
    enum ica_status status =
        scratch.failed ? ica_error_nomem(err, "near-duplicates") : list_others(&batch, err);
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

/* ---- Updating the sets ---- */

#define FULL_SHARE 4 /* if over 1 / this of the rows are new, a full search is faster */

enum row_state { ROW_NEW, ROW_UNCHANGED, ROW_IN_BROKEN_SET, ROW_EXCLUDED };

struct update {
    const struct ica_duplicate_search *search;
    struct ica_disjoint_sets sets;
    struct ica_miniature *miniatures; /* per row: thumbnail for confirmation, loaded on demand */
    struct ica_scratch *memory;       /* for their samples */
    enum row_state *states;           /* per row */
    size_t *rows;                     /* room for all rows */
    size_t *row_of;                   /* per known image: its row, if it is unchanged */
    bool *is_broken;                  /* per known image: the set that it leads lost a member */
};

/* Join what is known to belong together, and find out which rows need comparing. */
static void restore(struct update *update, struct ica_compared_images known)
{
    const struct ica_vector_matrix *matrix = update->search->matrix;
    const bool *is_excluded = update->search->is_excluded;
    for (size_t row = 0; row < matrix->n; row++) {
        update->states[row] = is_excluded && is_excluded[row] ? ROW_EXCLUDED : ROW_NEW;
    }
    for (size_t i = 0; i < known.n; i++) {
        size_t row = ica_vector_matrix_find(matrix, known.items[i].key.image);
        bool stays = row != SIZE_MAX && update->states[row] == ROW_NEW &&
                     matrix->keys[row].version == known.items[i].key.version;
        update->row_of[i] = stays ? row : SIZE_MAX;
        if (!stays && known.items[i].set != ICA_NO_DUPLICATE_SET) {
            update->is_broken[known.items[i].set] = true;
        }
    }
    for (size_t i = 0; i < known.n; i++) {
        size_t row = update->row_of[i];
        int64_t set = known.items[i].set;
        if (row == SIZE_MAX) {
            continue;
        }
        bool is_broken = set != ICA_NO_DUPLICATE_SET && update->is_broken[set];
        update->states[row] = is_broken ? ROW_IN_BROKEN_SET : ROW_UNCHANGED;
        if (set != ICA_NO_DUPLICATE_SET && !is_broken) {
            (void)ica_disjoint_sets_join(&update->sets, row, update->row_of[set]);
        }
    }
}

/* Put the rows whose state is among the `wanted` bits into `update->rows`; returns how many. */
static size_t select_rows(struct update *update, unsigned wanted)
{
    size_t n = 0;
    for (size_t row = 0; row < update->search->matrix->n; row++) {
        if (wanted & 1U << update->states[row]) {
            update->rows[n++] = row;
        }
    }
    return n;
}

static int compare_rows(const void *features, size_t a, size_t b)
{
    return ica_canonical_compare(features, a, b);
}

/* Compare the first `n` of `update->rows` with each other. */
static enum ica_status join_among(struct update *update, size_t n, struct ica_error *err)
{
    const struct ica_duplicate_search *search = update->search;
    const struct ica_vector_matrix *matrix = search->matrix;
    const struct ica_features all = {
        .n = matrix->n, .dim = matrix->dim, .embeddings = matrix->rows};
    struct ica_cosine_distance distance = {0};
    struct ica_near_duplicates found = {0};
    if (n < 2) {
        return ICA_OK;
    }
    enum ica_status status =
        load_rows(search, update->rows, n, n, update->miniatures, update->memory, err);
    if (!status && !ica_index_sort(update->rows, n, compare_rows, &all)) {
        status = ica_error_nomem(err, "near-duplicates");
    }
    if (!status) {
        status =
            ica_cosine_distance_init(&distance, matrix->rows, n, matrix->dim, update->rows, err);
    }
    if (!status) {
        status = ica_near_duplicates_find(&found, &distance, update->rows, search->threshold,
                                          update->miniatures, search->work, err);
    }
    for (size_t s = 0; s < found.n_sets; s++) {
        for (size_t m = 1; m < found.sets[s].n_members; m++) {
            (void)ica_disjoint_sets_join(&update->sets, found.sets[s].members[0],
                                         found.sets[s].members[m]);
        }
    }
    ica_near_duplicates_clear(&found);
    ica_cosine_distance_clear(&distance);
    return status;
}

static enum ica_status compare(struct update *update, struct ica_error *err)
{
    if (select_rows(update, 1U << ROW_NEW) * FULL_SHARE > update->search->matrix->n) {
        return join_among(update, select_rows(update, ~(1U << ROW_EXCLUDED)), err);
    }
    enum ica_status status = join_among(update, select_rows(update, 1U << ROW_IN_BROKEN_SET), err);
    size_t n_new = select_rows(update, 1U << ROW_NEW);
    return status || n_new == 0
               ? status
               : join_new_rows(update->search, update->rows, n_new, update->miniatures,
                               update->memory, &update->sets, err);
}

static void write_sets(struct update *update, struct ica_compared_image items[])
{
    const struct ica_vector_matrix *matrix = update->search->matrix;
    size_t *first_of = update->rows; /* per root */
    for (size_t row = matrix->n; row-- > 0;) {
        first_of[ica_disjoint_sets_root(&update->sets, row)] = row;
    }
    for (size_t row = 0; row < matrix->n; row++) {
        size_t root = ica_disjoint_sets_root(&update->sets, row);
        items[row].key = matrix->keys[row];
        items[row].set =
            update->sets.sizes[root] > 1 ? (int64_t)first_of[root] : ICA_NO_DUPLICATE_SET;
    }
}

enum ica_status ica_duplicate_sets_update(const struct ica_duplicate_search *search,
                                          struct ica_compared_images known,
                                          struct ica_compared_images *out, struct ica_error *err)
{
    size_t n = search->matrix->n;
    struct ica_scratch scratch = {0};
    struct update update = {.search = search, .memory = &scratch};
    update.miniatures = ica_scratch_array(&scratch, n, sizeof *update.miniatures);
    update.states = ica_scratch_array(&scratch, n, sizeof *update.states);
    update.rows = ica_scratch_array(&scratch, n, sizeof *update.rows);
    update.row_of = ica_scratch_array(&scratch, known.n, sizeof *update.row_of);
    update.is_broken = ica_scratch_array(&scratch, known.n, sizeof *update.is_broken);
    *out = (struct ica_compared_images){.items = ica_array_new(n, sizeof *out->items)};
    enum ica_status status = scratch.failed || !out->items
                                 ? ica_error_nomem(err, "near-duplicates")
                                 : ica_disjoint_sets_init(&update.sets, n, err);
    if (!status) {
        restore(&update, known);
        status = compare(&update, err);
    }
    if (!status) {
        write_sets(&update, out->items);
        out->n = n;
    }
    ica_disjoint_sets_clear(&update.sets);
    ica_scratch_clear(&scratch);
    return status;
}
