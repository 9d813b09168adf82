/* SPDX-License-Identifier: Apache-2.0 */
/* Connected components of the graph whose edges are the pairs within the threshold that show the
 * same picture (domain/image/same_picture.h):
 *
 *   1. rows that are equal, next to each other in canonical order, and rows of zeros are joined
 *   2. one of each is compared with the others             close_pairs.h
 *   3. components of two rows and more are the sets; members are sorted by their mean distance to
 *      the others, which follows from the sum of the set's unit rows
 *
 * O(n dim) beside step 2.
 *
 * The vectors only say where to look: pages of one kind are within 0.05 whatever is written on
 * them. The default threshold, measured with EfficientNet-Lite2 on 720 copies
 * (bench/bench_duplicates.py): 67 % are within 0.05, 90 % within 0.1, 96 % within 0.15, 99 % within
 * 0.2. Small ones are the farthest: half as large as a photo of 300 pixels, 0.06 in the middle and
 * 0.26 at most. */
#include "domain/clustering/duplicates/near_duplicates.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/disjoint_sets.h"
#include "domain/clustering/duplicates/close_pairs.h"
#include "domain/clustering/index_sort.h"
#include "domain/image/same_picture.h"
#include "domain/vectors/dot.h"

#define SAME_VECTOR      0.001 /* distance of copies where there are no pictures to compare */
#define SAME_DURATION_MS 200   /* encoders pad the sound */

struct finder {
    const struct ica_cosine_distance *rows;
    const size_t *order;
    const struct ica_miniature *miniatures; /* by order[row], or NULL */
    struct ica_disjoint_sets sets;
    size_t *begins;    /* per set, and one more: in `by_set` */
    size_t *by_set;    /* rows, ascending within a set */
    double *closeness; /* per row: scalar product with the sum of its set */
    double *sum;       /* dim */
};

bool ica_near_duplicates_confirm(const struct ica_miniature *a, const struct ica_miniature *b,
                                 double distance)
{
    if (!a->duration_ms != !b->duration_ms ||
        llabs((int64_t)a->duration_ms - b->duration_ms) > SAME_DURATION_MS) {
        return false;
    }
    return (a->samples || a->shelf) && (b->samples || b->shelf) ? ica_same_picture(a, b)
                                                                : distance <= SAME_VECTOR;
}

static bool show_same(const void *context, size_t a, size_t b)
{
    const struct finder *f = context;
    return !f->miniatures ||
           ica_near_duplicates_confirm(&f->miniatures[f->order[a]], &f->miniatures[f->order[b]],
                                       ica_cosine_distance_pair(f->rows, a, b));
}

/* Join the rows that need no comparison; the others go into `points`. Returns how many. */
static size_t join_equal(struct finder *f, size_t *points)
{
    const struct ica_cosine_distance *rows = f->rows;
    size_t n_points = 0;
    size_t zero = rows->base.n; /* the first row of zeros */
    for (size_t i = 0; i < rows->base.n; i++) {
        if (rows->squared_norms[i] == 0) {
            zero = zero < i ? zero : i;
            if (zero < i && show_same(f, zero, i)) {
                (void)ica_disjoint_sets_join(&f->sets, zero, i);
            }
        } else if (i > 0 &&
                   memcmp(rows->rows[i - 1], rows->rows[i], rows->dim * sizeof **rows->rows) == 0 &&
                   show_same(f, i - 1, i)) {
            (void)ica_disjoint_sets_join(&f->sets, i - 1, i);
        } else {
            points[n_points++] = i;
        }
    }
    return n_points;
}

static size_t set_size(const struct finder *f, size_t set)
{
    return f->begins[set + 1] - f->begins[set];
}

static int compare_sets(const void *context, size_t a, size_t b)
{
    const struct finder *f = context;
    size_t x = set_size(f, a);
    size_t y = set_size(f, b);
    return (x < y) - (x > y);
}

static int compare_closeness(const void *context, size_t a, size_t b)
{
    const double *closeness = context;
    return (closeness[a] < closeness[b]) - (closeness[a] > closeness[b]);
}

/* Of two rows, neither is more central. */
static bool sort_members(struct finder *f, size_t *members, size_t n)
{
    const struct ica_cosine_distance *rows = f->rows;
    size_t dim = rows->dim;
    if (n == 2 || rows->squared_norms[members[0]] == 0) {
        return true;
    }
    memset(f->sum, 0, dim * sizeof *f->sum);
    for (size_t i = 0; i < n; i++) {
        ica_add_scaled(f->sum, rows->rows[members[i]], 1 / sqrt(rows->squared_norms[members[i]]),
                       dim);
    }
    for (size_t i = 0; i < n; i++) {
        f->closeness[members[i]] = ica_dot_mixed(f->sum, rows->rows[members[i]], dim) /
                                   sqrt(rows->squared_norms[members[i]]);
    }
    return ica_index_sort(members, n, compare_closeness, f->closeness);
}

