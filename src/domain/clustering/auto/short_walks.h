/* SPDX-License-Identifier: Apache-2.0 */
/* Random-walk similarity: whether many short paths in the neighbour graph connect two images. It
 * separates groups where pairwise similarities do not. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_SHORT_WALKS_H
#define ICA_DOMAIN_CLUSTERING_AUTO_SHORT_WALKS_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/vectors/distance_matrix.h"

/* Maximum number of neighbours per image, not counting reverse edges. */
#define ICA_WALK_NEIGHBOURS 7

/* Starts all zero. */
struct ica_short_walks {
    size_t n;
    size_t n_nearest; /* edges of each image */
    float *alike; /* owned, n x n similarities in [0, 1]; symmetric up to rounding, diagonal 1 */
};

/* The images are those of `distances`, the negative log-odds that two of them belong together.
 * n >= 2, and 1 <= `n_neighbours` <= ICA_WALK_NEIGHBOURS. ICA_ENOMEM; `*walks` is empty then. */
enum ica_status ica_short_walks_init(struct ica_short_walks *walks,
                                     const struct ica_distance_matrix *distances,
                                     size_t n_neighbours, struct ica_parallel *parallel,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Set alike[i] to the walk similarity between an outside image and image i, estimated through its
 * likely neighbours in the set. log_odds[i] are its log-odds with image i. */
void ica_short_walks_extend(const struct ica_short_walks *walks, const double *log_odds,
                            double *alike);

/* Accepts an all-zero struct. */
void ica_short_walks_clear(struct ica_short_walks *walks);

#endif
