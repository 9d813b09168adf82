/* SPDX-License-Identifier: Apache-2.0 */
/* Panoramas, screenshots, tall posters: the centre crop that many models use, says little of a
 * picture that is more than twice as long as wide. Such pictures are embedded as several squares,
 * from one end to the other (multi-crop).
 *
 * Measured with the default model as the mean average precision of finding a picture's kind: 0.45
 * by the middle, 0.35 by the whole picture on a grey background, 0.54 by three squares and 0.55 by
 * five or eight (200 panoramas); 0.75, 0.78, 0.91 and 0.96 (48 long screenshots). Below 2 : 1 it
 * makes no difference. */
#ifndef ICA_DOMAIN_IMAGE_MULTI_CROP_H
#define ICA_DOMAIN_IMAGE_MULTI_CROP_H

#include "domain/image/pixels.h"
#include "domain/image/resize.h"

/* Bounds the cost of very long pictures; more squares hardly help. */
#define ICA_MAX_PICTURE_SQUARES 5

/* The number of squares for a width x height picture: 1, unless it is long and the model's rule
 * would cut most of it off. */
uint32_t ica_picture_squares(struct ica_crop crop, uint32_t width, uint32_t height);

/* Copy square `i` of `n` > 1 into the empty `square`. They are as large as the picture allows and
 * spread evenly from the left or the top; neighbours may overlap. Fails with ICA_ENOMEM. */
enum ica_status ica_picture_square(const struct ica_pixels *picture, uint32_t i, uint32_t n,
                                   struct ica_pixels *square, struct ica_error *err) ICA_MUST_CHECK;

/* The longer side of a thumbnail that is cropped to a tile, where `side` is that of other pictures:
 * long ones get more, so that the tile is not filled with a few pixels. */
uint32_t ica_cut_thumbnail_side(uint32_t side, uint32_t width, uint32_t height);

/* The model input for a long picture is a column of squares. These return their number, and a
 * borrowed view of one. */
static inline uint32_t ica_column_count(const struct ica_pixels *column)
{
    return column->height / column->width;
}

static inline struct ica_pixels ica_column_at(const struct ica_pixels *column, uint32_t i)
{
    struct ica_pixels square = *column;
    square.samples = ica_pixels_row(column, i * column->width);
    square.height = column->width;
    return square;
}

#endif
