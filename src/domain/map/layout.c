/* SPDX-License-Identifier: Apache-2.0 */
/* Lays out points by t-SNE, starting from their principal components. */
#include "domain/map/layout.h"

#include <math.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/map/repulsion.h"
#include "domain/stages.h"
#include "domain/vectors/principal_axes.h"

/* ---- Principal components ----
 * The axes need not be exact: they only initialise t-SNE. */

#define MAX_SAMPLE 2048
#define PCA_ROUNDS 12

enum ica_status ica_principal_plane(const struct ica_cosine_distance *rows,
                                    struct ica_parallel *parallel, struct ica_point *points,
                                    struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    const struct ica_axes_search search = {.rows = rows,
                                           .n_sample = ica_size_min(rows->base.n, MAX_SAMPLE),
                                           .n_axes = 2,
                                           .n_rounds = PCA_ROUNDS,
                                           .is_centred = true};
    const double *axes = ica_principal_axes(&search, parallel, &scratch);
    for (size_t row = 0; row < rows->base.n && axes; row++) {
        points[row] = (struct ica_point){.x = ica_axis_component(axes, rows, row),
                                         .y = ica_axis_component(axes + rows->dim, rows, row)};
    }
    enum ica_status status = axes ? ICA_OK : ica_error_nomem(err, "the directions of a map");
    ica_scratch_clear(&scratch);
    return status;
}

/* ---- Gradient descent ----
 * Gradient descent with momentum, and with gains that grow for a point that keeps its direction and
 * shrink for one that turns back (Jacobs 1988; van der Maaten, Hinton 2008). At first attraction is
 * exaggerated, so that groups gather before they get in each other's way; the rate is that of
 * Belkina et al. 2019, with which a few hundred rounds are enough for any number of points.
 *
 * All moves of a round follow from the points as they were before it. */

#define EARLY_ROUNDS    100
#define ROUNDS          350
#define EXAGGERATION    12.0 /* factor on attraction in the early rounds */
#define MOMENTUM        0.8
#define GAIN_STEP       0.2
#define GAIN_DECAY      0.8
#define MIN_GAIN        0.01
#define MAX_MOVE        5.0
#define BLOCK           512
#define FEW_POINTS      4096 /* below this, dispatching to threads costs more than it saves */
#define PROGRESS_ROUNDS 10   /* rounds between progress reports */

/* One coordinate of a point on the move. */
struct motion {
    double speed;
    double gain;
};

struct motions {
    struct motion x;
    struct motion y;
};

struct descent {
    const struct ica_attraction *attraction;
    const struct ica_point *points;
    struct ica_point *next;
    struct ica_point *forces; /* repulsive forces */
    struct motions *motions;
    double closeness;
    double exaggeration;
    double rate;
};

static struct ica_point pull(const struct descent *a, size_t row)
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
    motion->gain = fmax(MIN_GAIN, onward ? motion->gain + GAIN_STEP : motion->gain * GAIN_DECAY);
    motion->speed = MOMENTUM * motion->speed + rate * motion->gain * force;
    motion->speed = fmax(-MAX_MOVE, fmin(MAX_MOVE, motion->speed));
    return motion->speed;
}

static void move_block(void *context, size_t block)
{
    const struct descent *a = context;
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

static enum ica_status report_progress(struct ica_work work, size_t done, size_t total,
                                       struct ica_error *err)
{
    return ica_monitor_step(work.monitor, ICA_STAGE_MAPPING, done, total)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "Computing the similarity map was cancelled.");
}

static enum ica_status run_rounds(struct descent *a, struct ica_work work, size_t done,
                                  size_t total, struct ica_point *points, struct ica_error *err)
{
    struct ica_repulsion repulsion = {0};
    size_t n = a->attraction->n;
    enum ica_status status = ICA_OK;
    for (size_t round = 0; !status && round < ROUNDS; round++) {
        a->points = points;
        a->exaggeration = round < EARLY_ROUNDS ? EXAGGERATION : 1;
        a->rate = (double)n / a->exaggeration;
        if (round % PROGRESS_ROUNDS == 0) {
            status = report_progress(work, done + (total - done) * round / ROUNDS, total, err);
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
    return status ? status : report_progress(work, total, total, err);
}

enum ica_status ica_layout_run(const struct ica_attraction *attraction, struct ica_work work,
                               size_t done, size_t total, struct ica_point *points,
                               struct ica_error *err)
{
    size_t n = attraction->n;
    work.parallel = n < FEW_POINTS ? NULL : work.parallel;
    struct ica_scratch scratch = {0};
    struct descent a = {
        .attraction = attraction,
        .next = ica_scratch_array(&scratch, n, sizeof *a.next),
        .forces = ica_scratch_array(&scratch, n, sizeof *a.forces),
        .motions = ica_scratch_array(&scratch, n, sizeof *a.motions),
    };
    for (size_t i = 0; i < n && a.motions; i++) {
        a.motions[i] = (struct motions){.x.gain = 1, .y.gain = 1};
    }
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "a similarity map")
                                            : run_rounds(&a, work, done, total, points, err);
    ica_scratch_clear(&scratch);
    return status;
}
