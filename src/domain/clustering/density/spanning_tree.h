/* SPDX-License-Identifier: Apache-2.0 */
/* The first half of HDBSCAN: core distances and the minimum spanning tree. */
#ifndef ICA_DOMAIN_CLUSTERING_DENSITY_SPANNING_TREE_H
#define ICA_DOMAIN_CLUSTERING_DENSITY_SPANNING_TREE_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/hierarchy/merge_tree.h"
#include "domain/vectors/cosine_distance.h"
#include "domain/vectors/distance.h"
#include "domain/vectors/product_kernel.h"

/* ---- The minimum spanning tree of a small set (spanning_tree.c) ---- */

/* Fill `edges` with the n - 1 edges of the tree in the order in which they are found, `a` being the
 * end that was in the tree before. The weight of a pair is max(core of either end, distance), and a
 * row's core distance is that to the `k`-th nearest of the others, 1 <= k < n. Among edges of equal
 * weight that leave the tree, one between twins (distance 0) comes first, then the one to the
 * lowest row, from the end that entered the tree first. Fails with ICA_ENOMEM. */
enum ica_status ica_spanning_tree(const struct ica_distance *distance, size_t k,
                                  struct ica_edge *edges, struct ica_error *err) ICA_MUST_CHECK;

/* ---- The tree of many rows (reach_tree.c) ----
 * The minimum spanning tree of the mutual reachability graph of many rows, in which the weight of
 * an edge is max(core of either end, distance), and the core distance of a row is that to its k-th
 * nearest neighbour (Campello, Moulavi, Sander 2013). */

/* Default limit on the rows for the exact method, which compares every pair. */
#define ICA_MAX_EXACT_ROWS 150000

struct ica_reach_tree_options {
    size_t k; /* 1 <= k < n */
    bool approximate;
    const struct ica_product_kernel *kernel;
    struct ica_work work; /* progress counts up to n */
};

/* Fill `edges` with the n - 1 edges of the tree of the n >= 2 rows, lightest first, in the order of
 * reach_forest.h. Exact: the unique minimum tree. Approximate: built from an approximate neighbour
 * graph (neighbour_graph.h) and a sample of its parts; `*recall` receives the share of the true
 * nearest neighbours that the graph has, estimated from a sample (1 for an exact tree). Every
 * kernel and number of threads gives the same result. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_reach_tree_find(const struct ica_cosine_distance *rows,
                                    const struct ica_reach_tree_options *options,
                                    struct ica_edge *edges, double *recall,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
