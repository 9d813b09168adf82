/* SPDX-License-Identifier: Apache-2.0 */
/* Dendrograms by the nearest-neighbour chain algorithm, and the group distances that it uses. */
#ifndef ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_NEAREST_CHAIN_H
#define ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_NEAREST_CHAIN_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/hierarchy/merge_tree.h"
#include "domain/vectors/cosine_distance.h"
#include "domain/vectors/distance_matrix.h"

/* ---- Linkage interface ---- */

/* Maximum number of groups per search() call. */
#define ICA_GROUP_METRIC_ROWS 8

/* The nearest group found so far. Starts as {.distance = HUGE_VAL}. */
struct ica_nearest_group {
    double distance;
    size_t group;
};

/* Implementations embed this as their first member. Each of the `n` points starts as its own group,
 * and a group is identified by its lowest point. The linkage must be reducible: up to rounding, a
 * merged group is never nearer to a third than the nearer of its two parts. */
struct ica_group_metric {
    size_t n;
    /* The distances are precomputed: batched searches gain nothing, and progress starts at half. */
    bool known;

    /* Finite, non-negative and exactly symmetric. */
    double (*distance)(const struct ica_group_metric *self, size_t a, size_t b);

    /* For 1 to ICA_GROUP_METRIC_ROWS groups: update nearest[i] if one of the ascending `others` is
     * nearer to groups[i]; the lowest wins a tie. A group is not its own neighbour. Called from
     * several threads at once. */
    void (*search)(const struct ica_group_metric *self, const size_t *groups, size_t n_groups,
                   const size_t *others, size_t n_others, struct ica_nearest_group *nearest);

    /* Group `b` joins group `a`; a < b. `others` are all other groups. ICA_ENOMEM. */
    enum ica_status (*join)(struct ica_group_metric *self, size_t a, size_t b, const size_t *others,
                            size_t n_others, struct ica_error *err);
};

/* A search() that asks distance() for every pair. */
void ica_group_search_all(const struct ica_group_metric *base, const size_t *groups,
                          size_t n_groups, const size_t *others, size_t n_others,
                          struct ica_nearest_group *nearest);

/* ---- Linkage from sums (group_sums.c) ----
 * Average linkage and Ward's method from the sums of the groups' unit vectors. */

struct ica_group_sum;

struct ica_group_sums {
    /* Average linkage: the mean cosine distance between the rows of two groups. Ward's method: the
     * increase in the within-group sum of squares of the unit vectors, which for two non-zero rows
     * equals their cosine distance. */
    struct ica_group_metric base;
    const struct ica_cosine_distance *rows; /* borrowed */
    bool ward;
    struct ica_group_sum *groups;   /* owned, n */
    const size_t *points;           /* borrowed, n: row of each point */
    struct ica_float_matrix bounds; /* owned; lower bounds of mean cosine distances, or empty */
};

/* Point i is row points[i], counted weights[i] >= 1 times; there are n >= 1 of them. Up to
 * `max_matrix` (at most ICA_MAX_FLOAT_MATRIX) points use a matrix for speed, with the same result.
 * Borrows `rows` and `points` until cleared. Building the matrix reports the first half of n
 * progress steps. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_group_sums_init(struct ica_group_sums *self,
                                    const struct ica_cosine_distance *rows, const size_t *points,
                                    const size_t *weights, size_t n, bool ward, size_t max_matrix,
                                    struct ica_work work, struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_group_sums_clear(struct ica_group_sums *self);

/* ---- The algorithm (nearest_chain.c) ----
 * The nearest-neighbour chain algorithm: a dendrogram for any reducible linkage. */

/* Fill `edges` with the n - 1 merges of the n >= 1 points of `metric`, which is consumed, lowest
 * distance first, each after those of its parts: `a` < `b` are the lowest points of the two groups.
 * Reports n progress steps, or only the second half if the distances are precomputed. Fails with
 * ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_nearest_chain(struct ica_group_metric *metric, struct ica_work work,
                                  struct ica_edge *edges, struct ica_error *err) ICA_MUST_CHECK;

#endif
