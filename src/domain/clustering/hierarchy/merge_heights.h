/* SPDX-License-Identifier: Apache-2.0 */
/* Heights that mean the same in every dendrogram. */
#ifndef ICA_DOMAIN_CLUSTERING_HIERARCHY_MERGE_HEIGHTS_H
#define ICA_DOMAIN_CLUSTERING_HIERARCHY_MERGE_HEIGHTS_H

#include <stddef.h>

#include "base/error.h"
#include "domain/clustering/hierarchy/means.h"
#include "domain/clustering/hierarchy/merge_tree.h"

/* Set the heights of the n - 1 `merges` of `rows`, each a group of its own. A height is the
 * fraction of the total variance that lies within groups after the merge. It never decreases, and
 * ends at 1. All 0 if the rows are identical. Fails with ICA_ENOMEM. */
enum ica_status ica_merge_heights(const struct ica_means *rows, struct ica_merge *merges,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
