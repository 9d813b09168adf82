/* SPDX-License-Identifier: Apache-2.0 */
/* Mean cosine distances between an image and the members of a cluster, without visiting each
 * member: they follow from the sum of the members' unit vectors. */
#ifndef ICA_DOMAIN_CLUSTERING_CENTROIDS_H
#define ICA_DOMAIN_CLUSTERING_CENTROIDS_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/vectors/cosine_distance.h"

struct ica_centroids {
    const struct ica_cosine_distance *rows; /* borrowed */
    double *sums;       /* owned, n_clusters x dim: sums of the members' unit vectors */
    size_t *sizes;      /* owned, n_clusters: members */
    size_t *zero_sizes; /* owned, n_clusters: members that are all zero and so add nothing */
    bool is_sequence;   /* set it to search only the adjacent clusters (partition.h) */
};

/* Build the sums from the labels of the rows; rows with labels outside 0 to n_clusters - 1 are in
 * no cluster. Borrows `rows` until cleared. Fails with ICA_ENOMEM. */
enum ica_status ica_centroids_init(struct ica_centroids *centroids,
                                   const struct ica_cosine_distance *rows, const int32_t *labels,
                                   size_t n_clusters, struct ica_error *err) ICA_MUST_CHECK;

/* Make the members of the cluster `part` members of `cluster` too. */
void ica_centroids_add_cluster(struct ica_centroids *centroids, size_t part, size_t cluster);

/* Mean cosine distance from `row`, not a member, to the members of the non-empty `cluster`. */
double ica_centroids_distance(const struct ica_centroids *centroids, size_t row, size_t cluster);

/* Mean cosine distance from `row`, a member of `cluster`, to the other members; 0 if none. */
double ica_centroids_member_distance(const struct ica_centroids *centroids, size_t row,
                                     size_t cluster);

/* nearest[i] = the cluster of the first `n_candidates` ones, other than labels[i], with the
 * smallest mean distance to row i, the first in a tie; ICA_NOISE if there is none. Reports progress
 * as complete, since this runs after the strategy. Fails with ICA_ECANCELLED. */
enum ica_status ica_centroids_nearest(const struct ica_centroids *centroids, const int32_t *labels,
                                      size_t n_candidates, struct ica_work work, int32_t *nearest,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_centroids_clear(struct ica_centroids *centroids);

#endif
