/* SPDX-License-Identifier: Apache-2.0 */
/* The group and scores that the `auto` strategy gives each image, and their conversion to a
 * partition. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_PLACEMENT_H
#define ICA_DOMAIN_CLUSTERING_AUTO_PLACEMENT_H

#include <stddef.h>

#include "base/error.h"
#include "domain/clustering/findings.h"
#include "domain/clustering/partition.h"
#include "domain/features.h"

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
