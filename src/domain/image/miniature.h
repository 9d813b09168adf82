/* SPDX-License-Identifier: Apache-2.0 */
/* A miniature is a small greyscale pyramid of a whole image. Like a perceptual hash, it tells
 * whether two files show the same picture. */
#ifndef ICA_DOMAIN_IMAGE_MINIATURE_H
#define ICA_DOMAIN_IMAGE_MINIATURE_H

#include <stddef.h>
#include <stdint.h>

#include "domain/image/pixels.h"

/* Approximate size of the finest level. With a quarter as many pixels, different letters are
 * confused. */
#define ICA_MINIATURE_PIXELS 16384

/* Limit per run (2 GB); further images are compared by their embeddings alone. */
#define ICA_MAX_MINIATURES 100000

#define ICA_MINIATURE_LEVELS  4
#define ICA_MINIATURE_COLOURS 4 /* cells a side */

/* Storage for the samples of miniatures that were spilled from memory. Thread-safe. */
struct ica_miniature_source {
    /* Read the samples stored at `place`; false on failure. */
    bool (*read)(const struct ica_miniature_source *self, uint64_t place, uint8_t *samples,
                 size_t size);
};

/* Starts all zero. */
struct ica_miniature {
    uint8_t *samples; /* owned: brightness, each level half as wide and high as the one before */
    /* borrowed; holds the samples if they were spilled, else NULL */
    const struct ica_miniature_source *shelf;
    uint64_t place; /* location of the samples in `shelf` */
    uint16_t width; /* size of the finest level */
    uint16_t height;
    uint32_t duration_ms; /* 0 unless it shows the frames of a video */
    int64_t file_hash;    /* ica_sha256_prefix() of its file; 0: unknown */
    /* Mean chroma (blue and red minus brightness) on a grid over the picture. */
    int8_t colours[2][ICA_MINIATURE_COLOURS][ICA_MINIATURE_COLOURS];
};

struct ica_miniature_level {
    const uint8_t *samples;
    int width;
    int height;
    double span_x; /* picture width in this level's pixels; may be fractional */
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

/* Copy the miniature to `out` with its samples in memory; the caller clears it. False if there are
 * no samples. */
bool ica_miniature_load(const struct ica_miniature *miniature, struct ica_miniature *out);

/* One level of the pyramid; 0 is the finest. */
struct ica_miniature_level ica_miniature_level(const struct ica_miniature *miniature,
                                               unsigned level);

#define ICA_N_TURNS    8 /* bit 0 mirrors x, bit 1 mirrors y, bit 2 swaps them */
#define ICA_TURN_SWAPS 4

/* Where sample x, y of a turned picture of that size is in the unturned one. */
static inline int ica_turned_index(int x, int y, int width, int height, unsigned turn)
{
    x = turn & 1 ? width - 1 - x : x;
    y = turn & 2 ? height - 1 - y : y;
    return turn & ICA_TURN_SWAPS ? x * height + y : y * width + x;
}

/* Accepts an all-zero struct. */
void ica_miniature_clear(struct ica_miniature *miniature);

#endif
