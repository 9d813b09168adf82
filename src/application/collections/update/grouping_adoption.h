/* SPDX-License-Identifier: Apache-2.0 */
/* Stores the groups of a one-off run as if the collection had found them. Unlike imported groups
 * they keep their options, so they grow, are renamed and are cut again like any others. */
#ifndef ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_ADOPTION_H
#define ICA_APPLICATION_COLLECTIONS_UPDATE_GROUPING_ADOPTION_H

#include "application/collections/collections.h"

/* Everything is borrowed. */
struct ica_adopted_groups {
    const char *settings;
    const char *reason;
    struct ica_adopted_group {
        const char *text;
        const char *theme; /* may be NULL */
        const char *label; /* the key of the label that its images were sorted by; may be NULL */
        double score;
        int is_broad;
        const int64_t *images; /* their numbers, the most central first */
        size_t n_images;
    } *items;
    size_t n;
};

/* Replace the options and groups of the snapshot's grouping at that index. Images that are not
 * listed are ungrouped. ICA_EINVALID (the options), ICA_ENOTFOUND (an image), or fails like
 * ica_grouping_put(). */
enum ica_status ica_grouping_adopt(struct ica_collections *collections,
                                   const struct ica_snapshot *snapshot, size_t grouping,
                                   const struct ica_adopted_groups *groups,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
