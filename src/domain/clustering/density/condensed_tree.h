/* SPDX-License-Identifier: Apache-2.0 */
/* The condensed tree of HDBSCAN: a dendrogram without the splits that only shed a few rows. */
#ifndef ICA_DOMAIN_CLUSTERING_DENSITY_CONDENSED_TREE_H
#define ICA_DOMAIN_CLUSTERING_DENSITY_CONDENSED_TREE_H

#include <stddef.h>

#include "base/error.h"
#include "domain/clustering/hierarchy/merge_tree.h"

/* ---- The tree (condensed_tree.c) ---- */

/* Density is lambda = 1 / distance; infinite at distance 0. */
struct ica_condensed_cluster {
    size_t parent;    /* the root is its own parent */
    size_t child;     /* first of two clusters, child and child + 1; 0 = none */
    size_t size;      /* rows when it is born */
    double birth;     /* lambda where it splits from its parent; 0 for the root */
    double death;     /* largest lambda at which a row or a child leaves it */
    double stability; /* sum over its rows of (lambda at which the row leaves - birth) */
};

struct ica_condensed_tree {
    size_t n;                               /* rows */
    size_t n_clusters;                      /* > 0 */
    struct ica_condensed_cluster *clusters; /* owned; [0] is the root, parents before children */
    size_t *row_clusters;                   /* owned, n: the last cluster that the row was in */
    double *row_lambdas; /* owned, n: lambda at which the row left that cluster */
};

/* Condense the n - 1 `merges` of `n` >= 2 rows: a group that splits into two of at least
 * `min_cluster_size` rows ends as a cluster and two new ones begin; otherwise the cluster goes on
 * in the large part, and the rows of a small part leave it. ICA_ENOMEM. */
enum ica_status ica_condensed_tree_init(struct ica_condensed_tree *tree,
                                        const struct ica_merge *merges, size_t n,
                                        size_t min_cluster_size,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_condensed_tree_clear(struct ica_condensed_tree *tree);

/* ---- Cluster selection (cluster_selection.c) ---- */

enum ica_selection {
    ICA_SELECTION_UNSET,
    ICA_SELECTION_EOM,  /* excess of mass */
    ICA_SELECTION_LEAF, /* leaves of the condensed tree */
};

/* Set selected[c] for each of the tree's clusters; no two selected ones contain each other, and the
 * root is never selected. Clusters born at a distance under `epsilon` give way to the ancestor that
 * is born at a larger one. masses[c] is the mass used for c: its stability, or by excess of mass
 * the sum of the masses below it where that is larger. Fails with ICA_ENOMEM. */
enum ica_status ica_clusters_select(const struct ica_condensed_tree *tree,
                                    enum ica_selection selection, double epsilon, bool *selected,
                                    double *masses, struct ica_error *err) ICA_MUST_CHECK;

#endif
