/* SPDX-License-Identifier: Apache-2.0 */
/* Builds the dendrogram around a clustering, and cuts it at other levels. */
#ifndef ICA_DOMAIN_CLUSTERING_HIERARCHY_DENDROGRAM_H
#define ICA_DOMAIN_CLUSTERING_HIERARCHY_DENDROGRAM_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/hierarchy/hierarchy.h"
#include "domain/clustering/hierarchy/merge_tree.h"
#include "domain/clustering/hierarchy/ward_tree.h"
#include "domain/clustering/partition.h"
#include "domain/vectors/cosine_distance.h"

/* ---- Dendrogram (dendrogram.c) ----
 * Builds a dendrogram over all images that has a given clustering as a cut. */

/* Fill `edges` with the n - 1 merges of all rows. The first `*n_within` of them give the clusters
 * of `partition`, whose own tree is kept as far as it fits them. ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_dendrogram_build(const struct ica_means *rows,
                                     const struct ica_partition *partition, struct ica_work work,
                                     struct ica_edge *edges, size_t *n_within,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Only the n - 1 merges above `n` groups, which are given as for ica_means_init_groups(). The
 * edges hold numbers of groups. */
enum ica_status ica_dendrogram_above(const struct ica_means *rows, const size_t *members,
                                     const size_t *begins, size_t n, struct ica_work work,
                                     struct ica_edge *edges, struct ica_error *err) ICA_MUST_CHECK;

/* groups[i] = number of row i's group after the first `n_merges` of the `edges` over `n` rows, from
 * 0 in the order of the lowest rows. Returns how many groups there are. `groups` has room for n. */
size_t ica_dendrogram_cut(const struct ica_edge *edges, size_t n_merges, size_t n, size_t *groups);

/* ---- Regrouping (regrouping.c) ----
 * The groups of a strategy, made finer or coarser on request: another cut of the dendrogram. */

/* Label and rate the rows of `partition` by the cut of its `edges` into `n_groups` (1 to n).
 * Singletons become noise. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_cut_own_tree(struct ica_partition *partition, size_t n_groups,
                                 const struct ica_cosine_distance *rows, struct ica_work work,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Cut the dendrogram of `partition` into `n_groups` (1 to n), counting each noise image as a group.
 * Singletons become noise. The partition keeps the dendrogram. Nothing changes if the cut equals
 * the partition; otherwise the scores come from rating.h. Fails with ICA_ECANCELLED or
 * ICA_ENOMEM. */
enum ica_status ica_regroup(struct ica_partition *partition, size_t n_groups,
                            const struct ica_cosine_distance *rows, struct ica_work work,
                            struct ica_error *err) ICA_MUST_CHECK;

/* ---- Hierarchy (hierarchy_building.c) ----
 * Builds the hierarchy (dendrogram and levels) that has a given clustering as a cut. */

/* Fill the all-zero `*out` for `partition`, in which each row has a label: row i there is row
 * order[i] of `out`. ICA_ECANCELLED, ICA_ENOMEM; `*out` is empty then. */
enum ica_status ica_hierarchy_build(struct ica_hierarchy *out,
                                    const struct ica_partition *partition,
                                    const struct ica_cosine_distance *rows, const size_t *order,
                                    struct ica_work work, struct ica_error *err) ICA_MUST_CHECK;

#endif
