/* SPDX-License-Identifier: Apache-2.0 */
/* A sharpness measure, comparable only between copies of a picture at the same size. */
#include "domain/image/pixels.h"

double ica_sharpness(const struct ica_pixels *pixels)
{
    size_t row_bytes = ica_pixels_row_bytes(pixels);
    uint64_t sum = 0;
    uint64_t n = 0;
    for (uint32_t y = 1; y + 1 < pixels->height; y++) {
        const uint8_t *green = ica_pixels_row(pixels, y) + 1;
        for (uint32_t x = 1; x + 1 < pixels->width; x++) {
            const uint8_t *p = green + 3 * (size_t)x;
            int rest = 4 * p[0] - p[-3] - p[3] - p[row_bytes] - *(p - row_bytes);
            sum += (uint64_t)(rest * rest);
            n++;
        }
    }
    return n ? (double)sum / (16 * (double)n) : 0;
}
