/* SPDX-License-Identifier: Apache-2.0 */
/* Growth is incremental clustering: it adds new images to an existing grouping
 * (domain/clustering/growth/growth.h). */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_GROWTH_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_GROWTH_H

#include "application/collections/collections.h"

/* Assign the images that the snapshot's grouping at that index lacks; nothing is written if there
 * are none. Fails like ica_grouping_put() too. */
enum ica_status ica_grouping_grow(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot, size_t grouping,
                                  const struct ica_monitor *monitor,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Store a grouping computed from the snapshot. Concurrent decisions are allowed unless they created
 * groups. Fails with ICA_ECONFLICT if they did, or if the groupings have changed. */
enum ica_status ica_grouping_put(struct ica_collections *collections,
                                 const struct ica_snapshot *snapshot,
                                 const struct ica_grouping *grouping, int64_t next_group,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
