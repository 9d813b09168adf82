/* SPDX-License-Identifier: Apache-2.0 */
/* Aligns two miniatures (small grey thumbnails) and tests their residual:
 *
 *   1. From the coarsest level to the finest, Gauss-Newton steps fit scale, shift and brightness
 *      (Lucas, Kanade 1981), once as is and once mirrored. A large residual on any level means a
 *      different picture.
 *   2. No tile of 8 x 8 pixels may have a residual above half of its variance.
 *
 * The second step tells documents apart: two receipts of one shop are 95 % the same, but where one
 * says 12.50 and the other 3.99 nothing fits. bench/bench_duplicates.py measures both. Most misses
 * are scans so bright that their background is clipped to white. */
#include "domain/image/same_picture.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "domain/vectors/cholesky.h"

#define N_UNKNOWNS  6
#define FIRST_STEPS 5
#define STEPS       2
#define HOPELESS    2 /* give up early at this multiple of the allowed residual */
#define LEAST_SPAN  4 /* levels with a shorter side are skipped */
#define TILE        8
#define WHITE       252 /* brightness from which a copy's detail is clipped */
#define NOISE       36  /* variance that re-encoding may add */
#define COARSEST    (ICA_MINIATURE_LEVELS - 1)

/* These thresholds were chosen on the simulated copies and look-alike documents of
 * bench/bench_duplicates.py, and checked on a set from another seed. */
#define COLOURS           ICA_MINIATURE_COLOURS
#define MAX_TILE_RESIDUAL 0.5 /* a tile's residual, as a share of its variance */
#define TILE_NOISE        200 /* variance that re-encoding and shifting add to a tile */
#define FLAT_RANGE        32  /* of brightness: with less, TILE_NOISE hides any difference */
#define MAX_COLOUR_GAP    12  /* mean difference of the chroma cells, which are at half scale */
#define MAX_SCALE         1.2
#define MAX_SHIFT         0.08
#define MIDDLE            128 /* brightness */
#define MAX_LIGHT         80
#define MAX_GAIN          2 /* largest ratio of the two contrasts, either way */

/* What resizing and re-encoding may change; more is an edit. These are heuristics, not fitted to
 * data. */
#define LOOK_COLOUR_GAP    2
#define LOOK_CHROMA        0.7 /* smallest ratio of the two pictures' chroma */
#define LOOK_SCALE         0.01
#define LOOK_SHIFT         0.006
#define LOOK_LIGHT         3
#define LOOK_SPOT          3  /* side of the spots that are compared */
#define LOOK_SPOT_RESIDUAL 14 /* largest mean residual in a spot */
#define LOOK_GAIN          0.06

/* The largest residual of a whole picture, as a share of its variance, per level. */
static const double max_residuals[ICA_MINIATURE_LEVELS] = {0.15, 0.1, 0.1, 0.25};

/* Maps positions in `a` to `b`, measured from the centre as fractions of the sides, and the
 * brightness of `b` to that of `a`. */
struct warp {
    double scale[2];
    double shift[2];
    double gain;
    double offset;
};

/* Brightness and gradient of `b` at a point. */
struct sample {
    double value;
    double dx;
    double dy;
};

/* A pixel of `a` and its counterpart in `b`. */
struct pixel_pair {
    double from[2]; /* position relative to the centre of `a` */
    struct sample b;
    double a;
    double expected; /* brightness of `a` as predicted from `b` */
    double residual; /* a - expected; 0 if clipping explains it */
};

#define INLINE static inline __attribute__((always_inline))

INLINE bool interpolate(const struct ica_miniature_level *b, double x, double y, struct sample *out)
{
    if (!(x > -0.5 && y > -0.5 && x < b->span_x - 0.5 && y < b->span_y - 0.5)) {
        return false;
    }
    x = x < 0 ? 0 : x;
    y = y < 0 ? 0 : y;
    int left = (int)x;
    int top = (int)y;
    const uint8_t *p = b->samples + top * b->width + left;
    int right = left + 1 < b->width;
    int below = top + 1 < b->height ? b->width : 0;
    double fx = x - left;
    double fy = y - top;
    double dx_above = p[right] - p[0];
    double dx_below = p[below + right] - p[below];
    double above = p[0] + fx * dx_above;
    out->dy = p[below] + fx * dx_below - above;
    out->dx = dx_above + fy * (dx_below - dx_above);
    out->value = above + fy * out->dy;
    return true;
}

