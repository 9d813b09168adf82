/* SPDX-License-Identifier: Apache-2.0 */
/* The minimum spanning forest known so far of the mutual reachability graph, in which the weight of
 * an edge is max(core of either end, distance) (Campello, Moulavi, Sander 2013).
 *
 * Edges have a strict order: by weight, then distance, then rows. So the minimum spanning tree is
 * unique, and a row whose neighbourhood is sparse joins what is nearest. */
#ifndef ICA_DOMAIN_CLUSTERING_DENSITY_REACH_FOREST_H
#define ICA_DOMAIN_CLUSTERING_DENSITY_REACH_FOREST_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/scratch.h"

struct ica_reach_edge {
    double weight;
    double distance;
    uint32_t low; /* the lower row */
    uint32_t high;
};

/* Rank for two rows that are not connected yet; greater than all others. */
#define ICA_REACH_APART UINT32_MAX

/* Starts all zero.
 *
 * The rows are kept in an order in which each tree, and each part of one that its lightest edges
 * join, is contiguous. So the heaviest edge on the path between two rows - the one that a lighter
 * edge between them would replace - is the heaviest of those at the gaps between their places
 * (positions in that order). */
struct ica_reach_forest {
    size_t n; /* rows */
    size_t n_edges;
    struct ica_reach_edge *edges; /* up to n - 1, lightest first */
    uint32_t *order;              /* n: the row at each place */
    uint32_t *places;             /* n: the place of each row */
    /* maxima[0][p]: the rank (number in `edges` plus 1) of the edge at the gap after place
     * p; maxima[l][p]: the greatest rank of the 2^l gaps from p on (a sparse table). */
    uint32_t **maxima;
    size_t n_levels;
    struct ica_reach_edge *spare; /* n - 1: buffer for merging edge lists */
    uint32_t *scratch;            /* 4 n */
    struct ica_scratch memory;    /* owns all arrays */
};

/* The edge between rows `a` and `b`, weighted with their core distances. */
struct ica_reach_edge ica_reach_edge_make(size_t a, size_t b, const double *cores, double distance);

/* `n` rows and no edge. ICA_ENOMEM. */
enum ica_status ica_reach_forest_init(struct ica_reach_forest *forest, size_t n,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Update the minimum spanning forest with `candidates`, which are reordered. O(n log n) plus the
 * time to sort them. */
void ica_reach_forest_add(struct ica_reach_forest *forest, struct ica_reach_edge *candidates,
                          size_t n_candidates);

/* The greatest weight on the path between two different rows; infinite if there is none. O(1). */
double ica_reach_forest_heaviest(const struct ica_reach_forest *forest, uint32_t a, uint32_t b);

/* Whether `edge` would replace another one of the forest, or join two of its trees. */
bool ica_reach_forest_wants(const struct ica_reach_forest *forest,
                            const struct ica_reach_edge *edge);

/* Accepts an all-zero struct. */
void ica_reach_forest_clear(struct ica_reach_forest *forest);

#endif
