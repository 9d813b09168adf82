/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the images of a collection by what a list or a person calls them: with more or fewer
 * folders, without the suffix, with backslashes, in another letter case or Unicode form. */
#ifndef ICA_CLI_COLLECTIONS_IMAGE_NAMES_H
#define ICA_CLI_COLLECTIONS_IMAGE_NAMES_H

#include "application/collections/snapshot.h"

#define ICA_MAX_NAMED_IMAGES 16

struct ica_image_names {
    const struct ica_snapshot *snapshot; /* borrowed */
    char **keys;                  /* owned, per image: its path in one form for all spellings */
    struct ica_image_name *items; /* owned; sorted */
    size_t n;
};

/* Indices of images. There are several where a name without a suffix, or that of uploads, is
 * shared. */
struct ica_named_images {
    size_t items[ICA_MAX_NAMED_IMAGES];
    size_t n;
    bool is_ambiguous; /* it fits images in several folders, or several spellings; `n` is 0 */
};

/* To be cleared whatever is returned. ICA_ENOMEM. */
enum ica_status ica_image_names_init(struct ica_image_names *names,
                                     const struct ica_snapshot *snapshot,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* ICA_ENOMEM. */
enum ica_status ica_image_names_find(const struct ica_image_names *names, const char *name,
                                     struct ica_named_images *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

void ica_image_names_clear(struct ica_image_names *names);

#endif
