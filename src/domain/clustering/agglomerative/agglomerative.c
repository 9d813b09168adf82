/* SPDX-License-Identifier: Apache-2.0 */
/* Equal rows are one point with a weight: they are at distance 0 and join first under each linkage.
 * The points join along a nearest-neighbour chain (nearest_chain.h), for average linkage and Ward's
 * method by sums of vectors (group_sums.c), for complete linkage by a matrix.
 * O(n^2 dim) time. Up to ICA_MAX_FLOAT_MATRIX points there is a matrix of floats in memory, at most
 * 763 MiB; beyond that, up to MAX_ROWS, all but complete linkage go on in O(n dim) memory.
 *
 * The tree is cut where it was asked for. A threshold is met by heights of up to the threshold; as
 * rows that differ in their length only are at distance 0 but for rounding, ROUNDING more will do.
 * Without a threshold and a number the silhouette decides (silhouette_cut.h): on draws of 5 to 24
 * photos the best cut of average linkage by silhouette came to an adjusted Rand index of 0.46
 * (clothing) and 0.87 (objects), more than any fixed threshold. */
#include "domain/clustering/agglomerative/agglomerative.h"

#include <math.h>
#include <stddef.h>

#include "base/error.h"
#include "base/memory.h"
#include "base/parallel.h"
#include "base/scratch.h"
#include "domain/clustering/agglomerative/nearest_chain.h"
#include "domain/clustering/agglomerative/silhouette_cut.h"
#include "domain/clustering/hierarchy/dendrogram.h"
#include "domain/clustering/rating.h"
#include "domain/vectors/distance.h"
#include "domain/vectors/distance_matrix.h"

#define MAX_ROWS 50000
#define ROUNDING 1e-12

/* Complete linkage, which needs the distances of all pairs in memory.
 * The distances are computed in double and rounded to float once; the largest of some is one of
 * them, so no more rounding comes with the merges. */

struct group_matrix {
    struct ica_group_metric
        base; /* the largest of the distances between the points of two groups */
    struct ica_float_matrix distances; /* owned */
};

static double distance(const struct ica_group_metric *base, size_t a, size_t b)
{
    const struct group_matrix *self = (const struct group_matrix *)base;
    return (double)*ica_float_matrix_at(&self->distances, a, b);
}

static enum ica_status join(struct ica_group_metric *base, size_t a, size_t b, const size_t *others,
                            size_t n_others, struct ica_error *err)
{
    (void)err;
    struct group_matrix *self = (struct group_matrix *)base;
    for (size_t i = 0; i < n_others; i++) {
        if (others[i] != a) {
            float *value = ica_float_matrix_at(&self->distances, a, others[i]);
            *value = fmaxf(*value, *ica_float_matrix_at(&self->distances, b, others[i]));
        }
    }
    return ICA_OK;
}

/* Point i is row points[i] of `rows`; there are n >= 1 of them. `monitor` hears of the first half
 * of n. ICA_EINVALID (n is over ICA_MAX_FLOAT_MATRIX), ICA_ECANCELLED, ICA_ENOMEM. */
static enum ica_status group_matrix_init(struct group_matrix *self, const struct ica_distance *rows,
                                         const size_t *points, size_t n, struct ica_work work,
                                         struct ica_error *err)
{
    if (n > ICA_MAX_FLOAT_MATRIX) {
        return ica_error_set(err, ICA_EINVALID,
                             "Complete linkage supports at most %d distinct images, but there are "
                             "%zu: it keeps all pairwise distances in memory.",
                             ICA_MAX_FLOAT_MATRIX, n);
    }
    self->base = (struct ica_group_metric){
        .n = n, .known = true, .distance = distance, .search = ica_group_search_all, .join = join};
    return ica_float_matrix_init(&self->distances, rows, false, points, n, work, err);
}

/* Rows that differ. */
struct points {
    size_t n;
    size_t *rows;    /* lowest row of each */
    size_t *weights; /* how many rows are equal to it, with itself */
};

/* The points, and the edges that join equal rows. */
static void find_points(const struct ica_cosine_distance *rows, struct points *points,
                        struct ica_edge *edges)
{
    for (size_t i = 0; i < rows->base.n; i++) {
        size_t first = points->n > 0 ? points->rows[points->n - 1] : 0;
        if (i > 0 && ica_cosine_distance_same(rows, first, i)) {
            points->weights[points->n - 1]++;
            *edges++ = (struct ica_edge){.a = first, .b = i, .twins = true};
        } else {
            points->rows[points->n] = i;
            points->weights[points->n++] = 1;
        }
    }
}

