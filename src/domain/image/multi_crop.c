/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/image/multi_crop.h"

#include <string.h>

#define MAX_THUMBNAIL_FACTOR 5 /* a long picture's thumbnail is at most this many times longer */

uint32_t ica_picture_squares(struct ica_crop crop, uint32_t width, uint32_t height)
{
    uint64_t longer = width > height ? width : height;
    uint64_t shorter = width > height ? height : width;
    if (crop.rule != ICA_RESIZE_CROP || longer <= 2 * shorter) {
        return 1;
    }
    uint64_t n = (longer + shorter - 1) / shorter;
    return n < ICA_MAX_PICTURE_SQUARES ? (uint32_t)n : ICA_MAX_PICTURE_SQUARES;
}

enum ica_status ica_picture_square(const struct ica_pixels *picture, uint32_t i, uint32_t n,
                                   struct ica_pixels *square, struct ica_error *err)
{
    uint32_t side = picture->width < picture->height ? picture->width : picture->height;
    uint32_t left = (uint32_t)((uint64_t)(picture->width - side) * i / (n - 1));
    uint32_t top = (uint32_t)((uint64_t)(picture->height - side) * i / (n - 1));
    enum ica_status status = ica_pixels_init(square, side, side, picture->layout, err);
    for (uint32_t y = 0; y < side && !status; y++) {
        memcpy(ica_pixels_row(square, y),
               ica_pixels_row(picture, top + y) + (size_t)left * picture->layout,
               ica_pixels_row_bytes(square));
    }
    return status;
}

uint32_t ica_cut_thumbnail_side(uint32_t side, uint32_t width, uint32_t height)
{
    uint64_t longer = width > height ? width : height;
    uint64_t shorter = width > height ? height : width;
    uint64_t wanted = side * longer / (2 * shorter); /* makes the shorter side `side` / 2 */
    uint64_t most = (uint64_t)side * MAX_THUMBNAIL_FACTOR;
    return (uint32_t)(wanted < side ? side : wanted > most ? most : wanted);
}
