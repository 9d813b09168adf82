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

/* The images that moved because they resemble an answer, with their new groups. */
struct ica_followers {
    struct ica_assignment *items; /* owned; NULL unless the grouping is by category */
    size_t n;
};

#define ICA_ALL_GROUPINGS (-1)

/* Let a grouping by category (0: the first) learn from its latest answers; any other is left alone.
 * `followers` starts all zero. No model runs. Fails in the same ways. */
enum ica_status ica_grouping_follow_answers(struct ica_collections *collections, const char *id,
                                            int64_t grouping, struct ica_followers *followers,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Update only the groupings by event, after an edit. Fails in the same ways. */
enum ica_status ica_groupings_follow_edit(struct ica_collections *collections, const char *id,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* SigLIP, if the background pass runs it; else NULL. */
struct ica_embedder *ica_review_embedder(const struct ica_collections *collections);

/* Whether the background pass has embedded so many images since a grouping's last review that its
 * next update reviews it. With `only_at_end`, the pass must also be complete. Fails like the store.
 */
enum ica_status ica_groupings_need_review(struct ica_collections *collections, const char *id,
                                          bool only_at_end, bool *is_due,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
