/* SPDX-License-Identifier: Apache-2.0 */
/* A dendrogram over all images that has the current clustering as a cut, so that the clustering can
 * be made coarser or finer without the embeddings. */
#ifndef ICA_DOMAIN_CLUSTERING_HIERARCHY_HIERARCHY_H
#define ICA_DOMAIN_CLUSTERING_HIERARCHY_HIERARCHY_H

#include <stddef.h>

#include "domain/clustering/hierarchy/merge_tree.h"

#define ICA_MAX_HIERARCHY_ROWS 50000

/* A group of two or more images that is a cluster at one of the levels. */
struct ica_hierarchy_node {
    size_t node;     /* number in the dendrogram: n + merge */
    size_t *members; /* owned, `size`: rows, the most central first */
    size_t size;
};

/* Starts all zero, meaning no hierarchy. */
struct ica_hierarchy {
    size_t n; /* rows */
    /* Owned, n - 1, in merge order. A height is the fraction of the total variance that lies within
     * groups after the merge (merge_heights.c). */
    struct ica_merge *merges;
    size_t n_chosen; /* this many merges give the current clustering */
    size_t n_levels;
    size_t *levels; /* owned, ascending: numbers of clusters worth stopping at, the chosen one
                       among them */
    size_t n_nodes;
    struct ica_hierarchy_node *nodes; /* owned; the clusters of all levels, each once, ascending by
                                         node */
};

/* How many clusters `granularity` in [-1, 1] stands for, where `n` rows are in `n_clusters` now: -1
 * = one, 0 = unchanged, 1 = each row alone, geometric in between. */
size_t ica_granularity_clusters(double granularity, size_t n_clusters, size_t n);

/* Free everything and return to all zero. */
void ica_hierarchy_clear(struct ica_hierarchy *hierarchy);

#endif
