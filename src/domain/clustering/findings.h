/* SPDX-License-Identifier: Apache-2.0 */
/* Summary statistics of a clustering, from which domain/reason.h writes its explanation. */
#ifndef ICA_DOMAIN_CLUSTERING_FINDINGS_H
#define ICA_DOMAIN_CLUSTERING_FINDINGS_H

#include <stddef.h>

/* Clusters, and images that are in none. */
struct ica_tally {
    size_t n_clusters;
    size_t n_alone;
};

struct ica_findings {
    struct ica_tally found; /* the strategy's result, before the noise policy */
    /* Before and after applying the granularity; both zero if it changed nothing. */
    struct ica_tally before;
    struct ica_tally after;
    double silhouette; /* mean silhouette, if it chose the number of clusters; else 0 */
    size_t n_retimed;  /* images whose camera's clock `events` found to be wrong */
};

#endif
