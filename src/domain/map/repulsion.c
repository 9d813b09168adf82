/* SPDX-License-Identifier: Apache-2.0 */
/* Computes the repulsive forces of t-SNE by convolution on a grid.
 *
 * A point is spread over the 4 x 4 nodes around it by a cubic B-spline, and forces are read off the
 * nodes in the same way, as in the particle mesh Ewald method (Essmann et al. 1995). Half of the
 * grid's side stays empty: a convolution by Fourier transforms is periodic, and forces must not
 * wrap around.
 *
 * The sum of closeness, 1 / (1 + d^2), needs no inverse transform: it is a sum over the spectrum
 * (Parseval's theorem). */
#include "domain/map/repulsion.h"

#include <math.h>
#include <string.h>

#include "base/memory.h"

#define COARSE     0.75 /* node spacing, unless the map is too large; forces vary on a scale of 1 */
#define FINE       0.25 /* the finest useful spacing */
#define STEP       1.25 /* ratio of successive spacings */
#define MIN_SIDE   64
#define MAX_SIDE   2048
#define NODES      4   /* nodes that a point touches along each axis */
#define MARGIN     1.5 /* nodes before the first point */
#define BLOCK      1024
#define FEW_POINTS 1024 /* up to this many, exact pairs are faster than the grid */
#define PAIR_BLOCK 64

/* The exact pairwise computation, for few points. */
struct pairs {
    const struct ica_point *points;
    size_t n;
    struct ica_point *forces;
    double *closeness; /* per point: summed over all others */
};

enum kernel { KERNEL_BLUR, KERNEL_CLOSENESS, KERNEL_FORCE };

/* Where points lie on the grid. */
struct place {
    size_t first; /* index of the first node */
    double weights[NODES];
};

struct reading {
    const struct ica_grid *field;
    const struct ica_point *points;
    size_t n;
    struct ica_point origin;
    double spacing;
    struct ica_point *forces;
};

static struct place place_on(double value, double origin, double spacing)
{
    double at = (value - origin) / spacing;
    double node = floor(at);
    double t = at - node;
    return (struct place){
        .first = (size_t)node - 1,
        .weights = {(1 - t) * (1 - t) * (1 - t) / 6, (4 - 6 * t * t + 3 * t * t * t) / 6,
                    (1 + 3 * t + 3 * t * t - 3 * t * t * t) / 6, t * t * t / 6},
    };
}

/* Signed distance of node `i` from node 0 on a ring. */
static double offset(size_t i, size_t side, double spacing)
{
    return (i < side / 2 ? (double)i : (double)i - (double)side) * spacing;
}

/* Fill the grid with a kernel centred on node 0. */
static void fill_kernel(struct ica_grid *grid, enum kernel kernel, double spacing)
{
    size_t side = grid->side;
    double scale = 1 / ((double)side * (double)side);
    for (size_t i = 0; i < side * side; i++) {
        double y = offset(i / side, side, spacing);
        double x = offset(i % side, side, spacing);
        double closeness = 1 / (1 + x * x + y * y);
        bool near = fabs(x) < 1.5 * spacing && fabs(y) < 1.5 * spacing;
        double blur = near ? (x == 0 ? 4 : 1) * (y == 0 ? 4 : 1) / 36.0 : 0;
        grid->real[i] = kernel == KERNEL_BLUR        ? blur
                        : kernel == KERNEL_CLOSENESS ? scale * closeness
                                                     : scale * x * closeness * closeness;
        grid->imaginary[i] = kernel == KERNEL_FORCE ? scale * y * closeness * closeness : 0;
    }
}

/* The spectra of closeness and of forces. Points are blurred when they are spread and once more
 * when forces are read; both blurs are divided out here. */
