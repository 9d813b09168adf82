/* SPDX-License-Identifier: Apache-2.0 */
/* Decides whether a file is a re-encoded, rotated or edited version of a known picture.
 *
 * Works on miniatures (small grey thumbnails). An edit is found by fitting a window of one picture
 * to the whole of the other: a coarse search over positions and sizes, then hill climbing, which
 * may also tilt the window. */
#include "domain/image/same_picture.h"

#include <math.h>
#include <stdlib.h>

/* These thresholds are heuristics, not fitted to data. */
#define MAX_TONE_GAP   1.5
#define MAX_MEAN_GAP   1.5 /* mean brightness difference that re-encoding may cause */
#define MAX_SAMPLE_GAP 12
#define MAX_COLOUR_GAP 1.5
#define MIN_DEVIATION  4  /* below it a picture is plain */
#define MAX_PLAIN_GAP  16 /* largest colour difference between edits of a plain picture */
#define MIN_DETAIL     4  /* brightness step between neighbours that counts as detail */
#define MAX_KEPT_GAP   2  /* brightness difference of a sample that was left alone */
#define MIN_CAST       12 /* mean colour of a picture that clearly has one */

#define COARSE       12 /* samples a side */
#define FINE         32
#define N_SIZES      12 /* window sizes tried, down to a third */
#define SIZE_STEP    0.91
#define PLACE_STEP   0.06 /* search step, as a share of the window */
#define MIN_COARSE   0.5  /* correlation that is worth climbing from */
#define N_HALVINGS   5
#define MAX_CLIMBS   12
#define MAX_OVERHANG 0.006 /* share of the picture by which a window may leave it */
#define MIN_TILT     0.01  /* radians */
#define GOOD_SCORE   0.9

enum parameter { X, Y, SIZE, TILT, N_PARAMETERS };

/* X and Y are offsets from the picture's centre, as fractions of its sides. SIZE 1 is the largest
 * window that fits. */
struct window {
    double at[N_PARAMETERS];
    double span[2]; /* width and height at SIZE 1 */
};

struct grid {
    int side;
    double values[FINE * FINE];
};

struct ica_picture_tone ica_picture_tone(const struct ica_miniature *miniature)
{
    size_t n = (size_t)miniature->width * miniature->height;
    uint64_t sum = 0;
    uint64_t squares = 0;
    for (size_t i = 0; i < n; i++) {
        sum += miniature->samples[i];
        squares += (uint64_t)miniature->samples[i] * miniature->samples[i];
    }
    double mean = (double)sum / (double)n;
    return (struct ica_picture_tone){mean,
                                     sqrt(fmax(0, (double)squares / (double)n - mean * mean))};
}

bool ica_picture_tones_match(struct ica_picture_tone a, struct ica_picture_tone b)
{
    return fabs(a.mean - b.mean) <= MAX_TONE_GAP && fabs(a.deviation - b.deviation) <= MAX_TONE_GAP;
}

static double mean_colour(const struct ica_miniature *miniature, int plane)
{
    int sum = 0;
    for (int y = 0; y < ICA_MINIATURE_COLOURS; y++) {
        for (int x = 0; x < ICA_MINIATURE_COLOURS; x++) {
            sum += miniature->colours[plane][y][x];
        }
    }
    return (double)sum / (ICA_MINIATURE_COLOURS * ICA_MINIATURE_COLOURS);
}

static double colour_gap(const struct ica_miniature *a, const struct ica_miniature *b)
{
    return hypot(mean_colour(a, 0) - mean_colour(b, 0), mean_colour(a, 1) - mean_colour(b, 1));
}

bool ica_picture_is_plain(const struct ica_miniature *miniature)
{
    return ica_picture_tone(miniature).deviation < MIN_DEVIATION;
}

static double distance_at(const struct ica_miniature *a, const struct ica_miniature *b,
                          unsigned orientation)
{
    int sum = 0;
    if (a->width != (orientation & ICA_TURN_SWAPS ? b->height : b->width) ||
        a->height != (orientation & ICA_TURN_SWAPS ? b->width : b->height)) {
        return HUGE_VAL;
    }
    for (int y = 0; y < a->height; y++) {
        for (int x = 0; x < a->width; x++) {
            int gap = abs(a->samples[y * a->width + x] -
                          b->samples[ica_turned_index(x, y, a->width, a->height, orientation)]);
            if (gap > MAX_SAMPLE_GAP) {
                return HUGE_VAL;
            }
            sum += gap;
        }
    }
    return (double)sum / (a->width * a->height);
}

