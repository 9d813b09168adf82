/* SPDX-License-Identifier: Apache-2.0 */
/* A grouping of a collection as the result of a run, which all reports, galleries and copies are
 * made of. */
#ifndef ICA_APPLICATION_COLLECTIONS_COLLECTION_RESULT_H
#define ICA_APPLICATION_COLLECTIONS_COLLECTION_RESULT_H

#include "application/collections/collections.h"
#include "domain/best_copy.h"

struct ica_collection_result {
    struct ica_result result;
    const struct ica_collection_image **images; /* owned; of each image of the result, borrowed from
                                                   the snapshot */
    bool *is_decided; /* owned; per set of near-duplicates: a user has chosen which copies stay */
    struct ica_copy_fate *fates; /* owned; per image of such a set, by the files as they are now */
};

/* Fill the all-zero `out` with the groups as their users decided, under their names; hidden ones
 * and images that are set aside are left out. Near-duplicates are looked for if `finds_duplicates`;
 * images that were said to be distinct are none. With `previews` each image has its thumbnail.
 * ICA_ENOTFOUND (no image can be read), ICA_ECANCELLED, ICA_ENOMEM, and what the store fails with.
 */
struct ica_result_wish {
    size_t grouping; /* index in the snapshot */
    bool finds_duplicates;
    bool only_duplicates; /* only images with a near-duplicate, as one group; may leave none */
    bool with_aside;      /* also those that are set aside, as spare copies */
    bool with_hidden;     /* also hidden groups */
    bool trusts_stamps;   /* see ica_copies_trust_stamps() */
    bool only_names;      /* evidence and covers are not needed, which saves most of the time */
    bool previews;
    const struct ica_monitor *monitor;
};
enum ica_status ica_collection_result_make(struct ica_collection_result *out,
                                           struct ica_collections *collections,
                                           const struct ica_snapshot *snapshot,
                                           const struct ica_result_wish *wish,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* The same with only the images, groups, names and themes, which needs no embeddings. It has no
 * scores, tags, near-duplicates or previews, and may have no images. */
enum ica_status ica_collection_result_outline(struct ica_collection_result *out,
                                              struct ica_collections *collections,
                                              const struct ica_snapshot *snapshot,
                                              const struct ica_result_wish *wish,
                                              struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_collection_result_clear(struct ica_collection_result *result);

#endif
