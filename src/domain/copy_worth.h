/* SPDX-License-Identifier: Apache-2.0 */
/* Whether one near-duplicate has everything that another has. When in doubt, the answer is no. */
#ifndef ICA_DOMAIN_COPY_WORTH_H
#define ICA_DOMAIN_COPY_WORTH_H

#include "domain/image/miniature.h"
#include "domain/result.h"

/* Set `look` and `chroma` of the result's near-duplicates. There is a miniature (small thumbnail)
 * for each image, or NULL; without one an image looks only like identical files. */
void ica_copies_find_looks(struct ica_result *result, const struct ica_miniature miniatures[]);

/* Whether the name is one that programs give to edits: IMG_E0001.JPG, a-edited.jpg. */
bool ica_copy_is_edit(const struct ica_result_image *image);

bool ica_copy_is_raw(const struct ica_result_image *image);

/* Whether they are different versions of a photo: raw and developed, original and edited, or
 * frames of a burst. */
bool ica_copies_are_versions(const struct ica_result_image *a, const struct ica_result_image *b);

/* Whether `b` is blurred compared with `a`, or has more pixels only because it was enlarged. */
bool ica_copy_is_sharper(const struct ica_result_image *a, const struct ica_result_image *b);

/* Whether `a` has the date, camera, lens, place, stars, traits and notes that `b` has. */
bool ica_copy_has_metadata_of(const struct ica_result_image *a, const struct ica_result_image *b);

/* Whether `a` has an identical related file for each one of `b`. */
bool ica_copy_has_companions_of(const struct ica_result_image *a, const struct ica_result_image *b);

/* Whether nothing is lost if `a` stays and `b` goes, provided both are still on the disk. */
bool ica_copy_replaces(const struct ica_result_image *a, const struct ica_result_image *b);

#endif
