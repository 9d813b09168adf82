/* SPDX-License-Identifier: Apache-2.0 */
/* Spherical k-means: each image in the group whose mean direction is nearest to its own. */
#ifndef ICA_DOMAIN_CLUSTERING_KMEANS_SPHERICAL_KMEANS_H
#define ICA_DOMAIN_CLUSTERING_KMEANS_SPHERICAL_KMEANS_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/partition.h"
#include "domain/vectors/cosine_distance.h"

#define ICA_MAX_KMEANS_CLUSTERS 20000 /* each takes 20 bytes per dimension */

struct ica_kmeans_options {
    size_t n_clusters; /* 0 = choose by silhouette; may be 1, or exceed the number of rows */
    uint64_t seed;     /* seeds the choice of the initial centres */
};

/* Group the rows, n >= 1, in canonical order: the result depends on nothing but the rows and the
 * options. Equal rows are never separated, so there may be fewer groups than asked for; groups of
 * one row are noise. The partition's scores come from rating.h. `*silhouette` is the mean
 * silhouette if it chose the number of groups, else 0. Reports progress in rows. Fails with
 * ICA_EINVALID (both clusters and images exceed ICA_MAX_KMEANS_CLUSTERS), ICA_ECANCELLED or
 * ICA_ENOMEM; `*out` is then empty. */
enum ica_status ica_kmeans_run(const struct ica_cosine_distance *rows,
                               const struct ica_kmeans_options *options, struct ica_work work,
                               struct ica_partition *out, double *silhouette,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
