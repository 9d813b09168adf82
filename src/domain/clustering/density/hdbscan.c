/* SPDX-License-Identifier: Apache-2.0 */
/* HDBSCAN (Campello, Moulavi, Sander 2013; McInnes and Healy 2017), step by step:
 *
 *   1. core distance of each row: to its k-th neighbour                   spanning_tree.h
 *   2. minimum spanning tree under max(core a, core b, distance)          spanning_tree.h
 *   3. single linkage tree: the rows join along the edges by weight       merge_tree.h
 *   4. condensed tree: only splits into large enough parts count          condensed_tree.h
 *   5. selection of clusters by excess of mass, or of the leaves          condensed_tree.h
 *   6. labels, membership strengths, persistence, outlier scores (here)
 *
 * Of a small set all distances are held; of a larger one they are looked at as they are needed, and
 * memory is O(n) (reach_tree.c). The numbers are those of the
 * Python package `hdbscan` on a precomputed matrix: there too a row is no neighbour of itself, and
 * no cluster holds all rows. Where edges tie its order is that of an unstable sort and changes with
 * the processor; here it is fixed (merge_tree.h). */
#include "domain/clustering/density/hdbscan.h"

#include <math.h>
#include <stdlib.h>

#include "base/error.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/cancellation.h"
#include "domain/clustering/density/condensed_tree.h"
#include "domain/clustering/density/spanning_tree.h"
#include "domain/vectors/distance_matrix.h"

#define MAX_HELD_ROWS 1024 /* 4 MiB of distances; beyond that the other way is faster */

/* Global-Local Outlier Score from Hierarchies (Campello, Moulavi, Zimek, Sander 2015): with e the
 * distance at which a row leaves its last cluster C, and e_min the smallest distance at which
 * anything in C or below is still together, the score is 1 - e_min / e. */

/* scores[i] in [0, 1] for each row of the tree: how much less dense the place of row i is than the
 * densest place of the cluster that it was last in. ICA_ENOMEM. */
static enum ica_status outlier_scores(const struct ica_condensed_tree *tree, double *scores,
                                      struct ica_error *err)
{
    double *densest = ica_array_new(tree->n_clusters, sizeof *densest);
    if (!densest) {
        return ica_error_nomem(err, "outlier scores");
    }
    for (size_t c = tree->n_clusters; c-- > 0;) {
        size_t parent = tree->clusters[c].parent;
        densest[c] = fmax(densest[c], tree->clusters[c].death);
        densest[parent] = fmax(densest[parent], densest[c]);
    }
    for (size_t i = 0; i < tree->n; i++) {
        double lambda = tree->row_lambdas[i];
        double max_lambda = densest[tree->row_clusters[i]];
        /* The quotient of two infinities: a row among its twins is as typical as can be. */
        scores[i] = isinf(lambda) ? 0 : 1 - lambda / max_lambda;
    }
    free(densest);
    return ICA_OK;
}

/* Number the selected clusters as they come and give each row the one it is in: its last cluster or
 * an ancestor of it. `owners` (per cluster of the tree) receives the numbers.
 * Returns how many there are. */
static size_t label_rows(const struct ica_condensed_tree *tree, const bool *selected,
                         int32_t *owners, struct ica_partition *out)
{
    size_t n_clusters = 0;
    owners[0] = ICA_NOISE;
    for (size_t c = 1; c < tree->n_clusters; c++) {
        owners[c] = selected[c] ? (int32_t)n_clusters++ : owners[tree->clusters[c].parent];
    }
    for (size_t i = 0; i < tree->n; i++) {
        out->labels[i] = owners[tree->row_clusters[i]];
    }
    return n_clusters;
}

/* The strength of a membership is the density at which the row leaves, relative to the density at
 * which the last row leaves the cluster itself. */
static void rate_memberships(const struct ica_condensed_tree *tree, const double *deaths,
                             struct ica_partition *out)
{
    for (size_t i = 0; i < tree->n; i++) {
        if (out->labels[i] != ICA_NOISE) {
            double lambda = tree->row_lambdas[i];
            double death = deaths[out->labels[i]];
            out->probabilities[i] = lambda >= death ? 1 : lambda / death;
        }
    }
}

/* Persistence: the share of the largest possible mass, all rows until the densest place of all. */
static enum ica_status rate_clusters(const struct ica_condensed_tree *tree, const bool *selected,
                                     const double *masses, struct ica_partition *out,
                                     struct ica_error *err)
{
    double *deaths = ica_array_new(out->n_clusters, sizeof *deaths);
    if (!deaths) {
        return ica_error_nomem(err, "cluster persistence");
    }
    double max_lambda = 0;
    for (size_t c = 0; c < tree->n_clusters; c++) {
        max_lambda = fmax(max_lambda, tree->clusters[c].death);
    }
    for (size_t c = 0, cluster = 0; c < tree->n_clusters; c++) {
        if (selected[c]) {
            deaths[cluster] = tree->clusters[c].death;
            out->persistence[cluster++] =
                isinf(max_lambda) ? 1 : masses[c] / ((double)tree->clusters[c].size * max_lambda);
        }
    }
    rate_memberships(tree, deaths, out);
    free(deaths);
    return ICA_OK;
}

