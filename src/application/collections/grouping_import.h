/* SPDX-License-Identifier: Apache-2.0 */
/* A grouping that is known already, from a list or the folders that images lie in. */
#ifndef ICA_APPLICATION_COLLECTIONS_GROUPING_IMPORT_H
#define ICA_APPLICATION_COLLECTIONS_GROUPING_IMPORT_H

#include "application/collections/collections.h"

/* Stored as the `reason` of such a grouping, which is recognised by it. */
#define ICA_IMPORTED_REASON "These groups were imported."

struct ica_grouping_import;

/* Of a collection as it is now, which must outlive it. No image is in a group yet. ICA_ENOMEM. */
enum ica_status ica_grouping_import_open(struct ica_grouping_import **out,
                                         const struct ica_snapshot *snapshot,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* What tells the group of the snapshot's image at that index from others; NULL if it is in none. */
const char *ica_grouping_import_group_of(const struct ica_grouping_import *self, size_t image);

/* Put the image of that number into the group that `group` tells from others and that is called
 * `name`. ICA_ENOTFOUND, ICA_ENOMEM. */
enum ica_status ica_grouping_import_put(struct ica_grouping_import *self, int64_t image,
                                        const char *group, const char *name,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Put each image into the group of its folder, or of the class that it was relabelled as.
 * ICA_ENOMEM. */
enum ica_status ica_grouping_import_folders(struct ica_grouping_import *self,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Keep it as a new grouping of that name. Fails like ica_grouping_put(). */
enum ica_status ica_grouping_import_save(struct ica_grouping_import *self,
                                         struct ica_collections *collections, const char *name,
                                         int64_t *grouping, struct ica_error *err) ICA_MUST_CHECK;

/* Accepts NULL. */
void ica_grouping_import_close(struct ica_grouping_import *self);

#endif
