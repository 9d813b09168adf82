/* SPDX-License-Identifier: Apache-2.0 */
/* Orthogonal iteration (Bauer 1957) of two axes, with the second moments of a sample. The axes need
 * not be exact: they only initialise t-SNE. */
#include "domain/map/principal_plane.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/vectors/dot.h"

#define AXES       2
#define MAX_SAMPLE 2048
#define ROUNDS     12
#define BLOCK      256

struct plane {
    const struct ica_cosine_distance *rows;
    size_t n_sample;
    double *mean;       /* owned, dim: mean of the sample's unit vectors */
    double *axes[AXES]; /* owned, dim */
    double *next[AXES]; /* owned, dim: the axes of the next round */
    struct ica_point *points;
};

static size_t sample_row(const struct plane *plane, size_t i)
{
    return i * plane->rows->base.n / plane->n_sample;
}

static double unit_scale(const struct plane *plane, size_t row)
{
    double square = plane->rows->squared_norms[row];
    return square > 0 ? 1 / sqrt(square) : 0;
}

/* sum += factor times the row, at unit length. */
static void add_row(const struct plane *plane, size_t row, double factor, double *sum)
{
    const float *values = plane->rows->rows[row];
    double scale = factor * unit_scale(plane, row);
    for (size_t k = 0; k < plane->rows->dim; k++) {
        sum[k] += scale * (double)values[k];
    }
}

static double dot(const double *a, const double *b, size_t dim)
{
    double sum = 0;
    for (size_t k = 0; k < dim; k++) {
        sum += a[k] * b[k];
    }
    return sum;
}

/* target += factor * source */
static void add(double *target, const double *source, double factor, size_t dim)
{
    for (size_t k = 0; k < dim; k++) {
        target[k] += factor * source[k];
    }
}

/* How far a row is from the mean along an axis. */
static double along(const struct plane *plane, const double *axis, double mean, size_t row)
{
    return ica_dot_mixed(axis, plane->rows->rows[row], plane->rows->dim) * unit_scale(plane, row) -
           mean;
}

/* One axis, times the second moments of the sample. */
static void turn_axis(void *context, size_t a)
{
    const struct plane *plane = context;
    size_t dim = plane->rows->dim;
    double mean = dot(plane->axes[a], plane->mean, dim);
    double sum = 0;
    memset(plane->next[a], 0, dim * sizeof *plane->next[a]);
    for (size_t i = 0; i < plane->n_sample; i++) {
        size_t row = sample_row(plane, i);
        double factor = along(plane, plane->axes[a], mean, row);
        add_row(plane, row, factor, plane->next[a]);
        sum += factor;
    }
    add(plane->next[a], plane->mean, -sum, dim);
}

/* Gram-Schmidt orthonormalisation; a degenerate axis becomes zero. */
static void straighten(double *const *axes, size_t dim)
{
    for (size_t a = 0; a < AXES; a++) {
        double before = dot(axes[a], axes[a], dim);
        for (size_t b = 0; b < a; b++) {
            add(axes[a], axes[b], -dot(axes[a], axes[b], dim), dim);
        }
        double left = dot(axes[a], axes[a], dim);
        double scale = left > 1e-12 * before ? 1 / sqrt(left) : 0;
        for (size_t k = 0; k < dim; k++) {
            axes[a][k] *= scale;
        }
    }
}

static void find_axes(struct plane *plane, struct ica_parallel *parallel)
{
    size_t dim = plane->rows->dim;
    for (size_t i = 0; i < plane->n_sample; i++) {
        add_row(plane, sample_row(plane, i), 1 / (double)plane->n_sample, plane->mean);
    }
    for (size_t a = 0; a < AXES; a++) {
        add_row(plane, sample_row(plane, a * (plane->n_sample - 1)), 1, plane->axes[a]);
        add(plane->axes[a], plane->mean, -1, dim);
    }
    straighten(plane->axes, dim);
    for (size_t round = 0; round < ROUNDS; round++) {
        ica_parallel_run(parallel, AXES, turn_axis, plane);
        for (size_t a = 0; a < AXES; a++) {
            double *turned = plane->next[a];
            plane->next[a] = plane->axes[a];
            plane->axes[a] = turned;
        }
        straighten(plane->axes, dim);
    }
}

static void place_block(void *context, size_t block)
{
    const struct plane *plane = context;
    size_t end = ica_size_min(plane->rows->base.n, (block + 1) * BLOCK);
    for (size_t row = block * BLOCK; row < end; row++) {
        plane->points[row] = (struct ica_point){
            .x = along(plane, plane->axes[0], 0, row),
            .y = along(plane, plane->axes[1], 0, row),
        };
    }
}

enum ica_status ica_principal_plane(const struct ica_cosine_distance *rows,
                                    struct ica_parallel *parallel, struct ica_point *points,
                                    struct ica_error *err)
{
    size_t dim = rows->dim;
    struct plane plane = {
        .rows = rows,
        .n_sample = ica_size_min(rows->base.n, MAX_SAMPLE),
        .points = points,
    };
    double *memory = ica_array_new(1 + 2 * AXES, dim * sizeof *memory);
    if (!memory) {
        return ica_error_nomem(err, "the directions of a map");
    }
    plane.mean = memory;
    for (size_t a = 0; a < AXES; a++) {
        plane.axes[a] = memory + (1 + a) * dim;
        plane.next[a] = memory + (1 + AXES + a) * dim;
    }
    find_axes(&plane, parallel);
    ica_parallel_run(parallel, (rows->base.n + BLOCK - 1) / BLOCK, place_block, &plane);
    free(memory);
    return ICA_OK;
}
