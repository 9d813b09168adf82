/* SPDX-License-Identifier: Apache-2.0 */
/* Orthogonal iteration (Bauer 1957; the "block power method") with the second moments of a sample,
 * starting from rows of the sample. */
#include "domain/vectors/principal_axes.h"

#include <assert.h>
#include <math.h>

#include "base/memory.h"
#include "domain/vectors/dot.h"

/* An axis must keep this share of its length once the earlier axes are subtracted. */
#define LEAST_LENGTH 1e-6
#define BAND_AXES    16 /* axes that share one pass over the sample */

struct iteration {
    const struct ica_axes_search *search;
    double *mean; /* all zero unless the search is centred */
    double *axes;
    float **rows;    /* the sample's unit vectors, less the mean */
    float **columns; /* the same, transposed */
    /* Working memory, per axis: */
    float **rounded;
    double *components;
};

static size_t sample_row(const struct ica_axes_search *search, size_t i)
{
    assert(search->n_sample > 0);
    return i * search->rows->base.n / search->n_sample;
}

static double unit_scale(const struct ica_cosine_distance *rows, size_t row)
{
    return rows->squared_norms[row] > 0 ? 1 / sqrt(rows->squared_norms[row]) : 0;
}

double ica_axis_component(const double axis[], const struct ica_cosine_distance *rows, size_t row)
{
    return ica_dot_mixed(axis, rows->rows[row], rows->dim) * unit_scale(rows, row);
}

static void add_row(double sum[], const struct ica_cosine_distance *rows, size_t row, double factor)
{
    ica_add_scaled(sum, rows->rows[row], factor * unit_scale(rows, row), rows->dim);
}

static void add(double sum[], const double vector[], double factor, size_t dim)
{
    for (size_t k = 0; k < dim; k++) {
        sum[k] += factor * vector[k];
    }
}

static double dot(const double a[], const double b[], size_t dim)
{
    double sum = 0;
    for (size_t k = 0; k < dim; k++) {
        sum += a[k] * b[k];
    }
    return sum;
}

static void copy_sample(const struct iteration *self)
{
    const struct ica_cosine_distance *rows = self->search->rows;
    for (size_t i = 0; i < self->search->n_sample; i++) {
        size_t row = sample_row(self->search, i);
        double scale = unit_scale(rows, row);
        for (size_t k = 0; k < rows->dim; k++) {
            self->columns[k][i] = self->rows[i][k] =
                (float)((double)rows->rows[row][k] * scale - self->mean[k]);
        }
    }
}

/* The product of `n` rows of `depth` doubles and the transpose of `others`. */
static void multiply(const double rows[], size_t n, float *const others[], size_t n_others,
                     size_t depth, float *const rounded[], double out[])
{
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < depth; k++) {
            rounded[i][k] = (float)rows[i * depth + k];
        }
    }
    ica_dot_block_fast((const float *const *)rounded, n, (const float *const *)others, n_others,
                       depth, out);
}

/* Multiply a band of the axes by the second moments of the sample. */
static void turn_band(void *context, size_t band)
{
    const struct iteration *self = context;
    size_t dim = self->search->rows->dim;
    size_t n_sample = self->search->n_sample;
    size_t first = band * BAND_AXES;
    size_t n = ica_size_min(self->search->n_axes - first, BAND_AXES);
    double *axes = self->axes + first * dim;
    double *components = self->components + first * n_sample;
    multiply(axes, n, self->rows, n_sample, dim, self->rounded + first, components);
    multiply(components, n, self->columns, dim, n_sample, self->rounded + first, axes);
}

/* Gram-Schmidt, twice for the sake of rounding (Kahan: "twice is enough"). */
static void orthonormalise(double axes[], size_t n, size_t dim)
{
    for (double *axis = axes; axis < axes + n * dim; axis += dim) {
        double length = sqrt(dot(axis, axis, dim));
        for (int pass = 0; pass < 2; pass++) {
            for (const double *other = axes; other < axis; other += dim) {
                add(axis, other, -dot(axis, other, dim), dim);
            }
        }
        double left = sqrt(dot(axis, axis, dim));
        double scale = left > LEAST_LENGTH * length ? 1 / left : 0;
        for (size_t k = 0; k < dim; k++) {
            axis[k] *= scale;
        }
    }
}

/* False when out of memory. */
static bool iterate(struct iteration *self, struct ica_parallel *parallel)
{
    struct ica_scratch scratch = {0};
    size_t dim = self->search->rows->dim;
    size_t n_sample = self->search->n_sample;
    size_t n_axes = self->search->n_axes;
    self->rows = ica_scratch_matrix(&scratch, n_sample, dim);
    self->columns = ica_scratch_matrix(&scratch, dim, n_sample);
    self->rounded = ica_scratch_matrix(&scratch, n_axes, ica_size_max(dim, n_sample));
    self->components = ica_scratch_array(&scratch, n_axes, n_sample * sizeof *self->components);
    bool has_memory = !scratch.failed;
    if (has_memory) {
        copy_sample(self);
    }
    for (size_t round = 0; round < self->search->n_rounds && has_memory; round++) {
        ica_parallel_run(parallel, (n_axes + BAND_AXES - 1) / BAND_AXES, turn_band, self);
        orthonormalise(self->axes, n_axes, dim);
    }
    ica_scratch_clear(&scratch);
    return has_memory;
}

double *ica_principal_axes(const struct ica_axes_search *search, struct ica_parallel *parallel,
                           struct ica_scratch *scratch)
{
    size_t dim = search->rows->dim;
    struct iteration self = {.search = search};
    self.mean = ica_scratch_array(scratch, dim, sizeof *self.mean);
    self.axes = ica_scratch_array(scratch, search->n_axes, dim * sizeof *self.axes);
    if (scratch->failed) {
        return NULL;
    }
    for (size_t i = 0; i < search->n_sample && search->is_centred; i++) {
        add_row(self.mean, search->rows, sample_row(search, i), 1 / (double)search->n_sample);
    }
    for (size_t a = 0; a < search->n_axes; a++) {
        size_t row = sample_row(search, a * (search->n_sample - 1) / (search->n_axes - 1));
        add_row(self.axes + a * dim, search->rows, row, 1);
        add(self.axes + a * dim, self.mean, -1, dim);
    }
    orthonormalise(self.axes, search->n_axes, dim);
    scratch->failed |= search->n_rounds > 0 && !iterate(&self, parallel);
    return scratch->failed ? NULL : self.axes;
}
