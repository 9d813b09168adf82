/* SPDX-License-Identifier: Apache-2.0 */
/* The dendrogram (dendrogram.h), the levels, and the groups at the levels.
 *
 * Levels are the number of clusters at hand times powers of the square root of 2, in both
 * directions, to 1 and to n: few, and each different enough from the next to be worth a look. A
 * group that is a cluster at several levels is one node. Together all levels have at most n - 1
 * nodes; a large set stops at fewer levels so that they have no more than MAX_MORE_NODES beside the
 * clusters at hand: first come the strategy's own stops, then the coarse ones from 1 upwards, then
 * the fine ones. */
#include "domain/clustering/hierarchy/dendrogram.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/cancellation.h"
#include "domain/clustering/centroids.h"
#include "domain/clustering/hierarchy/ward_tree.h"
#include "domain/clustering/index_sort.h"

#define MAX_MORE_NODES 4096
#define MAX_LEVELS     128 /* steps of sqrt 2 between 1 and any size_t */
#define NO_NODE        SIZE_MAX
#define WAVE_ROWS      4096 /* between two looks at the monitor */

struct building {
    struct ica_hierarchy *hierarchy;
    const struct ica_cosine_distance *rows;
    const size_t *order;
    const struct ica_monitor *monitor;
    size_t *parents; /* per merge: the merge that its group goes into, n - 1 for the last */
    bool *is_node;   /* per merge: some level has its group as a cluster */
    size_t *within; /* per row, then per merge: the smallest other node of a level that contains it,
                       as an index of the hierarchy's nodes; or NO_NODE */
};

/* The merges as such, their heights, and which part of them the clusters are. */
static enum ica_status build_merges(struct ica_hierarchy *out,
                                    const struct ica_partition *partition,
                                    const struct ica_cosine_distance *rows, struct ica_work work,
                                    struct ica_error *err)
{
    size_t n = partition->n;
    struct ica_means means = {0};
    struct ica_edge *edges = ica_array_new(n, sizeof *edges);
    out->n = n;
    out->merges = ica_array_new(n, sizeof *out->merges);
    enum ica_status status = edges && out->merges ? ica_means_init_rows(&means, rows, err)
                                                  : ica_error_nomem(err, "the hierarchy");
    if (!status) {
        status = ica_dendrogram_build(&means, partition, work, edges, &out->n_chosen, err);
    }
    status = status ? status : ica_merge_tree_build(edges, n, out->merges, err);
    status = status ? status : ica_merge_heights(&means, out->merges, err);
    ica_means_clear(&means);
    free(edges);
    return status;
}

/* The number of clusters `steps` steps from `n_clusters` on, in the direction of `sign`. */
static size_t step_from(size_t n_clusters, int steps, int sign)
{
    return (size_t)round((double)n_clusters * pow(2, sign * steps / 2.0));
}

/* Stop at `n_clusters`, if that makes no more than `max` new nodes. */
static bool take_level(struct building *b, size_t n_clusters, size_t max)
{
    struct ica_hierarchy *h = b->hierarchy;
    size_t n_merges = h->n - n_clusters;
    size_t n_new = 0;
    for (size_t i = 0; i < h->n_levels; i++) {
        if (h->levels[i] == n_clusters) {
            return true;
        }
    }
    for (size_t i = 0; i < n_merges; i++) {
        n_new += b->parents[i] >= n_merges && !b->is_node[i];
    }
    if (n_new > max) {
        return false;
    }
    for (size_t i = 0; i < n_merges; i++) {
        b->is_node[i] |= b->parents[i] >= n_merges;
    }
    h->n_nodes += n_new;
    h->levels[h->n_levels++] = n_clusters;
    return true;
}

/* From 1 up to the clusters at hand. False when there is no room for more. */
static bool take_coarser_levels(struct building *b, size_t n_clusters, size_t max_nodes)
{
    int steps = 1;
    while (step_from(n_clusters, steps, -1) > 1) {
        steps++;
    }
    bool room = true;
    for (; steps > 0 && room; steps--) {
        size_t next = step_from(n_clusters, steps, -1);
        room = take_level(b, next, max_nodes - b->hierarchy->n_nodes);
    }
    return room;
}

