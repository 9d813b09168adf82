/* SPDX-License-Identifier: Apache-2.0 */
/* A small grey picture of a whole image, kept to tell whether two files show the same; it does the
 * work of a perceptual hash. */
#ifndef ICA_DOMAIN_IMAGE_MINIATURE_H
#define ICA_DOMAIN_IMAGE_MINIATURE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "domain/image/pixels.h"

/* About, of the finest level. With a quarter of them different letters are taken for one. */
#define ICA_MINIATURE_PIXELS 16384

/* Of one run, which take 2 GB; images behind them are known by their vectors alone. */
#define ICA_MAX_MINIATURES 100000

#define ICA_MINIATURE_LEVELS  4
#define ICA_MINIATURE_COLOURS 4 /* cells a side */

/* Where the samples of many miniatures are while nobody looks at them. Thread-safe. */
struct ica_miniature_source {
    /* Fill `samples` with what is at `place`; false if it cannot be read. */
    bool (*read)(const struct ica_miniature_source *self, uint64_t place, uint8_t *samples,
                 size_t size);
};

/* Starts all zero. */
struct ica_miniature {
    uint8_t *samples; /* owned: brightness, each level half as wide and high as the one before */
    const struct ica_miniature_source *shelf; /* borrowed; has them instead, if it is not NULL */
    uint64_t place;                           /* there */
    uint16_t width;                           /* of the finest */
    uint16_t height;
    /* Mean blue and red less brightness, in cells of the whole picture. */
    int8_t colours[2][ICA_MINIATURE_COLOURS][ICA_MINIATURE_COLOURS];
};

struct ica_miniature_level {
    const uint8_t *samples;
    int width;
    int height;
    double span_x; /* how many of its pixels the picture is wide, the last one of which may be a
                      part */
    double span_y;
    double step_x; /* 1 / span_x */
    double step_y;
};

/* The longer side to which a width x height picture is to be shrunk for a miniature of `pixels`. */
uint32_t ica_miniature_side(uint32_t width, uint32_t height, uint32_t pixels);

/* Make the miniature of a picture of that size, sRGB. ICA_ENOMEM. */
enum ica_status ica_miniature_make(struct ica_miniature *miniature, const struct ica_pixels *pixels,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Bytes of the samples. */
size_t ica_miniature_size(const struct ica_miniature *miniature);

/* The miniature with its samples at hand, to be cleared; false if there are none. */
bool ica_miniature_take(const struct ica_miniature *miniature, struct ica_miniature *out);

/* One of its levels; 0 is the finest. */
struct ica_miniature_level ica_miniature_level(const struct ica_miniature *miniature,
                                               unsigned level);

/* Accepts an all-zero struct. */
void ica_miniature_clear(struct ica_miniature *miniature);

#endif
