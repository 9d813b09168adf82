/* SPDX-License-Identifier: Apache-2.0 */
/* Merges groups that a describer has found to be the same. This corrects the grouping itself, so it
 * is no decision, and nothing to undo. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_GROUP_MERGE_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_GROUP_MERGE_H

#include "application/collections/collections.h"

struct ica_group_merge {
    int64_t from; /* group ids */
    int64_t into; /* is no `from` of another merge */
    bool is_done;
};

/* Groups that a user has edited stay as they are. So do all, if someone else changes the groupings
 * meanwhile. ICA_ENOMEM, or fails like the store. */
enum ica_status ica_groups_merge(struct ica_collections *collections, const char *id,
                                 int64_t grouping, struct ica_group_merge merges[], size_t n,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
