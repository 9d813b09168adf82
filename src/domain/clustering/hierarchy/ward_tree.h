/* SPDX-License-Identifier: Apache-2.0 */
/* Ward's method on groups of images. */
#ifndef ICA_DOMAIN_CLUSTERING_HIERARCHY_WARD_TREE_H
#define ICA_DOMAIN_CLUSTERING_HIERARCHY_WARD_TREE_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/hierarchy/merge_tree.h"
#include "domain/vectors/cosine_distance.h"

/* ---- Group means (means.c) ----
 * Groups of images summarised by their size and mean unit vector, with Ward's cost of merging two.
 * A single image is such a group too. */

struct ica_means {
    /* Between groups of sizes v and w: the squared distance between their means times v w / (v +
     * w), which is the cosine distance where both are single images. */
    struct ica_distance base;
    struct ica_cosine_distance directions; /* owned; its rows are borrowed, or in `vectors` */
    float *vectors;                        /* owned: means of two or more images */
    double *lengths;                       /* owned, n: norms of the means, 0 to 1 */
    double *weights;                       /* owned, n: images per group */
};

/* Each row a group of its own. Borrows the rows' values until cleared. Fails with ICA_ENOMEM. */
enum ica_status ica_means_init_rows(struct ica_means *means, const struct ica_cosine_distance *rows,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Larger groups: group g has the `parts` members[begins[g]] to members[begins[g + 1] - 1], one or
 * more. Borrows what `parts` borrows. ICA_ENOMEM. */
enum ica_status ica_means_init_groups(struct ica_means *means, const struct ica_means *parts,
                                      const size_t *members, const size_t *begins, size_t n_groups,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* sum[k] += factor times the unit vector in the direction of mean i; nothing for a mean of 0. */
void ica_means_add_direction(const struct ica_means *means, size_t i, double factor, double *sum);

/* Accepts an all-zero struct. */
void ica_means_clear(struct ica_means *means);

/* ---- Blocks (division.c) ----
 * Splits many points into blocks of similar ones, each small enough for a distance matrix. */

/* Reorder the `n` >= 1 `points`, ascending indices into `means`, into blocks of at most `max_block`
 * >= 1, each ascending: block b is points[begins[b]] to points[begins[b + 1] - 1]. `begins` has
 * room for n + 1. Reports progress as `n_rows` of `n_rows`. Fails with ICA_ECANCELLED or
 * ICA_ENOMEM. */
enum ica_status ica_divide(const struct ica_means *means, size_t *points, size_t n,
                           size_t max_block, struct ica_work work, size_t n_rows, size_t *begins,
                           size_t *n_blocks, struct ica_error *err) ICA_MUST_CHECK;

/* ---- Ward's dendrogram of any number of points in bounded memory (ward_tree.c) ---- */

#define ICA_WARD_BLOCK 1024 /* points that are compared pair by pair: 4 MiB of distances */

/* Fill `edges` with the n - 1 merges of the `n` >= 1 `points` of `means`, cheapest first, each
 * after those of its parts. `points` are ascending and are reordered where there are more than
 * ICA_WARD_BLOCK. Reports progress as `n_rows` of `n_rows`. Fails with ICA_ECANCELLED or
 * ICA_ENOMEM. */
enum ica_status ica_ward_tree(const struct ica_means *means, size_t *points, size_t n,
                              struct ica_work work, size_t n_rows, struct ica_edge *edges,
                              struct ica_error *err) ICA_MUST_CHECK;

/* The same for `n` groups of `means`, which are given as for ica_means_init_groups(). The edges
 * hold numbers of groups. */
enum ica_status ica_ward_tree_of_groups(const struct ica_means *means, const size_t *members,
                                        const size_t *begins, size_t n, struct ica_work work,
                                        size_t n_rows, struct ica_edge *edges,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* ---- Heights that mean the same in every dendrogram (merge_heights.c) ---- */

/* Set the heights of the n - 1 `merges` of `rows`, each a group of its own. A height is the
 * fraction of the total variance that lies within groups after the merge. It never decreases, and
 * ends at 1. All 0 if the rows are identical. Fails with ICA_ENOMEM. */
enum ica_status ica_merge_heights(const struct ica_means *rows, struct ica_merge *merges,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
