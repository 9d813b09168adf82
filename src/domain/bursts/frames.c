/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the photos (frames) that may form a burst. A shot is one exposure, which may have
 * several files: raw and JPEG, edits, copies. */
#include "domain/bursts/frames.h"

#include <math.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "domain/bursts/same_scene.h"
#include "domain/image/local_time.h"
#include "domain/image/photo_date.h"
#include "domain/image/photo_name.h"
#include "domain/image/same_picture.h"
#include "domain/vectors/dot.h"

/* ---- Which shot of a burst to keep, and why ---- */

/* These weights are heuristics, checked on simulated bursts (bench/quality.md). */
#define MID_GREY        118
#define USUAL_EXPOSURE  0.15 /* log ratio of brightness that costs nothing */
#define EXPOSURE_WEIGHT 2    /* a shot half as bright has to be three times as sharp */
#define SHARPER         1.05 /* smallest ratio of sharpness that is reported as a merit */

/* Like ica_sharpness(), for one pyramid level of a miniature (thumbnail). */
static double detail_of(const struct ica_miniature *miniature, unsigned index)
{
    const struct ica_miniature_level level = ica_miniature_level(miniature, index);
    double sum = 0;
    for (int y = 1; y + 1 < level.height; y++) {
        for (int x = 1; x + 1 < level.width; x++) {
            const uint8_t *p = &level.samples[y * level.width + x];
            int rest = 4 * p[0] - p[-1] - p[1] - p[level.width] - p[-level.width];
            sum += rest * rest;
        }
    }
    return (sum + 1) / (16.0 * level.width * level.height);
}

/* Two ratios, so that the exposure cancels out. The sharpness of the model input relative to its
 * contrast notices the slightest blur, but takes sensor noise for detail; the miniature's finest
 * level against the next one has the noise averaged away. */
struct ica_shot_measures ica_shot_measure(const struct ica_miniature *miniature, double sharpness,
                                          int rating)
{
    const struct ica_miniature_level level = ica_miniature_level(miniature, 1);
    int n = level.width * level.height;
    double sum = 0;
    double squares = 0;
    for (int i = 0; i < n; i++) {
        sum += level.samples[i];
        squares += level.samples[i] * level.samples[i];
    }
    double mean = sum / n;
    double fine = (sharpness + 0.01) / (squares / n - mean * mean + 1);
    double coarse = detail_of(miniature, 0) / detail_of(miniature, 1);
    return (struct ica_shot_measures){rating, sqrt(fine) * coarse * coarse, mean + 1};
}

/* The median, which suits night scenes, snow and brackets alike. Mid-grey breaks a tie. */
static double median_brightness(const struct ica_shot_measures shots[], size_t n, double scratch[])
{
    for (size_t i = 0; i < n; i++) {
        scratch[i] = shots[i].brightness;
    }
    scratch[n] = MID_GREY;
    return ica_nth_least(scratch, n | 1, n / 2);
}

static double exposure_error(const struct ica_shot_measures *shot, double usual)
{
    return fmax(0, fabs(log(shot->brightness / usual)) - USUAL_EXPOSURE);
}

static double shot_score(const struct ica_shot_measures *shot, double usual)
{
    return log(shot->sharpness) - EXPOSURE_WEIGHT * exposure_error(shot, usual);
}

