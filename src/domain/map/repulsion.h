/* SPDX-License-Identifier: Apache-2.0 */
/* The repulsive forces of t-SNE, in a time that hardly grows with the number of points: they are
 * spread over a grid, and the field of force is a convolution (Linderman, Rachh, Hoskins,
 * Steinerberger, Kluger 2019: "Fast interpolation-based t-SNE"). */
#ifndef ICA_DOMAIN_MAP_REPULSION_H
#define ICA_DOMAIN_MAP_REPULSION_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/map/fourier.h"
#include "domain/map/point.h"

/* Starts all zero, and keeps its grids from one call to the next. */
struct ica_repulsion {
    double spacing; /* distance between grid nodes */
    struct ica_fourier fourier;
    struct ica_grid field;  /* points, then their spectrum, then forces: x is real, y imaginary */
    struct ica_grid forces; /* spectrum of the force around a point */
    double *closeness;      /* side x side: spectrum of 1 / (1 + d^2), which is real */
    struct ica_scratch memory; /* owns all arrays */
};

/* forces[i] = sum over j of (points[i] - points[j]) / (1 + d^2)^2, where d is the distance of the
 * two, and `*closeness` = sum over all i and j that differ of 1 / (1 + d^2); with many points both
 * are off by a few percent. The result is the same for any number of threads. `n` > 0. Fails with
 * ICA_ENOMEM. */
enum ica_status ica_repulsion_find(struct ica_repulsion *repulsion, const struct ica_point *points,
                                   size_t n, struct ica_parallel *parallel,
                                   struct ica_point *forces, double *closeness,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_repulsion_clear(struct ica_repulsion *repulsion);

#endif
