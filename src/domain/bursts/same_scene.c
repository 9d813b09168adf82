/* SPDX-License-Identifier: Apache-2.0 */
/* Measures whether two photos show the same scene.
 *
 * Block matching of miniatures (thumbnail pyramids) by normalised cross-correlation, which is blind
 * to exposure. One shift for the whole picture is found on a coarse level; then each tile of a
 * finer level looks for its own best shift nearby, which takes care of rotation, zoom and parallax
 * without modelling them. */
#include "domain/bursts/same_scene.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "domain/image/resample.h"

/* These thresholds were tuned on simulated bursts (bench/quality.md), except PAPER, which is a
 * heuristic. */
#define MAX_SHIFT   5 /* the largest shift is a side divided by this */
#define TILES       5 /* tiles per side */
#define N_TILES     25
#define TILE_REACH  3    /* search radius of a tile, in pixels */
#define NOISE       2    /* variance that is not detail */
#define EDGE_NOISE  20   /* edge energy that is not detail */
#define ALIKE       0.9  /* correlation of a tile in which nothing has moved */
#define WORST_SHARE 0.17 /* share of the detail that `local_change` examines */
#define MAX_STRETCH 1.15 /* largest ratio between the two pictures' sides */
#define BLOWN       240  /* mean brightness of a tile whose detail is clipped */
#define PAPER       128  /* least brightness of a page, with its text averaged in */
#define GREY        6    /* chroma of a cell that has no colour to speak of */

struct pair {
    struct ica_miniature_level a;
    struct ica_miniature_level b;
};

struct box {
    int left;
    int top;
    int right; /* exclusive */
    int bottom;
};

struct fit {
    int dx;
    int dy;
    double correlation;
    double detail;  /* sum of both standard deviations */
    double light_a; /* mean brightness */
    double light_b;
};

static int max_int(int a, int b)
{
    return a > b ? a : b;
}

static int min_int(int a, int b)
{
    return a < b ? a : b;
}

/* The part of `box` of `a` that `b` shows too when it is shifted. */
static struct box overlap(struct box box, const struct ica_miniature_level *b, int dx, int dy)
{
    return (struct box){max_int(box.left, -dx), max_int(box.top, -dy),
                        min_int(box.right, b->width - dx), min_int(box.bottom, b->height - dy)};
}

static int area_of(struct box box)
{
    return max_int(box.right - box.left, 0) * max_int(box.bottom - box.top, 0);
}

/* `box` is not empty, and lies within both pictures. */
static struct fit correlate(const struct pair *pair, struct box box, int dx, int dy)
{
    const struct ica_miniature_level *a = &pair->a;
    const struct ica_miniature_level *b = &pair->b;
    int64_t sum_a = 0;
    int64_t sum_b = 0;
    int64_t sum_aa = 0;
    int64_t sum_bb = 0;
    int64_t sum_ab = 0;
    for (int y = box.top; y < box.bottom; y++) {
        for (int x = box.left; x < box.right; x++) {
            int64_t p = a->samples[y * a->width + x];
            int64_t q = b->samples[(y + dy) * b->width + x + dx];
            sum_a += p;
            sum_b += q;
            sum_aa += p * p;
            sum_bb += q * q;
            sum_ab += p * q;
        }
    }
    int64_t n = area_of(box);
    double variance_a = (double)(n * sum_aa - sum_a * sum_a) / (double)(n * n);
    double variance_b = (double)(n * sum_bb - sum_b * sum_b) / (double)(n * n);
    double covariance = (double)(n * sum_ab - sum_a * sum_b) / (double)(n * n);
    bool is_blown = sum_a > BLOWN * n || sum_b > BLOWN * n;
    double detail =
        is_blown ? 2 * sqrt(fmin(variance_a, variance_b)) : sqrt(variance_a) + sqrt(variance_b);
    return (struct fit){dx,
                        dy,
                        covariance / sqrt((variance_a + NOISE) * (variance_b + NOISE)),
                        detail,
                        (double)sum_a / (double)n,
                        (double)sum_b / (double)n};
}