/* Of the sets in their final order, those of two and more. */
static enum ica_status fill_sets(struct finder *f, const size_t *sets, size_t n_sets,
                                 struct ica_near_duplicates *out)
{
    size_t n = 0;
    while (n < n_sets && set_size(f, sets[n]) > 1) {
        n++;
    }
    out->sets = ica_array_new(n, sizeof *out->sets);
    if (!out->sets) {
        return ICA_ENOMEM;
    }
    for (size_t s = 0; s < n; s++) {
        size_t size = set_size(f, sets[s]);
        size_t *rows = f->by_set + f->begins[sets[s]];
        size_t *members = ica_array_new(size, sizeof *members);
        if (!members) {
            return ICA_ENOMEM;
        }
        out->sets[out->n_sets++] = (struct ica_duplicate_set){members, size};
        if (!sort_members(f, rows, size)) {
            return ICA_ENOMEM;
        }
        for (size_t i = 0; i < size; i++) {
            members[i] = f->order[rows[i]];
        }
    }
    return ICA_OK;
}

static enum ica_status collect_sets(struct finder *f, struct ica_near_duplicates *out,
                                    struct ica_error *err)
{
    size_t n = f->sets.n;
    enum ica_status status = ICA_ENOMEM;
    struct ica_scratch scratch = {0};
    size_t *numbers =
        ica_scratch_array(&scratch, n, sizeof *numbers); /* the set that each row is in */
    f->begins = ica_scratch_array(&scratch, n + 1, sizeof *f->begins);
    f->by_set = ica_scratch_array(&scratch, n, sizeof *f->by_set);
    f->closeness = ica_scratch_array(&scratch, n, sizeof *f->closeness);
    f->sum = ica_scratch_array(&scratch, f->rows->dim, sizeof *f->sum);
    if (!scratch.failed) {
        size_t n_sets = ica_disjoint_sets_number(&f->sets, numbers); /* also those of one row */
        ica_index_group(numbers, n, n_sets, f->begins, f->by_set);
        const size_t *sets = ica_index_order(n_sets, compare_sets, f, &scratch);
        status = sets ? fill_sets(f, sets, n_sets, out) : ICA_ENOMEM;
    }
    ica_scratch_clear(&scratch);
    if (status) {
        ica_near_duplicates_clear(out);
    }
    return !status ? ICA_OK : ica_error_nomem(err, "near-duplicates");
}

enum ica_status ica_near_duplicates_find(struct ica_near_duplicates *out,
                                         const struct ica_cosine_distance *rows,
                                         const size_t *order, double threshold,
                                         const struct ica_miniature *miniatures,
                                         struct ica_work work, struct ica_error *err)
{
    struct finder f = {.rows = rows, .order = order, .miniatures = miniatures};
    *out = (struct ica_near_duplicates){0};
    if (!(threshold > 0 && threshold <= ICA_MAX_DUPLICATE_THRESHOLD)) {
        return ica_error_set(err, ICA_EINVALID,
                             "The near-duplicate threshold must be above 0 and at most %g.",
                             ICA_MAX_DUPLICATE_THRESHOLD);
    }
    size_t *points = ica_array_new(rows->base.n, sizeof *points);
    enum ica_status status = points ? ica_disjoint_sets_init(&f.sets, rows->base.n, err)
                                    : ica_error_nomem(err, "near-duplicates");
    if (!status) {
        size_t n_points = join_equal(&f, points);
        bool exact = n_points <= ICA_MAX_EXACT_DUPLICATES;
        const struct ica_pair_check check = {show_same, &f};
        status = ica_close_pairs_join(rows, points, n_points, threshold, exact, &check, work,
                                      &f.sets, err);
    }
    free(points);
    status = status ? status : collect_sets(&f, out, err);
    ica_disjoint_sets_clear(&f.sets);
    return status;
}

enum ica_status ica_near_duplicates_arrange(struct ica_near_duplicates *out,
                                            const struct ica_cosine_distance *rows,
                                            const size_t *order, const int32_t sets[],
                                            struct ica_error *err)
{
    size_t n = rows->base.n;
    struct finder f = {.rows = rows, .order = order};
    struct ica_scratch scratch = {0};
    int64_t *labels = ica_scratch_array(&scratch, n, sizeof *labels);
    *out = (struct ica_near_duplicates){0};
    for (size_t i = 0; i < n && labels; i++) {
        labels[i] = sets[order[i]];
    }
    const size_t *sorted = ica_index_order(n, ica_index_by_int64, labels, &scratch);
    enum ica_status status =
        sorted ? ica_disjoint_sets_init(&f.sets, n, err) : ica_error_nomem(err, "near-duplicates");
    for (size_t i = 1; i < n && !status; i++) {
        if (labels[sorted[i]] >= 0 && labels[sorted[i]] == labels[sorted[i - 1]]) {
            (void)ica_disjoint_sets_join(&f.sets, sorted[i - 1], sorted[i]);
        }
    }
    ica_scratch_clear(&scratch);
    status = status ? status : collect_sets(&f, out, err);
    ica_disjoint_sets_clear(&f.sets);
    return status;
}

void ica_near_duplicates_clear(struct ica_near_duplicates *duplicates)
{
    for (size_t s = 0; s < duplicates->n_sets; s++) {
        free(duplicates->sets[s].members);
    }
    free(duplicates->sets);
    *duplicates = (struct ica_near_duplicates){0};
}
