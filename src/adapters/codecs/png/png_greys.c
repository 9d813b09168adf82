/* SPDX-License-Identifier: Apache-2.0 */
/* Grey pixels of a PNG as red, green and blue. */
#include "adapters/codecs/png/png_greys.h"

#include <string.h>

/* One pixel: `level` of `depth` bits, `shade` the same of 8. */
static void write_pixel(const struct ica_png_greys *greys, uint32_t level, uint8_t shade,
                        uint8_t *out)
{
    out[0] = out[1] = out[2] = shade;
    if (greys->samples == 4) {
        out[3] = level == greys->see_through ? 0 : 255;
    }
}

void ica_png_greys_init(struct ica_png_greys *greys, unsigned depth, int32_t transparent)
{
    *greys = (struct ica_png_greys){.depth = depth, .samples = transparent < 0 ? 3 : 4};
    uint32_t highest = (1u << depth) - 1;
    greys->see_through = transparent < 0 ? 0 : (uint32_t)transparent & highest;
    for (unsigned byte = 0; byte < 256 && depth < 8; byte++) {
        uint8_t *out = greys->packed[byte];
        for (unsigned shift = 8; shift > 0; out += greys->samples) {
            shift -= depth;
            uint32_t level = byte >> shift & highest;
            write_pixel(greys, level, (uint8_t)(level * (255 / highest)), out);
        }
    }
}

void ica_png_greys_row(const struct ica_png_greys *greys, const uint8_t *row, uint32_t width,
                       uint8_t *out)
{
    if (greys->depth < 8) {
        uint32_t pixels = 8 / greys->depth;
        for (uint32_t x = 0; x < width; x += pixels, out += pixels * greys->samples) {
            memcpy(out, greys->packed[*row++], ICA_PNG_GREY_SLACK);
        }
    } else if (greys->depth == 8) {
        for (uint32_t x = 0; x < width; x++, out += greys->samples) {
            write_pixel(greys, row[x], row[x], out);
        }
    } else {
        for (uint32_t x = 0; x < width; x++, row += 2, out += greys->samples) {
            write_pixel(greys, (uint32_t)row[0] << 8 | row[1], row[0], out);
        }
    }
}
