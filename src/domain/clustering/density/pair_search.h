/* SPDX-License-Identifier: Apache-2.0 */
/* One pass over all pairs of rows that finds both each row's nearest neighbours and the edges that
 * turn a forest into the minimum spanning tree. */
#ifndef ICA_DOMAIN_CLUSTERING_DENSITY_PAIR_SEARCH_H
#define ICA_DOMAIN_CLUSTERING_DENSITY_PAIR_SEARCH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/density/reach_forest.h"
#include "domain/clustering/neighbours/neighbour_lists.h"
#include "domain/vectors/cosine_distance.h"
#include "domain/vectors/product_kernel.h"

/* The inputs of a search; all borrowed. */
struct ica_pair_search {
    const struct ica_cosine_distance *rows;
    const double *cores; /* core distance of each row, for the weights of edges */
    /* Per-row masks; NULL means all rows. A pair is compared if both rows are in `columns` and at
     * least one is `wanted`. */
    const bool *columns;
    const bool *wanted;
    struct ica_neighbour_lists *lists; /* unsorted; NULL: only edges are sought */
    const struct ica_product_kernel *kernel;
    struct ica_work work; /* progress: `n_steps` steps from `first_step` */
    size_t first_step;
    size_t n_steps;
    size_t total_steps;
};

/* Make `forest` the minimum spanning forest of its own edges and the pairs, and offer each row of a
 * pair to the other's neighbour list. The results are the same for every kernel and number of
 * threads. Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_pair_search_run(const struct ica_pair_search *how,
                                    struct ica_reach_forest *forest,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