/* The best shift within reach of `around` that keeps over half of the box inside the picture. */
static struct fit search(const struct pair *pair, struct box box, struct fit around, int reach_x,
                         int reach_y)
{
    struct fit best = {.correlation = -1};
    for (int dy = around.dy - reach_y; dy <= around.dy + reach_y; dy++) {
        for (int dx = around.dx - reach_x; dx <= around.dx + reach_x; dx++) {
            struct box shared = overlap(box, &pair->b, dx, dy);
            if (2 * area_of(shared) > area_of(box)) {
                struct fit fit = correlate(pair, shared, dx, dy);
                best = fit.correlation > best.correlation ? fit : best;
            }
        }
    }
    return best;
}

static int compare_fits(const void *a, const void *b)
{
    const struct fit *x = a;
    const struct fit *y = b;
    return x->correlation != y->correlation
               ? (x->correlation > y->correlation) - (x->correlation < y->correlation)
               : (x->detail > y->detail) - (x->detail < y->detail);
}

/* The detail-weighted mean correlation of the first tiles, up to `share` of the total detail. */
static double mean_correlation(const struct fit tiles[N_TILES], double share)
{
    double detail = 0;
    for (int i = 0; i < N_TILES; i++) {
        detail += share * tiles[i].detail;
    }
    double sum = 0;
    double left = detail;
    for (int i = 0; i < N_TILES; i++) {
        double weight = fmin(tiles[i].detail, left);
        sum += weight * tiles[i].correlation;
        left -= weight;
    }
    return detail > 0 ? sum / detail : 0;
}

/* Compares the mean of the four central cells, where the subject is and a shift matters least. */
static double colour_gap(const struct ica_miniature *a, const struct ica_miniature *b)
{
    double chroma_a[2] = {0};
    double chroma_b[2] = {0};
    for (int i = 0; i < 8; i++) {
        chroma_a[i / 4] += a->colours[i / 4][1 + i / 2 % 2][1 + i % 2] / 4.0;
        chroma_b[i / 4] += b->colours[i / 4][1 + i / 2 % 2][1 + i % 2] / 4.0;
    }
    return hypot(chroma_a[0] - chroma_b[0], chroma_a[1] - chroma_b[1]) /
           (GREY + fmax(hypot(chroma_a[0], chroma_a[1]), hypot(chroma_b[0], chroma_b[1])));
}

static bool is_similar_size(double a, double b)
{
    return a < MAX_STRETCH * b && b < MAX_STRETCH * a;
}

static struct pair pair_at(const struct ica_miniature *a, const struct ica_miniature *b,
                           unsigned level)
{
    return (struct pair){ica_miniature_level(a, level), ica_miniature_level(b, level)};
}

static struct box bounds_of(const struct ica_miniature_level *level)
{
    return (struct box){0, 0, level->width, level->height};
}

/* The same shift on the next finer level. */
static struct fit doubled(struct fit fit)
{
    return (struct fit){.dx = 2 * fit.dx, .dy = 2 * fit.dy};
}

/* Tile `i` of what both pictures show. */
static struct box tile_of(const struct pair *pair, struct fit shift, int i)
{
    const struct box shared = overlap(bounds_of(&pair->a), &pair->b, shift.dx, shift.dy);
    int width = shared.right - shared.left;
    int height = shared.bottom - shared.top;
    int x = i % TILES;
    int y = i / TILES;
    return (struct box){shared.left + width * x / TILES, shared.top + height * y / TILES,
                        shared.left + width * (x + 1) / TILES,
                        shared.top + height * (y + 1) / TILES};
}

static struct box shifted(struct box box, struct fit shift)
{
    return (struct box){box.left + shift.dx, box.top + shift.dy, box.right + shift.dx,
                        box.bottom + shift.dy};
}

