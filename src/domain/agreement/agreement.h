/* SPDX-License-Identifier: Apache-2.0 */
/* Compares a grouping with labels or with another grouping. */
#ifndef ICA_DOMAIN_AGREEMENT_AGREEMENT_H
#define ICA_DOMAIN_AGREEMENT_AGREEMENT_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

/* ---- Scores (agreement.c) ---- */

/* How well a clustering agrees with labels, or with another clustering of the same images. */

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

/* ---- What moved between two groupings of the same images (regrouped.c) ---- */

/* An old group and its successor; either is negative if there is none. */
struct ica_group_match {
    int64_t before;
    int64_t after;
    size_t n_shared; /* images in both */
    /* For a merged group: the one that took more than half of its images, and how many. Otherwise
     * negative, and 0. A group with a successor counts as merged only if other groups brought more
     * than half as many images as it did. */
    int64_t merged_into;
    size_t n_merged;
};

/* Starts all zero. */
struct ica_regrouped {
    size_t n_matches;
    struct ica_group_match
        *matches; /* owned: each group once; new groups by number, then vanished ones */
    size_t n_moved;
    size_t *moved; /* owned, ascending: images that did not follow their group */
    size_t n_merged;
    size_t *merged; /* owned, ascending: the subset of `moved` that a merge moved */
};

/* Compare the groups that `n` images are in, before and after; a negative number is no group, and
 * an image that is in none both times has not moved. Groups match as clusters keep their ids
 * (clustering/growth/cluster_ids.h): if they share more than half of either, and so that as many
 * images as possible stay. About O(n log n). ICA_ENOMEM. */
enum ica_status ica_regrouped_find(const int64_t *before, const int64_t *after, size_t n,
                                   struct ica_regrouped *regrouped,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_regrouped_clear(struct ica_regrouped *regrouped);

#endif
