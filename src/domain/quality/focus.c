/* SPDX-License-Identifier: Apache-2.0 */
/* Computes the blur classifier's features from the bands of a Laplacian pyramid.
 *
 * Blur removes fine detail faster than coarse detail, so the features are mostly ratios of the
 * energy in two bands, which do not depend on contrast.
 *
 * They are taken per tile, and the best tiles count: a sharp subject on a soft background is sharp.
 * They are also taken per direction, from each tile's structure tensor, and the worst direction
 * counts: motion blur leaves edges along the motion sharp. The quietest tiles give the level of
 * noise, which would otherwise pass for detail. */
#include "base/order.h"
#include "domain/quality/measurements.h"

#include <math.h>

#define TILE_SIDE    32 /* pixels of the finest band */
#define MIN_TILES    4
#define N_DIRECTIONS 8
#define N_BEST       3    /* tiles that are averaged */
#define QUIET_SHARE  10   /* the noise is that of the quietest tenth of the tiles */
#define FLOOR        0.05 /* energy that rounding to 8 bits leaves */
#define MIN_DETAIL   4.0  /* energy that a tile needs for its ratios to count */

/* Mean products of a band's gradient. */
struct tensor {
    double xx;
    double xy;
    double yy;
};

struct tiles {
    size_t n;
    struct tensor *tensors[ICA_N_FOCUS_BANDS];
    double noise[ICA_N_FOCUS_BANDS];
};

/* What is measured in each direction. */
enum measure { FINE_TO_MIDDLE, MIDDLE_TO_COARSE, FINE_TO_COARSE, FINE, MIDDLE, COARSE, N_MEASURES };

/* The features are each measure as the mean of the best tiles and for the whole picture, in the
 * worst and best direction; then each band's noise and median. */
static_assert(ICA_N_FOCUS_FEATURES == N_MEASURES * 2 * 2 + 2 * ICA_N_FOCUS_BANDS, "all are set");

/* The gradient is that of 2 x 2 pixels, so a tile reads one more row and column. */
static struct tensor tensor_of(const int16_t *corner, size_t stride, size_t side)
{
    int64_t sums[3] = {0};
    for (size_t y = 0; y < side; y++) {
        const int16_t *upper = corner + y * stride;
        const int16_t *lower = upper + stride;
        int32_t xx = 0;
        int32_t xy = 0;
        int32_t yy = 0;
        for (size_t x = 0; x < side; x++) {
            int16_t falling = (int16_t)(lower[x + 1] - upper[x]);
            int16_t rising = (int16_t)(upper[x + 1] - lower[x]);
            int16_t dx = (int16_t)(falling + rising);
            int16_t dy = (int16_t)(falling - rising);
            xx += dx * dx;
            xy += dx * dy;
            yy += dy * dy;
        }
        sums[0] += xx;
        sums[1] += xy;
        sums[2] += yy;
    }
    double scale = (double)(side * side * ICA_LUMA_UNIT * ICA_LUMA_UNIT);
    return (struct tensor){(double)sums[0] / scale, (double)sums[1] / scale,
                           (double)sums[2] / scale};
}

static double energy_along(const struct tensor *tensor, size_t direction)
{
    /* The cosine of twice the angle; the sine is two steps behind. */
    static const double cosines[N_DIRECTIONS] = {1,  M_SQRT1_2,  0, -M_SQRT1_2,
                                                 -1, -M_SQRT1_2, 0, M_SQRT1_2};
    double sine = cosines[(direction + N_DIRECTIONS - 2) % N_DIRECTIONS];
    double energy = (tensor->xx + tensor->yy + (tensor->xx - tensor->yy) * cosines[direction]) / 2 +
                    tensor->xy * sine;
    return energy > 0 ? energy : 0; /* this form is off by a rounding error at most */
}

static void keep_best(double best[N_BEST], double value)
{
    for (size_t i = 0; i < N_BEST; i++) {
        if (value > best[i]) {
            double next = best[i];
            best[i] = value;
            value = next;
        }
    }
}

static void measure(const double energy[ICA_N_FOCUS_BANDS], const double noise[ICA_N_FOCUS_BANDS],
                    double min_detail, double out[N_MEASURES])
{
    for (size_t band = 0; band < ICA_N_FOCUS_BANDS; band++) {
        out[FINE + band] = (energy[band] > noise[band] ? energy[band] - noise[band] : 0) + FLOOR;
    }
    double bias = min_detail + noise[0];
    out[FINE_TO_MIDDLE] = out[FINE] / (energy[1] + bias);
    out[MIDDLE_TO_COARSE] = out[MIDDLE] / (energy[2] + bias);
    out[FINE_TO_COARSE] = out[FINE] / (energy[2] + bias);
}

