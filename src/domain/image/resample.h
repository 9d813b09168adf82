/* SPDX-License-Identifier: Apache-2.0 */
/* Separable resampling of pixels along two axes. */
#ifndef ICA_DOMAIN_IMAGE_RESAMPLE_H
#define ICA_DOMAIN_IMAGE_RESAMPLE_H

#include <stddef.h>
#include <stdint.h>

#include "domain/image/pixels.h"
#include "domain/image/resize.h"

/* ---- One axis (resample_axis.c) ----
 * One axis of a scaled picture: which inputs make each output, and with what weights. */

/* The part [begin, begin + outputs) of `source` inputs that are scaled to `scaled`; none is 0. */
struct ica_axis_part {
    uint32_t source;
    uint32_t scaled;
    uint32_t begin;
    uint32_t outputs;
};

/* Each output is the weighted sum of the `taps` inputs from its first. */
struct ica_axis {
    uint32_t *first;  /* per output: its first input, counted from `origin` */
    int16_t *weights; /* per output: `taps` and, if that is odd, a 0; their sum is 1 << sum_bits */
    uint32_t outputs;
    uint32_t taps;
    uint32_t origin; /* the inputs that are used: [origin, origin + inputs) */
    uint32_t inputs;
    unsigned sum_bits;
};

/* Fill `*axis`, which the caller clears. Fails with ICA_ENOMEM, leaving it empty. */
enum ica_status ica_axis_init(struct ica_axis *axis, struct ica_axis_part part,
                              enum ica_resize_filter filter, struct ica_error *err) ICA_MUST_CHECK;

/* Free everything and return to all zero. */
void ica_axis_clear(struct ica_axis *axis);

/* The weights of one output. */
static inline int16_t *ica_axis_weights(const struct ica_axis *axis, uint32_t output)
{
    return axis->weights + (size_t)output * (axis->taps + axis->taps % 2);
}

/* ---- Weighted sums of rows (row_sums.c) ---- */

/* out[i] = the weighted sum of `taps` rows at i, rounded and clamped to 0 to 255, for i < n. Rows
 * lie `stride` samples apart. The weights add up to 1 << sum_bits; an odd number of them must be
 * followed by a 0. */
void ica_row_sums(const uint8_t *rows, size_t stride, size_t n, const int16_t *weights,
                  uint32_t taps, unsigned sum_bits, uint8_t *out);

/* ---- Both axes (resample.c) ---- */

/* The part of the scaled `from` that the two axes describe, into the empty `to`. ICA_ENOMEM. */
enum ica_status ica_resample(const struct ica_pixels *from, const struct ica_axis *horizontal,
                             const struct ica_axis *vertical, struct ica_pixels *to,
                             struct ica_error *err) ICA_MUST_CHECK;

/* Scale all of `from` to that size, whatever its proportions were (resize.c). ICA_ENOMEM. */
enum ica_status ica_resize_to(const struct ica_pixels *from, uint32_t width, uint32_t height,
                              struct ica_pixels *to, struct ica_error *err) ICA_MUST_CHECK;

#endif
