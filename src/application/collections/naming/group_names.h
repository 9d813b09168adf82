/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: keeping the texts of a collection's groups in step with their members. Names that users
 * gave are stored apart and are not touched. Thread-safe. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_GROUP_NAMES_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_GROUP_NAMES_H

#include "application/collections/naming/group_states.h"

/* Describe the groups that have no text or have changed much, with the quick describer. With
 * `before`, which may be NULL, only the groups that an edit has touched since are examined.
 * `*can_refine`, which may be NULL, says whether ica_group_names_refine() has work to do, or, after
 * an edit, ica_groupings_follow_examples() may have. Fails like a run and the store. */
enum ica_status ica_group_names_refresh(struct ica_collections *collections, const char *id,
                                        const struct ica_group_counts *before, bool *can_refine,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Replace quick texts with those of the grouping's describer, if that needs pixels. The largest
 * groups come first and are stored in batches, so what is done outlasts a cancellation. `monitor`,
 * which may be NULL, receives the stage "describing". Fails like a run and the store. */
enum ica_status ica_group_names_refine(struct ica_collections *collections, const char *id,
                                       const struct ica_monitor *monitor,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Describe `n` samples of images into the all-zero `out`, with the options of a grouping. It reads
 * no image and stores nothing. If all samples are single images, they count as ungrouped. Fails
 * like a run and the store. */
enum ica_status ica_samples_describe(struct ica_collections *collections, const char *id,
                                     int64_t grouping, const struct ica_member_sample samples[],
                                     size_t n, struct ica_description out[],
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Replace the text with `name`. The former text becomes the first suggestion. */
void ica_description_rename(struct ica_description *description, const char *name);

#endif
