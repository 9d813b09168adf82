/* SPDX-License-Identifier: Apache-2.0 */
/* Constrained average linkage for incremental clustering: existing clusters and newly forming ones
 * compete for images, subject to users' decisions. */
#ifndef ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_LINKAGE_H
#define ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_LINKAGE_H

#include <stddef.h>

#include "base/error.h"
#include "domain/clustering/growth/growth_groups.h"
#include "domain/vectors/distance_matrix.h"

/* Merge groups, best pair first, while any pair belongs together. `distances` are the negative
 * log-odds of n rows; row i stands for node nodes[i] below `n_nodes`, each of which has rows, and
 * node k for the group of unit units[k]. No two nodes are the same group. Lower nodes win a tie.
 * Fails with ICA_ENOMEM. */
enum ica_status ica_growth_linkage(const struct ica_distance_matrix *distances, const size_t *nodes,
                                   const size_t *units, size_t n_nodes,
                                   struct ica_growth_groups *groups,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
