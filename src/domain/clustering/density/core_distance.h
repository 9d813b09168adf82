/* SPDX-License-Identifier: Apache-2.0 */
/* HDBSCAN's core distances: the radius of each row's neighbourhood, small in dense regions. */
#ifndef ICA_DOMAIN_CLUSTERING_DENSITY_CORE_DISTANCE_H
#define ICA_DOMAIN_CLUSTERING_DENSITY_CORE_DISTANCE_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/vectors/distance.h"

/* cores[i] = distance from row i to the `k`-th nearest of the others, 1 <= k < n. Reports the first
 * n of `total_steps` progress steps. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_core_distances(const struct ica_distance *distance, size_t k,
                                   struct ica_work work, size_t total_steps, double *cores,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
