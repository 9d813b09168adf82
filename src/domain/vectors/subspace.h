/* SPDX-License-Identifier: Apache-2.0 */
/* Shortens rows to their leading principal components. The product of two short rows estimates that
 * of the long ones, so a search can use them to choose what it compares in full. */
#ifndef ICA_DOMAIN_VECTORS_SUBSPACE_H
#define ICA_DOMAIN_VECTORS_SUBSPACE_H

#include "base/parallel.h"
#include "base/scratch.h"

/* A set with more images than this repays the time that finding a subspace takes. */
#define ICA_LARGE_SET 10000

struct ica_subspace {
    size_t dim; /* the length of a row before it is shortened */
    size_t n_axes;
    const float *const *axes; /* NULL if `scratch` has failed */
};

/* The principal axes, through the origin, of an even sample of the `n` > 0 rows. */
struct ica_subspace ica_subspace_find(const float *const rows[], size_t n, size_t dim,
                                      size_t n_axes, struct ica_parallel *parallel,
                                      struct ica_scratch *scratch);

/* The short form of each row, or NULL if `scratch` fails. They lie end to end, and none depends on
 * the other rows. */
float **ica_subspace_project(const struct ica_subspace *self, const float *const rows[], size_t n,
                             struct ica_scratch *scratch);

#endif
