/* SPDX-License-Identifier: Apache-2.0 */
/* The raster sink: a box filter over whole cells of factor x factor pixels, row by row.
 *
 * Rows are first summed column by column (a loop that the compiler vectorises); after `factor` rows
 * each cell's columns are added and divided by the number of pixels that are really in the cell, so
 * that the last column and row are true averages too. Memory: the result plus one row of sums. */
#include "domain/image/raster_sink.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/image/pixels.h"

#define RECIPROCAL_BITS 42

uint32_t ica_shrink_factor(uint32_t width, uint32_t height, uint32_t wanted_short_side)
{
    uint32_t factor = (width < height ? width : height) / wanted_short_side;
    if (factor > ICA_MAX_SHRINK_FACTOR) {
        return ICA_MAX_SHRINK_FACTOR;
    }
    return factor ? factor : 1;
}

unsigned ica_halvings(uint32_t factor, unsigned most)
{
    unsigned halvings = 0;
    while (halvings < most && factor >> (halvings + 1) > 0) {
        halvings++;
    }
    return halvings;
}

void ica_raster_sink_init(struct ica_raster_sink *sink, uint32_t wanted_short_side)
{
    *sink = (struct ica_raster_sink){.wanted_short_side = wanted_short_side};
}

void ica_raster_sink_clear(struct ica_raster_sink *sink)
{
    ica_pixels_clear(&sink->raster);
    free(sink->icc);
    free(sink->row);
    free(sink->sums);
    ica_raster_sink_init(sink, sink->wanted_short_side);
}

static uint32_t divide_up(uint32_t a, uint32_t b)
{
    return a / b + (a % b != 0);
}

/* `samples` of a pixel stand in the raster until the end; then it has its layout. */
static enum ica_status begin(struct ica_raster_sink *sink, uint32_t width, uint32_t height,
                             enum ica_pixel_layout layout, uint32_t samples, struct ica_error *err)
{
    if (sink->raster.samples || width == 0 || height == 0 || sink->wanted_short_side == 0) {
        return ica_error_set(err, ICA_EINVALID, "An image needs at least one pixel.");
    }
    uint32_t factor = ica_shrink_factor(width, height, sink->wanted_short_side);
    enum ica_status status =
        ica_pixels_init(&sink->raster, divide_up(width, factor), divide_up(height, factor),
                        (enum ica_pixel_layout)samples, err);
    if (status) {
        return status;
    }
    sink->raster.layout = layout;
    sink->width = width;
    sink->height = height;
    sink->factor = factor;
    sink->samples = samples;
    sink->row = ica_array_new(width, samples);
    sink->sums = factor > 1 ? ica_array_new((size_t)width * samples, sizeof *sink->sums) : NULL;
    if (!sink->row || (factor > 1 && !sink->sums)) {
        return ica_error_nomem(err, "a row of pixels");
    }
    return ICA_OK;
}

enum ica_status ica_raster_sink_begin(struct ica_raster_sink *sink, uint32_t width, uint32_t height,
                                      enum ica_pixel_layout layout, struct ica_error *err)
{
    return begin(sink, width, height, layout, (uint32_t)layout, err);
}

enum ica_status ica_raster_sink_begin_rgba(struct ica_raster_sink *sink, uint32_t width,
                                           uint32_t height, bool transparent, struct ica_error *err)
{
    return begin(sink, width, height, ICA_PIXELS_RGB,
                 transparent ? ICA_PIXELS_RGB + 1 : ICA_PIXELS_RGB, err);
}

/* Row `y` of the raster while it is filled. */
static uint8_t *raster_row(struct ica_raster_sink *sink, uint32_t y)
{
    return sink->raster.samples + (size_t)y * sink->raster.width * sink->samples;
}

uint8_t *ica_raster_sink_next(struct ica_raster_sink *sink)
{
    bool direct = sink->factor == 1 && sink->rows_in < sink->height;
    return direct ? raster_row(sink, sink->rows_in) : sink->row;
}

/* One raster row: average each cell of the summed columns. n pixels sum to less than 2^8 * n, and
 * n <= 2^16, so multiplying with ceil(2^42 / n) neither overflows nor rounds wrongly. */
