/* SPDX-License-Identifier: Apache-2.0 */
/* Receives a codec's rows and downscales them by an integer factor on the fly, so that a large
 * picture is never in memory at full size. */
#ifndef ICA_DOMAIN_IMAGE_RASTER_SINK_H
#define ICA_DOMAIN_IMAGE_RASTER_SINK_H

#include <stdint.h>

#include "domain/image/pixels.h"

struct ica_raster_sink {
    struct ica_pixels raster; /* result: ceil(width / factor) x ceil(height / factor) */
    uint8_t *icc;             /* owned copy of the embedded colour profile, or NULL */
    size_t icc_bytes;
    bool incomplete;   /* the file ended before its picture did */
    bool is_stretched; /* set by the codec: see sample_range.h */
    /* Settings */
    uint32_t wanted_short_side; /* a codec that can scale by itself keeps at least this much */
    /* State */
    uint32_t width; /* size of the incoming image */
    uint32_t height;
    uint32_t factor;
    uint32_t rows_in;
    uint32_t samples; /* per pixel: one more than the layout's if the image is transparent */
    uint8_t *row;     /* one row for the codec to build, when it cannot be built in the raster */
    uint16_t *sums;   /* the columns of up to `factor` rows, summed */
};

#define ICA_MAX_ICC_BYTES     (4u << 20)
#define ICA_MAX_SHRINK_FACTOR 256u /* so that a column's sum fits in 16 bits */

/* The integer factor by which a width x height picture is shrunk so that its shorter side keeps at
 * least `wanted_short_side` pixels: 1 to ICA_MAX_SHRINK_FACTOR. */
uint32_t ica_shrink_factor(uint32_t width, uint32_t height, uint32_t wanted_short_side);

/* How many times a codec should halve a picture for this shrink factor, up to `most`. */
unsigned ica_halvings(uint32_t factor, unsigned most);

/* A sink whose result keeps a shorter side of at least `wanted_short_side` (> 0) pixels where the
 * source has that many. Allocates nothing. */
void ica_raster_sink_init(struct ica_raster_sink *sink, uint32_t wanted_short_side);

/* Free everything. */
void ica_raster_sink_clear(struct ica_raster_sink *sink);

/* To be called once by the codec, when it knows the size of its rows (after its own scaling):
 * chooses the factor and allocates. ICA_ENOMEM, ICA_EINVALID (empty, or begun twice). */
enum ica_status ica_raster_sink_begin(struct ica_raster_sink *sink, uint32_t width, uint32_t height,
                                      enum ica_pixel_layout layout,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_raster_sink_begin(), for RGB pictures that may be transparent. If `transparent`, all
 * rows must come through ica_raster_sink_rgba_row(); the background is chosen at the end
 * (background.c). */
enum ica_status ica_raster_sink_begin_rgba(struct ica_raster_sink *sink, uint32_t width,
                                           uint32_t height, bool transparent,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Room for width * layout samples (RGBA if transparent) in which the codec may build the next row.
 * Valid until that row is handed in; never NULL after begin. */
uint8_t *ica_raster_sink_next(struct ica_raster_sink *sink);

/* Take the next row from the top: width * layout samples, at ica_raster_sink_next() or elsewhere.
 * Rows beyond `height` are ignored. */
void ica_raster_sink_row(struct ica_raster_sink *sink, const uint8_t *samples);

/* Like ica_raster_sink_row(), for RGBA rows. `premultiplied` says whether alpha is already in the
 * colour. Only transparent pictures use alpha. */
void ica_raster_sink_rgba_row(struct ica_raster_sink *sink, const uint8_t *rgba,
                              bool premultiplied);

/* Keep a copy of the embedded ICC profile; one that is empty or over ICA_MAX_ICC_BYTES is ignored,
 * as is one for which there is no memory: the image is then read as sRGB. */
void ica_raster_sink_profile(struct ica_raster_sink *sink, const uint8_t *icc, size_t icc_bytes);

/* Begin with the first row again, for another picture of the same size: before the first row, or
 * after the last. */
void ica_raster_sink_restart(struct ica_raster_sink *sink);

/* To be called once after the last row: ICA_ECORRUPT if rows are missing. */
enum ica_status ica_raster_sink_end(struct ica_raster_sink *sink,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* To be called instead when the file has no more rows. True if at least half of them came: the
 * result ends with them and is marked as incomplete. Otherwise the result is unusable. */
bool ica_raster_sink_end_early(struct ica_raster_sink *sink) ICA_MUST_CHECK;

#endif
