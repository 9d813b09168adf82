/* SPDX-License-Identifier: Apache-2.0 */
/* An approximate k-nearest-neighbour graph by cosine distance: nearly all true neighbours, without
 * comparing every pair. */
#ifndef ICA_DOMAIN_CLUSTERING_NEIGHBOURS_NEIGHBOUR_GRAPH_H
#define ICA_DOMAIN_CLUSTERING_NEIGHBOURS_NEIGHBOUR_GRAPH_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/neighbours/neighbour_lists.h"
#include "domain/vectors/cosine_distance.h"
#include "domain/vectors/product_kernel.h"

#define ICA_MAX_GRAPH_ROUNDS 8

struct ica_graph_options {
    size_t k;          /* neighbours per row, 1 <= k < n */
    size_t n_homes;    /* IVF cells searched per row, >= 1 (cells.h) */
    size_t n_next;     /* extra cells for a row that is in no other row's list */
    size_t max_rounds; /* searches among neighbours' neighbours, up to ICA_MAX_GRAPH_ROUNDS */
    const struct ica_product_kernel *kernel;
    bool is_rough; /* float32 distances will do, as for candidates that are ranked afterwards */
    struct ica_work work; /* progress: `n_steps` of `total_steps` */
    size_t n_steps;
    size_t total_steps;
};

/* Fill the all-zero `*lists` for the n >= 2 rows; they stay unsorted. A neighbour may be missing,
 * and a list be short. Every number of threads gives the same result, and so does every kernel
 * unless the graph is rough. Fails with ICA_ECANCELLED or ICA_ENOMEM; `*lists` is then empty. */
enum ica_status ica_neighbour_graph(const struct ica_cosine_distance *rows,
                                    const struct ica_graph_options *options,
                                    struct ica_neighbour_lists *lists,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Replace a graph's `lists` after some of its rows were merged, which is quicker than a new graph:
 * the old row i is now a part of row `numbers[i]`, and row j has the vector of the old row
 * `heads[j]`. Clear them even after a failure. ICA_ENOMEM. */
enum ica_status ica_neighbour_graph_contract(const struct ica_cosine_distance *rows,
                                             const struct ica_graph_options *options,
                                             const size_t numbers[], const size_t heads[],
                                             struct ica_neighbour_lists *lists,
                                             struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `*lists` with the `k` nearest of each row's `candidates`, sorted. The
 * candidates may have been found by other distances. Clear the lists even after a failure.
 * ICA_ENOMEM. */
enum ica_status ica_neighbour_graph_rank(const struct ica_cosine_distance *rows,
                                         const struct ica_neighbour_lists *candidates, size_t k,
                                         struct ica_parallel *parallel,
                                         struct ica_neighbour_lists *lists,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* The share of the true nearest neighbours that sorted `lists` have, from `n_sample` of the rows,
 * drawn evenly and compared with all. A neighbour counts as true if it is no farther than the
 * farthest true one. ICA_ENOMEM. */
enum ica_status ica_neighbour_graph_recall(const struct ica_cosine_distance *rows,
                                           const struct ica_neighbour_lists *lists,
                                           const struct ica_graph_options *options, size_t n_sample,
                                           double *recall, struct ica_error *err) ICA_MUST_CHECK;

#endif
