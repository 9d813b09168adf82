/* SPDX-License-Identifier: Apache-2.0 */
/* Sets are connected components. A new image can only join sets, and a removed one can only split
 * its own, so all other sets stay as they are. */
#include "domain/clustering/duplicates/incremental_sets.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/duplicates/near_duplicates.h"
#include "domain/clustering/duplicates/new_rows.h"
#include "domain/clustering/index_sort.h"

#define FULL_SHARE 4 /* if over 1 / this of the rows are new, a full search is faster */

enum row_state { ROW_NEW, ROW_SETTLED, ROW_IN_BROKEN_SET, ROW_EXCLUDED };

struct update {
    const struct ica_duplicate_search *search;
    struct ica_disjoint_sets sets;
    struct ica_miniature *miniatures; /* per row: thumbnail for confirmation, loaded on demand */
    enum row_state *states;           /* per row */
    size_t *rows;                     /* room for all rows */
    size_t *row_of;                   /* per known image: its row, if it is unchanged */
    bool *is_broken;                  /* per known image: the set that it leads lost a member */
};

static bool is_excluded(const struct ica_duplicate_search *search, size_t row)
{
    return search->is_excluded && search->is_excluded[row];
}

/* Join what is known to belong together, and find out which rows need comparing. */
static void restore(struct update *update, struct ica_compared_images known)
{
    const struct ica_vector_matrix *matrix = update->search->matrix;
    for (size_t row = 0; row < matrix->n; row++) {
        update->states[row] = is_excluded(update->search, row) ? ROW_EXCLUDED : ROW_NEW;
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
        update->states[row] = is_broken ? ROW_IN_BROKEN_SET : ROW_SETTLED;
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
        search->load(search->context, update->rows, n, update->miniatures, err);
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
    return status || n_new == 0 ? status
                                : ica_new_rows_join(update->search, update->rows, n_new,
                                                    update->miniatures, &update->sets, err);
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
    struct update update = {.search = search};
    update.miniatures = ica_scratch_array(&scratch, n, sizeof *update.miniatures);
    update.states = ica_scratch_array(&scratch, n, sizeof *update.states);
    update.rows = ica_scratch_array(&scratch, n, sizeof *update.rows);
    update.row_of = ica_scratch_array(&scratch, known.n, sizeof *update.row_of);
    update.is_broken = ica_scratch_array(&scratch, known.n, sizeof *update.is_broken);
    *out = (struct ica_compared_images){.items = ica_array_new(n, sizeof *out->items)};
    if (scratch.failed || !out->items) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "near-duplicates");
    }
    enum ica_status status = ica_disjoint_sets_init(&update.sets, n, err);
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