/* The mean squared difference between neighbouring pixels, which blur lowers. */
static double edge_energy(const struct ica_miniature_level *level, struct box box)
{
    int64_t sum = 0;
    for (int y = box.top + 1; y < box.bottom; y++) {
        for (int x = box.left + 1; x < box.right; x++) {
            const uint8_t *p = &level->samples[y * level->width + x];
            sum += (p[0] - p[-1]) * (p[0] - p[-1]) +
                   (p[0] - p[-level->width]) * (p[0] - p[-level->width]);
        }
    }
    return (double)sum / (area_of(box) + 1);
}

/* The detail of `b` divided by that of `a`, in the same area. */
static double detail_ratio(const struct pair *pair, struct box box, struct fit fit)
{
    const struct box shared = overlap(box, &pair->b, fit.dx, fit.dy);
    return (edge_energy(&pair->b, shifted(shared, fit)) + EDGE_NOISE) /
           (edge_energy(&pair->a, shared) + EDGE_NOISE);
}

/* Whether the middle is nearly all light and colourless. */
static bool is_paper(const struct ica_miniature *miniature)
{
    const struct ica_miniature_level level = ica_miniature_level(miniature, 2);
    const struct box middle = {level.width / 4, level.height / 4, 3 * level.width / 4,
                               3 * level.height / 4};
    int n_light = 0;
    for (int y = middle.top; y < middle.bottom; y++) {
        for (int x = middle.left; x < middle.right; x++) {
            n_light += level.samples[y * level.width + x] > PAPER;
        }
    }
    return 10 * n_light > 9 * area_of(middle) &&
           hypot(miniature->colours[0][2][2], miniature->colours[1][2][2]) < 2 * GREY;
}

struct ica_scene_match ica_scene_match(const struct ica_miniature *a, const struct ica_miniature *b)
{
    if (!is_similar_size(a->width, b->width) || !is_similar_size(a->height, b->height)) {
        return (struct ica_scene_match){0};
    }
    const struct pair coarse = pair_at(a, b, 2);
    const struct pair medium = pair_at(a, b, 1);
    const struct pair fine = pair_at(a, b, 0);
    const struct fit shift =
        doubled(search(&coarse, bounds_of(&coarse.a), (struct fit){0}, coarse.a.width / MAX_SHIFT,
                       coarse.a.height / MAX_SHIFT));
    struct fit tiles[N_TILES];
    struct fit details[N_TILES];
    double sharper_a = 1;
    double sharper_b = 1;
    for (int i = 0; i < N_TILES; i++) {
        tiles[i] = search(&medium, tile_of(&medium, shift, i), shift, TILE_REACH, TILE_REACH);
        details[i] = search(&fine, tile_of(&fine, doubled(shift), i), doubled(tiles[i]), 1, 1);
        if (details[i].correlation > ALIKE) {
            double ratio = detail_ratio(&fine, tile_of(&fine, doubled(shift), i), details[i]);
            sharper_a = fmax(sharper_a, 1 / ratio);
            sharper_b = fmax(sharper_b, ratio);
        }
    }
    qsort(details, N_TILES, sizeof *details, compare_fits);
    return (struct ica_scene_match){
        .correlation = mean_correlation(tiles, 1),
        .local_change = mean_correlation(details, 1) - mean_correlation(details, WORST_SHARE),
        .colour_gap = colour_gap(a, b),
        .shift_x = (double)shift.dx / medium.a.width,
        .shift_y = (double)shift.dy / medium.a.height,
        .is_paper = is_paper(a) && is_paper(b),
        .focus_change = fmin(sharper_a, sharper_b),
    };
}

/* ---- Close-ups ---- */

