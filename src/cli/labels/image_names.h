/* SPDX-License-Identifier: Apache-2.0 */
/* Finds images by loosely written names: with more or fewer folders, without the suffix, with
 * backslashes, or in another letter case or Unicode form. */
#ifndef ICA_CLI_LABELS_IMAGE_NAMES_H
#define ICA_CLI_LABELS_IMAGE_NAMES_H

#include "domain/collection/collection.h"

#define ICA_MAX_NAMED_IMAGES 16

enum ica_spelling {
    ICA_SPELT_AS_FILE,
    ICA_SPELT_AS_UPLOAD, /* by Label Studio */
    ICA_SPELT_AS_NUMBER, /* without leading zeros */
    ICA_N_SPELLINGS,
};

struct ica_image_names {
    const struct ica_collection_image *images; /* borrowed */
    size_t n_images;
    char **keys;                  /* owned: each image's normalised path */
    struct ica_image_name *items; /* owned; sorted */
    size_t n;
    enum ica_spelling spelling;
};

/* Indices of the matching images. Several match if they differ only in the omitted suffix, or are
 * uploads with the same name. */
struct ica_named_images {
    size_t items[ICA_MAX_NAMED_IMAGES];
    size_t n;
    bool is_ambiguous; /* matches in several folders or spellings; `n` is 0 */
};

/* Fails with ICA_ENOMEM. Clear `names` even on failure. */
enum ica_status ica_image_names_init(struct ica_image_names *names,
                                     const struct ica_collection_image images[], size_t n,
                                     enum ica_spelling spelling,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* If the name `is_whole`, it has exactly the image's folders. Fails with ICA_ENOMEM. */
enum ica_status ica_image_names_find(const struct ica_image_names *names, const char *name,
                                     bool is_whole, struct ica_named_images *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_image_names_clear(struct ica_image_names *names);

#endif
