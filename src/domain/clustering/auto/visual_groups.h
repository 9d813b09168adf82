/* SPDX-License-Identifier: Apache-2.0 */
/* The groups that images form by their looks alone, and how clearly they form them. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_VISUAL_GROUPS_H
#define ICA_DOMAIN_CLUSTERING_AUTO_VISUAL_GROUPS_H

#include "base/parallel.h"
#include "domain/clustering/auto/row_groups.h"
#include "domain/clustering/partition.h"

#define ICA_MIN_GROUP   3 /* fewer images may have met by chance */
#define ICA_SMALL_GROUP 7 /* up to this many images */

/* Starts all zero. */
struct ica_visual_groups {
    const struct ica_features *features; /* borrowed */
    struct ica_scratch memory;
    struct ica_rows all; /* every row, sorted by content */
    int32_t *groups;     /* per row: below `n_groups` */
    size_t n_groups;
    bool *is_clear;    /* per row: few links lead out of its group, so no name may split that */
    bool *is_taught;   /* per row: the caller marks groups that have a name of the user's */
    size_t *originals; /* per row: the row that it is a copy of, or else itself */
    double min_cosine; /* images that are less alike were never grouped */
    struct ica_edge *joins; /* the tree below the cut, as in struct ica_partition */
    const float *topics;    /* for the tree above the cut; may be NULL */
};

/* The fewest images that are worth a theme, or a typical group, in a library of `n_images`. */
size_t ica_min_group_size(size_t n_images);

/* Clear `*out` even after a failure: ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_visual_groups_find(const struct ica_features *features, struct ica_work work,
                                       struct ica_visual_groups *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Turn each image that is alone in its group into noise, unless there is no other image. `*out`
 * borrows from `self`. Fails with ICA_ENOMEM. */
enum ica_status ica_visual_groups_finish(struct ica_visual_groups *self,
                                         struct ica_found_groups *out,
                                         struct ica_error *err) ICA_MUST_CHECK;

void ica_visual_groups_clear(struct ica_visual_groups *self);

#endif