#define SPOT            16   /* pixels a side: an eye in a portrait, or a face in a group */
#define MAX_SHAKE       0.05 /* share of a side */
#define MAX_GAIN        1.1  /* ratio of brightness: a third of a stop */
#define MAX_COLOUR_GAP  0.25
#define MAX_BLUR_PASSES 50    /* a Gaussian with a sigma of 5 pixels */
#define SPOT_NOISE      100   /* variance below which a change hardly shows */
#define OFFSET_WEIGHT   0.125 /* a plain spot may be about 13 levels lighter or darker */
/* Share of a spot's variance. Chosen by eye on 68 real pairs of frames: no changed pose passes. */
#define MAX_SPOT_CHANGE 0.2
#define MIN_SPOT_DETAIL 0.5 /* the kept photo's detail, as a share of the frame's */

/* One pass of the filter 1 2 1 in both directions. */
static void blur(uint8_t *samples, int width, int height)
{
    for (int across = 0; across < 2; across++) {
        ptrdiff_t step = across ? 1 : width;
        int length = across ? width : height;
        for (ptrdiff_t line = 0; line < (across ? height : width); line++) {
            uint8_t *p = samples + line * (across ? width : 1);
            for (int i = 0, before = *p; i < length; i++, p += step) {
                int here = *p; /* rounding up and down in turn keeps the brightness */
                *p = (uint8_t)((before + 2 * here + p[i + 1 < length ? step : 0] + 1 + across) / 4);
                before = here;
            }
        }
    }
}

/* Copy both pictures to `buffer`, blurred a little, so that whole pixels align them well enough.
 * `b` is blurred further until it is as soft as `a`. */
static struct pair soften(struct pair pair, struct fit shift, uint8_t *buffer)
{
    size_t size_a = (size_t)area_of(bounds_of(&pair.a));
    pair.a.samples = memcpy(buffer, pair.a.samples, size_a);
    pair.b.samples = memcpy(buffer + size_a, pair.b.samples, (size_t)area_of(bounds_of(&pair.b)));
    blur(buffer, pair.a.width, pair.a.height);
    const struct box shared = overlap(bounds_of(&pair.a), &pair.b, shift.dx, shift.dy);
    double enough = MAX_GAIN * MAX_GAIN * edge_energy(&pair.a, shared);
    int passes = 0;
    do {
        blur(buffer + size_a, pair.b.width, pair.b.height);
    } while (++passes < MAX_BLUR_PASSES && edge_energy(&pair.b, shifted(shared, shift)) > enough);
    return pair;
}

static struct box spot_at(const struct ica_miniature_level *level, int x, int y)
{
    return overlap((struct box){x - SPOT / 2, y - SPOT / 2, x + SPOT / 2, y + SPOT / 2}, level, 0,
                   0);
}

/* Follow the spot around (x, y) from the coarsest level to the finest. */
static struct fit track(const struct pair levels[ICA_MINIATURE_LEVELS], struct fit fit, int x,
                        int y)
{
    for (int level = ICA_MINIATURE_LEVELS - 1; level > 0; level--) {
        fit = doubled(
            search(&levels[level], spot_at(&levels[level].a, x >> level, y >> level), fit, 1, 1));
    }
    return search(&levels[0], spot_at(&levels[0].a, x, y), fit, 2, 2);
}

static bool spot_is_covered(const struct pair *sharp, struct box spot, struct fit fit, double gain)
{
    double variance = fit.detail * fit.detail / 4;
    double offset = fit.light_a - gain * fit.light_b;
    double unexplained = (1 - fit.correlation) * variance + OFFSET_WEIGHT * offset * offset;
    return unexplained < MAX_SPOT_CHANGE * (variance + SPOT_NOISE) &&
           detail_ratio(sharp, spot, fit) > MIN_SPOT_DETAIL;
}

