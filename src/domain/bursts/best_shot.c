/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/bursts/best_shot.h"

#include <math.h>
#include <stdlib.h>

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

static int compare_numbers(const void *a, const void *b)
{
    double x = *(const double *)a;
    double y = *(const double *)b;
    return (x > y) - (x < y);
}

/* The median, which suits night scenes, snow and brackets alike. Mid-grey breaks a tie. */
static double usual_brightness(const struct ica_shot_measures shots[], size_t n, double scratch[])
{
    for (size_t i = 0; i < n; i++) {
        scratch[i] = shots[i].brightness;
    }
    scratch[n] = MID_GREY;
    qsort(scratch, n | 1, sizeof *scratch, compare_numbers);
    return scratch[n / 2];
}

static double exposure_error(const struct ica_shot_measures *shot, double usual)
{
    return fmax(0, fabs(log(shot->brightness / usual)) - USUAL_EXPOSURE);
}

static double worth(const struct ica_shot_measures *shot, double usual)
{
    return log(shot->sharpness) - EXPOSURE_WEIGHT * exposure_error(shot, usual);
}

struct ica_best_shot ica_best_shot(const struct ica_shot_measures shots[], size_t n,
                                   double scratch[])
{
    double usual = usual_brightness(shots, n, scratch);
    const struct ica_shot_measures *best = shots;
    for (const struct ica_shot_measures *shot = shots + 1; shot < shots + n; shot++) {
        bool is_better = shot->rating != best->rating ? shot->rating > best->rating
                                                      : worth(shot, usual) > worth(best, usual);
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
