/* SPDX-License-Identifier: Apache-2.0 */
/* Imports an existing grouping from a list or from the images' folders. */
#ifndef ICA_APPLICATION_COLLECTIONS_GROUPING_IMPORT_H
#define ICA_APPLICATION_COLLECTIONS_GROUPING_IMPORT_H

#include "application/collections/collections.h"

/* Stored as the `reason` of such a grouping, which is recognised by it. */
#define ICA_IMPORTED_REASON "These groups were imported."

/* Whether its names are labels that a user gave or chose, and not descriptions. */
bool ica_grouping_has_labels(const struct ica_grouping *grouping);

struct ica_grouping_import;

/* Start an import with all images ungrouped. The snapshot must outlive it. Fails with
 * ICA_ENOMEM. */
enum ica_status ica_grouping_import_open(struct ica_grouping_import **out,
                                         const struct ica_snapshot *snapshot,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Put the image of that number into the group with the unique key `group` and the display name
 * `name`. Fails with ICA_ENOTFOUND, ICA_ENOMEM. */
enum ica_status ica_grouping_import_put(struct ica_grouping_import *self, int64_t image,
                                        const char *group, const char *name,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Put each image into the group of its folder, or of the class that it was relabelled as.
 * ICA_ENOMEM. */
enum ica_status ica_grouping_import_folders(struct ica_grouping_import *self,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Store the import as a new grouping of that name. Fails like ica_grouping_put(). */
enum ica_status ica_grouping_import_save(struct ica_grouping_import *self,
                                         struct ica_collections *collections, const char *name,
                                         int64_t *grouping, struct ica_error *err) ICA_MUST_CHECK;

/* Accepts NULL. */
void ica_grouping_import_close(struct ica_grouping_import *self);

#endif
