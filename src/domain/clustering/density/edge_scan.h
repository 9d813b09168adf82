/* SPDX-License-Identifier: Apache-2.0 */
/* A scan of all pairs of rows for the edges that turn a forest into the minimum spanning tree. */
#ifndef ICA_DOMAIN_CLUSTERING_DENSITY_EDGE_SCAN_H
#define ICA_DOMAIN_CLUSTERING_DENSITY_EDGE_SCAN_H

#include "base/parallel.h"
#include "domain/clustering/density/reach_forest.h"
#include "domain/vectors/cosine_distance.h"
#include "domain/vectors/product_kernel.h"

/* Everything is borrowed. */
struct ica_edge_scan {
    const struct ica_cosine_distance *rows;
    const double *cores;    /* per row, its core distance */
    const uint32_t *chosen; /* the rows to compare with each other */
    size_t n_chosen;
    const struct ica_product_kernel *kernel;
    struct ica_work work;
    size_t first_step; /* progress goes from here to the number of rows */
};

/* Make `forest` the minimum spanning forest of its own edges and those between the chosen rows. The
 * result is the same for every kernel and number of threads. Takes O(n^2 dim) time. Fails with
 * ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_edge_scan_run(const struct ica_edge_scan *scan, struct ica_reach_forest *forest,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
