/* SPDX-License-Identifier: Apache-2.0 */
/* A new image goes to a place among its neighbours on the map, not between two crowds of them:
 * where the pull of t-SNE, which fades with the distance, is strongest. Mean shift (Fukunaga,
 * Hostetler 1975) finds it. */
#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/neighbours/cross_search.h"
#include "domain/map/attraction.h"
#include "domain/map/map.h"
#include "domain/map/spacing.h"
#include "domain/stages.h"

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
static double feel(const struct placing *placing, const struct ica_neighbour *list,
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
        double strength = feel(placing, list, weights, point, &next);
        best = strength > strongest ? point : best;
        strongest = fmax(strength, strongest);
    }
    for (size_t step = 0; step < PLACING_STEPS; step++) {
        (void)feel(placing, list, weights, best, &next);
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
    enum ica_status status = order ? ICA_OK : ica_error_nomem(err, "places on a map");
    if (!status) {
        status = check(known, known_points, images, err);
    }
    if (!status) {
        status = find_neighbours(known, images, work, &placing.near, err);
    }
    if (!status) {
        ica_parallel_run(work.parallel, images->n, place_one, &placing);
        status = ica_canonical_order(&vectors, order, err);
    }
    if (!status) {
        status = ica_spacing_make(known_points, known->n, order, images->n, points, err);
    }
    ica_neighbour_lists_clear(&placing.near);
    free(order);
    return status;
}
