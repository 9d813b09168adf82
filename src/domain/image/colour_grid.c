/* SPDX-License-Identifier: Apache-2.0 */
/* Compares pictures by their worst cell: a mean would hide a red gem that has turned green. */
#include "domain/image/colour_grid.h"

#include <math.h>
#include <stdlib.h>

#define SIDE ICA_COLOUR_GRID_SIDE
#define CELL (ICA_COLOUR_GRID_PIXELS / SIDE)

/* Chosen on sprites and on the copies of bench/bench_duplicates.py. */
#define MAX_GAP       16 /* colour difference, in 8-bit levels */
#define MAX_BLEND_GAP 8
#define CLIPPING                                                                                   \
    100 /* further gap in green per unit of gain: a mean hides which pixels are clipped */
#define GAIN_STEP 0.05
#define N_GAINS   10

struct ica_colour_grid ica_colour_grid_of(const struct ica_pixels *pixels)
{
    struct ica_colour_grid grid;
    for (size_t i = 0; i < sizeof grid.cells; i++) {
        size_t row = i / 3 / SIDE;
        size_t column = i / 3 % SIDE;
        unsigned sum = 0;
        for (size_t k = 0; k < (size_t)CELL * CELL; k++) {
            size_t y =
                (2 * (row * CELL + k / CELL) + 1) * pixels->height / 2 / ICA_COLOUR_GRID_PIXELS;
            size_t x =
                (2 * (column * CELL + k % CELL) + 1) * pixels->width / 2 / ICA_COLOUR_GRID_PIXELS;
            sum += pixels->samples[3 * (y * pixels->width + x) + i % 3];
        }
        grid.cells[row][column][i % 3] = (uint8_t)(sum / (CELL * CELL));
    }
    return grid;
}

/* Red minus green, green, or blue minus green. */
static int component(const struct ica_colour_grid *grid, int x, int y, int c)
{
    return grid->cells[y][x][c] - (c == 1 ? 0 : grid->cells[y][x][1]);
}

bool ica_same_colours(const struct ica_colour_grid *a, const struct ica_colour_grid *b)
{
    for (int i = 0; i < SIDE * SIDE; i++) {
        for (int c = 0; c < 3; c += 2) {
            if (abs(component(a, i % SIDE, i / SIDE, c) - component(b, i % SIDE, i / SIDE, c)) >
                MAX_GAP) {
                return false;
            }
        }
    }
    return true;
}

/* Whether each block of 2 x 2 cells of `a` could be a blend of the cells around its place in `b`.
 * Single cells would not do, because a shift spreads a thin line over two. The border is skipped,
 * because a crop removes it. */
static bool is_blend_of(const struct ica_colour_grid *a, const struct ica_colour_grid *b,
                        double gain)
{
    for (int i = 0; i < 3 * (SIDE - 3) * (SIDE - 3); i++) {
        int x = 1 + i / 3 % (SIDE - 3);
        int y = 1 + i / 3 / (SIDE - 3);
        double max_gap = MAX_BLEND_GAP + (i % 3 == 1 ? CLIPPING * (gain - 1) : 0);
        int sum = 0;
        bool has_lower = false;
        bool has_higher = false;
        for (int k = 0; k < 4; k++) {
            sum += component(a, x + k % 2, y + k / 2, i % 3);
        }
        for (int k = 0; k < 16; k++) {
            int gap = component(b, x - 1 + k % 4, y - 1 + k / 4, i % 3) - sum / 4;
            has_lower |= gap <= max_gap;
            has_higher |= gap >= -max_gap;
        }
        if (!has_lower || !has_higher) {
            return false;
        }
    }
    return true;
}

static bool fits_when_brightened(const struct ica_colour_grid *a, const struct ica_colour_grid *b,
                                 double gain, bool mirrored)
{
    struct ica_colour_grid edit;
    for (int i = 0; i < 3 * SIDE * SIDE; i++) {
        int x = i / 3 % SIDE;
        int y = i / 3 / SIDE;
        edit.cells[y][mirrored ? SIDE - 1 - x : x][i % 3] =
            (uint8_t)fmin(UINT8_MAX, gain * a->cells[y][x][i % 3]);
    }
    return is_blend_of(&edit, b, gain) && is_blend_of(b, &edit, gain);
}

bool ica_is_recoloured(const struct ica_colour_grid *a, const struct ica_colour_grid *b)
{
    for (int step = 0; step < N_GAINS; step++) {
        for (int mirrored = 0; mirrored < 2; mirrored++) {
            double gain = 1 + GAIN_STEP * step;
            if (fits_when_brightened(a, b, gain, mirrored) ||
                fits_when_brightened(b, a, gain, mirrored)) {
                return false;
            }
        }
    }
    return true;
}
