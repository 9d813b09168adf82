/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses and applies the background ("ground") of a transparent picture. */
#include "domain/image/pixels.h"

#define DARK           96 /* not black, so that black outlines of white art are seen too */
#define FAINT          32 /* levels from white that are hard to see */
#define VISIBLE_ONE_IN 32 /* white is used if 1 / this of the painted area shows on it */

static uint8_t darkest(const uint8_t *rgb)
{
    uint8_t lower = rgb[0] < rgb[1] ? rgb[0] : rgb[1];
    return lower < rgb[2] ? lower : rgb[2];
}

/* Whether enough of what is painted differs from white. */
static bool shows_on_white(const uint8_t *samples, size_t n)
{
    uint64_t painted = 0;
    uint64_t visible = 0;
    for (size_t i = 0; i < n; i++, samples += 4) {
        uint32_t cover = 255u - samples[3];
        painted += cover;
        if ((255u - darkest(samples)) * 255 > cover * FAINT) {
            visible += cover;
        }
    }
    return visible * VISIBLE_ONE_IN >= painted;
}

void ica_ground_lay(uint8_t *samples, size_t n)
{
    uint32_t darker = shows_on_white(samples, n) ? 0 : 255 - DARK;
    const uint8_t *from = samples;
    for (size_t i = 0; i < n; i++, from += 4, samples += 3) {
        uint32_t less = (from[3] * darker + 127) / 255;
        for (size_t s = 0; s < 3; s++) {
            samples[s] = (uint8_t)(from[s] > less ? from[s] - less : 0);
        }
    }
}
