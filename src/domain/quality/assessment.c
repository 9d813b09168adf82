/* SPDX-License-Identifier: Apache-2.0 */
/* Scores the faults that depend on the image alone, such as blur and bad exposure. */
#include "domain/quality/assessment.h"

#include <math.h>
#include <string.h>

#include "domain/image/resize.h"
#include "domain/quality/fault_classifier.h"

/* The thresholds for size, shape and blankness are heuristics, checked on simulated faults
 * (bench/quality.md). */
#define TINY_SIDE 132.0 /* limit for the longer side, in pixels */

/* Panoramas and long screenshots are long but not narrow, so larger images may be longer. */
#define ODD_RATIO     4.0
#define NARROW_SIDE   250.0
#define MAX_ODD_RATIO 40.0

/* Thresholds in 8-bit brightness levels. */
#define BLANK_CONTRAST 6.0
#define BLANK_COLOUR   12.0
#define POCKET_GLOW    60.0
#define POCKET_EDGE    1.5
#define VISIBLE_EDGE   2.5
#define FAINT_GRAIN    3.0
#define VISIBLE_POINT  8.0 /* more than a hot pixel leaves after shrinking */

/* Scores of an enlarged preview between these do not settle whether the image is blurred (ADR 3).
 */
#define CLEARLY_SHARP   39
#define CLEARLY_BLURRED 75

/* 1 for a value of 0, 0.5 at the limit, 0 at twice that. */
static double below(double value, double limit)
{
    return 1 - value / (2 * limit);
}

static void score_size(const struct ica_image_info *info, struct ica_quality *out)
{
    double shorter = fmin(info->width, info->height);
    double longer = fmax(info->width, info->height);
    double ratio = fmin(ODD_RATIO * pow(fmax(shorter / NARROW_SIDE, 1), 2), MAX_ODD_RATIO);
    bool is_scalable = info->format && strcmp(info->format, "svg") == 0;
    ica_quality_set(out, ICA_FAULT_TINY, is_scalable ? 0 : below(longer, TINY_SIDE));
    ica_quality_set(out, ICA_FAULT_ODD_ASPECT_RATIO, below(shorter / longer, 1 / ratio));
}

/* Noise alone leaves some contrast, in proportion to its grain; that share is taken off. */
static double blankness(const struct ica_quality_measurements *m)
{
    double uniform = fmin(below(m->brightest - m->darkest - 1.2 * m->grain, BLANK_CONTRAST),
                          below(m->colour_range - 0.2 * m->grain, BLANK_COLOUR));
    double pocket = fmin(below(m->brightest, POCKET_GLOW),
                         below(m->strongest_edge - 0.4 * m->grain, POCKET_EDGE));
    return fmax(uniform, pocket);
}

static double logistic(double x)
{
    return 1 / (1 + exp(-x));
}

/* In [0, 1]; from 0.5 on the image has the fault. */
static double classify(const struct ica_fault_classifier *classifier, const double features[])
{
    double output = classifier->bias;
    for (size_t h = 0; h < classifier->n_hidden; h++) {
        const double *unit = classifier->units + h * (classifier->n_features + 2);
        double sum = unit[1];
        for (size_t i = 0; i < classifier->n_features; i++) {
            sum += unit[2 + i] * features[i];
        }
        output += unit[0] * (2 * logistic(2 * sum) - 1); /* tanh */
    }
    return logistic(output);
}

/* A clear sky has no edge that could be blurred. */
static double blurriness(const struct ica_quality_measurements *m)
{
    return m->has_focus ? fmin(classify(&ica_blurred_classifier, m->focus),
                               1 - below(m->strongest_edge, VISIBLE_EDGE))
                        : 0;
}

enum ica_status ica_quality_assess(const struct ica_pixels *picture,
                                   const struct ica_image_info *info, struct ica_quality *out,
                                   struct ica_error *err)
{
    struct ica_quality_measurements m;
    enum ica_status status = ica_quality_measure(picture, &m, err);
    if (status) {
        return status;
    }
    *out = (struct ica_quality){.is_measured = true};
    score_size(info, out);
    if (!m.has_focus) { /* In so small a picture, strong grain is the drawing itself. */
        m.grain = fmin(m.grain, FAINT_GRAIN);
    }
    /* Stars on an empty sky are no fault. Noise stays within six standard deviations. */
    double blank = blankness(&m);
    ica_quality_set(out, ICA_FAULT_BLANK,
                    fmin(blank, below(m.brightest_point - 6 * m.grain, VISIBLE_POINT)));
    if (blank < 0.5 && !ica_quality_has(out, ICA_FAULT_BLANK)) {
        ica_quality_set(out, ICA_FAULT_BLURRED, blurriness(&m));
        ica_quality_set(out, ICA_FAULT_DARK, classify(&ica_dark_classifier, m.tones));
        ica_quality_set(out, ICA_FAULT_OVEREXPOSED, classify(&ica_overexposed_classifier, m.tones));
    }
    return ICA_OK;
}

enum ica_status ica_quality_assess_preview(const struct ica_pixels *preview,
                                           const struct ica_image_info *info,
                                           struct ica_quality *out, bool *is_in_doubt,
                                           struct ica_error *err)
{
    double zoom = ICA_QUALITY_SIDE / fmin(preview->width, preview->height);
    *is_in_doubt = false;
    if (zoom <= 1) {
        return ica_quality_assess(preview, info, out, err);
    }
    /* Blur is measured in pixels, so the preview is enlarged to the usual size. */
    uint32_t side =
        (uint32_t)fmin(ceil(zoom * fmax(preview->width, preview->height)), ICA_MAX_CROP_SIDE);
    const struct ica_crop whole = {.short_side = side, .size = side, .rule = ICA_RESIZE_PAD};
    struct ica_pixels enlarged = {0};
    enum ica_status status =
        ica_resize_crop(preview, ICA_ORIENTATION_UPRIGHT, whole, &enlarged, err);
    if (!status) {
        status = ica_quality_assess(&enlarged, info, out, err);
    }
    *is_in_doubt = !status && out->scores[ICA_FAULT_BLURRED] > CLEARLY_SHARP &&
                   out->scores[ICA_FAULT_BLURRED] < CLEARLY_BLURRED;
    ica_pixels_clear(&enlarged);
    return status;
}
