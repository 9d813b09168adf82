/* SPDX-License-Identifier: Apache-2.0 */
/* The nearest-neighbour chain algorithm: a dendrogram for any reducible linkage. */
#ifndef ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_NEAREST_CHAIN_H
#define ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_NEAREST_CHAIN_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/agglomerative/group_metric.h"
#include "domain/clustering/hierarchy/merge_tree.h"

/* Fill `edges` with the n - 1 merges of the n >= 1 points of `metric`, which is consumed, lowest
 * distance first, each after those of its parts: `a` < `b` are the lowest points of the two groups.
 * Reports n progress steps, or only the second half if the distances are precomputed. Fails with
 * ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_nearest_chain(struct ica_group_metric *metric, struct ica_work work,
                                  struct ica_edge *edges, struct ica_error *err) ICA_MUST_CHECK;

#endif
