/* SPDX-License-Identifier: Apache-2.0 */
/* A plain TIFF on standard output: how helpers that decode pixels give them back. */
#ifndef ICA_HELPERS_TIFF_OUT_H
#define ICA_HELPERS_TIFF_OUT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "domain/image/image.h"

struct ica_tiff_out {
    uint32_t width;
    uint32_t height;
    uint32_t samples; /* per pixel, 8 bits each: RGB, RGBA or CMYK */
    bool inks;
    bool premultiplied;
    const uint8_t *icc; /* borrowed; NULL without one */
    size_t icc_bytes;
    const uint8_t *exif; /* the source's EXIF block, borrowed; NULL if none */
    size_t exif_bytes;
    const uint8_t *xmp; /* the source's XMP packet, borrowed; NULL if none */
    size_t xmp_bytes;
};

/* Write everything before the pixels. They follow row by row, and may end early. */
void ica_tiff_out_begin(const struct ica_tiff_out *tiff);

#endif