/* From the clusters at hand up to n. */
static void take_finer_levels(struct building *b, size_t n_clusters, size_t max_nodes)
{
    size_t n = b->hierarchy->n;
    size_t next = n_clusters;
    bool room = true;
    for (int steps = 1; next < n && room; steps++) {
        next = ica_size_min(step_from(n_clusters, steps, 1), n);
        room = take_level(b, next, max_nodes - b->hierarchy->n_nodes);
    }
}

static int compare_numbers(const void *context, size_t a, size_t b)
{
    (void)context;
    return (a > b) - (a < b);
}

static enum ica_status choose_levels(struct building *b, const size_t stops[ICA_MAX_STOPS],
                                     struct ica_error *err)
{
    struct ica_hierarchy *h = b->hierarchy;
    size_t n_clusters = h->n - h->n_chosen;
    h->levels = ica_array_new(MAX_LEVELS, sizeof *h->levels);
    if (!h->levels) {
        return ica_error_nomem(err, "the hierarchy");
    }
    (void)take_level(b, n_clusters, SIZE_MAX);
    size_t max_nodes = h->n_nodes + MAX_MORE_NODES;
    for (size_t i = 0; i < ICA_MAX_STOPS && stops[i] > 0; i++) {
        (void)take_level(b, stops[i], max_nodes - h->n_nodes);
    }
    if (take_coarser_levels(b, n_clusters, max_nodes)) {
        take_finer_levels(b, n_clusters, max_nodes);
    }
    return ica_index_sort(h->levels, h->n_levels, compare_numbers, NULL)
               ? ICA_OK
               : ica_error_nomem(err, "the hierarchy");
}

static void find_parents(struct building *b)
{
    const struct ica_hierarchy *h = b->hierarchy;
    for (size_t i = 0; i + 1 < h->n; i++) {
        const size_t children[] = {h->merges[i].left, h->merges[i].right};
        for (size_t side = 0; side < 2; side++) {
            if (children[side] >= h->n) {
                b->parents[children[side] - h->n] = i;
            }
        }
        b->parents[i] = h->n - 1;
    }
}

/* Make the nodes, without their members, and link each row and node to the next one above. */
static bool list_nodes(struct building *b)
{
    struct ica_hierarchy *h = b->hierarchy;
    size_t k = h->n_nodes;
    h->nodes = ica_array_new(h->n_nodes, sizeof *h->nodes);
    h->n_nodes = h->nodes ? h->n_nodes : 0;
    b->within[2 * h->n - 2] = NO_NODE;
    for (size_t i = h->n - 1; h->nodes && i-- > 0;) {
        const struct ica_merge *merge = &h->merges[i];
        size_t node = b->within[h->n + i];
        if (b->is_node[i]) {
            node = --k;
            h->nodes[node] = (struct ica_hierarchy_node){.node = h->n + i, .size = merge->size};
        }
        b->within[merge->left] = b->within[merge->right] = node;
    }
    return h->nodes != NULL;
}

static size_t node_above(const struct building *b, size_t node)
{
    return b->within[b->hierarchy->nodes[node].node];
}

/* A row is added to its smallest node, and each node to the one above. `labels` is scratch. */
static enum ica_status sum_nodes(const struct building *b, struct ica_centroids *centroids,
                                 int32_t labels[], struct ica_error *err)
{
    const struct ica_hierarchy *h = b->hierarchy;
    for (size_t row = 0; row < h->n; row++) {
        labels[row] = b->within[row] == NO_NODE ? ICA_NOISE : (int32_t)b->within[row];
    }
    enum ica_status status = ica_centroids_init(centroids, b->rows, labels, h->n_nodes, err);
    for (size_t k = 0; k < h->n_nodes && !status; k++) {
        if (node_above(b, k) != NO_NODE) {
            ica_centroids_add_cluster(centroids, k, node_above(b, k));
        }
    }
    return status;
}

/* The members of a node, in the order of the rows, while they are collected. */
struct roster {
    double *distances; /* of each to the others */
    size_t n;
};

