/* SPDX-License-Identifier: Apache-2.0 */
/* The sets of near-duplicates of a collection, stored and updated incrementally. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_DUPLICATE_SETS_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_DUPLICATE_SETS_H

#include "application/collections/collections.h"
#include "domain/bursts/shots.h"

/* Bring the stored sets up to date, for the threshold of each grouping. ICA_ECANCELLED, ICA_ENOMEM,
 * and what the store fails with. */
enum ica_status ica_duplicate_sets_refresh(struct ica_collections *collections, const char *id,
                                           const struct ica_monitor *monitor,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* `*sets` (to be freed) gets for each image of the snapshot a number that it shares with its
 * near-duplicates, or ICA_NOISE. `grouping` (an index) has the settings. Hidden images count as
 * removed. The stored sets are refreshed if needed; fails like ica_duplicate_sets_refresh(). */
enum ica_status ica_duplicate_sets_find(struct ica_collections *collections,
                                        const struct ica_snapshot *snapshot, size_t grouping,
                                        const struct ica_monitor *monitor, int32_t **sets,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* ica_shots_find() for the snapshot's images, hidden ones included. Fails likewise. */
enum ica_status
ica_collection_shots_find(struct ica_collections *collections, const struct ica_snapshot *snapshot,
                          const struct ica_monitor *monitor, struct ica_scratch *memory,
                          const struct ica_shot_file **shots, struct ica_error *err) ICA_MUST_CHECK;

#endif