/* False if the pixel falls outside `b`. */
INLINE bool map_pixel(const struct ica_miniature_level *a, const struct ica_miniature_level *b,
                      const struct warp *warp, int x, int y, struct pixel_pair *out)
{
    out->from[0] = (x + 0.5) * a->step_x - 0.5;
    out->from[1] = (y + 0.5) * a->step_y - 0.5;
    double to_x = warp->scale[0] * out->from[0] + warp->shift[0] + 0.5;
    double to_y = warp->scale[1] * out->from[1] + warp->shift[1] + 0.5;
    if (!interpolate(b, to_x * b->span_x - 0.5, to_y * b->span_y - 0.5, &out->b)) {
        return false;
    }
    out->a = a->samples[y * a->width + x];
    out->expected = warp->gain * out->b.value + warp->offset;
    out->residual = out->a - out->expected;
    if ((out->b.value >= WHITE && out->residual > 0) || (out->a >= WHITE && out->residual < 0)) {
        out->residual = 0;
    }
    return true;
}

/* Solve m x = v by Cholesky, leaving x in `v`. Reads only the lower triangle of `m`. False if there
 * is no solution. */
static bool solve(double m[N_UNKNOWNS][N_UNKNOWNS], double v[N_UNKNOWNS])
{
    double band[N_UNKNOWNS * ICA_CHOLESKY_BAND];
    if (!ica_cholesky((double *)m, N_UNKNOWNS, 0, band)) {
        return false;
    }
    for (int i = 0; i < N_UNKNOWNS; i++) {
        for (int k = 0; k < i; k++) {
            v[i] -= m[i][k] * v[k];
        }
        v[i] /= m[i][i];
    }
    for (int i = N_UNKNOWNS - 1; i >= 0; i--) {
        for (int k = i + 1; k < N_UNKNOWNS; k++) {
            v[i] -= m[k][i] * v[k];
        }
        v[i] /= m[i][i];
    }
    return true;
}

#define LANES 8

typedef float lanes __attribute__((vector_size(LANES * sizeof(float))));

/* The normal equations of one step, accumulated in SIMD lanes. */
struct sums {
    lanes m[N_UNKNOWNS][N_UNKNOWNS]; /* the lower triangle */
    lanes v[N_UNKNOWNS];
    lanes residuals;
    double n;
    double light;
    double squares;
};

/* Add up to LANES pixels from `x` on. Uninformative ones contribute zero. */
static void add_pixels(struct sums *sums, const struct ica_miniature_level *a,
                       const struct ica_miniature_level *b, const struct warp *warp, int x, int y,
                       int stride)
{
    lanes slopes[N_UNKNOWNS] = {0};
    lanes residual = {0};
    for (int i = 0; i < LANES && x < a->width; i++, x += stride) {
        struct pixel_pair p;
        if (!map_pixel(a, b, warp, x, y, &p)) {
            continue;
        }
        sums->n++;
        sums->light += p.a;
        sums->squares += p.a * p.a;
        if (p.residual != 0) {
            double gx = warp->gain * p.b.dx * b->span_x;
            double gy = warp->gain * p.b.dy * b->span_y;
            slopes[0][i] = (float)(gx * p.from[0]);
            slopes[1][i] = (float)gx;
            slopes[2][i] = (float)(gy * p.from[1]);
            slopes[3][i] = (float)gy;
            slopes[4][i] = (float)p.b.value;
            slopes[5][i] = 1;
            residual[i] = (float)p.residual;
        }
    }
    for (int i = 0; i < N_UNKNOWNS; i++) {
        sums->v[i] += slopes[i] * residual;
        for (int j = 0; j <= i; j++) {
            sums->m[i][j] += slopes[i] * slopes[j];
        }
    }
    sums->residuals += residual * residual;
}

static double total(const lanes *values)
{
    double sum = 0;
    for (int i = 0; i < LANES; i++) {
        sum += (double)(*values)[i];
    }
    return sum;
}

/* One Gauss-Newton step on every `stride`th pixel. Returns the residual before the step, as a share
 * of the variance of `a`; 1 if no step is possible. */
static double gauss_newton_step(const struct ica_miniature_level *a,
                                const struct ica_miniature_level *b, int stride, struct warp *warp)
{
    struct sums sums = {0};
    double m[N_UNKNOWNS][N_UNKNOWNS] = {0};
    double v[N_UNKNOWNS];
    for (int y = 0; y < a->height; y += stride) {
        for (int x = 0; x < a->width; x += LANES * stride) {
            add_pixels(&sums, a, b, warp, x, y, stride);
        }
    }
    for (int i = 0; i < N_UNKNOWNS; i++) {
        v[i] = total(&sums.v[i]);
        for (int j = 0; j <= i; j++) {
            m[i][j] = total(&sums.m[i][j]);
        }
        m[i][i] = m[i][i] * 1.0001 + 0.001; /* so that plain pictures have a solution too */
    }
    if (sums.n == 0 || !solve(m, v)) {
        return 1;
    }
    *warp = (struct warp){{warp->scale[0] + v[0], warp->scale[1] + v[2]},
                          {warp->shift[0] + v[1], warp->shift[1] + v[3]},
                          warp->gain + v[4],
                          warp->offset + v[5]};
    return total(&sums.residuals) /
           (sums.squares - sums.light * sums.light / sums.n + NOISE * sums.n);
}

