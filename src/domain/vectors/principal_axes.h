/* SPDX-License-Identifier: Apache-2.0 */
/* The directions in which the unit vectors of rows vary most, roughly. */
#ifndef ICA_DOMAIN_VECTORS_PRINCIPAL_AXES_H
#define ICA_DOMAIN_VECTORS_PRINCIPAL_AXES_H

#include "base/parallel.h"
#include "base/scratch.h"
#include "domain/vectors/cosine_distance.h"

struct ica_axes_search {
    const struct ica_cosine_distance *rows;
    size_t n_sample; /* evenly drawn rows; at least 1, and at most all */
    size_t n_axes;   /* at least 2 */
    size_t n_rounds;
    bool is_centred; /* around the sample's mean, instead of the origin */
};

/* Returns `n_axes` orthonormal axes of `rows->dim` numbers each, or NULL if `scratch` fails. Where
 * the sample has too few directions, the last axes are all zero. */
double *ica_principal_axes(const struct ica_axes_search *search, struct ica_parallel *parallel,
                           struct ica_scratch *scratch);

/* The component of a row's unit vector along an axis; 0 for a row of zeros. */
double ica_axis_component(const double axis[], const struct ica_cosine_distance *rows, size_t row);

#endif
