/* SPDX-License-Identifier: Apache-2.0 */
/* A 2-D map of images (t-SNE), on which similar embeddings lie together.
 *
 * t-SNE on the nearest-neighbour graph. Images are sorted by content, and identical ones are
 * merged, since they would otherwise be each other's only neighbours. */
#include "domain/map/map.h"

#include <math.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include "base/error.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/neighbours/list_search.h"
#include "domain/clustering/neighbours/neighbour_graph.h"
#include "domain/map/attraction.h"
#include "domain/map/layout.h"
#include "domain/map/point.h"
#include "domain/stages.h"

/* ---- Separating overlapping points ----
 * Points are found by the cell they are in, a square as wide as the gap, through a hash table. The
 * spiral is that of a sunflower (Vogel 1979): its places are about equally far apart. */

#define GAP_SHARE    0.05
#define GOLDEN_ANGLE 2.39996322972865332
#define NO_POINT     SIZE_MAX

struct grid {
    double gap;
    struct ica_point *points; /* positions, in insertion order */
    size_t n_points;
    size_t *heads; /* per slot of the table: the last point in it, or NO_POINT */
    size_t *next;  /* per point: the one before it in its slot */
    size_t n_slots;
};

static int64_t cell_of(const struct grid *grid, double value)
{
    return (int64_t)floor(value / grid->gap);
}

static size_t slot_of(const struct grid *grid, int64_t column, int64_t row)
{
    uint64_t hash = (uint64_t)column * UINT64_C(0x9E3779B97F4A7C15) ^
                    (uint64_t)row * UINT64_C(0xC2B2AE3D27D4EB4F);
    return (size_t)((hash ^ hash >> 32) % grid->n_slots);
}

static bool is_free(const struct grid *grid, struct ica_point place)
{
    int64_t column = cell_of(grid, place.x);
    int64_t row = cell_of(grid, place.y);
    for (int64_t cell = 0; cell < 9; cell++) {
        size_t slot = slot_of(grid, column + cell % 3 - 1, row + cell / 3 - 1);
        for (size_t i = grid->heads[slot]; i != NO_POINT; i = grid->next[i]) {
            double x = grid->points[i].x - place.x;
            double y = grid->points[i].y - place.y;
            if (x * x + y * y < grid->gap * grid->gap) {
                return false;
            }
        }
    }
    return true;
}

static void insert(struct grid *grid, struct ica_point place)
{
    size_t slot = slot_of(grid, cell_of(grid, place.x), cell_of(grid, place.y));
    grid->points[grid->n_points] = place;
    grid->next[grid->n_points] = grid->heads[slot];
    grid->heads[slot] = grid->n_points++;
}

/* The first free place of the spiral from `*step` on. */
static struct ica_point find_free(const struct grid *grid, struct ica_point wanted, size_t *step)
{
    for (;; (*step)++) {
        double radius = 1.01 * grid->gap * sqrt((double)*step);
        double angle = GOLDEN_ANGLE * (double)*step;
        struct ica_point place = {wanted.x + radius * cos(angle), wanted.y + radius * sin(angle)};
        if (fabs(place.x) <= 1 && fabs(place.y) <= 1 && is_free(grid, place)) {
            return place;
        }
    }
}

/* Visit the points of `wanted` in `order`. Move each one that is within a small gap of an earlier
 * or `fixed` point to the nearest free place on a spiral around it. Coordinates stay in [-1, 1].
 * The gap is a twentieth of the spacing of an evenly filled map. Fails with ICA_ENOMEM. */
static enum ica_status separate_points(const struct ica_point *fixed, size_t n_fixed,
                                       const size_t *order, size_t n, struct ica_point *wanted,
                                       struct ica_error *err)
{
    size_t n_all = n_fixed + n;
    struct ica_scratch scratch = {0};
    struct grid grid = {.gap = GAP_SHARE * 2 / sqrt((double)n_all + 1), .n_slots = 2 * n_all + 1};
    grid.points = ica_scratch_array(&scratch, n_all, sizeof *grid.points);
    grid.next = ica_scratch_array(&scratch, n_all, sizeof *grid.next);
    grid.heads = ica_scratch_array(&scratch, grid.n_slots, sizeof *grid.heads);
    struct ica_point last = {0};
    size_t step = 0;
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "the points of a map") : ICA_OK;
    for (size_t i = 0; !status && i < grid.n_slots; i++) {
        grid.heads[i] = NO_POINT;
    }
    for (size_t i = 0; !status && i < n_fixed; i++) {
        insert(&grid, fixed[i]);
    }
    for (size_t i = 0; !status && i < n; i++) {
        struct ica_point *point = wanted + order[i];
        /* Points with the same position continue along the spiral from the previous one. */
        step = i > 0 && point->x == last.x && point->y == last.y ? step + 1 : 0;
        last = *point;
        *point = find_free(&grid, last, &step);
        insert(&grid, *point);
    }
    ica_scratch_clear(&scratch);
    return status;
}

/* ---- A new map ---- */

