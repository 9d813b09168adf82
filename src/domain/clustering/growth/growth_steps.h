/* SPDX-License-Identifier: Apache-2.0 */
/* The steps of incremental clustering (growth.h). */
#ifndef ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_STEPS_H
#define ICA_DOMAIN_CLUSTERING_GROWTH_GROWTH_STEPS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/auto/pair_evidence.h"
#include "domain/clustering/disjoint_sets.h"
#include "domain/clustering/growth/constraints.h"
#include "domain/vectors/cosine_distance.h"
#include "domain/vectors/distance_matrix.h"

/* ---- Groups (growth_groups.c) ---- */

/* The working groups of incremental clustering (growth), and which of them may merge. */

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

/* ---- Sampling (growth_sample.c) ---- */

/* Samples the known images that new ones are compared with. Open rows are those being placed;
 * resting rows are known images in no cluster. */

#define ICA_GROWTH_SAMPLE 1024 /* maximum number of clustered images */

/* Set chosen[i] for up to ICA_GROWTH_SAMPLE of the rows that are in clusters; other elements stay.
 * labels[i] is the cluster of row i below `n_clusters`, or negative. All are chosen if they fit;
 * otherwise some from the clusters nearest to the `n_open` rows `open`, and some from all clusters.
 * Fails with ICA_ENOMEM. */
enum ica_status ica_growth_sample(const struct ica_cosine_distance *rows, const int32_t *labels,
                                  size_t n_clusters, const size_t *open, size_t n_open,
                                  struct ica_parallel *parallel, bool *chosen,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Move the up to `most` rows of `resting` that are nearest to an `open` row to the front,
 * ascending, and return their number. If all fit, nothing moves. Many open rows are sampled.
 * Returns 0 when out of memory. */
size_t ica_growth_nearest_resting(const struct ica_cosine_distance *rows, const size_t *open,
                                  size_t n_open, size_t *resting, size_t n_resting, size_t most,
                                  struct ica_parallel *parallel);

/* ---- Linkage (growth_linkage.c) ---- */

/* Constrained average linkage for incremental clustering: existing clusters and newly forming ones
 * compete for images, subject to users' decisions. */

/* Merge groups, best pair first, while any pair belongs together. `distances` are the negative
 * log-odds of n rows; row i stands for node nodes[i] below `n_nodes`, each of which has rows, and
 * node k for the group of unit units[k]. No two nodes are the same group. Lower nodes win a tie.
 * Fails with ICA_ENOMEM. */
enum ica_status ica_growth_linkage(const struct ica_distance_matrix *distances, const size_t *nodes,
                                   const size_t *units, size_t n_nodes,
                                   struct ica_growth_groups *groups,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* ---- The search for the groups that new images belong to (growth_rounds.c) ---- */

/* The inputs of the search, all borrowed. Rows are in canonical order. */
struct ica_growth_scene {
    const struct ica_cosine_distance *rows;
    const struct ica_pair_evidence *evidence;
    const size_t *units; /* per row: its unit (set of rows that must stay together) */
    struct ica_work work;
};

/* Merge groups that belong together if one of them is open (has new images). Open groups of two or
 * more rows become clusters. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_growth_rounds(const struct ica_growth_scene *scene,
                                  struct ica_growth_groups *groups,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
