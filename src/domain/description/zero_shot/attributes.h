/* SPDX-License-Identifier: Apache-2.0 */
/* The colour, pattern, material, setting and view of an image's subject. */
#ifndef ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_ATTRIBUTES_H
#define ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_ATTRIBUTES_H

#include "domain/description/words/name_tree.h"

/* Returns a bit for each of the tree's attributes that holds, at most one of each kind. Without
 * SigLIP's embedding, only a colour can. */
uint64_t ica_attributes_find(const struct ica_name_tree *tree, const float *siglip,
                             const struct ica_colour_shares *colours);

#endif
