/* SPDX-License-Identifier: Apache-2.0 */
/* The themes that a grouping's ungrouped images are listed under. They follow from the images'
 * descriptions, and like those are not stored. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_SINGLE_THEMES_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_SINGLE_THEMES_H

#include "application/collections/collections.h"

/* Give the description of each of the `n` ungrouped `images` the narrowest theme of its noun that
 * has a visible group, after the user's renames. The theme is "" for an image that belongs in
 * "Other photos", as does any that a user has moved there. Fails like the store and the vocabulary.
 */
enum ica_status ica_single_themes_write(struct ica_collections *collections, const char *id,
                                        int64_t grouping, const int64_t images[], size_t n,
                                        struct ica_description descriptions[],
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
