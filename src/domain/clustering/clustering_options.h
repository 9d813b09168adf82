/* SPDX-License-Identifier: Apache-2.0 */
/* Clustering parameters: their struct, and the table of user-facing options. */
#ifndef ICA_DOMAIN_CLUSTERING_CLUSTERING_OPTIONS_H
#define ICA_DOMAIN_CLUSTERING_CLUSTERING_OPTIONS_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/option.h"
#include "domain/clustering/agglomerative/linkage.h"
#include "domain/clustering/density/hdbscan.h"
#include "domain/clustering/duplicates/near_duplicates.h"
#include "domain/clustering/noise_policy.h"

#define ICA_MIN_MIN_CLUSTER_SIZE     2
#define ICA_MAX_MIN_CLUSTER_SIZE     1000000
#define ICA_DEFAULT_MIN_CLUSTER_SIZE 5
#define ICA_MAX_MIN_SAMPLES          1000
#define ICA_MAX_CLUSTERS_ASKED       1000000
#define ICA_MAX_DISTANCE_THRESHOLD   100000
#define ICA_MAX_SEED                 4294967295

enum ica_strategy {
    ICA_STRATEGY_UNSET,
    ICA_STRATEGY_AUTO,          /* no parameter needed */
    ICA_STRATEGY_HDBSCAN,       /* cosine distance, all usual parameters */
    ICA_STRATEGY_POC,           /* HDBSCAN, leaf, min_cluster_size 2, min_samples 1 */
    ICA_STRATEGY_AGGLOMERATIVE, /* takes a number of groups or a threshold */
    ICA_STRATEGY_KMEANS,        /* spherical k-means; takes a number of groups */
    ICA_STRATEGY_EVENTS, /* by time and place, oldest first; undated images in one last group */
};

struct ica_clustering_options {
    enum ica_strategy strategy;
    enum ica_noise_policy noise;
    /* For ICA_STRATEGY_HDBSCAN */
    uint64_t min_cluster_size;
    uint64_t min_samples; /* 0 = same as min_cluster_size */
    enum ica_selection selection;
    double epsilon; /* cluster_selection_epsilon, cosine distance, >= 0 */
    enum ica_neighbour_search neighbours;
    /* For ICA_STRATEGY_AUTO, ICA_STRATEGY_AGGLOMERATIVE and ICA_STRATEGY_KMEANS: the number of
     * groups, singletons included; 0 = unset. Capped at the number of distinct images. Without this
     * or a threshold, the last two take the number with the best mean silhouette. */
    uint64_t n_clusters;
    /* For ICA_STRATEGY_AGGLOMERATIVE */
    enum ica_linkage linkage;
    /* largest merge distance, if n_clusters is unset; negative = unset */
    double distance_threshold;
    /* For ICA_STRATEGY_KMEANS: seeds the initial centres */
    uint64_t seed;
    /* Where to cut the dendrogram (ica_granularity_clusters()): -1 = one cluster, 0 = the
     * strategy's choice, 1 = all singletons. Noise images count as singletons, unless
     * ICA_NOISE_ASSIGN assigns them first. Singletons after the cut are noise, which
     * ICA_NOISE_GROUP collects in one group. */
    double granularity;
    bool hierarchy; /* fill ica_clustering.hierarchy */
    /* Cosine distance up to which images are near-duplicates, up to ICA_MAX_DUPLICATE_THRESHOLD;
     * 0 = do not look for them */
    double duplicate_threshold;
};

/* The options that users may set; offsets are in struct ica_clustering_options. */
extern const struct ica_option ica_clustering_option_table[];
extern const size_t ica_n_clustering_options;

/* All at their defaults; no hierarchy. */
struct ica_clustering_options ica_clustering_options_default(void);

/* Fails with ICA_EINVALID if an option that the strategy takes is out of range. */
enum ica_status ica_clustering_options_check(const struct ica_clustering_options *options,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* An option that was given but has no effect. */
struct ica_unused_option {
    const struct ica_option *option;
    char reason[160]; /* follows the option's name: "makes no difference to ...; it is for ..." */
};

#define ICA_MAX_UNUSED_OPTIONS 16

/* List the options that the user gave (bit i of `given` is option i) but the strategy ignores, and
 * return their number. An option set to its default of 0, -1 or auto is not listed. */
size_t ica_unused_options(const struct ica_clustering_options *options, unsigned given,
                          struct ica_unused_option out[ICA_MAX_UNUSED_OPTIONS]);

/* For example "hdbscan". */
const char *ica_strategy_name(enum ica_strategy strategy);

/* The names of an option's `strategies`: "hdbscan, poc"; "" for all. Cut at `size`. */
void ica_strategies_list(unsigned strategies, char *text, size_t size);

/* The HDBSCAN parameters for ICA_STRATEGY_HDBSCAN and ICA_STRATEGY_POC. */
struct ica_hdbscan_options
ica_clustering_hdbscan_options(const struct ica_clustering_options *options);

#endif
