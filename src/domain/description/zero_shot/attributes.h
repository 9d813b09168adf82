/* SPDX-License-Identifier: Apache-2.0 */
/* The colour, pattern, material, setting and view of an image's subject. */
#ifndef ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_ATTRIBUTES_H
#define ICA_DOMAIN_DESCRIPTION_ZERO_SHOT_ATTRIBUTES_H

#include "domain/description/words/name_tree.h"

/* A bit for each of the tree's attributes. */
struct ica_attributes {
    uint64_t clear;     /* at most one of each kind */
    uint64_t plausible; /* these, and the colours that come close: navy passes for black or blue */
};

/* Without SigLIP's embedding, only colours are found. */
struct ica_attributes ica_attributes_find(const struct ica_name_tree *tree, const float *siglip,
                                          const struct ica_colour_shares *colours);

#endif
