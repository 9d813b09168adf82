/* SPDX-License-Identifier: Apache-2.0 */
/* The raw numbers that quality scores are computed from. Brightness counts from 0 to 255. */
#ifndef ICA_DOMAIN_QUALITY_MEASUREMENTS_H
#define ICA_DOMAIN_QUALITY_MEASUREMENTS_H

#include "domain/image/pixels.h"
#include "domain/quality/luma_plane.h"

/* ---- Features that tell a sharp picture from a blurred one (focus.c) ---- */

#define ICA_N_FOCUS_BANDS    3
#define ICA_N_FOCUS_FEATURES 30

/* `bands` are the levels of a Laplacian pyramid, the finest first. False if the picture is too
 * small, or `scratch` is out of memory. */
bool ica_focus_measure(const struct ica_luma_plane bands[ICA_N_FOCUS_BANDS],
                       double features[ICA_N_FOCUS_FEATURES], struct ica_scratch *scratch);

/* ---- tones.c ---- */

/* Features that tell a bad exposure from a scene that is dark or bright by nature. */

#define ICA_N_TONE_FEATURES 24

/* Fills `features` from a sample of the pixels. Returns how much the mean colour differs between
 * parts of the picture, in steps of a sample. */
double ica_tones_measure(const struct ica_pixels *picture, double features[ICA_N_TONE_FEATURES]);

/* ---- All measurements (measurements.c) ---- */

/* Pictures are judged with a shorter side of this many pixels, or as they are if smaller. */
#define ICA_QUALITY_SIDE 384

struct ica_quality_measurements {
    double focus[ICA_N_FOCUS_FEATURES];
    double tones[ICA_N_TONE_FEATURES];
    double grain; /* root mean square of the finest detail */
    double
        strongest_edge; /* largest detail at a quarter of the size, where noise has averaged out */
    double brightest_point; /* how far a pixel stands out from its neighbours */
    double darkest;         /* brightness of the darkest area of about 8 x 8 pixels */
    double brightest;
    double colour_range; /* how much the colour differs between parts of the picture */
    bool has_focus;      /* false if the picture is too small to judge */
};

/* `picture` may have any layout and orientation. ICA_ENOMEM. */
enum ica_status ica_quality_measure(const struct ica_pixels *picture,
                                    struct ica_quality_measurements *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
