/* SPDX-License-Identifier: Apache-2.0 */
/* The steps of the `auto` strategy that follow the pair model. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_AUTO_STEPS_H
#define ICA_DOMAIN_CLUSTERING_AUTO_AUTO_STEPS_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/auto/pair_model.h"
#include "domain/clustering/findings.h"
#include "domain/clustering/hierarchy/merge_tree.h"
#include "domain/clustering/partition.h"
#include "domain/features.h"

/* ---- Cuts a dendrogram where the groups are best separated (clear_cut.c) ---- */

/* A partition of n images. Starts all zero. */
struct ica_clear_cut {
    size_t n;
    size_t n_groups;
    size_t *groups; /* owned, n: lowest image of the group */
    double *own;    /* owned, n: mean affinity to the others of the group; 0 if alone */
    double *next;   /* owned, n: largest mean affinity to another group; 0 if there is none */
};

/* `affinities` is n x n, symmetric, in [0, 1], with a diagonal of 0: how likely two images belong
 * together. It is overwritten. `edges` are the n - 1 merges of ica_average_linkage(). n >= 1.
 * Periodically reports `step` of `total_steps`. Fails with ICA_ECANCELLED or ICA_ENOMEM; `*cut` is
 * then empty. */
enum ica_status ica_clear_cut_init(struct ica_clear_cut *cut, double *affinities,
                                   const struct ica_edge *edges, size_t n,
                                   const struct ica_monitor *monitor, size_t step,
                                   size_t total_steps, struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_clear_cut_clear(struct ica_clear_cut *cut);

/* ---- Assigns the remaining images to the groups found in a sample (group_assignment.c) ---- */

/* The best group for an image. */
struct ica_group_match {
    size_t group; /* highest mean probability; the first in a tie */
    double own;   /* mean probability of belonging together with its images */
    double next;  /* mean probability for the second best group; 0 if there is none */
};

/* Fill matches[i] for each of the `n_images` rows images[i], none of which is in the model's set.
 * The model's image j is in group groups[j] below `n_groups`. Reports `n_images` progress steps of
 * `total_steps`, from `first_step` on. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_group_assignment(const struct ica_pair_model *model, const size_t *groups,
                                     size_t n_groups, const size_t *images, size_t n_images,
                                     struct ica_work work, size_t first_step, size_t total_steps,
                                     struct ica_group_match *matches,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* ---- placement.c ---- */

/* The group and scores that the `auto` strategy gives each image, and their conversion to a
 * partition. */

struct ica_place {
    size_t group;
    double own;  /* mean probability of belonging together with the others of the group */
    double next; /* the largest such mean with another group */
};

struct ica_placement {
    size_t n;
    struct ica_place *places; /* owned, n, in canonical order */
    size_t n_groups;
    size_t n_given_up; /* images left ungrouped without being compared with all others */
};

/* No groups yet. ICA_ENOMEM. */
enum ica_status ica_placement_init(struct ica_placement *placement, size_t n,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Give images with identical features (twins) the same group and scores. Otherwise rounding or
 * sampling could separate them. A group made only of twins is certain. Place i is image order[i] of
 * `features`. Fails with ICA_ENOMEM. */
enum ica_status ica_placement_level_twins(struct ica_placement *placement,
                                          const struct ica_features *features, const size_t *order,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Label the groups of two or more; singletons become noise. The partition's scores: the probability
 * is `own`; the outlier score is how far `own` falls behind the most typical image of the group, or
 * 1 - `next` for a singleton; the persistence of a group is how much more probable it is, on
 * average, than the next group. Fails with ICA_ENOMEM. */
enum ica_status ica_placement_fill(const struct ica_placement *placement, struct ica_partition *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* The confidence in the result of ica_placement_fill(). */
struct ica_certainty ica_placement_certainty(const struct ica_placement *placement,
                                             const struct ica_partition *partition);

/* Accepts an all-zero struct. */
void ica_placement_clear(struct ica_placement *placement);

#endif