/* All of a row's nodes are served at once, so its embedding is read from memory only once. */
static enum ica_status collect_members(const struct building *b,
                                       const struct ica_centroids *centroids,
                                       struct roster rosters[], struct ica_error *err)
{
    const struct ica_hierarchy *h = b->hierarchy;
    enum ica_status status = ICA_OK;
    for (size_t row = 0; row < h->n && !status; row++) {
        for (size_t k = b->within[row]; k != NO_NODE; k = node_above(b, k)) {
            rosters[k].distances[rosters[k].n] = ica_centroids_member_distance(centroids, row, k);
            h->nodes[k].members[rosters[k].n++] = row;
        }
        status = row % WAVE_ROWS ? ICA_OK : ica_clustering_look(b->monitor, h->n, h->n, err);
    }
    return status;
}

/* The most central member first, as in a cluster. `ranking` is scratch. */
static bool sort_members(const struct building *b, struct ica_hierarchy_node *node,
                         const double distances[], size_t ranking[])
{
    ica_index_fill(ranking, node->size);
    if (!ica_index_sort(ranking, node->size, ica_index_by_double, distances)) {
        return false;
    }
    for (size_t i = 0; i < node->size; i++) {
        ranking[i] = b->order[node->members[ranking[i]]];
    }
    memcpy(node->members, ranking, node->size * sizeof *ranking);
    return true;
}

static enum ica_status fill_nodes(struct building *b, struct ica_scratch *scratch,
                                  struct ica_error *err)
{
    struct ica_hierarchy *h = b->hierarchy;
    struct ica_centroids centroids = {0};
    bool has_room = list_nodes(b);
    size_t *ranking = ica_scratch_array(scratch, h->n, sizeof *ranking);
    int32_t *labels = ica_scratch_array(scratch, h->n, sizeof *labels);
    struct roster *rosters = ica_scratch_array(scratch, h->n_nodes, sizeof *rosters);
    size_t n_members = 0;
    for (size_t k = 0; k < h->n_nodes && has_room; k++) {
        h->nodes[k].members = ica_array_new(h->nodes[k].size, sizeof *h->nodes[k].members);
        has_room = h->nodes[k].members != NULL;
        n_members += h->nodes[k].size;
    }
    double *distances = ica_scratch_array(scratch, n_members, sizeof *distances);
    if (!has_room || scratch->failed) {
        return ica_error_nomem(err, "the hierarchy");
    }
    for (size_t k = 0; k < h->n_nodes; k++) {
        rosters[k].distances = distances;
        distances += h->nodes[k].size;
    }
    enum ica_status status = sum_nodes(b, &centroids, labels, err);
    status = status ? status : collect_members(b, &centroids, rosters, err);
    for (size_t k = 0; k < h->n_nodes && !status; k++) {
        if (!sort_members(b, &h->nodes[k], rosters[k].distances, ranking)) {
            status = ica_error_nomem(err, "the hierarchy");
        }
    }
    ica_centroids_clear(&centroids);
    return status;
}

/* From canonical rows to those of the result. */
static void rename_rows(struct ica_hierarchy *h, const size_t *order)
{
    for (size_t i = 0; i + 1 < h->n; i++) {
        struct ica_merge *merge = h->merges + i;
        merge->left = merge->left < h->n ? order[merge->left] : merge->left;
        merge->right = merge->right < h->n ? order[merge->right] : merge->right;
    }
}

enum ica_status ica_hierarchy_build(struct ica_hierarchy *out,
                                    const struct ica_partition *partition,
                                    const struct ica_cosine_distance *rows, const size_t *order,
                                    struct ica_work work, struct ica_error *err)
{
    size_t n = partition->n;
    struct ica_scratch scratch = {0};
    struct building b = {
        .hierarchy = out,
        .rows = rows,
        .order = order,
        .monitor = work.monitor,
        .parents = ica_scratch_array(&scratch, n, sizeof *b.parents),
        .is_node = ica_scratch_array(&scratch, n, sizeof *b.is_node),
        .within = ica_scratch_array(&scratch, 2 * n, sizeof *b.within),
    };
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "the hierarchy")
                                            : build_merges(out, partition, rows, work, err);
    if (!status) {
        find_parents(&b);
        status = choose_levels(&b, partition->stops, err);
    }
    status = status ? status : fill_nodes(&b, &scratch, err);
    if (!status) {
        rename_rows(out, order);
    }
    ica_scratch_clear(&scratch);
    if (status) {
        ica_hierarchy_clear(out);
    }
    return status;
}
