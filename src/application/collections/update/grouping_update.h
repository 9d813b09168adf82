/* SPDX-License-Identifier: Apache-2.0 */
/* Bringing a grouping up to date with the images of its collection. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_UPDATE_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_UPDATE_H

#include "application/collections/collections.h"

/* Regroup all images if the grouping is due or outgrown; groups that persist keep their ids. Else
 * put new images into the existing groups, or create new ones; see also grouping_steps.h. Images
 * are decoded only for SigLIP or the grouping's own model. Fails with ICA_ENOTFOUND,
 * ICA_ECANCELLED, ICA_ENOMEM, or an error of the store. */
enum ica_status ica_grouping_update(struct ica_collections *collections, const char *id,
                                    int64_t grouping, const struct ica_monitor *monitor,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Update only the groupings by category and by event, after an edit. Fails in the same ways. */
enum ica_status ica_groupings_follow_edit(struct ica_collections *collections, const char *id,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Review the groupings by label or by category, if the background pass has embedded
 * enough of the images since their last review. Fails in the same ways. */
enum ica_status ica_groupings_review(struct ica_collections *collections, const char *id,
                                     const struct ica_monitor *monitor,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
