/* SPDX-License-Identifier: Apache-2.0 */
/* The words that a group's members share in their keywords, folders or file names. */
#ifndef ICA_DOMAIN_DESCRIPTION_SHARED_WORDS_H
#define ICA_DOMAIN_DESCRIPTION_SHARED_WORDS_H

#include "domain/events/albums.h"
#include "domain/result.h"

/* Write words that most members of cluster `c` have and most other clusters lack, or "". `images`
 * has one entry per row. */
void ica_shared_words_find(const struct ica_result_image images[],
                           const struct ica_clustering *clustering, size_t c,
                           char out[ICA_MAX_ALBUM_TITLE]);

#endif