double ica_picture_distance(const struct ica_miniature *a, const struct ica_miniature *b)
{
    double least = HUGE_VAL;
    double colours = colour_gap(a, b);
    for (unsigned orientation = 0;
         orientation < ICA_N_TURNS && least > 0 && colours <= MAX_COLOUR_GAP; orientation++) {
        least = fmin(least, distance_at(a, b, orientation));
    }
    bool is_near = least <= MAX_MEAN_GAP && (least + colours <= 0 || !ica_picture_is_plain(a));
    return is_near ? least : HUGE_VAL;
}

/* ---- Edits ---- */

static double sample_at(const struct ica_miniature_level *level, double x, double y)
{
    x = x < 0 ? 0 : x > level->width - 1 ? level->width - 1 : x;
    y = y < 0 ? 0 : y > level->height - 1 ? level->height - 1 : y;
    int left = (int)x;
    int top = (int)y;
    const uint8_t *p = &level->samples[top * level->width + left];
    int right = left + 1 < level->width;
    int below = top + 1 < level->height ? level->width : 0;
    double upper = p[0] + (x - left) * (p[right] - p[0]);
    double lower = p[below] + (x - left) * (p[below + right] - p[below]);
    return upper + (y - top) * (lower - upper);
}

static void sample(const struct ica_miniature *picture, const struct window *window, int side,
                   struct grid *out)
{
    double width = window->span[0] * window->at[SIZE] * picture->width;
    double height = window->span[1] * window->at[SIZE] * picture->height;
    unsigned depth = 0;
    while (depth + 1 < ICA_MINIATURE_LEVELS && sqrt(width * height) >= 1.5 * (side << depth)) {
        depth++;
    }
    const struct ica_miniature_level level = ica_miniature_level(picture, depth);
    double cosine = cos(window->at[TILT]) / (1 << depth);
    double sine = sin(window->at[TILT]) / (1 << depth);
    double centre_x = (window->at[X] + 0.5) * level.span_x - 0.5;
    double centre_y = (window->at[Y] + 0.5) * level.span_y - 0.5;
    out->side = side;
    for (int row = 0; row < side; row++) {
        for (int column = 0; column < side; column++) {
            double x = ((column + 0.5) / side - 0.5) * width;
            double y = ((row + 0.5) / side - 0.5) * height;
            out->values[row * side + column] = sample_at(&level, centre_x + cosine * x - sine * y,
                                                         centre_y + sine * x + cosine * y);
        }
    }
}

static void sample_whole(const struct ica_miniature *picture, unsigned orientation, int side,
                         struct grid *out)
{
    const struct window whole = {.at = {[SIZE] = 1}, .span = {1, 1}};
    struct grid upright;
    sample(picture, &whole, side, &upright);
    out->side = side;
    for (int i = 0; i < side * side; i++) {
        out->values[i] =
            upright.values[ica_turned_index(i % side, i / side, side, side, orientation)];
    }
}

/* The correlation of the differences between neighbours. Their square roots count, so that one
 * strong edge, such as a horizon or an added caption, does not decide alone. */
static double correlate(const struct grid *a, const struct grid *b)
{
    int side = a->side;
    double both = 0;
    double sum_a = 1;
    double sum_b = 1;
    for (int i = 0; i < side * (side - 1); i++) {
        int along = i / (side - 1) * side + i % (side - 1);
        const double x[] = {a->values[along + 1] - a->values[along],
                            a->values[i + side] - a->values[i]};
        const double y[] = {b->values[along + 1] - b->values[along],
                            b->values[i + side] - b->values[i]};
        for (int k = 0; k < 2; k++) {
            both += copysign(sqrt(fabs(x[k] * y[k])), x[k] * y[k]);
            sum_a += fabs(x[k]);
            sum_b += fabs(y[k]);
        }
    }
    return both / sqrt(sum_a * sum_b);
}

static double fit(const struct ica_miniature *picture, const struct window *window,
                  const struct grid *wanted)
{
    struct grid seen;
    sample(picture, window, wanted->side, &seen);
    return correlate(&seen, wanted);
}

/* Move `window`, whose span is set, to where it fits best. */
static double search(const struct ica_miniature *picture, const struct grid *wanted,
                     struct window *window)
{
    struct window tried = *window;
    double best = -1;
    for (int k = 0; k < N_SIZES; k++) {
        double slack[2];
        int steps[2];
        tried.at[SIZE] = pow(SIZE_STEP, k);
        for (int axis = X; axis <= Y; axis++) {
            double span = tried.span[axis] * tried.at[SIZE];
            slack[axis] = 1 - span;
            steps[axis] = (int)fmin(COARSE, ceil(slack[axis] / (span * PLACE_STEP)));
        }
        for (int i = 0; i < (steps[X] + 1) * (steps[Y] + 1); i++) {
            const int place[] = {i % (steps[X] + 1), i / (steps[X] + 1)};
            for (int axis = X; axis <= Y; axis++) {
                tried.at[axis] =
                    steps[axis] ? slack[axis] * ((double)place[axis] / steps[axis] - 0.5) : 0;
            }
            double score = fit(picture, &tried, wanted);
            *window = score > best ? tried : *window;
            best = fmax(best, score);
        }
    }
    return best;
}

