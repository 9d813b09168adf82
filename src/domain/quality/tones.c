/* SPDX-License-Identifier: Apache-2.0 */
/* A night shot has lights, and an underexposed photo has none. A product on white, a document or
 * snow has dark tones too, and white only around its subject; an overexposed photo has neither, and
 * clips one or two channels on the way to white. */
#include "domain/quality/measurements.h"

#include <math.h>

#include "base/memory.h"
#include "domain/quality/luma_plane.h"

#define MAX_SAMPLES 128 /* along each side */
#define GRID        4   /* cells along each side */
#define N_LEVELS    256
#define CLIPPED     250
#define LIGHT       170

struct histogram {
    size_t n;
    size_t counts[N_LEVELS];
};

struct cell {
    size_t n;
    size_t n_white;
    int64_t blue; /* sums of the difference to green */
    int64_t red;
};

struct tally {
    struct histogram luma;
    struct histogram peak;    /* the brightest channel of each pixel */
    struct histogram subject; /* luma of what is not white */
    size_t n_partly_clipped;  /* light, with a clipped channel, but not white */
    size_t n_pale;            /* not white, but light */
    size_t n_flat;            /* not white, and the same as the sample before */
    int64_t chroma;
    struct cell cells[GRID][GRID];
};

static void add(struct histogram *histogram, int level)
{
    histogram->n++;
    histogram->counts[level]++;
}

/* Returns the luma. */
static int count_pixel(struct tally *tally, struct cell *cell, const int rgb[3], int previous)
{
    int high = rgb[0] > rgb[1] ? rgb[0] : rgb[1];
    int low = rgb[0] < rgb[1] ? rgb[0] : rgb[1];
    high = rgb[2] > high ? rgb[2] : high;
    low = rgb[2] < low ? rgb[2] : low;
    int luma = ica_luma(rgb[0], rgb[1], rgb[2]) / ICA_LUMA_UNIT;
    add(&tally->luma, luma);
    add(&tally->peak, high);
    cell->n++;
    cell->red += rgb[0] - rgb[1];
    cell->blue += rgb[2] - rgb[1];
    tally->chroma += high - low;
    if (low >= CLIPPED) {
        cell->n_white++;
        return luma;
    }
    add(&tally->subject, luma);
    tally->n_pale += luma >= LIGHT;
    tally->n_partly_clipped += luma >= LIGHT && high >= CLIPPED;
    tally->n_flat += luma == previous;
    return luma;
}

static void count(const struct ica_pixels *picture, struct tally *tally)
{
    size_t n_columns = ica_size_min(picture->width, MAX_SAMPLES);
    size_t n_rows = ica_size_min(picture->height, MAX_SAMPLES);
    size_t offsets[MAX_SAMPLES];
    size_t cells[MAX_SAMPLES];
    for (size_t i = 0; i < n_columns; i++) {
        offsets[i] = (2 * i + 1) * picture->width / (2 * n_columns) * picture->layout;
        cells[i] = i * GRID / n_columns;
    }
    for (size_t j = 0; j < n_rows; j++) {
        const uint8_t *row =
            ica_pixels_row(picture, (uint32_t)((2 * j + 1) * picture->height / (2 * n_rows)));
        struct cell *row_of_cells = tally->cells[j * GRID / n_rows];
        int luma = -1;
        for (size_t i = 0; i < n_columns; i++) {
            int rgb[3];
            ica_pixel_rgb(row + offsets[i], picture->layout, rgb);
            luma = count_pixel(tally, &row_of_cells[cells[i]], rgb, luma);
        }
    }
}

/* In [0, 1]; 1 for an empty histogram. */
static double quantile(const struct histogram *histogram, double share)
{
    size_t level = 0;
    size_t n = histogram->counts[0];
    while (level + 1 < N_LEVELS && (double)n <= share * (double)histogram->n) {
        n += histogram->counts[++level];
    }
    return (double)level / (N_LEVELS - 1);
}

static double share_of(size_t part, size_t whole)
{
    return whole ? (double)part / (double)whole : 0;
}

static double white_share(const struct tally *tally, bool of_centre)
{
    size_t n = 0;
    size_t n_white = 0;
    for (size_t y = 0; y < GRID; y++) {
        for (size_t x = 0; x < GRID; x++) {
            if ((x > 0 && y > 0 && x + 1 < GRID && y + 1 < GRID) == of_centre) {
                n += tally->cells[y][x].n;
                n_white += tally->cells[y][x].n_white;
            }
        }
    }
    return share_of(n_white, n);
}

static double colour_range(const struct tally *tally)
{
    double lowest[2] = {HUGE_VAL, HUGE_VAL};
    double highest[2] = {-HUGE_VAL, -HUGE_VAL};
    for (size_t i = 0; i < (size_t)GRID * GRID; i++) {
        const struct cell *cell = &tally->cells[i / GRID][i % GRID];
        const int64_t sums[2] = {cell->red, cell->blue};
        for (size_t c = 0; c < 2 && cell->n > 0; c++) {
            lowest[c] = fmin(lowest[c], (double)sums[c] / (double)cell->n);
            highest[c] = fmax(highest[c], (double)sums[c] / (double)cell->n);
        }
    }
    return fmax(highest[0] - lowest[0], highest[1] - lowest[1]);
}

double ica_tones_measure(const struct ica_pixels *picture, double features[ICA_N_TONE_FEATURES])
{
    static const double luma_shares[] = {0.002, 0.02, 0.1, 0.25, 0.5, 0.75, 0.9, 0.99};
    static const double peak_shares[] = {0.25, 0.5, 0.9, 0.99, 0.998, 0.9999};
    static const double subject_shares[] = {0.03, 0.2, 0.5};
    struct tally tally = {0};
    double *out = features;
    count(picture, &tally);
    for (size_t i = 0; i < ICA_ARRAY_LEN(luma_shares); i++) {
        *out++ = quantile(&tally.luma, luma_shares[i]);
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(peak_shares); i++) {
        *out++ = quantile(&tally.peak, peak_shares[i]);
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(subject_shares); i++) {
        *out++ = quantile(&tally.subject, subject_shares[i]);
    }
    *out++ = white_share(&tally, true);
    *out++ = white_share(&tally, false);
    *out++ = share_of(tally.n_partly_clipped, tally.subject.n);
    *out++ = share_of(tally.n_partly_clipped, tally.n_pale);
    *out++ = share_of(tally.n_pale, tally.subject.n);
    *out++ = share_of(tally.n_flat, tally.subject.n);
    *out = sqrt((double)tally.chroma / (double)tally.luma.n / (N_LEVELS - 1));
    return colour_range(&tally);
}
