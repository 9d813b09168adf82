/* SPDX-License-Identifier: Apache-2.0 */
/* Communities: groups of images that are mostly one another's nearest neighbours. Unlike clusters,
 * they need no gaps between them, so any set has some. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_COMMUNITIES_H
#define ICA_DOMAIN_CLUSTERING_AUTO_COMMUNITIES_H

#include "base/parallel.h"
#include "domain/clustering/auto/row_groups.h"

/* Divide `rows`, which are in canonical order, into communities. `*out` lives in `memory`.
 * Identical images stay together. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_communities_find(const struct ica_features *features, struct ica_rows rows,
                                     struct ica_work work, struct ica_scratch *memory,
                                     struct ica_row_groups *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
