/* SPDX-License-Identifier: Apache-2.0 */
/* The fast Fourier transform of square grids, for convolutions.
 *
 * A spectrum has its rows and columns in bit-reversed order. That does not affect products of
 * spectra, and saves reordering in both directions. */
#ifndef ICA_DOMAIN_MAP_FOURIER_H
#define ICA_DOMAIN_MAP_FOURIER_H

#include <stddef.h>

#include "base/parallel.h"
#include "base/scratch.h"

#define ICA_FOURIER_BAND 8 /* minimum side of a grid */

/* Complex numbers, row by row. */
struct ica_grid {
    size_t side;       /* a power of two */
    double *real;      /* side x side */
    double *imaginary; /* side x side */
};

/* A zeroed grid. Its arrays belong to `memory`, which may fail. */
struct ica_grid ica_grid_new(size_t side, struct ica_scratch *memory);

/* Twiddle factors and scratch space for one grid size. */
struct ica_fourier {
    size_t side;
    double *cosines;         /* side: element half + j is cos(pi j / half) */
    double *sines;           /* side */
    struct ica_grid scratch; /* intermediate result between the row and column passes */
};

/* `side` is a power of two, at least ICA_FOURIER_BAND. `memory` is as above. */
struct ica_fourier ica_fourier_new(size_t side, struct ica_scratch *memory);

/* Replace the grid, which is zero outside its first `n_used` rows and columns, by its spectrum. */
void ica_fourier_forward(struct ica_fourier *fourier, struct ica_grid *grid, size_t n_used,
                         struct ica_parallel *parallel);

/* Replace a spectrum by side^2 times its grid, of which only the first `n_used` rows are made. */
void ica_fourier_backward(struct ica_fourier *fourier, struct ica_grid *grid, size_t n_used,
                          struct ica_parallel *parallel);

#endif
