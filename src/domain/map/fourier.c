/* SPDX-License-Identifier: Apache-2.0 */
/* A two-dimensional fast Fourier transform of square grids.
 *
 * Columns are copied into rows and transformed there, twice, so that each transform runs along
 * memory. Forward by decimation in frequency (Gentleman, Sande 1966), backward by decimation in
 * time (Cooley, Tukey 1965): the first produces bit-reversed order, and the second consumes it. */
#include "domain/map/fourier.h"

#include <math.h>

#define BAND ICA_FOURIER_BAND /* columns read together: one cache line */
#define PI   3.14159265358979323846

/* Columns of `from` become transformed rows of `to`. */
struct pass {
    const struct ica_fourier *fourier;
    const struct ica_grid *from;
    struct ica_grid *to;
    size_t n_rows; /* rows of `from` in use; the others are zero */
    void (*transform)(const struct ica_fourier *fourier, double *real, double *imaginary);
};

struct ica_grid ica_grid_new(size_t side, struct ica_scratch *memory)
{
    struct ica_grid grid = {.side = side};
    grid.real = ica_scratch_array(memory, side, side * sizeof *grid.real);
    grid.imaginary = ica_scratch_array(memory, side, side * sizeof *grid.imaginary);
    return grid;
}

struct ica_fourier ica_fourier_new(size_t side, struct ica_scratch *memory)
{
    struct ica_fourier fourier = {.side = side, .scratch = ica_grid_new(side, memory)};
    fourier.cosines = ica_scratch_array(memory, side, sizeof *fourier.cosines);
    fourier.sines = ica_scratch_array(memory, side, sizeof *fourier.sines);
    for (size_t half = 1; half < side && !memory->failed; half *= 2) {
        for (size_t j = 0; j < half; j++) {
            double angle = PI * (double)j / (double)half;
            fourier.cosines[half + j] = cos(angle);
            fourier.sines[half + j] = sin(angle);
        }
    }
    return fourier;
}

/* a, b = a + b, (a - b) w, for `half` pairs. */
static void forward_butterflies(double *restrict real_a, double *restrict imaginary_a,
                                double *restrict real_b, double *restrict imaginary_b,
                                const double *restrict cosines, const double *restrict sines,
                                size_t half)
{
    for (size_t j = 0; j < half; j++) {
        double real = real_a[j] - real_b[j];
        double imaginary = imaginary_a[j] - imaginary_b[j];
        real_a[j] += real_b[j];
        imaginary_a[j] += imaginary_b[j];
        real_b[j] = real * cosines[j] + imaginary * sines[j];
        imaginary_b[j] = imaginary * cosines[j] - real * sines[j];
    }
}

/* a, b = a + b / w, a - b / w, for `half` pairs. */
static void inverse_butterflies(double *restrict real_a, double *restrict imaginary_a,
                                double *restrict real_b, double *restrict imaginary_b,
                                const double *restrict cosines, const double *restrict sines,
                                size_t half)
{
    for (size_t j = 0; j < half; j++) {
        double real = real_b[j] * cosines[j] - imaginary_b[j] * sines[j];
        double imaginary = imaginary_b[j] * cosines[j] + real_b[j] * sines[j];
        real_b[j] = real_a[j] - real;
        imaginary_b[j] = imaginary_a[j] - imaginary;
        real_a[j] += real;
        imaginary_a[j] += imaginary;
    }
}

static void row_forward(const struct ica_fourier *fourier, double *real, double *imaginary)
{
    for (size_t half = fourier->side / 2; half > 0; half /= 2) {
        for (size_t at = 0; at < fourier->side; at += 2 * half) {
            forward_butterflies(real + at, imaginary + at, real + at + half, imaginary + at + half,
                                fourier->cosines + half, fourier->sines + half, half);
        }
    }
}

static void row_backward(const struct ica_fourier *fourier, double *real, double *imaginary)
{
    for (size_t half = 1; half < fourier->side; half *= 2) {
        for (size_t at = 0; at < fourier->side; at += 2 * half) {
            inverse_butterflies(real + at, imaginary + at, real + at + half, imaginary + at + half,
                                fourier->cosines + half, fourier->sines + half, half);
        }
    }
}

static void transpose_columns(const double *from, double *to, size_t side, size_t n_rows)
{
    for (size_t r = 0; r < n_rows; r++) {
        for (size_t c = 0; c < BAND; c++) {
            to[c * side + r] = from[r * side + c];
        }
    }
    for (size_t c = 0; c < BAND; c++) {
        for (size_t r = n_rows; r < side; r++) {
            to[c * side + r] = 0;
        }
    }
}

static void run_band(void *context, size_t band)
{
    const struct pass *pass = context;
    size_t side = pass->fourier->side;
    size_t first = band * BAND;
    double *real = pass->to->real + first * side;
    double *imaginary = pass->to->imaginary + first * side;
    transpose_columns(pass->from->real + first, real, side, pass->n_rows);
    transpose_columns(pass->from->imaginary + first, imaginary, side, pass->n_rows);
    for (size_t c = 0; c < BAND; c++) {
        pass->transform(pass->fourier, real + c * side, imaginary + c * side);
    }
}

static size_t count_bands(size_t n_columns)
{
    return (n_columns + BAND - 1) / BAND;
}

void ica_fourier_forward(struct ica_fourier *fourier, struct ica_grid *grid, size_t n_used,
                         struct ica_parallel *parallel)
{
    struct pass columns = {fourier, grid, &fourier->scratch, n_used, row_forward};
    struct pass rows = {fourier, &fourier->scratch, grid, n_used, row_forward};
    ica_parallel_run(parallel, count_bands(n_used), run_band, &columns);
    ica_parallel_run(parallel, count_bands(fourier->side), run_band, &rows);
}

void ica_fourier_backward(struct ica_fourier *fourier, struct ica_grid *grid, size_t n_used,
                          struct ica_parallel *parallel)
{
    struct pass columns = {fourier, grid, &fourier->scratch, fourier->side, row_backward};
    struct pass rows = {fourier, &fourier->scratch, grid, fourier->side, row_backward};
    ica_parallel_run(parallel, count_bands(fourier->side), run_band, &columns);
    ica_parallel_run(parallel, count_bands(n_used), run_band, &rows);
}
