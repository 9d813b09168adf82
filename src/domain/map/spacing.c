/* SPDX-License-Identifier: Apache-2.0 */
/* Points are found by the cell they are in, a square as wide as the gap, through a hash table. The
 * spiral is that of a sunflower (Vogel 1979): its places are about equally far apart. */
#include "domain/map/spacing.h"

#include <math.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>

#include "base/memory.h"

#define GAP_SHARE    0.05
#define GOLDEN_ANGLE 2.39996322972865332
#define NOBODY       SIZE_MAX

struct taken {
    double gap;
    struct ica_point *points; /* in insertion order */
    size_t n_points;
    size_t *heads; /* per slot of the table: the last point in it, or NOBODY */
    size_t *next;  /* per point: the one before it in its slot */
    size_t n_slots;
};

static int64_t cell_of(const struct taken *taken, double value)
{
    return (int64_t)floor(value / taken->gap);
}

static size_t slot_of(const struct taken *taken, int64_t column, int64_t row)
{
    uint64_t hash = (uint64_t)column * UINT64_C(0x9E3779B97F4A7C15) ^
                    (uint64_t)row * UINT64_C(0xC2B2AE3D27D4EB4F);
    return (size_t)((hash ^ hash >> 32) % taken->n_slots);
}

static bool is_free(const struct taken *taken, struct ica_point place)
{
    int64_t column = cell_of(taken, place.x);
    int64_t row = cell_of(taken, place.y);
    for (int64_t cell = 0; cell < 9; cell++) {
        size_t slot = slot_of(taken, column + cell % 3 - 1, row + cell / 3 - 1);
        for (size_t i = taken->heads[slot]; i != NOBODY; i = taken->next[i]) {
            double x = taken->points[i].x - place.x;
            double y = taken->points[i].y - place.y;
            if (x * x + y * y < taken->gap * taken->gap) {
                return false;
            }
        }
    }
    return true;
}

static void take(struct taken *taken, struct ica_point place)
{
    size_t slot = slot_of(taken, cell_of(taken, place.x), cell_of(taken, place.y));
    taken->points[taken->n_points] = place;
    taken->next[taken->n_points] = taken->heads[slot];
    taken->heads[slot] = taken->n_points++;
}

/* The first free place of the spiral from `*step` on. */
static struct ica_point find_free(const struct taken *taken, struct ica_point wanted, size_t *step)
{
    for (;; (*step)++) {
        double radius = 1.01 * taken->gap * sqrt((double)*step);
        double angle = GOLDEN_ANGLE * (double)*step;
        struct ica_point place = {wanted.x + radius * cos(angle), wanted.y + radius * sin(angle)};
        if (fabs(place.x) <= 1 && fabs(place.y) <= 1 && is_free(taken, place)) {
            return place;
        }
    }
}

static enum ica_status init(struct taken *taken, size_t n, struct ica_error *err)
{
    *taken = (struct taken){
        .gap = GAP_SHARE * 2 / sqrt((double)n + 1),
        .points = ica_array_new(n, sizeof *taken->points),
        .next = ica_array_new(n, sizeof *taken->next),
        .n_slots = 2 * n + 1,
    };
    taken->heads = ica_array_new(taken->n_slots, sizeof *taken->heads);
    if (!taken->points || !taken->next || !taken->heads) {
        return ica_error_nomem(err, "the points of a map");
    }
    for (size_t i = 0; i < taken->n_slots; i++) {
        taken->heads[i] = NOBODY;
    }
    return ICA_OK;
}

enum ica_status ica_spacing_make(const struct ica_point *fixed, size_t n_fixed, const size_t *order,
                                 size_t n, struct ica_point *wanted, struct ica_error *err)
{
    struct taken taken;
    struct ica_point last = {0};
    size_t step = 0;
    enum ica_status status = init(&taken, n_fixed + n, err);
    for (size_t i = 0; !status && i < n_fixed; i++) {
        take(&taken, fixed[i]);
    }
    for (size_t i = 0; !status && i < n; i++) {
        struct ica_point *point = wanted + order[i];
        /* Points with the same position continue along the spiral from the previous one. */
        step = i > 0 && point->x == last.x && point->y == last.y ? step + 1 : 0;
        last = *point;
        *point = find_free(&taken, last, &step);
        take(&taken, *point);
    }
    free(taken.points);
    free(taken.next);
    free(taken.heads);
    return status;
}
