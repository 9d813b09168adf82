/* SPDX-License-Identifier: Apache-2.0 */
/* Takes the raw measurements that quality scores are computed from. Brightness is from 0 to 255. */
#include "domain/quality/measurements.h"

#include <math.h>

struct extremes {
    double lowest;
    double highest;
};

static struct extremes extremes_of(const struct ica_luma_plane *plane)
{
    int lowest = INT16_MAX;
    int highest = INT16_MIN;
    for (size_t i = 0; i < plane->width * plane->height; i++) {
        lowest = plane->values[i] < lowest ? plane->values[i] : lowest;
        highest = plane->values[i] > highest ? plane->values[i] : highest;
    }
    return (struct extremes){(double)lowest / ICA_LUMA_UNIT, (double)highest / ICA_LUMA_UNIT};
}

static double root_mean_square(const struct ica_luma_plane *plane)
{
    size_t n = plane->width * plane->height;
    int64_t sum = 0;
    for (size_t i = 0; i < n; i++) {
        sum += (int32_t)(plane->values[i] * plane->values[i]);
    }
    return sqrt((double)sum / (double)n) / ICA_LUMA_UNIT;
}

enum ica_status ica_quality_measure(const struct ica_pixels *picture,
                                    struct ica_quality_measurements *out, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct ica_luma_plane bands[ICA_N_FOCUS_BANDS];
    struct ica_luma_plane rest = ica_luma_plane_of(picture, ICA_QUALITY_SIDE, &scratch);
    for (size_t i = 0; i < ICA_N_FOCUS_BANDS; i++) {
        bands[i] = rest;
        rest = ica_luma_plane_split(&bands[i], &scratch);
    }
    *out = (struct ica_quality_measurements){0};
    if (!scratch.failed) {
        struct extremes edges = extremes_of(&bands[ICA_N_FOCUS_BANDS - 1]);
        struct extremes areas = extremes_of(&rest);
        out->grain = root_mean_square(&bands[0]);
        out->strongest_edge = fmax(-edges.lowest, edges.highest);
        out->brightest_point = extremes_of(&bands[0]).highest;
        out->darkest = areas.lowest;
        out->brightest = areas.highest;
        out->colour_range = ica_tones_measure(picture, out->tones);
        out->has_focus = ica_focus_measure(bands, out->focus, &scratch);
    }
    bool failed = scratch.failed;
    ica_scratch_clear(&scratch);
    return failed ? ica_error_nomem(err, "the quality of an image") : ICA_OK;
}