#define STEPS        100
#define GRAPH_STEPS  50 /* progress steps spent on the neighbour graph */
#define INITIAL_SIZE 1e-2

/* Forwards the neighbour search's progress as that of the mapping stage. */
struct relay {
    const struct ica_monitor *monitor;
};

static bool forward_progress(void *context, const char *stage, size_t done, size_t total)
{
    const struct relay *relay = context;
    (void)stage;
    return ica_monitor_step(relay->monitor, ICA_STAGE_MAPPING, done, total);
}

static enum ica_status find_attraction(const struct ica_cosine_distance *rows, struct ica_work work,
                                       struct ica_attraction *attraction, struct ica_error *err)
{
    struct relay relay = {work.monitor};
    const struct ica_monitor monitor = {.step = forward_progress, .context = &relay};
    struct ica_neighbour_lists lists = {0};
    const struct ica_graph_options options = {
        .k = ica_size_min(ICA_MAP_NEIGHBOURS, rows->base.n - 1),
        .n_homes = 2,
        .max_rounds = 1,
        .kernel = ica_product_kernel_best(),
        .work = {.parallel = work.parallel, .monitor = &monitor},
        .n_steps = GRAPH_STEPS,
        .total_steps = STEPS,
    };
    enum ica_status status = ica_neighbour_graph(rows, &options, &lists, err);
    for (size_t i = 0; !status && i < lists.n; i++) {
        ica_neighbours_sort(&lists, i);
    }
    if (!status) {
        status = ica_attraction_init(attraction, &lists, work.parallel, err);
    }
    ica_neighbour_lists_clear(&lists);
    return status == ICA_ECANCELLED
               ? ica_error_set(err, status, "Computing the similarity map was cancelled.")
               : status;
}

/* Centre and scale the points so that their longer extent runs from -size to size. */
static void resize(struct ica_point *points, size_t n, double size)
{
    struct ica_point low = points[0];
    struct ica_point high = points[0];
    for (size_t i = 1; i < n; i++) {
        low = (struct ica_point){fmin(low.x, points[i].x), fmin(low.y, points[i].y)};
        high = (struct ica_point){fmax(high.x, points[i].x), fmax(high.y, points[i].y)};
    }
    double width = fmax(high.x - low.x, high.y - low.y);
    double scale = width > 0 ? 2 * size / width : 0;
    for (size_t i = 0; i < n; i++) {
        points[i].x = (points[i].x - (low.x + high.x) / 2) * scale;
        points[i].y = (points[i].y - (low.y + high.y) / 2) * scale;
        points[i].x = fmax(-size, fmin(size, points[i].x));
        points[i].y = fmax(-size, fmin(size, points[i].y));
    }
}

/* Compute the positions of distinct embeddings. */
static enum ica_status lay_out(const struct ica_cosine_distance *rows, struct ica_work work,
                               struct ica_point *points, struct ica_error *err)
{
    struct ica_attraction attraction = {0};
    enum ica_status status = ica_principal_plane(rows, work.parallel, points, err);
    if (!status) {
        resize(points, rows->base.n, INITIAL_SIZE);
        status = find_attraction(rows, work, &attraction, err);
    }
    if (!status) {
        status = ica_layout_run(&attraction, work, GRAPH_STEPS, STEPS, points, err);
    }
    if (!status) {
        resize(points, rows->base.n, 1);
    }
    ica_attraction_clear(&attraction);
    return status;
}

enum ica_status ica_map_lay_out(const struct ica_features *images, struct ica_work work,
                                struct ica_point *points, struct ica_error *err)
{
    size_t n = images->n;
    const struct ica_features vectors = {
        .n = n, .dim = images->dim, .embeddings = images->embeddings};
    struct ica_scratch scratch = {0};
    size_t *order = ica_scratch_array(&scratch, n, sizeof *order); /* sorted by content */
    size_t *kinds = ica_scratch_array(&scratch, n, sizeof *kinds); /* the first of equal images */
    struct ica_point *places = ica_scratch_array(&scratch, n, sizeof *places); /* per kind */
    size_t n_kinds = 0;
    struct ica_cosine_distance rows = {0};
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "a similarity map")
                                            : ica_canonical_order(&vectors, order, err);
    for (size_t i = 0; !status && i < n; i++) {
        if (i == 0 || ica_canonical_compare(&vectors, order[i - 1], order[i])) {
            kinds[n_kinds++] = order[i];
        }
    }
    if (n_kinds > 1) {
        status =
            ica_cosine_distance_init(&rows, vectors.embeddings, n_kinds, vectors.dim, kinds, err);
        status = status ? status : lay_out(&rows, work, places, err);
    }
    for (size_t i = 0, kind = 0; !status && i < n; i++) {
        kind += kind + 1 < n_kinds && order[i] == kinds[kind + 1];
        points[order[i]] = places[kind];
    }
    if (!status) {
        status = separate_points(NULL, 0, order, n, points, err);
    }
    ica_cosine_distance_clear(&rows);
    ica_scratch_clear(&scratch);
    return status;
}

