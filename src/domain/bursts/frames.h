/* SPDX-License-Identifier: Apache-2.0 */
/* Compares the photos that may form a burst. */
#ifndef ICA_DOMAIN_BURSTS_FRAMES_H
#define ICA_DOMAIN_BURSTS_FRAMES_H

#include "domain/bursts/burst.h"
#include "domain/image/image.h"
#include "domain/image/miniature.h"

/* ---- Which shot of a burst to keep, and why ---- */

/* Comparable between shots of one scene only. */
struct ica_shot_measures {
    int rating;        /* as in struct ica_photo_facts */
    double sharpness;  /* > 0; does not depend on the exposure */
    double brightness; /* > 0; the mean, up to 256 */
};

/* `sharpness` comes from ica_sharpness(). The miniature (thumbnail) must be in memory. */
struct ica_shot_measures ica_shot_measure(const struct ica_miniature *miniature, double sharpness,
                                          int rating);

struct ica_best_shot {
    size_t index;
    unsigned because; /* bits of enum ica_shot_merit */
};

/* The highest rating wins; then sharpness, less a penalty for an exposure unlike that of the
 * others. The first wins a tie. `scratch` has room for `n` + 1 numbers; `n` > 0. */
struct ica_best_shot ica_best_shot(const struct ica_shot_measures shots[], size_t n,
                                   double scratch[]);

/* ---- Whether two photos are files of one shot, or shots of one scene ---- */

/* A photo with the time of its capture. Everything is borrowed. */
struct ica_frame {
    int64_t image;
    const char *path;
    const char *sha256;
    const struct ica_image_info *info;
    int64_t clock_s;        /* ica_frame_clock() */
    double sharpness;       /* ica_sharpness() */
    const float *embedding; /* unit length */
    size_t dim;
    struct ica_miniature miniature;
};

/* What the camera's clock showed, in seconds. False if the photo's date is only a guess. */
bool ica_frame_clock(const struct ica_image_info *info, int64_t *clock_s);

/* Whether two photos that one camera took in the same second are raw file and JPEG, original and
 * edit, or copies. */
bool ica_frames_are_one_shot(const struct ica_frame *a, const struct ica_frame *b);

/* Whether `a` rather than `b` should represent the shot that both files belong to. */
bool ica_frame_is_plainer(const struct ica_frame *a, const struct ica_frame *b);

/* Whether they show the same scene with the same subject. `pause_s` is the pause before the later
 * one: in a short time a subject can move, but not be replaced. False if a miniature (thumbnail)
 * cannot be read. */
bool ica_frames_show_one_scene(const struct ica_frame *a, const struct ica_frame *b,
                               int64_t pause_s);

/* Whether they have roughly the same view, whatever has happened in it. */
bool ica_frames_overlap(const struct ica_frame *a, const struct ica_frame *b);

/* Whether the `n` shots of a burst, in order, belong together: an exposure bracket, the frames of a
 * panorama, or a focus stack. */
bool ica_frames_are_series(const struct ica_frame *const frames[],
                           const struct ica_shot_measures measures[], size_t n);

#endif
