/* SPDX-License-Identifier: Apache-2.0 */
/* The groups of a strategy, made finer or coarser on request: another cut of the dendrogram. */
#ifndef ICA_DOMAIN_CLUSTERING_HIERARCHY_REGROUPING_H
#define ICA_DOMAIN_CLUSTERING_HIERARCHY_REGROUPING_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/partition.h"
#include "domain/vectors/cosine_distance.h"

/* Cut the dendrogram of `partition` into `n_groups` (1 to n), counting each noise image as a group.
 * Singletons become noise. The partition keeps the dendrogram. Nothing changes if the cut equals
 * the partition; otherwise the scores come from rating.h. Fails with ICA_ECANCELLED or
 * ICA_ENOMEM. */
enum ica_status ica_regroup(struct ica_partition *partition, size_t n_groups,
                            const struct ica_cosine_distance *rows, struct ica_work work,
                            struct ica_error *err) ICA_MUST_CHECK;

#endif