/* ---- Adding images ----
 * A new image goes to a place among its neighbours on the map, not between two crowds of them:
 * where the pull of t-SNE, which fades with the distance, is strongest. Mean shift (Fukunaga,
 * Hostetler 1975) finds it. */

#define REACH         3.0 /* range of the pull, in spacings of an evenly filled map */
#define PLACING_STEPS 20

struct placing {
    const struct ica_point *known_points;
    size_t n_known;
    struct ica_neighbour_lists near; /* each new image's nearest known images */
    struct ica_point *places;
};

/* One mean-shift step: returns the neighbours' total weight at `at`; `*to` gets their weighted
 * mean. */
static double mean_shift_step(const struct placing *placing, const struct ica_neighbour *list,
                              const double *weights, struct ica_point at, struct ica_point *to)
{
    double reach = 4 * REACH * REACH / (double)placing->n_known;
    struct ica_point sum = {0};
    double strength = 0;
    for (size_t j = 0; j < placing->near.k; j++) {
        if (list[j].row == ICA_NO_NEIGHBOUR) {
            continue;
        }
        struct ica_point point = placing->known_points[list[j].row];
        double x = point.x - at.x;
        double y = point.y - at.y;
        double weight = weights[j] / (1 + (x * x + y * y) / reach);
        sum.x += weight * point.x;
        sum.y += weight * point.y;
        strength += weight;
    }
    *to = (struct ica_point){sum.x / strength, sum.y / strength};
    return strength;
}

/* Run mean shift, starting from the neighbour in the densest spot. */
static void place_one(void *context, size_t i)
{
    const struct placing *placing = context;
    const struct ica_neighbour *list = ica_neighbours_of(&placing->near, i);
    double weights[ICA_MAP_NEIGHBOURS];
    struct ica_point best = {0};
    struct ica_point next;
    double strongest = 0;
    ica_attraction_weigh(list, placing->near.k, placing->n_known, weights);
    for (size_t j = 0; j < placing->near.k && list[j].row != ICA_NO_NEIGHBOUR; j++) {
        struct ica_point point = placing->known_points[list[j].row];
        double strength = mean_shift_step(placing, list, weights, point, &next);
        best = strength > strongest ? point : best;
        strongest = fmax(strength, strongest);
    }
    for (size_t step = 0; step < PLACING_STEPS; step++) {
        (void)mean_shift_step(placing, list, weights, best, &next);
        best = next;
    }
    placing->places[i] = best;
}

static enum ica_status check(const struct ica_features *known, const struct ica_point *known_points,
                             const struct ica_features *images, struct ica_error *err)
{
    if (known->dim != images->dim) {
        return ica_error_set(
            err, ICA_EINVALID,
            "The similarity map's embeddings have %zu dimensions, but the new ones have %zu.",
            known->dim, images->dim);
    }
    for (size_t i = 0; i < known->n; i++) {
        if (!(fabs(known_points[i].x) <= 1 && fabs(known_points[i].y) <= 1)) {
            return ica_error_set(err, ICA_EINVALID,
                                 "The position of image %zu is outside the similarity map: %g, %g.",
                                 i, known_points[i].x, known_points[i].y);
        }
    }
    return ICA_OK;
}

static enum ica_status find_neighbours(const struct ica_features *known,
                                       const struct ica_features *images, struct ica_work work,
                                       struct ica_neighbour_lists *near, struct ica_error *err)
{
    struct ica_cosine_distance rows = {0};
    struct ica_cosine_distance others = {0};

    enum ica_status status =
        ica_cosine_distance_init(&rows, images->embeddings, images->n, images->dim, NULL, err);
    if (!status) {
        status =
            ica_cosine_distance_init(&others, known->embeddings, known->n, known->dim, NULL, err);
    }
    if (!status) {
        status = ica_cross_search(&rows, &others, ICA_MAP_NEIGHBOURS, work, ICA_STAGE_MAPPING, near,
                                  err);
    }
    ica_cosine_distance_clear(&others);
    ica_cosine_distance_clear(&rows);
    return status;
}

enum ica_status ica_map_place(const struct ica_features *known,
                              const struct ica_point *known_points,
                              const struct ica_features *images, struct ica_work work,
                              struct ica_point *points, struct ica_error *err)
{
    if (known->n == 0) {
        return ica_map_lay_out(images, work, points, err);
    }
    const struct ica_features vectors = {
        .n = images->n, .dim = images->dim, .embeddings = images->embeddings};
    struct placing placing = {.known_points = known_points, .n_known = known->n, .places = points};
    size_t *order = ica_array_new(images->n, sizeof *order);
    enum ica_status status =
        order ? check(known, known_points, images, err) : ica_error_nomem(err, "places on a map");
    if (!status) {
        status = find_neighbours(known, images, work, &placing.near, err);
    }
    if (!status) {
        ica_parallel_run(work.parallel, images->n, place_one, &placing);
        status = ica_canonical_order(&vectors, order, err);
    }
    if (!status) {
        status = separate_points(known_points, known->n, order, images->n, points, err);
    }
    ica_neighbour_lists_clear(&placing.near);
    free(order);
    return status;
}
