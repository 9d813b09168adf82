/* SPDX-License-Identifier: Apache-2.0 */
/* The fast Fourier transform of square grids, for convolutions.
 *
 * A spectrum has its rows and columns in bit-reversed order. That does not affect products of
 * spectra, and saves reordering in both directions. */
#ifndef ICA_DOMAIN_MAP_FOURIER_H
#define ICA_DOMAIN_MAP_FOURIER_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"

#define ICA_FOURIER_BAND 8 /* minimum side of a grid */

/* Complex numbers, row by row. Starts all zero. */
struct ica_grid {
    size_t side;       /* a power of two */
    double *real;      /* owned, side x side */
    double *imaginary; /* owned, side x side */
};

/* Allocate a zeroed grid. Fails with ICA_ENOMEM. */
enum ica_status ica_grid_init(struct ica_grid *grid, size_t side,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_grid_clear(struct ica_grid *grid);

/* Twiddle factors and scratch space for one grid size. Starts all zero. */
struct ica_fourier {
    size_t side;
    double *cosines;         /* owned, side: element half + j is cos(pi j / half) */
    double *sines;           /* owned, side */
    struct ica_grid scratch; /* intermediate result between the row and column passes */
};

/* `side` is a power of two, at least ICA_FOURIER_BAND. ICA_ENOMEM. */
enum ica_status ica_fourier_init(struct ica_fourier *fourier, size_t side,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Replace the grid, which is zero outside its first `n_used` rows and columns, by its spectrum. */
void ica_fourier_forward(struct ica_fourier *fourier, struct ica_grid *grid, size_t n_used,
                         struct ica_parallel *parallel);

/* Replace a spectrum by side^2 times its grid, of which only the first `n_used` rows are made. */
void ica_fourier_backward(struct ica_fourier *fourier, struct ica_grid *grid, size_t n_used,
                          struct ica_parallel *parallel);

/* Accepts an all-zero struct. */
void ica_fourier_clear(struct ica_fourier *fourier);

#endif
