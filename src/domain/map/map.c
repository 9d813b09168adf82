/* SPDX-License-Identifier: Apache-2.0 */
/* t-SNE on the nearest-neighbour graph. Images are sorted by content, and identical ones are
 * merged, since they would otherwise be each other's only neighbours. */
#include "domain/map/map.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/neighbours/neighbour_graph.h"
#include "domain/map/attraction.h"
#include "domain/map/layout.h"
#include "domain/map/principal_plane.h"
#include "domain/map/spacing.h"
#include "domain/stages.h"

#define STEPS       100
#define GRAPH_STEPS 50 /* progress steps spent on the neighbour graph */
#define FIRST_SIZE  1e-2

/* The images, and their distinct embeddings ("kinds"). */
struct images {
    size_t *order; /* owned, n: sorted by content */
    size_t n;
    size_t *kinds; /* owned: the first image of each kind, in that order */
    size_t n_kinds;
    struct ica_cosine_distance rows; /* one row per kind */
};

/* Forwards the neighbour search's progress as that of the mapping stage. */
struct relay {
    const struct ica_monitor *monitor;
};

static bool pass_on(void *context, const char *stage, size_t done, size_t total)
{
    const struct relay *relay = context;
    (void)stage;
    return ica_monitor_step(relay->monitor, ICA_STAGE_MAPPING, done, total);
}

static void clear(struct images *images)
{
    ica_cosine_distance_clear(&images->rows);
    free(images->order);
    free(images->kinds);
}

static enum ica_status sort_images(struct images *images, const struct ica_features *features,
                                   struct ica_error *err)
{
    struct ica_features vectors = {
        .n = features->n, .dim = features->dim, .embeddings = features->embeddings};
    *images = (struct images){
        .order = ica_array_new(vectors.n, sizeof *images->order),
        .n = vectors.n,
        .kinds = ica_array_new(vectors.n, sizeof *images->kinds),
    };
    enum ica_status status =
        images->order && images->kinds ? ICA_OK : ica_error_nomem(err, "a similarity map");
    if (!status) {
        status = ica_canonical_order(&vectors, images->order, err);
    }
    for (size_t i = 0; !status && i < images->n; i++) {
        if (i == 0 || ica_canonical_compare(&vectors, images->order[i - 1], images->order[i])) {
            images->kinds[images->n_kinds++] = images->order[i];
        }
    }
    if (!status) {
        status = ica_cosine_distance_init(&images->rows, vectors.embeddings, images->n_kinds,
                                          vectors.dim, images->kinds, err);
    }
    if (status) {
        clear(images);
    }
    return status;
}

static enum ica_status find_attraction(const struct ica_cosine_distance *rows, struct ica_work work,
                                       struct ica_attraction *attraction, struct ica_error *err)
{
    struct relay relay = {work.monitor};
    const struct ica_monitor monitor = {.step = pass_on, .context = &relay};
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
        resize(points, rows->base.n, FIRST_SIZE);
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
    struct images sorted;
    enum ica_status status = sort_images(&sorted, images, err);
    if (status) {
        return status;
    }
    struct ica_point *places = ica_array_new(sorted.n_kinds, sizeof *places);
    status = places ? ICA_OK : ica_error_nomem(err, "a similarity map");
    if (!status && sorted.n_kinds > 1) {
        status = lay_out(&sorted.rows, work, places, err);
    }
    for (size_t i = 0, kind = 0; !status && i < sorted.n; i++) {
        kind += kind + 1 < sorted.n_kinds && sorted.order[i] == sorted.kinds[kind + 1];
        points[sorted.order[i]] = places[kind];
    }
    if (!status) {
        status = ica_spacing_make(NULL, 0, sorted.order, sorted.n, points, err);
    }
    free(places);
    clear(&sorted);
    return status;
}
