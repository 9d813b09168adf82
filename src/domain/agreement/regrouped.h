/* SPDX-License-Identifier: Apache-2.0 */
/* What moved between two groupings of the same images. */
#ifndef ICA_DOMAIN_AGREEMENT_REGROUPED_H
#define ICA_DOMAIN_AGREEMENT_REGROUPED_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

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
