/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps images with a quality flag from representing their group. */
#ifndef ICA_DOMAIN_CLUSTERING_COVERS_H
#define ICA_DOMAIN_CLUSTERING_COVERS_H

#include "domain/clustering/clustering.h"

/* Move flagged rows to the end of each cluster and of each node of the hierarchy. They are then
 * neither medoids nor representatives, unless all members are flagged. ICA_ENOMEM. */
enum ica_status ica_covers_avoid_flagged(struct ica_clustering *clustering, const bool is_flagged[],
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
