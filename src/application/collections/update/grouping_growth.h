/* SPDX-License-Identifier: Apache-2.0 */
/* Putting new images into the groups of a grouping (domain/clustering/growth/growth.h). */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_GROWTH_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_GROWTH_H

#include "application/collections/collections.h"

/* Let the grouping of that index in the snapshot take in the images that have no place in it;
 * nothing is written if there are none. Fails like ica_grouping_put() too. */
enum ica_status ica_grouping_grow(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot, size_t grouping,
                                  const struct ica_monitor *monitor,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Keep a grouping that was made of the snapshot. Users may have decided something meanwhile, but no
 * new groups: ICA_ECONFLICT if they have, or if the groupings have changed. */
enum ica_status ica_grouping_put(struct ica_collections *collections,
                                 const struct ica_snapshot *snapshot,
                                 const struct ica_grouping *grouping, int64_t next_group,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