/* The level of `b` that is about `span` pixels wide. */
static struct ica_miniature_level find_matching_level(const struct ica_miniature *b, double span)
{
    unsigned level = COARSEST;
    while (level > 0 && ica_miniature_level(b, level).span_x < 0.8 * span) {
        level--;
    }
    return ica_miniature_level(b, level);
}

/* The variance of a tile's residual, relative to the sum of its variances in both pictures. */
static double tile_residual(const struct ica_miniature_level *a,
                            const struct ica_miniature_level *b, const struct warp *warp, int left,
                            int top)
{
    double n = 0;
    double sums[3] = {0};
    double squares[3] = {0};
    for (int y = top; y < top + TILE && y < a->height; y++) {
        for (int x = left; x < left + TILE && x < a->width; x++) {
            struct pixel_pair p;
            if (map_pixel(a, b, warp, x, y, &p)) {
                const double values[3] = {p.a, p.expected, p.residual};
                for (int i = 0; i < 3; i++) {
                    sums[i] += values[i];
                    squares[i] += values[i] * values[i];
                }
                n++;
            }
        }
    }
    if (n < TILE * TILE / 2) {
        return 0;
    }
    for (int i = 0; i < 3; i++) {
        squares[i] = squares[i] / n - sums[i] / n * (sums[i] / n);
    }
    return squares[2] / (squares[0] + squares[1] + TILE_NOISE);
}

static bool is_plausible(const struct warp *warp)
{
    double across = fabs(warp->scale[0]);
    double down = warp->scale[1];
    return across > 1 / MAX_SCALE && across < MAX_SCALE && down > 1 / MAX_SCALE &&
           down < MAX_SCALE && fabs(warp->shift[0]) < MAX_SHIFT &&
           fabs(warp->shift[1]) < MAX_SHIFT && warp->gain * MAX_GAIN > 1 && warp->gain < MAX_GAIN &&
           fabs(warp->gain * MIDDLE + warp->offset - MIDDLE) < MAX_LIGHT;
}

/* Align `b` with `a`, coarse levels first. False as soon as they are too different. */
static bool align(const struct ica_miniature *a, const struct ica_miniature *b, struct warp *warp)
{
    bool is_bright = false; /* whether the first step has matched the brightness */
    for (unsigned level = COARSEST + 1; level-- > 0;) {
        struct ica_miniature_level of_a = ica_miniature_level(a, level);
        if (level > 0 && fmin(of_a.span_x, of_a.span_y) < LEAST_SPAN) {
            continue;
        }
        struct ica_miniature_level of_b = find_matching_level(b, of_a.span_x);
        double residual = 0;
        int n_steps = level == COARSEST ? FIRST_STEPS : STEPS;
        for (int step = 0; step < n_steps; step++) {
            residual = gauss_newton_step(&of_a, &of_b, level == 0 ? 2 : 1, warp);
            if (is_bright && residual > HOPELESS * max_residuals[level]) {
                return false;
            }
            is_bright = true;
        }
        if (!(residual < max_residuals[level]) || !is_plausible(warp)) {
            return false;
        }
    }
    return true;
}

static bool are_colours_alike(const struct ica_miniature *a, const struct ica_miniature *b,
                              bool mirrored, int max_gap)
{
    int gap = 0;
    for (int y = 0; y < COLOURS; y++) {
        for (int x = 0; x < COLOURS; x++) {
            int other = mirrored ? COLOURS - 1 - x : x;
            gap += abs(a->colours[0][y][x] - b->colours[0][y][other]) +
                   abs(a->colours[1][y][x] - b->colours[1][y][other]);
        }
    }
    return gap <= max_gap * 2 * COLOURS * COLOURS;
}

/* The samples of both miniatures must be in memory. */
static bool is_same(const struct ica_miniature *a, const struct ica_miniature *b, bool mirrored)
{
    struct warp warp = {.scale = {mirrored ? -1 : 1, 1}, .gain = 1};
    if (!align(a, b, &warp)) {
        return false;
    }
    struct ica_miniature_level of_a = ica_miniature_level(a, 0);
    struct ica_miniature_level of_b = find_matching_level(b, of_a.span_x);
    for (int y = 0; y < of_a.height; y += TILE) {
        for (int x = 0; x < of_a.width; x += TILE) {
            if (tile_residual(&of_a, &of_b, &warp, x, y) > MAX_TILE_RESIDUAL) {
                return false;
            }
        }
    }
    return true;
}

