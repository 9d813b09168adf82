/* SPDX-License-Identifier: Apache-2.0 */
/* Orthogonal iteration (Bauer 1957; the "block power method") with the second moments of a sample,
 * starting from rows of the sample. */
#include "domain/vectors/principal_axes.h"

#include <assert.h>
#include <math.h>
#include <string.h>

#include "domain/vectors/dot.h"

/* An axis must keep this share of its length once the earlier axes are subtracted. */
#define LEAST_LENGTH 1e-6

struct iteration {
    const struct ica_axes_search *search;
    double *mean; /* all zero unless the search is centred */
    double *axes;
    double *next; /* the axes of the next round */
};

static size_t sample_row(const struct ica_axes_search *search, size_t i)
{
    assert(search->n_sample > 0);
    size_t at = i * search->n_points / search->n_sample;
    return search->points ? search->points[at] : at;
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

/* One axis, times the second moments of the sample. */
static void turn_axis(void *context, size_t a)
{
    const struct iteration *self = context;
    const struct ica_cosine_distance *rows = self->search->rows;
    const double *axis = self->axes + a * rows->dim;
    double *next = self->next + a * rows->dim;
    double centre = dot(axis, self->mean, rows->dim);
    double sum = 0;
    memset(next, 0, rows->dim * sizeof *next);
    for (size_t i = 0; i < self->search->n_sample; i++) {
        size_t row = sample_row(self->search, i);
        double factor = ica_axis_component(axis, rows, row) - centre;
        add_row(next, rows, row, factor);
        sum += factor;
    }
    add(next, self->mean, -sum, rows->dim);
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

double *ica_principal_axes(const struct ica_axes_search *search, struct ica_parallel *parallel,
                           struct ica_scratch *scratch)
{
    size_t dim = search->rows->dim;
    struct iteration self = {.search = search};
    self.mean = ica_scratch_array(scratch, dim, sizeof *self.mean);
    self.axes = ica_scratch_array(scratch, search->n_axes, dim * sizeof *self.axes);
    self.next = ica_scratch_array(scratch, search->n_axes, dim * sizeof *self.next);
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
    for (size_t round = 0; round < search->n_rounds; round++) {
        ica_parallel_run(parallel, search->n_axes, turn_axis, &self);
        memcpy(self.axes, self.next, search->n_axes * dim * sizeof *self.axes);
        orthonormalise(self.axes, search->n_axes, dim);
    }
    return self.axes;
}
