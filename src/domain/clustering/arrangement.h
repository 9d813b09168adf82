/* SPDX-License-Identifier: Apache-2.0 */
/* Arranges clusters for display. */
#ifndef ICA_DOMAIN_CLUSTERING_ARRANGEMENT_H
#define ICA_DOMAIN_CLUSTERING_ARRANGEMENT_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/clustering.h"
#include "domain/clustering/partition.h"
#include "domain/vectors/cosine_distance.h"

/* ---- Order (arrangement.c) ---- */

/* From labels to what a person sees: clusters in order, their members with the most typical first,
 * and each image's nearest other cluster. */

/* Fill `clusters` and every field of the already allocated `memberships` except `noise`. In
 * `partition` each row has a label, the first `n_found` clusters are the strategy's and the others
 * unclustered images; row i there is row order[i] of `out`, and lower rows go first where sizes or
 * distances are equal. The nearest other cluster is never an unclustered one. Fails with
 * ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_clustering_arrange(struct ica_clustering *out,
                                       const struct ica_partition *partition, size_t n_found,
                                       const struct ica_cosine_distance *rows, const size_t *order,
                                       struct ica_work work, struct ica_error *err) ICA_MUST_CHECK;

/* ---- Keeps images with a quality flag from representing their group (covers.c) ---- */

/* Move flagged rows to the end of each cluster and of each node of the hierarchy. They are then
 * neither medoids nor representatives, unless all members are flagged. ICA_ENOMEM. */
enum ica_status ica_covers_avoid_flagged(struct ica_clustering *clustering, const bool is_flagged[],
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
