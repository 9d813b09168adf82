/* SPDX-License-Identifier: Apache-2.0 */
/* The working groups of incremental clustering (growth), and which of them may merge. */
#ifndef ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_GROUPS_H
#define ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_GROUPS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "domain/clustering/disjoint_sets.h"
#include "domain/clustering/growth/constraints.h"

enum ica_growth_kind {
    ICA_GROWTH_RESTING, /* only known images that were in no cluster */
    ICA_GROWTH_OPEN,    /* contains something new; may merge with any group */
    ICA_GROWTH_CLUSTER, /* an existing or newly formed cluster; keeps its members */
};

/* Groups of units, which are sets of rows that must stay together (constraints.h). Any of its units
 * identifies a group. */
struct ica_growth_groups {
    const struct ica_constraints *constraints; /* borrowed */
    struct ica_disjoint_sets sets;             /* union-find over the units */
    size_t *next;                              /* owned, per unit: each group as a circular list */
    enum ica_growth_kind *kinds;               /* owned, per unit; valid at the roots */
};

/* Each unit a group of its own: those with a cluster are clusters, the others resting. Borrows
 * `constraints` until cleared. Fails with ICA_ENOMEM. */
enum ica_status ica_growth_groups_init(struct ica_growth_groups *groups,
                                       const struct ica_constraints *constraints,
                                       struct ica_error *err) ICA_MUST_CHECK;

enum ica_growth_kind ica_growth_groups_kind(const struct ica_growth_groups *groups, size_t unit);

void ica_growth_groups_set_kind(struct ica_growth_groups *groups, size_t unit,
                                enum ica_growth_kind kind);

/* Whether the groups are distinct, are not both clusters, and have no cannot-link between them. */
bool ica_growth_groups_may_join(const struct ica_growth_groups *groups, size_t a, size_t b);

/* Merge two groups that may join. The result has the higher of their kinds. */
void ica_growth_groups_join(struct ica_growth_groups *groups, size_t a, size_t b);

/* Accepts an all-zero struct. */
void ica_growth_groups_clear(struct ica_growth_groups *groups);

#endif
