/* SPDX-License-Identifier: Apache-2.0 */
/* The output of a clustering strategy: each row in one cluster or in none. Rows are in the order of
 * canonical_order.h when a whole clustering runs. */
#ifndef ICA_DOMAIN_CLUSTERING_PARTITION_H
#define ICA_DOMAIN_CLUSTERING_PARTITION_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/clustering/findings.h"
#include "domain/clustering/hierarchy/merge_tree.h"

#define ICA_NOISE     (-1) /* label of a row that is in no cluster */
#define ICA_MAX_STOPS 2
#define ICA_TOPIC_DIM 256

/* Starts all zero. */
struct ica_partition {
    size_t n;
    int32_t *labels;        /* owned, n: cluster, or ICA_NOISE */
    double *probabilities;  /* owned, n: strength of the membership in [0, 1]; 0 for noise */
    double *outlier_scores; /* owned, n: in [0, 1], 0 = typical */
    /* Owned, n, or NULL if not known: each row's nearest other cluster, or ICA_NOISE. Groups that
     * are made of noise do not count. */
    int32_t *nearest;
    size_t n_clusters;
    double *persistence;    /* owned, n_clusters: >= 0 */
    struct ica_edge *edges; /* owned, n - 1, or NULL: the strategy's own tree, of which its clusters
                               are a cut, in the order in which rows join */
    /* Borrowed, n, or NULL: the strategy's tree within its clusters. Row i is `a` of joins[i], and
     * also `b` if it is a root. The weights are comparable to Ward's costs. */
    const struct ica_edge *joins;
    /* Borrowed, n x ICA_TOPIC_DIM, or NULL: the vectors for the tree above the clusters. The
     * embeddings of mixed photos are all about equally far apart, so most would end in one heap. */
    const float *topics;
    size_t stops[ICA_MAX_STOPS]; /* numbers of groups at which that tree has a natural cut, or 0 */
    /* Clusters follow one another in time. They keep their order, and the nearest other cluster is
     * the one before or the one after. */
    bool is_sequence;
};

/* Groups by row of the features, before they become a partition. Everything is borrowed. */
struct ica_found_groups {
    const int32_t *groups; /* below `n_groups`, or ICA_NOISE; a group may be empty */
    size_t n_groups;
    const struct ica_edge *joins; /* as in struct ica_partition; may be NULL */
    const float *topics;          /* as in struct ica_partition; may be NULL */
};

/* Allocate `n` zeroed rows and no clusters. Fails with ICA_ENOMEM. */
enum ica_status ica_partition_init(struct ica_partition *partition, size_t n,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Change the number of clusters; the persistence of new ones is 0. ICA_ENOMEM. */
enum ica_status ica_partition_resize(struct ica_partition *partition, size_t n_clusters,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Set the labels and number of clusters from groups[i] < n_groups, the group of row i. Singletons
 * become noise. Fails with ICA_ENOMEM. */
enum ica_status ica_partition_label(struct ica_partition *partition, const size_t *groups,
                                    size_t n_groups, struct ica_error *err) ICA_MUST_CHECK;

/* Drop the clusters that no row is in; the others keep their order. ICA_ENOMEM. */
enum ica_status ica_partition_compact(struct ica_partition *partition,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* How many rows are noise. */
size_t ica_partition_noise(const struct ica_partition *partition);

struct ica_tally ica_partition_tally(const struct ica_partition *partition);

/* Accepts an all-zero struct. */
void ica_partition_clear(struct ica_partition *partition);

#endif