static void make_kernels(struct ica_repulsion *repulsion, struct ica_parallel *parallel)
{
    struct ica_grid *blur = &repulsion->field;
    struct ica_grid *forces = &repulsion->forces;
    size_t side = forces->side;
    fill_kernel(blur, KERNEL_BLUR, repulsion->spacing);
    ica_fourier_forward(&repulsion->fourier, blur, side, parallel);
    fill_kernel(forces, KERNEL_CLOSENESS, repulsion->spacing);
    ica_fourier_forward(&repulsion->fourier, forces, side, parallel);
    for (size_t i = 0; i < side * side; i++) {
        repulsion->closeness[i] = forces->real[i] / (blur->real[i] * blur->real[i]);
    }
    fill_kernel(forces, KERNEL_FORCE, repulsion->spacing);
    ica_fourier_forward(&repulsion->fourier, forces, side, parallel);
    for (size_t i = 0; i < side * side; i++) {
        forces->real[i] /= blur->real[i] * blur->real[i];
        forces->imaginary[i] /= blur->real[i] * blur->real[i];
    }
}

static bool fits(double size, double spacing, size_t side)
{
    return size / spacing + NODES + 1 <= (double)side / 2;
}

/* Choose the smallest grid that holds a map of this size, with the finest spacing that fits. Keeps
 * the current grid if it is nearly as good. */
static enum ica_status fit(struct ica_repulsion *repulsion, double size,
                           struct ica_parallel *parallel, struct ica_error *err)
{
    size_t side = MIN_SIDE;
    double spacing = COARSE;
    while (!fits(size, spacing, side)) {
        spacing *= side < MAX_SIDE ? 1 : STEP;
        side *= side < MAX_SIDE ? 2 : 1;
    }
    while (spacing / STEP >= FINE && fits(size, spacing / STEP, side)) {
        spacing /= STEP;
    }
    if (side == repulsion->field.side && repulsion->spacing < spacing * STEP * STEP &&
        fits(size, repulsion->spacing, side)) {
        return ICA_OK;
    }
    ica_repulsion_clear(repulsion);
    repulsion->spacing = spacing;
    repulsion->closeness = ica_scratch_array(&repulsion->memory, side, side * sizeof(double));
    repulsion->fourier = ica_fourier_new(side, &repulsion->memory);
    repulsion->field = ica_grid_new(side, &repulsion->memory);
    repulsion->forces = ica_grid_new(side, &repulsion->memory);
    if (repulsion->memory.failed) {
        return ica_error_nomem(err, "the forces of a map");
    }
    make_kernels(repulsion, parallel);
    return ICA_OK;
}

/* Single-threaded, because points touch the same nodes, and their order decides how sums are
 * rounded. */
static void spread(const struct reading *reading, struct ica_grid *field)
{
    size_t side = field->side;
    memset(field->real, 0, side * side * sizeof *field->real);
    memset(field->imaginary, 0, side * side * sizeof *field->imaginary);
    for (size_t i = 0; i < reading->n; i++) {
        struct place x = place_on(reading->points[i].x, reading->origin.x, reading->spacing);
        struct place y = place_on(reading->points[i].y, reading->origin.y, reading->spacing);
        for (size_t r = 0; r < NODES; r++) {
            double *nodes = field->real + (y.first + r) * side + x.first;
            for (size_t c = 0; c < NODES; c++) {
                nodes[c] += y.weights[r] * x.weights[c];
            }
        }
    }
}

static void read_block(void *context, size_t block)
{
    const struct reading *reading = context;
    size_t side = reading->field->side;
    size_t end = ica_size_min(reading->n, (block + 1) * BLOCK);
    for (size_t i = block * BLOCK; i < end; i++) {
        struct place x = place_on(reading->points[i].x, reading->origin.x, reading->spacing);
        struct place y = place_on(reading->points[i].y, reading->origin.y, reading->spacing);
        struct ica_point force = {0};
        for (size_t r = 0; r < NODES; r++) {
            size_t node = (y.first + r) * side + x.first;
            for (size_t c = 0; c < NODES; c++) {
                double weight = y.weights[r] * x.weights[c];
                force.x += weight * reading->field->real[node + c];
                force.y += weight * reading->field->imaginary[node + c];
            }
        }
        reading->forces[i] = force;
    }
}