static enum ica_status flatten(const struct ica_condensed_tree *tree,
                               const struct ica_hdbscan_options *options, struct ica_partition *out,
                               struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    bool *selected = ica_scratch_array(&scratch, tree->n_clusters, sizeof *selected);
    double *masses = ica_scratch_array(&scratch, tree->n_clusters, sizeof *masses);
    int32_t *owners = ica_scratch_array(&scratch, tree->n_clusters, sizeof *owners);
    enum ica_status status = scratch.failed
                                 ? ica_error_nomem(err, "clusters")
                                 : ica_clusters_select(tree, options->selection, options->epsilon,
                                                       selected, masses, err);
    if (!status) {
        status = ica_partition_resize(out, label_rows(tree, selected, owners, out), err);
    }
    status = status ? status : rate_clusters(tree, selected, masses, out, err);
    status = status ? status : outlier_scores(tree, out->outlier_scores, err);
    ica_scratch_clear(&scratch);
    return status;
}

enum ica_status ica_hdbscan_from_edges(const struct ica_edge *edges, size_t n,
                                       const struct ica_hdbscan_options *options,
                                       struct ica_partition *out, struct ica_error *err)
{
    struct ica_condensed_tree tree = {0};
    enum ica_status status = ica_partition_init(out, n, err);
    if (status) {
        return status;
    }
    if (n == 1) {
        out->labels[0] = ICA_NOISE; /* one row has no density */
        return ICA_OK;
    }
    struct ica_merge *merges = ica_array_new(n - 1, sizeof *merges);
    status =
        merges ? ica_merge_tree_build(edges, n, merges, err) : ica_error_nomem(err, "a merge tree");
    if (!status) {
        status = ica_condensed_tree_init(&tree, merges, n, options->min_cluster_size, err);
    }
    status = status ? status : flatten(&tree, options, out, err);
    ica_condensed_tree_clear(&tree);
    free(merges);
    if (status) {
        ica_partition_clear(out);
    }
    return status;
}

size_t ica_hdbscan_neighbours(const struct ica_hdbscan_options *options, size_t n)
{
    size_t most = n > 1 ? n - 1 : 1;
    size_t wanted = options->min_samples > 0 ? options->min_samples : 1;
    return wanted < most ? wanted : most;
}

enum ica_status ica_hdbscan_run(const struct ica_distance *distance,
                                const struct ica_hdbscan_options *options, struct ica_work work,
                                struct ica_partition *out, struct ica_error *err)
{
    size_t n = distance->n;
    *out = (struct ica_partition){0};
    struct ica_edge *edges = ica_array_new(n, sizeof *edges);
    enum ica_status status = edges ? ica_clustering_look(work.monitor, 0, n, err)
                                   : ica_error_nomem(err, "the clustering");
    if (!status && n > 1) {
        status = ica_spanning_tree(distance, ica_hdbscan_neighbours(options, n), edges, err);
        status = status ? status : ica_edges_sort(edges, n - 1, err);
    }
    status = status ? status : ica_hdbscan_from_edges(edges, n, options, out, err);
    free(edges);
    return status;
}

/* All distances of a small set. */
static enum ica_status run_matrix(const struct ica_cosine_distance *rows,
                                  const struct ica_hdbscan_options *options, struct ica_work work,
                                  struct ica_partition *out, struct ica_error *err)
{
    struct ica_distance_matrix matrix;
    enum ica_status status = ica_distance_matrix_init(&matrix, rows->base.n, err);
    if (status) {
        return status;
    }
    ica_distance_matrix_fill(&matrix, &rows->base, NULL, work.parallel);
    status = ica_hdbscan_run(&matrix.base, options, work, out, err);
    ica_distance_matrix_clear(&matrix);
    return status;
}

static enum ica_status run_tree(const struct ica_cosine_distance *rows,
                                const struct ica_hdbscan_options *options, bool approximate,
                                struct ica_work work, struct ica_partition *out, double *recall,
                                struct ica_error *err)
{
    size_t n = rows->base.n;
    struct ica_reach_tree_options tree = {
        .k = ica_hdbscan_neighbours(options, n),
        .approximate = approximate,
        .kernel = ica_product_kernel_best(),
        .work = work,
    };
    if (tree.k > ICA_MAX_HELD_NEIGHBOURS / n) {
        return ica_error_set(err, ICA_EINVALID,
                             "The minimum number of samples must be at most %zu for %zu images.",
                             (size_t)(ICA_MAX_HELD_NEIGHBOURS / n), n);
    }
    struct ica_edge *edges = ica_array_new(n, sizeof *edges);
    if (!edges) {
        return ica_error_nomem(err, "the clustering");
    }
    enum ica_status status = ica_reach_tree_find(rows, &tree, edges, recall, err);
    if (!status) {
        status = ica_hdbscan_from_edges(edges, n, options, out, err);
    }
    free(edges);
    return status;
}

enum ica_status ica_hdbscan_run_rows(const struct ica_cosine_distance *rows,
                                     const struct ica_hdbscan_options *options,
                                     enum ica_neighbour_search search, struct ica_work work,
                                     struct ica_partition *out,
                                     struct ica_neighbour_quality *quality, struct ica_error *err)
{
    size_t n = rows->base.n;
    bool approximate = search == ICA_NEIGHBOURS_APPROXIMATE ||
                       (search == ICA_NEIGHBOURS_AUTO && n > ICA_MAX_EXACT_ROWS);
    *quality = (struct ica_neighbour_quality){
        .approximate = approximate && n > MAX_HELD_ROWS,
        .recall = 1,
    };
    *out = (struct ica_partition){0};
    return n <= MAX_HELD_ROWS
               ? run_matrix(rows, options, work, out, err)
               : run_tree(rows, options, approximate, work, out, &quality->recall, err);
}