static enum ica_status link_points(const struct ica_cosine_distance *rows,
                                   const struct points *points, enum ica_linkage linkage,
                                   struct ica_work work, struct ica_edge *edges,
                                   struct ica_error *err)
{
    struct group_matrix matrix = {0};
    struct ica_group_sums sums = {0};
    struct ica_group_metric *metric;
    enum ica_status status;
    if (linkage == ICA_LINKAGE_COMPLETE) {
        metric = &matrix.base;
        status = group_matrix_init(&matrix, &rows->base, points->rows, points->n, work, err);
    } else {
        metric = &sums.base;
        status = ica_group_sums_init(&sums, rows, points->rows, points->weights, points->n,
                                     linkage == ICA_LINKAGE_WARD, ICA_MAX_FLOAT_MATRIX, work, err);
    }
    if (!status) {
        status = ica_nearest_chain(metric, work, edges, err);
    }
    for (size_t i = 0; !status && i + 1 < points->n; i++) {
        edges[i].a = points->rows[edges[i].a];
        edges[i].b = points->rows[edges[i].b];
    }
    ica_group_sums_clear(&sums);
    ica_float_matrix_clear(&matrix.distances);
    return status;
}

enum ica_status ica_agglomerative_tree(const struct ica_cosine_distance *rows,
                                       enum ica_linkage linkage, struct ica_work work,
                                       struct ica_edge *edges, size_t *n_twins,
                                       struct ica_error *err)
{
    size_t n = rows->base.n;
    if (n > MAX_ROWS) {
        return ica_error_set(
            err, ICA_EINVALID,
            "The agglomerative strategy supports at most %d images, but there are %zu.", MAX_ROWS,
            n);
    }
    struct ica_scratch scratch = {0};
    struct points points = {.rows = ica_scratch_array(&scratch, n, sizeof *points.rows),
                            .weights = ica_scratch_array(&scratch, n, sizeof *points.weights)};
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "linkage") : ICA_OK;
    if (!status) {
        find_points(rows, &points, edges);
        *n_twins = n - points.n;
        status = link_points(rows, &points, linkage, work, edges + *n_twins, err);
    }
    ica_scratch_clear(&scratch);
    return status;
}

static size_t count_within(const struct ica_edge *edges, size_t n_edges, double threshold)
{
    size_t count = 0;
    while (count < n_edges && edges[count].weight <= threshold + ROUNDING) {
        count++;
    }
    return count;
}

/* `cut` says nothing of a silhouette where none decided. */
static enum ica_status choose_cut(const struct ica_cosine_distance *rows,
                                  const struct ica_agglomerative_options *options,
                                  const struct ica_edge *edges, size_t n_twins,
                                  struct ica_work work, struct ica_silhouette_cut *cut,
                                  struct ica_error *err)
{
    size_t n = rows->base.n;
    if (options->n_clusters > 0) {
        size_t most = n - n_twins;
        cut->n_groups = options->n_clusters < most ? options->n_clusters : most;
        return ICA_OK;
    }
    if (options->threshold >= 0) {
        cut->n_groups = n - count_within(edges, n - 1, options->threshold);
        return ICA_OK;
    }
    return ica_silhouette_cut(&rows->base, edges, n - n_twins, work, cut, err);
}

enum ica_status ica_agglomerative_run(const struct ica_cosine_distance *rows,
                                      const struct ica_agglomerative_options *options,
                                      struct ica_work work, struct ica_partition *out,
                                      double *silhouette, struct ica_error *err)
{
    size_t n_twins = 0;
    struct ica_silhouette_cut cut = {0};
    enum ica_status status = ica_partition_init(out, rows->base.n, err);
    if (status) {
        return status;
    }
    out->edges = ica_array_new(out->n, sizeof *out->edges);
    status = out->edges
                 ? ica_agglomerative_tree(rows, options->linkage, work, out->edges, &n_twins, err)
                 : ica_error_nomem(err, "a dendrogram");
    status = status ? status : choose_cut(rows, options, out->edges, n_twins, work, &cut, err);
    status = status ? status : ica_cut_own_tree(out, cut.n_groups, rows, work, err);
    *silhouette = cut.silhouette;
    if (status) {
        ica_partition_clear(out);
    }
    return status;
}
