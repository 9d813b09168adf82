/* SPDX-License-Identifier: Apache-2.0 */
/* Tells copies that someone has put in an album folder from those that merely lie in two places. */
#ifndef ICA_DOMAIN_ALBUM_FOLDERS_H
#define ICA_DOMAIN_ALBUM_FOLDERS_H

#include "domain/result.h"

/* Set `is_unpicked` of the result's near-duplicates. `paths` are those of all `n` images, with or
 * without a copy; if it is NULL, the result has them all. ICA_ENOMEM. */
enum ica_status ica_copies_find_unpicked(struct ica_result *result, const char *const paths[],
                                         size_t n, struct ica_error *err) ICA_MUST_CHECK;

struct ica_placed_copy {
    const char *path;
    uint32_t width;
    bool is_unpicked; /* see struct ica_copy_facts */
};

/* Whether their folders speak against removing one copy in favour of the other: an album would lose
 * the picture, or its full size would be left only in an album. */
bool ica_removal_affects_album(struct ica_placed_copy removed, struct ica_placed_copy kept);

#endif
