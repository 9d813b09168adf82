/* SPDX-License-Identifier: Apache-2.0 */
/* Contrast is the standard deviation of lightness. While a picture fades in, it grows from frame to
 * frame. */
#include "domain/image/frame_choice.h"

#include <math.h>

/* These thresholds are heuristics, not fitted to data. */
#define NOTHING    3.0  /* a frame with less contrast, in 8-bit levels, is blank */
#define GROWTH     1.05 /* smallest growth of contrast per frame during a fade-in */
#define MAX_FRAMES 256u

/* Transparent pixels count as grey, so that both black and white art differ from them. */
static double contrast_of(const uint8_t *rgba, size_t n)
{
    uint64_t sum = 0;
    uint64_t squares = 0;
    for (size_t i = 0; i < n; i++, rgba += 4) {
        uint32_t bare = 255u - rgba[3];
        uint32_t level = (rgba[0] + 2u * rgba[1] + rgba[2]) / 4 + bare / 2;
        sum += level;
        squares += level * level;
    }
    double mean = (double)sum / (double)n;
    return sqrt(fmax((double)squares / (double)n - mean * mean, 0));
}

bool ica_frame_choice_look(struct ica_frame_choice *choice, const uint8_t *rgba, size_t n)
{
    double contrast = n ? contrast_of(rgba, n) : 0;
    bool first = choice->n_frames++ == 0;
    choice->take = first || contrast > choice->contrast * GROWTH;
    if (choice->take) {
        choice->contrast = contrast;
    }
    bool still_nothing = choice->contrast < NOTHING;
    return (still_nothing || (choice->take && !first)) && choice->n_frames < MAX_FRAMES;
}
