/* SPDX-License-Identifier: Apache-2.0 */
/* Lays out points by t-SNE, starting from their principal components. */
#include "domain/map/layout.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/map/repulsion.h"
#include "domain/stages.h"
#include "domain/vectors/dot.h"

/* ---- Projection onto the first two principal components, which initialises t-SNE ---- */

/* Orthogonal iteration (Bauer 1957) of two axes, with the second moments of a sample. The axes need
 * not be exact: they only initialise t-SNE. */

#define AXES       2
#define MAX_SAMPLE 2048
#define PCA_ROUNDS 12
#define PCA_BLOCK  256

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
    assert(plane->n_sample > 0);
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
    for (size_t round = 0; round < PCA_ROUNDS; round++) {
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
    size_t end = ica_size_min(plane->rows->base.n, (block + 1) * PCA_BLOCK);
    for (size_t row = block * PCA_BLOCK; row < end; row++) {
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
    ica_parallel_run(parallel, (rows->base.n + PCA_BLOCK - 1) / PCA_BLOCK, place_block, &plane);
    free(memory);
    return ICA_OK;
}

/* ---- Gradient descent ---- */

/* Gradient descent with momentum, and with gains that grow for a point that keeps its direction and
 * shrink for one that turns back (Jacobs 1988; van der Maaten, Hinton 2008). At first attraction is
 * exaggerated, so that groups gather before they get in each other's way; the rate is that of
 * Belkina et al. 2019, with which a few hundred rounds are enough for any number of points.
 *
 * All moves of a round follow from the points as they were before it. */

#define EARLY_ROUNDS 100
#define ROUNDS       350
#define EXAGGERATION 12.0 /* factor on attraction in the early rounds */
#define MOMENTUM     0.8
#define GAIN_STEP    0.2
#define GAIN_DECAY   0.8
#define LEAST_GAIN   0.01
#define MOST_MOVE    5.0
#define BLOCK        512
#define FEW_POINTS   4096 /* below this, dispatching to threads costs more than it saves */
#define LOOK         10   /* rounds between progress reports */

/* One coordinate of a point on the move. */
struct motion {
    double speed;
    double gain;
};

struct motions {
    struct motion x;
    struct motion y;
};

struct arrangement {
    const struct ica_attraction *attraction;
    const struct ica_point *points;
    struct ica_point *next;
    struct ica_point *forces; /* repulsive forces */
    struct motions *motions;
    double closeness;
    double exaggeration;
    double rate;
};

static struct ica_point pull(const struct arrangement *a, size_t row)
{
    const struct ica_attraction *attraction = a->attraction;
    struct ica_point here = a->points[row];
    struct ica_point sum = {0};
    for (size_t i = attraction->starts[row]; i < attraction->starts[row + 1]; i++) {
        struct ica_point other = a->points[attraction->pulls[i].row];
        double x = other.x - here.x;
        double y = other.y - here.y;
        double weight = (double)attraction->pulls[i].weight / (1 + x * x + y * y);
        sum.x += weight * x;
        sum.y += weight * y;
    }
    return sum;
}

static double move(struct motion *motion, double force, double rate)
{
    bool onward = (force > 0) == (motion->speed > 0);
    motion->gain = fmax(LEAST_GAIN, onward ? motion->gain + GAIN_STEP : motion->gain * GAIN_DECAY);
    motion->speed = MOMENTUM * motion->speed + rate * motion->gain * force;
    motion->speed = fmax(-MOST_MOVE, fmin(MOST_MOVE, motion->speed));
    return motion->speed;
}

static void move_block(void *context, size_t block)
{
    const struct arrangement *a = context;
    size_t end = ica_size_min(a->attraction->n, (block + 1) * BLOCK);
    for (size_t i = block * BLOCK; i < end; i++) {
        if (a->attraction->starts[i] == a->attraction->starts[i + 1]) {
            a->next[i] = a->points[i]; /* without neighbours it would drift away */
            continue;
        }
        struct ica_point force = pull(a, i);
        force.x = a->exaggeration * force.x + a->forces[i].x / a->closeness;
        force.y = a->exaggeration * force.y + a->forces[i].y / a->closeness;
        a->next[i].x = a->points[i].x + move(&a->motions[i].x, force.x, a->rate);
        a->next[i].y = a->points[i].y + move(&a->motions[i].y, force.y, a->rate);
    }
}

static enum ica_status look(struct ica_work work, size_t done, size_t total, struct ica_error *err)
{
    return ica_monitor_step(work.monitor, ICA_STAGE_MAPPING, done, total)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "Computing the similarity map was cancelled.");
}

static enum ica_status run_rounds(struct arrangement *a, struct ica_work work, size_t done,
                                  size_t total, struct ica_point *points, struct ica_error *err)
{
    struct ica_repulsion repulsion = {0};
    size_t n = a->attraction->n;
    enum ica_status status = ICA_OK;
    for (size_t round = 0; !status && round < ROUNDS; round++) {
        a->points = points;
        a->exaggeration = round < EARLY_ROUNDS ? EXAGGERATION : 1;
        a->rate = (double)n / a->exaggeration;
        if (round % LOOK == 0) {
            status = look(work, done + (total - done) * round / ROUNDS, total, err);
        }
        if (!status) {
            status = ica_repulsion_find(&repulsion, points, n, work.parallel, a->forces,
                                        &a->closeness, err);
        }
        if (!status) {
            ica_parallel_run(work.parallel, (n + BLOCK - 1) / BLOCK, move_block, a);
            for (size_t i = 0; i < n; i++) {
                points[i] = a->next[i];
            }
        }
    }
    ica_repulsion_clear(&repulsion);
    return status ? status : look(work, total, total, err);
}

enum ica_status ica_layout_run(const struct ica_attraction *attraction, struct ica_work work,
                               size_t done, size_t total, struct ica_point *points,
                               struct ica_error *err)
{
    size_t n = attraction->n;
    work.parallel = n < FEW_POINTS ? NULL : work.parallel;
    struct ica_scratch scratch = {0};
    struct arrangement a = {
        .attraction = attraction,
        .next = ica_scratch_array(&scratch, n, sizeof *a.next),
        .forces = ica_scratch_array(&scratch, n, sizeof *a.forces),
        .motions = ica_scratch_array(&scratch, n, sizeof *a.motions),
    };
    enum ica_status status = ICA_OK;
    if (!scratch.failed) {
        for (size_t i = 0; i < n; i++) {
            a.motions[i] = (struct motions){.x.gain = 1, .y.gain = 1};
        }
        status = run_rounds(&a, work, done, total, points, err);
    } else {
        status = ica_error_nomem(err, "a similarity map");
    }
    ica_scratch_clear(&scratch);
    return status;
}
