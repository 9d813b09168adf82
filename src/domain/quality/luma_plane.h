/* SPDX-License-Identifier: Apache-2.0 */
/* The brightness of a picture, and the steps of a Laplacian pyramid over it. All in integers, so
 * every processor gives the same scores. */
#ifndef ICA_DOMAIN_QUALITY_LUMA_PLANE_H
#define ICA_DOMAIN_QUALITY_LUMA_PLANE_H

#include "base/scratch.h"
#include "domain/image/pixels.h"

#define ICA_LUMA_UNIT 4 /* values per step of an 8-bit sample */

/* `values` belongs to a scratch arena, and is NULL if that ran out of memory. */
struct ica_luma_plane {
    int16_t *values;
    size_t width;
    size_t height;
};

/* Red, green and blue of a pixel in either layout. Colour profiles are ignored. */
void ica_pixel_rgb(const uint8_t *pixel, enum ica_pixel_layout layout, int rgb[3]);

static inline int ica_luma(int red, int green, int blue)
{
    return (77 * red + 150 * green + 29 * blue) * ICA_LUMA_UNIT / 256;
}

/* The picture shrunk to a shorter side of `max_short_side` by averaging; never enlarged. */
struct ica_luma_plane ica_luma_plane_of(const struct ica_pixels *picture, uint32_t max_short_side,
                                        struct ica_scratch *scratch);

/* Leave only the finest detail in `plane`, and return the rest at half the size. */
struct ica_luma_plane ica_luma_plane_split(struct ica_luma_plane *plane,
                                           struct ica_scratch *scratch);

#endif
