/* SPDX-License-Identifier: Apache-2.0 */
/* Grey pixels of a PNG as red, green and blue. libspng does that one pixel at a time, which takes
 * five times as long for the large black and white pages that scanners make. */
#ifndef ICA_ADAPTERS_CODECS_PNG_PNG_GREYS_H
#define ICA_ADAPTERS_CODECS_PNG_PNG_GREYS_H

#include <stddef.h>
#include <stdint.h>

/* That a row may be written beyond its end. */
#define ICA_PNG_GREY_SLACK 32

struct ica_png_greys {
    unsigned depth;       /* bits of a pixel: 1, 2, 4, 8 or 16 */
    unsigned samples;     /* of a pixel that is written: 3, or 4 with alpha */
    uint32_t see_through; /* the level that is transparent, where there is alpha */
    uint8_t packed[256]
                  [ICA_PNG_GREY_SLACK]; /* below 8 bits: the pixels that each byte stands for */
};

/* Greys of `depth` bits; `transparent` is the level that cannot be seen, or -1 for none. */
void ica_png_greys_init(struct ica_png_greys *greys, unsigned depth, int32_t transparent);

/* Write `width` pixels to `out`, which has room for them and ICA_PNG_GREY_SLACK bytes more. `row`
 * is as it stands in the file. */
void ica_png_greys_row(const struct ica_png_greys *greys, const uint8_t *row, uint32_t width,
                       uint8_t *out);

#endif