static double climb(const struct ica_miniature *picture, const struct grid *wanted,
                    struct window *window)
{
    double best = fit(picture, window, wanted);
    for (int halvings = 0; halvings < N_HALVINGS; halvings++) {
        double step = window->at[SIZE] * PLACE_STEP / (2 << halvings);
        double before = -2;
        for (int round = 0; round < MAX_CLIMBS && best > before; round++) {
            before = best;
            for (int i = 0; i < 2 * N_PARAMETERS; i++) {
                struct window tried = *window;
                tried.at[i / 2] += i % 2 ? step : -step;
                double score = fit(picture, &tried, wanted);
                *window = score > best ? tried : *window;
                best = fmax(best, score);
            }
        }
    }
    return best;
}

/* Whether the window leaves the picture on one side only: it shows what no edit could. */
static bool is_shifted(const struct window *window)
{
    for (int axis = X; axis <= Y; axis++) {
        double slack = fabs(1 - window->span[axis] * window->at[SIZE]) / 2;
        if (fabs(window->at[axis]) - slack > MAX_OVERHANG && slack < PLACE_STEP / 4) {
            return fabs(window->at[TILT]) < MIN_TILT;
        }
    }
    return false;
}

/* How well a window of `whole` fits the turned `part`. */
static double fit_part(const struct ica_miniature *whole, const struct ica_miniature *part,
                       unsigned orientation, struct window *window)
{
    double shape = (double)part->width / part->height;
    double ratio =
        (orientation & ICA_TURN_SWAPS ? 1 / shape : shape) * whole->height / whole->width;
    struct grid wanted;
    *window = (struct window){.span = {fmin(1, ratio), fmin(1, 1 / ratio)}};
    sample_whole(part, orientation, COARSE, &wanted);
    if (search(whole, &wanted, window) < MIN_COARSE) {
        return 0;
    }
    (void)climb(whole, &wanted, window);
    sample_whole(part, orientation, FINE, &wanted);
    return climb(whole, &wanted, window);
}

static bool have_opposite_colours(const struct ica_miniature *a, const struct ica_miniature *b)
{
    const double x[] = {mean_colour(a, 0), mean_colour(a, 1)};
    const double y[] = {mean_colour(b, 0), mean_colour(b, 1)};
    return hypot(x[0], x[1]) > MIN_CAST && hypot(y[0], y[1]) > MIN_CAST &&
           x[0] * y[0] + x[1] * y[1] < 0;
}

/* The share of the detail that is the same in both. Painting over a part leaves most of it, though
 * the paint's strong edges spoil the correlation. */
static double untouched_share(const struct ica_miniature *a, const struct ica_miniature *b)
{
    const int n = a->width == b->width && a->height == b->height ? a->width * a->height : 0;
    int n_details = 0;
    int n_kept = 0;
    for (int i = 1; i < n; i++) {
        const uint8_t *x = a->samples + i;
        const uint8_t *y = b->samples + i;
        if (i % a->width > 0 &&
            (abs(x[0] - x[-1]) >= MIN_DETAIL || abs(y[0] - y[-1]) >= MIN_DETAIL)) {
            n_details++;
            n_kept += abs(x[0] - y[0]) <= MAX_KEPT_GAP && abs(x[-1] - y[-1]) <= MAX_KEPT_GAP;
        }
    }
    return n_kept / fmax(1, n_details);
}

double ica_picture_edit_score(const struct ica_miniature *a, const struct ica_miniature *b)
{
    struct window best_window = {0};
    double best = untouched_share(a, b);
    if (have_opposite_colours(a, b)) {
        return -1;
    }
    if (ica_picture_is_plain(a) && ica_picture_is_plain(b)) {
        return colour_gap(a, b) <= MAX_PLAIN_GAP;
    }
    for (unsigned i = 0; i < 2 * ICA_N_TURNS && best < GOOD_SCORE; i++) {
        struct window window;
        double score = i % 2 ? fit_part(b, a, i / 2, &window) : fit_part(a, b, i / 2, &window);
        best_window = score > best ? window : best_window;
        best = fmax(best, score);
    }
    return is_shifted(&best_window) ? -1 : best;
}
