/* SPDX-License-Identifier: Apache-2.0 */
/* The exact nearest neighbours of a few rows among many others. */
#ifndef ICA_DOMAIN_CLUSTERING_NEIGHBOURS_CROSS_SEARCH_H
#define ICA_DOMAIN_CLUSTERING_NEIGHBOURS_CROSS_SEARCH_H

#include "base/parallel.h"
#include "domain/clustering/neighbours/neighbour_lists.h"
#include "domain/vectors/cosine_distance.h"

/* Fill the all-zero `out` with the up to `k` nearest `others` of each row, the nearest first. Clear
 * it even after a failure. Reports progress as `stage`. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_cross_search(const struct ica_cosine_distance *rows,
                                 const struct ica_cosine_distance *others, size_t k,
                                 struct ica_work work, const char *stage,
                                 struct ica_neighbour_lists *out,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
