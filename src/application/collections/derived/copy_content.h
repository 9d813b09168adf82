/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a collection's near-duplicates for differences that their stored miniatures cannot show. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_COPY_CONTENT_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_COPY_CONTENT_H

#include "application/collections/collection_images.h"
#include "application/collections/derived/derived_result.h"

/* Set `unseen` and `colouring` of the result's near-duplicates, and give colour variants a `look`
 * of their own. `files` has an image for each row. What is read is kept in `stored`. A file that
 * cannot be read is like no other. ICA_ECANCELLED, ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_copies_compare_content(struct ica_result *result,
                                           const struct ica_original_files *files,
                                           const struct ica_derived_result *stored,
                                           const struct ica_monitor *monitor,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Decode an image's file with the model's crop into the all-zero `out`, and set `*unseen` (enum
 * ica_unseen_content). False on failure, or if the file has changed since the last update. Clear
 * `out` in any case. */
bool ica_copy_decode(const struct ica_original_files *files,
                     const struct ica_collection_image *image, struct ica_decode_request request,
                     struct ica_decoded *out, unsigned *unseen);

#endif
