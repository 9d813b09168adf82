/* SPDX-License-Identifier: Apache-2.0 */
/* Which files of a collection are the same shot: a raw file and its JPEG, an original and its edit,
 * and copies. Galleries, the offer to hide and the warnings of exports all go by this. */
#ifndef ICA_DOMAIN_BURSTS_SHOTS_H
#define ICA_DOMAIN_BURSTS_SHOTS_H

#include "base/scratch.h"
#include "domain/collection/collection.h"

/* The files of a shot form a list, with the one to show first. Links are indices of images. */
struct ica_shot_file {
    size_t first;
    size_t next;         /* SIZE_MAX ends the list */
    bool is_hidden_twin; /* it is visible, but another file of its shot is hidden */
};

/* One item per image, in `memory`; NULL when out of memory. Near-duplicates have the same number in
 * `sets`, and other images a negative one. */
struct ica_shot_file *ica_shots_find(const struct ica_collection_image images[],
                                     const int32_t sets[], size_t n, struct ica_scratch *memory);

#endif