/* The field's spectrum becomes that of the forces. Returns the sum of closeness, with that of each
 * point to itself. */
static double multiply(struct ica_repulsion *repulsion)
{
    struct ica_grid *field = &repulsion->field;
    const struct ica_grid *forces = &repulsion->forces;
    double sum = 0;
    for (size_t i = 0; i < field->side * field->side; i++) {
        double real = field->real[i];
        double imaginary = field->imaginary[i];
        sum += (real * real + imaginary * imaginary) * repulsion->closeness[i];
        field->real[i] = real * forces->real[i] - imaginary * forces->imaginary[i];
        field->imaginary[i] = real * forces->imaginary[i] + imaginary * forces->real[i];
    }
    return sum;
}

static struct ica_point lowest(const struct ica_point *points, size_t n, double *size)
{
    struct ica_point low = points[0];
    struct ica_point high = points[0];
    for (size_t i = 1; i < n; i++) {
        low = (struct ica_point){fmin(low.x, points[i].x), fmin(low.y, points[i].y)};
        high = (struct ica_point){fmax(high.x, points[i].x), fmax(high.y, points[i].y)};
    }
    *size = fmax(high.x - low.x, high.y - low.y);
    return low;
}

static void push_block(void *context, size_t block)
{
    const struct pairs *pairs = context;
    size_t end = ica_size_min(pairs->n, (block + 1) * PAIR_BLOCK);
    for (size_t i = block * PAIR_BLOCK; i < end; i++) {
        struct ica_point force = {0};
        double sum = -1; /* cancels the point's closeness to itself */
        for (size_t j = 0; j < pairs->n; j++) {
            double x = pairs->points[i].x - pairs->points[j].x;
            double y = pairs->points[i].y - pairs->points[j].y;
            double closeness = 1 / (1 + x * x + y * y);
            sum += closeness;
            force.x += closeness * closeness * x;
            force.y += closeness * closeness * y;
        }
        pairs->forces[i] = force;
        pairs->closeness[i] = sum;
    }
}

static enum ica_status find_by_pairs(const struct ica_point *points, size_t n,
                                     struct ica_parallel *parallel, struct ica_point *forces,
                                     double *closeness)
{
    double sums[FEW_POINTS] = {0};
    struct pairs pairs = {points, n, forces, sums};
    ica_parallel_run(parallel, (n + PAIR_BLOCK - 1) / PAIR_BLOCK, push_block, &pairs);
    *closeness = 0;
    for (size_t i = 0; i < n; i++) {
        *closeness += sums[i];
    }
    return ICA_OK;
}

enum ica_status ica_repulsion_find(struct ica_repulsion *repulsion, const struct ica_point *points,
                                   size_t n, struct ica_parallel *parallel,
                                   struct ica_point *forces, double *closeness,
                                   struct ica_error *err)
{
    if (n <= FEW_POINTS) {
        return find_by_pairs(points, n, parallel, forces, closeness);
    }
    double size;
    struct ica_point low = lowest(points, n, &size);
    enum ica_status status = fit(repulsion, size, parallel, err);
    if (status) {
        ica_repulsion_clear(repulsion);
        return status;
    }
    struct ica_grid *field = &repulsion->field;
    struct reading reading = {
        .field = field,
        .points = points,
        .n = n,
        .origin = {low.x - MARGIN * repulsion->spacing, low.y - MARGIN * repulsion->spacing},
        .spacing = repulsion->spacing,
        .forces = forces,
    };
    spread(&reading, field);
    ica_fourier_forward(&repulsion->fourier, field, field->side / 2, parallel);
    *closeness = multiply(repulsion) - (double)n;
    ica_fourier_backward(&repulsion->fourier, field, field->side / 2, parallel);
    ica_parallel_run(parallel, (n + BLOCK - 1) / BLOCK, read_block, &reading);
    return ICA_OK;
}

void ica_repulsion_clear(struct ica_repulsion *repulsion)
{
    ica_scratch_clear(&repulsion->memory);
    *repulsion = (struct ica_repulsion){0};
}