bool ica_close_up_covers(const struct ica_miniature *keeper, const struct ica_miniature *frame)
{
    struct pair levels[ICA_MINIATURE_LEVELS];
    for (unsigned level = 0; level < ICA_MINIATURE_LEVELS; level++) {
        levels[level] = pair_at(frame, keeper, level);
    }
    const struct pair sharp = levels[0];
    const struct pair *coarse = &levels[ICA_MINIATURE_LEVELS - 1];
    const struct fit whole = search(coarse, bounds_of(&coarse->a), (struct fit){0},
                                    coarse->a.width / MAX_SHIFT, coarse->a.height / MAX_SHIFT);
    const struct fit shift = doubled(doubled(doubled(whole)));
    const struct box shared = overlap(bounds_of(&sharp.a), &sharp.b, shift.dx, shift.dy);
    double gain = (whole.light_a + 1) / (whole.light_b + 1);
    bool covers = frame->width == keeper->width && frame->height == keeper->height &&
                  min_int(frame->width, frame->height) > 4 * SPOT &&
                  abs(shift.dx) <= MAX_SHAKE * frame->width &&
                  abs(shift.dy) <= MAX_SHAKE * frame->height && fabs(log(gain)) < log(MAX_GAIN) &&
                  colour_gap(frame, keeper) < MAX_COLOUR_GAP;
    uint8_t *buffer = covers ? malloc(2 * (size_t)frame->width * frame->height) : NULL;
    if (!buffer) {
        return false;
    }
    levels[0] = soften(sharp, shift, buffer);
    for (int y = shared.top + SPOT; y <= shared.bottom - SPOT && covers; y += SPOT / 2) {
        for (int x = shared.left + SPOT; x <= shared.right - SPOT && covers; x += SPOT / 2) {
            const struct box spot = spot_at(&sharp.a, x, y);
            /* A straight edge can lead the tracking astray, so a plain search gets a second try. */
            covers = spot_is_covered(&sharp, spot, track(levels, whole, x, y), gain) ||
                     spot_is_covered(&sharp, spot, search(levels, spot, shift, SPOT / 2, SPOT / 2),
                                     gain);
        }
    }
    free(buffer);
    return covers;
}

/* ---- Copies ---- */

/* Levels of brightness by which a copy's pixel may differ. On 160 copies of photos and pages the
 * largest difference was 13; one other digit on a page gave at least 28. */
#define COPY_NOISE      14
#define COPY_EDGE_SHARE 0.2 /* of the contrast nearby, on top: filters differ at edges */

static int contrast_at(const struct ica_miniature_level *level, int x, int y)
{
    const struct box box = overlap((struct box){x - 2, y - 2, x + 3, y + 3}, level, 0, 0);
    int darkest = UINT8_MAX;
    int lightest = 0;
    for (int row = box.top; row < box.bottom; row++) {
        for (int column = box.left; column < box.right; column++) {
            darkest = min_int(darkest, level->samples[row * level->width + column]);
            lightest = max_int(lightest, level->samples[row * level->width + column]);
        }
    }
    return lightest - darkest;
}

bool ica_close_up_is_copy(const struct ica_pixels *keeper, const struct ica_pixels *copy)
{
    struct ica_pixels reduced = {0};
    struct ica_miniature a = {0};
    struct ica_miniature b = {0};
    bool is_copy = copy->width > 4 * SPOT && copy->height > 4 * SPOT &&
                   !ica_resize_to(keeper, copy->width, copy->height, &reduced, NULL) &&
                   !ica_miniature_make(&a, &reduced, NULL) && !ica_miniature_make(&b, copy, NULL);
    if (is_copy) {
        const struct ica_miniature_level kept = ica_miniature_level(&a, 0);
        blur(a.samples, a.width, a.height);
        blur(b.samples, b.width, b.height);
        for (int i = 0; i < a.width * a.height && is_copy; i++) {
            int excess = abs(a.samples[i] - b.samples[i]) - COPY_NOISE;
            is_copy = excess <= 0 ||
                      excess <= COPY_EDGE_SHARE * contrast_at(&kept, i % a.width, i / a.width);
        }
    }
    ica_pixels_clear(&reduced);
    ica_miniature_clear(&a);
    ica_miniature_clear(&b);
    return is_copy;
}
