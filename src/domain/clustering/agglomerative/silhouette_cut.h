/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the cut of a dendrogram with the best mean silhouette. */
#ifndef ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_SILHOUETTE_CUT_H
#define ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_SILHOUETTE_CUT_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/hierarchy/merge_tree.h"
#include "domain/vectors/distance.h"

#define ICA_SILHOUETTE_SAMPLE 2048 /* rows that are compared pair by pair */

struct ica_silhouette_cut {
    size_t n_groups;
    double silhouette; /* mean, in (0, 1]; 0 where no cut has one above 0, and all are one group */
};

/* Cut `edges`, the n - 1 sorted merges of the n >= 1 `rows`, into 2 to `max_groups` groups; the
 * coarser cut wins a tie. Above 16 groups, the counts tried grow in steps of a sixteenth. More than
 * ICA_SILHOUETTE_SAMPLE rows are sampled evenly. Reports progress as complete. Fails with
 * ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_silhouette_cut(const struct ica_distance *rows, const struct ica_edge *edges,
                                   size_t max_groups, struct ica_work work,
                                   struct ica_silhouette_cut *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
