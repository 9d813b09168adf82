/* SPDX-License-Identifier: Apache-2.0 */
/* Compare what is stored of a collection's near-duplicates with their files as they are now. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_COPY_CHECK_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_COPY_CHECK_H

#include "application/collections/collections.h"

/* Fill in the facts from the disk (struct ica_copy_facts) for the result, which has a row for each
 * of `images`. Reads every near-duplicate and its related files. ICA_ENOMEM, ICA_EBUSY (the bucket
 * is unreachable). */
enum ica_status ica_copies_check(const struct ica_collections_config *config,
                                 const struct ica_collection *collection,
                                 const struct ica_collection_image *const images[],
                                 struct ica_result *result, struct ica_error *err) ICA_MUST_CHECK;

/* Call before ica_copies_check() to mark the near-duplicates whose files have the stored size and
 * times, which spares reading them. Enough for a listing, but not for moving files. */
void ica_copies_trust_stamps(const struct ica_collections_config *config,
                             const struct ica_collection *collection,
                             const struct ica_collection_image *const images[],
                             struct ica_result *result);

/* Whether the image's file is there with the content of the last update; it is read only if its
 * size or times differ. Enough for a listing, but not for moving files. */
bool ica_copy_is_intact(const struct ica_collections_config *config,
                        const struct ica_collection *collection,
                        const struct ica_collection_image *image);

/* Whether an image of a folder needs an update before it can be exported. */
bool ica_image_is_outdated(const struct ica_collections *collections,
                           const struct ica_collection *collection,
                           const struct ica_collection_image *image);

/* Whether nothing can be known of its file, as on a disk that is not mounted: it cannot be read, or
 * its folder is missing too, or the collection's folder is empty. */
bool ica_image_is_out_of_reach(const struct ica_collection *collection,
                               const struct ica_collection_image *image);

/* Fill `traits` (enum ica_photo_trait) for the snapshot's images that are wanted, from what is
 * stored and from their related files as they are now. ICA_ENOMEM. */
enum ica_status ica_current_traits(const struct ica_collections *collections,
                                   const struct ica_snapshot *snapshot, const bool is_wanted[],
                                   unsigned traits[], struct ica_error *err) ICA_MUST_CHECK;

/* The image's path, or "" if it is in a bucket. The caller frees it; NULL if out of memory. */
char *ica_copy_path(const struct ica_collections_config *config,
                    const struct ica_collection *collection,
                    const struct ica_collection_image *image);

#endif
