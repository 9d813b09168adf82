/* SPDX-License-Identifier: Apache-2.0 */
/* Summary statistics of a clustering, from which domain/reason.h writes its explanation. */
#ifndef ICA_DOMAIN_CLUSTERING_FINDINGS_H
#define ICA_DOMAIN_CLUSTERING_FINDINGS_H

#include <stdbool.h>
#include <stddef.h>

/* Clusters, and images that are in none. */
struct ica_tally {
    size_t n_clusters;
    size_t n_alone;
};

/* The confidence of `auto`. `own` and `next` are means over the images in clusters, 0 where there
 * are none. */
struct ica_certainty {
    double own;        /* probability that an image belongs with the others of its cluster */
    double next;       /* that probability for the closest images outside the cluster */
    size_t n_given_up; /* images left ungrouped without being compared with all others */
};

struct ica_findings {
    struct ica_tally found; /* the strategy's result, before the noise policy */
    /* Before and after applying the granularity; both zero if it changed nothing. */
    struct ica_tally before;
    struct ica_tally after;
    double silhouette; /* mean silhouette, if it chose the number of clusters; else 0 */
    struct ica_certainty certainty;
    bool is_by_names; /* the neighbour graph, names or categories shaped the groups */
    size_t n_retimed; /* images whose camera's clock `events` found to be wrong */
};

#endif
