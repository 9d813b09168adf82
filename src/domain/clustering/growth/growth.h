/* SPDX-License-Identifier: Apache-2.0 */
/* Growth is incremental clustering: as images are added, clusters keep their ids and their members.
 * For full reclustering with stable ids, see cluster_ids.h. */
#ifndef ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_H
#define ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_H

#include "base/parallel.h"
#include "domain/clustering/growth/cluster_ids.h"
#include "domain/features.h"

/* Put the new images into the clusters where they fit, and form new clusters of two or more from
 * new images and unclustered known ones.
 *
 * The first `n_known` rows of `features` are the known images. clusters[row] is the id of a known
 * image's cluster, below `*next_id`, or ICA_NO_CLUSTER; it is set for the new images. New clusters
 * get the ids from `*next_id` on, which is advanced. An image identical to a cluster's member joins
 * that cluster. Neither the order of the rows nor the number of threads makes a difference.
 *
 * Fails with ICA_EINVALID (a value that is not finite; an id that is out of range), ICA_ECANCELLED
 * or ICA_ENOMEM. */
enum ica_status ica_growth_run(const struct ica_features *features, size_t n_known,
                               struct ica_work work, int64_t clusters[], int64_t *next_id,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
