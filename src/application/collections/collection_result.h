/* SPDX-License-Identifier: Apache-2.0 */
/* Converts a collection's grouping to a struct ica_result, the input of all reports, galleries and
 * exports. */
#ifndef ICA_APPLICATION_COLLECTIONS_COLLECTION_RESULT_H
#define ICA_APPLICATION_COLLECTIONS_COLLECTION_RESULT_H

#include "application/collections/collections.h"
#include "domain/best_copy.h"

struct ica_collection_result {
    struct ica_result result;
    /* owned array, per image of the result; the images are borrowed from the snapshot */
    const struct ica_collection_image **images;
    bool *is_decided; /* owned; per set of near-duplicates: a user has chosen which copies stay */
    struct ica_copy_fate *fates; /* owned; per image of such a set, based on the current files */
};

/* Options of ica_collection_result_make(), which fills the all-zero `out` with the groups and names
 * after users' decisions. By default, hidden and set-aside images are left out. Images
 * marked as distinct are never near-duplicates. With `previews`, each image has its thumbnail.
 * Fails with ICA_ENOTFOUND (no readable image), ICA_ECANCELLED, ICA_ENOMEM, or an error of the
 * store. */
struct ica_result_options {
    size_t grouping; /* index in the snapshot */
    bool finds_duplicates;
    bool only_duplicates; /* only images with a near-duplicate, as one group; may leave none */
    bool with_aside;      /* include set-aside images, as spare copies */
    bool with_hidden;     /* include hidden images */
    bool trusts_stamps;   /* do not read files whose size and times are unchanged */
    bool only_names;      /* evidence and covers are not needed, which saves most of the time */
    bool previews;
    bool describes_images;
    const int64_t *only; /* the numbers of the images to keep, in any order; NULL: all */
    size_t n_only;
    const struct ica_monitor *monitor;
};
enum ica_status ica_collection_result_make(struct ica_collection_result *out,
                                           struct ica_collections *collections,
                                           const struct ica_snapshot *snapshot,
                                           const struct ica_result_options *result_options,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_collection_result_make(), but with only the images, groups, names and themes, which
 * needs no embeddings. It has no scores, tags, near-duplicates or previews, and may have no
 * images. */
enum ica_status ica_collection_result_outline(struct ica_collection_result *out,
                                              struct ica_collections *collections,
                                              const struct ica_snapshot *snapshot,
                                              const struct ica_result_options *result_options,
                                              struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_collection_result_clear(struct ica_collection_result *result);

#endif