struct ica_best_shot ica_best_shot(const struct ica_shot_measures shots[], size_t n,
                                   double scratch[])
{
    double usual = median_brightness(shots, n, scratch);
    const struct ica_shot_measures *best = shots;
    for (const struct ica_shot_measures *shot = shots + 1; shot < shots + n; shot++) {
        bool is_better = shot->rating != best->rating
                             ? shot->rating > best->rating
                             : shot_score(shot, usual) > shot_score(best, usual);
        best = is_better ? shot : best;
    }
    /* A merit counts if some shot falls short in it, and none is clearly better. */
    unsigned ahead = 0;
    unsigned behind = 0;
    for (const struct ica_shot_measures *shot = shots; shot < shots + n; shot++) {
        double exposure = exposure_error(shot, usual) - exposure_error(best, usual);
        ahead |= best->rating > shot->rating ? ICA_SHOT_RATING : 0U;
        ahead |= best->sharpness > SHARPER * shot->sharpness ? ICA_SHOT_SHARPNESS : 0U;
        behind |= shot->sharpness > SHARPER * best->sharpness ? ICA_SHOT_SHARPNESS : 0U;
        ahead |= exposure > USUAL_EXPOSURE / 2 ? ICA_SHOT_EXPOSURE : 0U;
        behind |= exposure < -USUAL_EXPOSURE / 2 ? ICA_SHOT_EXPOSURE : 0U;
    }
    return (struct ica_best_shot){(size_t)(best - shots), ahead & ~behind};
}

/* ---- Same shot or same scene ----
 * Blur moves an embedding far but leaves the coarse picture as it is; a subject that moves does the
 * opposite. So either one may be the evidence, if the other does not contradict it. The thresholds
 * were tuned on the `tune` half of bench/bench_bursts.py's simulated bursts (bench/quality.md),
 * except MIN_OVERLAP, which is a heuristic. */

#define COPY_DISTANCE 0.2 /* largest cosine distance between copies of one shot */
#define MIN_OVERLAP   0.7 /* smallest correlation of overlapping views */
#define MAX_DISTANCE  0.7 /* largest cosine distance within one scene */

/* The least that a series changes from one frame to the next. These are heuristics, not fitted to
 * data. */
#define BRACKET_STEP 1.15 /* ratio of brightness: half a stop */
#define PAN_STEP     0.12 /* share of the frame; more than a hand shakes */
#define FOCUS_STEP   1.5  /* ratio of detail; hand-held frames of a still scene gave up to 1.4 */
#define STILL        0.93 /* correlation of frames from a tripod */

/* How two shots differ. */
struct difference {
    double distance;
    struct ica_scene_match match;
    double blur; /* how many times sharper one is than the other */
};

/* Two shots show one scene if they are within all limits of a row. */
static const struct rule {
    int64_t max_pause_s;
    double max_distance;
    double min_correlation;
    double max_local_change;
    double max_colour_gap;
    double min_blur;
} rules[] = {
    {INT64_MAX, MAX_DISTANCE, 0.88, 0.17, 0.65, 0}, /* only the camera has moved */
    {3, MAX_DISTANCE, 0.85, 0.4, 0.65, 2},          /* blur has wiped out the finest detail */
    {2, 0.55, 0.84, 0.35, 0.4, 0},                  /* a part of the scene has moved */
    {2, 0.15, 0.65, 2, 0.3, 0}, /* most has moved, but the embeddings are close */
};

bool ica_frame_clock(const struct ica_image_info *info, int64_t *clock_s)
{
    return info->facts.date_kind >= ICA_DATE_DIGITIZED && !ica_date_precision(info->taken_at) &&
           ica_photo_clock_s(info, clock_s);
}

static double distance_of(const struct ica_frame *a, const struct ica_frame *b)
{
    return 1 - ica_dot(a->embedding, b->embedding, a->dim);
}

static uint64_t pixels_of(const struct ica_frame *frame)
{
    return (uint64_t)frame->info->width * frame->info->height;
}

bool ica_frames_are_one_shot(const struct ica_frame *a, const struct ica_frame *b)
{
    if (strcmp(a->sha256, b->sha256) == 0 || ica_photo_names_are_versions(a->path, b->path)) {
        return true;
    }
    bool are_serial = pixels_of(a) == pixels_of(b) && ica_photo_names_are_serial(a->path, b->path);
    return !are_serial && distance_of(a, b) < COPY_DISTANCE &&
           ica_same_look(&a->miniature, &b->miniature);
}