static bool is_flat(const struct ica_miniature *miniature)
{
    int low = UINT8_MAX;
    int high = 0;
    for (size_t i = 0; i < (size_t)miniature->width * miniature->height && high - low < FLAT_RANGE;
         i++) {
        low = miniature->samples[i] < low ? miniature->samples[i] : low;
        high = miniature->samples[i] > high ? miniature->samples[i] : high;
    }
    return high - low < FLAT_RANGE;
}

/* Masks of class numbers differ in what no miniature shows, so only the same file counts. */
static bool is_same_file(const struct ica_miniature *a, const struct ica_miniature *b)
{
    return a->file_hash == b->file_hash && a->width == b->width && a->height == b->height &&
           memcmp(a->samples, b->samples, ica_miniature_size(a)) == 0;
}

bool ica_same_picture(const struct ica_miniature *a, const struct ica_miniature *b)
{
    bool smaller = (uint32_t)a->width * a->height <= (uint32_t)b->width * b->height;
    const struct ica_miniature *from = smaller ? a : b;
    const struct ica_miniature *to = smaller ? b : a;
    bool straight = are_colours_alike(from, to, false, MAX_COLOUR_GAP);
    bool mirrored = are_colours_alike(from, to, true, MAX_COLOUR_GAP);
    if (!straight && !mirrored) { /* most pairs: no samples are needed */
        return false;
    }
    struct ica_miniature first = {0};
    struct ica_miniature second = {0};
    bool same =
        ica_miniature_load(from, &first) && ica_miniature_load(to, &second) &&
        (is_flat(&first) && is_flat(&second) ? is_same_file(&first, &second)
                                             : (straight && is_same(&first, &second, false)) ||
                                                   (mirrored && is_same(&first, &second, true)));
    ica_miniature_clear(&first);
    ica_miniature_clear(&second);
    return same;
}

unsigned ica_miniature_chroma(const struct ica_miniature *miniature)
{
    int chroma = 0;
    for (int y = 0; y < COLOURS; y++) {
        for (int x = 0; x < COLOURS; x++) {
            chroma += abs(miniature->colours[0][y][x]) + abs(miniature->colours[1][y][x]);
        }
    }
    return (unsigned)chroma;
}

/* Whether some spot is clearly lighter or darker, as after a retouch. */
static bool has_changed_spot(const struct ica_miniature *a, const struct ica_miniature *b,
                             const struct warp *warp)
{
    struct ica_miniature_level of_a = ica_miniature_level(a, 0);
    struct ica_miniature_level of_b = find_matching_level(b, of_a.span_x);
    for (int top = 0; top < of_a.height; top += LOOK_SPOT) {
        for (int left = 0; left < of_a.width; left += LOOK_SPOT) {
            double residual = 0;
            for (int i = 0; i < LOOK_SPOT * LOOK_SPOT; i++) {
                int x = left + i % LOOK_SPOT;
                int y = top + i / LOOK_SPOT;
                struct pixel_pair p;
                if (x < of_a.width && y < of_a.height && map_pixel(&of_a, &of_b, warp, x, y, &p)) {
                    residual += p.a - p.expected;
                }
            }
            if (fabs(residual) > LOOK_SPOT_RESIDUAL * LOOK_SPOT * LOOK_SPOT) {
                return true;
            }
        }
    }
    return false;
}

/* The samples of both miniatures must be in memory. */
static bool is_unedited(const struct ica_miniature *a, const struct ica_miniature *b)
{
    struct warp warp = {.scale = {1, 1}, .gain = 1};
    bool is_same_look = fabs(ica_picture_tone(a).mean - ica_picture_tone(b).mean) < LOOK_LIGHT &&
                        align(a, b, &warp) && fabs(warp.gain - 1) < LOOK_GAIN;
    for (int axis = 0; axis < 2; axis++) {
        is_same_look = is_same_look && fabs(warp.scale[axis] - 1) < LOOK_SCALE &&
                       fabs(warp.shift[axis]) < LOOK_SHIFT;
    }
    return is_same_look && !has_changed_spot(a, b, &warp);
}

bool ica_same_look(const struct ica_miniature *a, const struct ica_miniature *b)
{
    double of_a = ica_miniature_chroma(a);
    double of_b = ica_miniature_chroma(b);
    if (fmin(of_a, of_b) < LOOK_CHROMA * fmax(of_a, of_b) ||
        !are_colours_alike(a, b, false, LOOK_COLOUR_GAP)) {
        return false;
    }
    bool smaller = (uint32_t)a->width * a->height <= (uint32_t)b->width * b->height;
    struct ica_miniature first = {0};
    struct ica_miniature second = {0};
    bool same = ica_miniature_load(smaller ? a : b, &first) &&
                ica_miniature_load(smaller ? b : a, &second) && is_unedited(&first, &second);
    ica_miniature_clear(&first);
    ica_miniature_clear(&second);
    return same;
}
