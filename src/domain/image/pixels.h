/* SPDX-License-Identifier: Apache-2.0 */
/* Pictures in memory, and simple operations on them. */
#ifndef ICA_DOMAIN_IMAGE_PIXELS_H
#define ICA_DOMAIN_IMAGE_PIXELS_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

/* ---- Pixel buffers (pixels.c) ----
 * A rectangle of 8-bit samples, rows from the top, no padding. */

enum ica_pixel_layout {
    ICA_PIXELS_UNSET,
    ICA_PIXELS_RGB = 3,  /* the value is the number of samples per pixel */
    ICA_PIXELS_CMYK = 4, /* 0 = no ink */
};

struct ica_pixels {
    uint8_t *samples; /* owned by the struct: height * width * layout bytes */
    uint32_t width;
    uint32_t height;
    enum ica_pixel_layout layout;
};

/* Allocate (not zeroed). ICA_EINVALID for an empty side, ICA_ENOMEM. `*pixels` must be empty. */
enum ica_status ica_pixels_init(struct ica_pixels *pixels, uint32_t width, uint32_t height,
                                enum ica_pixel_layout layout, struct ica_error *err) ICA_MUST_CHECK;

/* Free the samples and return to all zero. */
void ica_pixels_clear(struct ica_pixels *pixels);

/* Bytes of one row. */
static inline size_t ica_pixels_row_bytes(const struct ica_pixels *pixels)
{
    return (size_t)pixels->width * (size_t)pixels->layout;
}

/* First sample of row `y`. */
static inline uint8_t *ica_pixels_row(const struct ica_pixels *pixels, uint32_t y)
{
    return pixels->samples + (size_t)y * ica_pixels_row_bytes(pixels);
}

/* ---- EXIF orientation (orientation.c) ---- */

/* Turn and mirror `pixels` in place (its sides swap for 5 to 8) so that it is upright.
 * `orientation` is EXIF's 1 to 8; anything else counts as 1. ICA_ENOMEM. */
enum ica_status ica_orientation_apply(struct ica_pixels *pixels, unsigned orientation,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The orientation that turns a picture clockwise by `n` quarters. */
static inline unsigned ica_orientation_of_turns(unsigned n)
{
    return (const unsigned[]){1, 6, 3, 8}[n % 4];
}

/* Fill the empty `to` with `from`, turned clockwise by `n` quarters. ICA_ENOMEM. */
enum ica_status ica_pixels_turn(const struct ica_pixels *from, unsigned n, struct ica_pixels *to,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Whether making the picture upright reverses the order of its stored columns, or rows. */
bool ica_orientation_reverses_columns(unsigned orientation);
bool ica_orientation_reverses_rows(unsigned orientation);

/* ---- Background (background.c) ----
 * The background ("ground") for a transparent picture: white, unless that would hide the
 * picture. */

/* Turn `n` pixels into RGB, in place. They come as four samples: red, green and blue as they look
 * on white, and how much of the ground shows through, 0 to 255. White art (logos, icons,
 * signatures) gets a dark ground; the choice rests on these pixels alone. */
void ica_ground_lay(uint8_t *samples, size_t n);

/* Mean squared difference between each RGB pixel's green and the mean of its four neighbours; 0 for
 * pictures with fewer than three pixels a side. Comparable only between copies of a picture at the
 * same size. */
double ica_sharpness(const struct ica_pixels *pixels);

#endif