/* Prefer the camera's own JPEG: it is comparable from shot to shot, and every browser shows it. */
static int plainness(const struct ica_frame *frame)
{
    bool is_raw = frame->info->format && strcmp(frame->info->format, "raw") == 0;
    return ica_photo_name_is_edit(frame->path) ? 0 : is_raw ? 1 : 2;
}

bool ica_frame_is_plainer(const struct ica_frame *a, const struct ica_frame *b)
{
    if (plainness(a) != plainness(b)) {
        return plainness(a) > plainness(b);
    }
    return pixels_of(a) != pixels_of(b) ? pixels_of(a) > pixels_of(b)
                                        : strlen(a->path) < strlen(b->path);
}

static struct difference compare(const struct ica_frame *a, const struct ica_frame *b)
{
    struct difference found = {.distance = distance_of(a, b)};
    struct ica_miniature miniature_a = {0};
    struct ica_miniature miniature_b = {0};
    if (found.distance < MAX_DISTANCE && ica_miniature_load(&a->miniature, &miniature_a) &&
        ica_miniature_load(&b->miniature, &miniature_b)) {
        double ratio = ica_shot_measure(&miniature_a, a->sharpness, 0).sharpness /
                       ica_shot_measure(&miniature_b, b->sharpness, 0).sharpness;
        found.match = ica_scene_match(&miniature_a, &miniature_b);
        found.blur = ratio > 1 ? ratio : 1 / ratio;
    }
    ica_miniature_clear(&miniature_a);
    ica_miniature_clear(&miniature_b);
    return found;
}

bool ica_frames_show_one_scene(const struct ica_frame *a, const struct ica_frame *b,
                               int64_t pause_s)
{
    if (a->clock_s == b->clock_s && pixels_of(a) != pixels_of(b)) {
        return false; /* two crops of one photo */
    }
    const struct difference found = compare(a, b);
    bool fits = false;
    if (found.match.is_paper) {
        return false; /* miniatures cannot tell two pages of text apart */
    }
    for (const struct rule *rule = rules; rule < rules + ICA_ARRAY_LEN(rules); rule++) {
        fits |= pause_s <= rule->max_pause_s && found.distance < rule->max_distance &&
                found.match.correlation > rule->min_correlation &&
                found.match.local_change < rule->max_local_change &&
                found.match.colour_gap < rule->max_colour_gap && found.blur >= rule->min_blur;
    }
    return fits;
}

bool ica_frames_overlap(const struct ica_frame *a, const struct ica_frame *b)
{
    return compare(a, b).match.correlation > MIN_OVERLAP;
}

/* ---- Series ---- */

/* No two frames are equally bright. Not every camera marks its brackets in EXIF. */
static bool is_bracket(const struct ica_shot_measures measures[], size_t n)
{
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < i; k++) {
            if (fabs(log(measures[i].brightness / measures[k].brightness)) < log(BRACKET_STEP)) {
                return false;
            }
        }
    }
    return true;
}

/* Each frame has moved on in the same direction. */
static bool is_pan(const struct ica_frame *const frames[], size_t n)
{
    struct ica_scene_match last = {0};
    for (size_t i = 1; i < n; i++) {
        const struct ica_scene_match step = compare(frames[i - 1], frames[i]).match;
        if (hypot(step.shift_x, step.shift_y) < PAN_STEP ||
            step.shift_x * last.shift_x + step.shift_y * last.shift_y < 0) {
            return false;
        }
        last = step;
    }
    return true;
}

/* In a still scene, one part gets sharper while another gets softer. */
static bool is_focus_stack(const struct ica_frame *const frames[], size_t n)
{
    for (size_t i = 2; i < n; i++) {
        const struct ica_scene_match step = compare(frames[i - 2], frames[i]).match;
        if (step.correlation > STILL && step.focus_change > FOCUS_STEP) {
            return true;
        }
    }
    return false;
}

bool ica_frames_are_series(const struct ica_frame *const frames[],
                           const struct ica_shot_measures measures[], size_t n)
{
    return is_pan(frames, n) || (n > 2 && (is_bracket(measures, n) || is_focus_stack(frames, n)));
}
