/* SPDX-License-Identifier: Apache-2.0 */
/* Pixels: a rectangle of 8-bit samples. */
#include "domain/image/pixels.h"

#include <stdlib.h>

#include "base/memory.h"

enum ica_status ica_pixels_init(struct ica_pixels *pixels, uint32_t width, uint32_t height,
                                enum ica_pixel_layout layout, struct ica_error *err)
{
    if (width == 0 || height == 0 || layout == ICA_PIXELS_UNSET) {
        return ica_error_set(err, ICA_EINVALID, "An image needs at least one pixel.");
    }
    size_t size_bytes;
    bool fits = ica_size_multiply((size_t)width * (size_t)layout, height, &size_bytes);
    uint8_t *samples = fits ? malloc(size_bytes) : NULL;
    if (!samples) {
        return ica_error_nomem(err, "pixels");
    }
    *pixels =
        (struct ica_pixels){.samples = samples, .width = width, .height = height, .layout = layout};
    return ICA_OK;
}

void ica_pixels_clear(struct ica_pixels *pixels)
{
    free(pixels->samples);
    *pixels = (struct ica_pixels){0};
}

double ica_sharpness(const struct ica_pixels *pixels)
{
    size_t row_bytes = ica_pixels_row_bytes(pixels);
    uint64_t sum = 0;
    uint64_t n = 0;
    for (uint32_t y = 1; y + 1 < pixels->height; y++) {
        const uint8_t *green = ica_pixels_row(pixels, y) + 1;
        for (uint32_t x = 1; x + 1 < pixels->width; x++) {
            const uint8_t *p = green + 3 * (size_t)x;
            int laplacian = 4 * p[0] - p[-3] - p[3] - p[row_bytes] - *(p - row_bytes);
            sum += (uint64_t)(laplacian * laplacian);
            n++;
        }
    }
    return n ? (double)sum / (16 * (double)n) : 0;
}
