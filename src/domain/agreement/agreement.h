/* SPDX-License-Identifier: Apache-2.0 */
/* How well a clustering agrees with labels, or with another clustering of the same images. */
#ifndef ICA_DOMAIN_AGREEMENT_AGREEMENT_H
#define ICA_DOMAIN_AGREEMENT_AGREEMENT_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

/* The majority label of one group. */
struct ica_group_purity {
    int64_t group;
    size_t n_images;
    size_t n_labelled;
    int64_t label;  /* most frequent label, the lowest in a tie; negative if none */
    size_t n_alike; /* images with that label */
};

/* Starts all zero. A ratio of 0 / 0 counts as 1. */
struct ica_agreement {
    /* Adjusted Rand index (Hubert, Arabie 1985): 1 where groups and labels divide the images in the
     * same way, about 0 where they have no more in common than by chance. */
    double rand_index;
    double precision; /* share of the pairs in one group that have one label */
    double recall;    /* share of the pairs with one label that are in one group */
    double
        purity; /* share of labelled images in groups that have the group's most frequent label */
    size_t n_groups;
    struct ica_group_purity *groups; /* owned, sorted by group number */
};

/* Compare `n` images' groups with their labels. Negative numbers mean that an image is in no group
 * or has no label: among pairs it then counts as a group or a label of its own; for purity it does
 * not count. O(n log n). ICA_ENOMEM. */
enum ica_status ica_agreement_find(const int64_t *groups, const int64_t *labels, size_t n,
                                   struct ica_agreement *agreement,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_agreement_clear(struct ica_agreement *agreement);

#endif