static void average_cells(struct ica_raster_sink *sink, uint32_t rows)
{
    size_t samples = sink->samples;
    uint8_t *out = raster_row(sink, (sink->rows_in - 1) / sink->factor);
    const uint16_t *cell = sink->sums;
    for (uint32_t x = 0; x < sink->width; x += sink->factor) {
        uint32_t left = sink->width - x;
        uint32_t columns = left < sink->factor ? left : sink->factor;
        uint32_t n = columns * rows;
        uint64_t reciprocal = ((UINT64_C(1) << RECIPROCAL_BITS) + n - 1) / n;
        for (size_t s = 0; s < samples; s++) {
            uint32_t sum = n / 2;
            for (size_t column = 0; column < columns; column++) {
                sum += cell[column * samples + s];
            }
            out[s] = (uint8_t)((sum * reciprocal) >> RECIPROCAL_BITS);
        }
        out += samples;
        cell += columns * samples;
    }
}

void ica_raster_sink_row(struct ica_raster_sink *sink, const uint8_t *samples)
{
    if (sink->rows_in >= sink->height) {
        return;
    }
    size_t row_samples = (size_t)sink->width * sink->samples;
    if (sink->factor == 1) {
        uint8_t *to = raster_row(sink, sink->rows_in++);
        if (to != samples) {
            memcpy(to, samples, row_samples);
        }
        return;
    }
    uint16_t *sums = sink->sums;
    for (size_t i = 0; i < row_samples; i++) {
        sums[i] = (uint16_t)(sums[i] + samples[i]);
    }
    sink->rows_in++;
    uint32_t rows = (sink->rows_in - 1) % sink->factor + 1;
    if (rows == sink->factor || sink->rows_in == sink->height) {
        average_cells(sink, rows);
        memset(sums, 0, row_samples * sizeof *sums);
    }
}

/* x / 255, rounded, for x up to 255 * 255. */
static uint32_t divide_by_255(uint32_t x)
{
    return (x + 128 + ((x + 128) >> 8)) >> 8;
}

/* Red, green and blue over white, and how much of it shows through. */
static void lay_over_white(const uint8_t *rgba, bool premultiplied, uint32_t width, uint8_t *to)
{
    for (uint32_t x = 0; x < width; x++, to += 4, rgba += 4) {
        uint32_t alpha = rgba[3];
        if (alpha == 255) { /* most pixels of most pictures */
            memcpy(to, rgba, 3);
            to[3] = 0;
            continue;
        }
        for (size_t s = 0; s < 3; s++) {
            uint32_t colour = premultiplied ? rgba[s] : divide_by_255(rgba[s] * alpha);
            uint32_t sum = colour + 255 - alpha;
            to[s] = (uint8_t)(sum > 255 ? 255 : sum);
        }
        to[3] = (uint8_t)(255 - alpha);
    }
}

void ica_raster_sink_rgba_row(struct ica_raster_sink *sink, const uint8_t *rgba, bool premultiplied)
{
    uint8_t *row = ica_raster_sink_next(sink);
    if (sink->samples > ICA_PIXELS_RGB) {
        lay_over_white(rgba, premultiplied, sink->width, row);
    } else {
        for (size_t x = 0; x < sink->width; x++) {
            memcpy(row + x * ICA_PIXELS_RGB, rgba + x * 4, ICA_PIXELS_RGB);
        }
    }
    ica_raster_sink_row(sink, row);
}

void ica_raster_sink_profile(struct ica_raster_sink *sink, const uint8_t *icc, size_t icc_bytes)
{
    if (sink->icc || !icc || icc_bytes == 0 || icc_bytes > ICA_MAX_ICC_BYTES) {
        return;
    }
    sink->icc = malloc(icc_bytes);
    if (sink->icc) {
        memcpy(sink->icc, icc, icc_bytes);
        sink->icc_bytes = icc_bytes;
    }
}

void ica_raster_sink_restart(struct ica_raster_sink *sink)
{
    sink->rows_in = 0;
}

static void finish(struct ica_raster_sink *sink)
{
    if (sink->samples > (uint32_t)sink->raster.layout) {
        ica_ground_lay(sink->raster.samples, (size_t)sink->raster.width * sink->raster.height);
    }
}

enum ica_status ica_raster_sink_end(struct ica_raster_sink *sink, struct ica_error *err)
{
    if (sink->rows_in < sink->height) {
        return ica_error_set(err, ICA_ECORRUPT, "The image is truncated after %u of its %u rows.",
                             sink->rows_in, sink->height);
    }
    finish(sink);
    return ICA_OK;
}

bool ica_raster_sink_end_early(struct ica_raster_sink *sink)
{
    if (sink->rows_in == 0 || sink->rows_in < sink->height - sink->rows_in) {
        return false;
    }
    uint32_t rows = sink->rows_in % sink->factor;
    if (rows && sink->rows_in < sink->height) {
        average_cells(sink, rows);
    }
    sink->raster.height = divide_up(sink->rows_in, sink->factor);
    sink->incomplete = true;
    finish(sink);
    return true;
}
