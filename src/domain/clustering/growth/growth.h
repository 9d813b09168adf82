/* SPDX-License-Identifier: Apache-2.0 */
/* Growth is incremental clustering: as images are added, clusters keep their ids and their members.
 * For full reclustering with stable ids, see cluster_ids.h. */
#ifndef ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_H
#define ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_H

#include "domain/clustering/auto/visual_groups.h"
#include "domain/clustering/growth/cluster_ids.h"

#define ICA_GROWTH_BACKGROUND 1024 /* the size of the even sample of known images */

struct ica_growth_row {
    int64_t cluster; /* its id, or ICA_NO_CLUSTER; a new image that has one keeps it */
    bool is_new;
    bool may_leave; /* for a new cluster, because its own is as broad as "animals" */
};

/* Mark the rows that are needed to place the new ones, so that the time hardly depends on the size
 * of the set. Ids are below `n_ids`. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_growth_choose(const struct ica_features *features,
                                  const struct ica_growth_row rows[], size_t n_ids,
                                  struct ica_work work, bool chosen[],
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Given the groups that were `found` among the known and the new images together, put the new ones
 * into the clusters where they fit, or with unclustered ones into new clusters of two or more.
 *
 * Ids are below `*next_id`, which new clusters advance. An image identical to a cluster's member
 * joins that cluster. The order of the rows makes no difference.
 *
 * Fails with ICA_EINVALID (an id is out of range) or ICA_ENOMEM. */
enum ica_status ica_growth_place(struct ica_visual_groups *found, struct ica_growth_row rows[],
                                 int64_t *next_id, struct ica_error *err) ICA_MUST_CHECK;

#endif