/* Logarithms: first of the best tiles, then of the whole. */
static void measure_direction(const struct tiles *tiles, size_t direction,
                              double out[2 * N_MEASURES])
{
    double best[N_MEASURES][N_BEST] = {{0}};
    double mean[ICA_N_FOCUS_BANDS] = {0};
    double values[N_MEASURES];
    for (size_t t = 0; t < tiles->n; t++) {
        double energy[ICA_N_FOCUS_BANDS];
        for (size_t band = 0; band < ICA_N_FOCUS_BANDS; band++) {
            energy[band] = energy_along(&tiles->tensors[band][t], direction);
            mean[band] += energy[band] / (double)tiles->n;
        }
        measure(energy, tiles->noise, MIN_DETAIL, values);
        for (size_t m = 0; m < N_MEASURES; m++) {
            keep_best(best[m], values[m]);
        }
    }
    measure(mean, tiles->noise, FLOOR, values);
    for (size_t m = 0; m < N_MEASURES; m++) {
        double sum = 0;
        for (size_t i = 0; i < N_BEST; i++) {
            sum += best[m][i];
        }
        out[m] = log(sum / N_BEST);
        out[N_MEASURES + m] = log(values[m]);
    }
}

/* Sets the tiles' noise too. */
static void measure_background(struct tiles *tiles, double sorted[],
                               double out[2 * ICA_N_FOCUS_BANDS])
{
    for (size_t band = 0; band < ICA_N_FOCUS_BANDS; band++) {
        for (size_t t = 0; t < tiles->n; t++) {
            sorted[t] = (tiles->tensors[band][t].xx + tiles->tensors[band][t].yy) / 2;
        }
        tiles->noise[band] = ica_nth_least(sorted, tiles->n, tiles->n / QUIET_SHARE);
        out[2 * band] = log(tiles->noise[band] + FLOOR);
        out[2 * band + 1] = log(sorted[tiles->n / 2] + FLOOR);
    }
}

bool ica_focus_measure(const struct ica_luma_plane bands[ICA_N_FOCUS_BANDS],
                       double features[ICA_N_FOCUS_FEATURES], struct ica_scratch *scratch)
{
    /* The tiles are centred on a grid of the coarsest band, and keep off its repeated edges. */
    const struct ica_luma_plane *coarse = &bands[ICA_N_FOCUS_BANDS - 1];
    size_t side = TILE_SIDE >> (ICA_N_FOCUS_BANDS - 1);
    size_t n_columns = coarse->width > 3 ? (coarse->width - 3) / side : 0;
    size_t n_rows = coarse->height > 3 ? (coarse->height - 3) / side : 0;
    size_t left = (coarse->width - n_columns * side) / 2;
    size_t top = (coarse->height - n_rows * side) / 2;
    struct tiles tiles = {.n = n_columns * n_rows};
    if (tiles.n < MIN_TILES) {
        return false;
    }
    double *sorted = ica_scratch_array(scratch, tiles.n, sizeof *sorted);
    for (size_t band = 0; band < ICA_N_FOCUS_BANDS; band++) {
        size_t zoom = (size_t)1 << (ICA_N_FOCUS_BANDS - 1 - band);
        size_t stride = bands[band].width;
        tiles.tensors[band] = ica_scratch_array(scratch, tiles.n, sizeof(struct tensor));
        for (size_t t = 0; t < tiles.n && !scratch->failed; t++) {
            size_t x = (left + t % n_columns * side) * zoom;
            size_t y = (top + t / n_columns * side) * zoom;
            tiles.tensors[band][t] =
                tensor_of(bands[band].values + y * stride + x, stride, side * zoom);
        }
    }
    if (scratch->failed) {
        return false;
    }
    const size_t n = (size_t)2 * N_MEASURES;
    measure_background(&tiles, sorted, features + 2 * n);
    for (size_t direction = 0; direction < N_DIRECTIONS; direction++) {
        double values[2 * N_MEASURES];
        measure_direction(&tiles, direction, values);
        for (size_t i = 0; i < n; i++) {
            features[i] = direction ? fmin(features[i], values[i]) : values[i];
            features[n + i] = direction ? fmax(features[n + i], values[i]) : values[i];
        }
    }
    return true;
}
