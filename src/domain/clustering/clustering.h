/* SPDX-License-Identifier: Apache-2.0 */
/* Clustering of images: one call for all strategies. Results do not depend on the order of the rows
 * or on the number of threads: rows are first sorted by content. */
#ifndef ICA_DOMAIN_CLUSTERING_CLUSTERING_H
#define ICA_DOMAIN_CLUSTERING_CLUSTERING_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/clustering_options.h"
#include "domain/clustering/density/hdbscan.h"
#include "domain/clustering/duplicates/near_duplicates.h"
#include "domain/clustering/findings.h"
#include "domain/clustering/hierarchy/hierarchy.h"
#include "domain/clustering/partition.h"
#include "domain/features.h"

#define ICA_MAX_REPRESENTATIVES 4

/* One image's cluster and scores. The meaning of `probability` and `outlier_score` depends on the
 * strategy; for HDBSCAN they are its membership strength and GLOSH, and for the others and for
 * clusters that a granularity has changed see rating.h. */
struct ica_membership {
    int32_t cluster; /* index into clusters[]; after the noise policy never ICA_NOISE */
    int32_t nearest; /* nearest other cluster by mean cosine distance, never an unclustered one;
                        ICA_NOISE if there is none */
    /* Mean cosine distance to the nearest other cluster, minus that to the rest of its own (0 for a
     * singleton). About 0 on the boundary, negative if the other cluster is nearer, and 0 if there
     * is no other. */
    double margin;
    double probability;    /* strength in [0, 1]; 0 for noise */
    double outlier_score;  /* in [0, 1], 0 = typical, towards 1 = outlier */
    bool noise;            /* the strategy, or the granularity, left it in no cluster */
    int32_t duplicate_set; /* index into near_duplicates.sets[]; ICA_NOISE if it is in none */
};

/* One group of images. */
struct ica_cluster {
    size_t *members;  /* owned; rows, the most central first (by mean cosine distance) */
    size_t n_members; /* > 0 */
    size_t medoid;    /* == members[0] */
    /* Farthest-point sample that starts at the medoid, without outliers or images that look the
     * same. */
    size_t representatives[ICA_MAX_REPRESENTATIVES];
    size_t n_representatives;
    double persistence; /* stability of the cluster as the strategy measures it, >= 0 */
    bool unclustered;   /* created by the noise policy: one noise image, or the group of all */
};

struct ica_clustering {
    size_t n;                           /* rows */
    struct ica_membership *memberships; /* n */
    size_t n_clusters;
    /* Larger first, equal sizes by content; for `events` oldest first. Unclustered ones last. */
    struct ica_cluster *clusters;
    char strategy[32]; /* the strategy that ran: "hdbscan", "poc", "auto", ... */
    struct ica_neighbour_quality neighbours; /* accuracy of the neighbour search */
    struct ica_findings findings;
    /* Owned, or NULL: the n - 1 merges of the tree that was cut, with each row's cluster for the
     * row. Without one, ica_dendrogram_above() gives the tree. */
    struct ica_edge *edges;
    /* The dendrogram. Empty unless requested, and above ICA_MAX_HIERARCHY_ROWS rows except with
     * `events`. */
    struct ica_hierarchy hierarchy;
    /* Found across all clusters; empty unless requested. */
    struct ica_near_duplicates near_duplicates;
};

/* Group the rows of `features` (n >= 1) and put the result into the all-zero `*out`. ICA_EINVALID
 * (a parameter out of range, a value that is not finite, `events` without captures),
 * ICA_ECANCELLED, ICA_ENOMEM; `*out` is empty then. */
enum ica_status ica_clustering_run(const struct ica_features *features,
                                   const struct ica_clustering_options *options,
                                   struct ica_work work, struct ica_clustering *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_clustering_run(), for known groups. groups[i] is the group of row i, from 0 to n_groups
 * - 1, or ICA_NOISE for a row that is never assigned. An empty group gives no cluster. To find a
 * cluster's group, look up any member. Strategy-specific options and `granularity` are ignored;
 * with `events` the groups are sorted chronologically. */
enum ica_status ica_clustering_of_groups(const struct ica_features *features,
                                         const int32_t groups[], size_t n_groups,
                                         const struct ica_clustering_options *options,
                                         struct ica_work work, struct ica_clustering *out,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_clustering_run(), with `found` in place of the strategy: the granularity and the noise
 * policy apply. */
enum ica_status ica_clustering_of_found(const struct ica_features *features,
                                        const struct ica_found_groups *found,
                                        const struct ica_clustering_options *options,
                                        struct ica_work work, struct ica_clustering *out,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Whether the strategy `events` produced the clustering. */
bool ica_clustering_has_events(const struct ica_clustering *clustering);

/* Free everything and return to all zero. */
void ica_clustering_clear(struct ica_clustering *clustering);

#endif
