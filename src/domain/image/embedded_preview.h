/* SPDX-License-Identifier: Apache-2.0 */
/* Whether the small picture that a camera embeds in a file can stand in for the main image. */
#ifndef ICA_DOMAIN_IMAGE_EMBEDDED_PREVIEW_H
#define ICA_DOMAIN_IMAGE_EMBEDDED_PREVIEW_H

#include "domain/image/image.h"
#include "domain/image/pixels.h"

/* HEIC and AVIF have no reduced scale: their main image takes some 20 times as long as a thumbnail.
 */
bool ica_is_slow_to_decode(const struct ica_image_info *image);

/* Whether a preview of this size has the image's aspect ratio and a shorter side of at least
 * `min_short_side`, and is small enough to save time. */
bool ica_preview_fits(uint32_t width, uint32_t height, const struct ica_image_info *image,
                      uint32_t min_short_side);

/* A rectangle of the main image as it is stored. It may reach beyond the right and lower edges. */
struct ica_image_part {
    const struct ica_pixels *pixels; /* RGB */
    uint32_t left;
    uint32_t top;
    uint32_t image_width;
    uint32_t image_height;
    unsigned orientation; /* EXIF orientation of the main image */
};

/* Whether the upright RGB `preview` has the part's colours in the part's place. False if the part
 * is too small to tell. */
bool ica_preview_shows(const struct ica_pixels *preview, const struct ica_image_part *part);

#endif
