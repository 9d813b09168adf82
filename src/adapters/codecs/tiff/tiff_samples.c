/* SPDX-License-Identifier: Apache-2.0 */
/* Reads raw TIFF samples one band (a strip or a row of tiles) at a time. "Inks" are CMYK. "Numbers"
 * (32-bit, signed or float samples) are read twice: first for their range, then for the picture. */
#include "adapters/codecs/tiff/tiff_reader.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/image/sample_range.h"

#define INKS            4
#define TAG_GDAL_NODATA 42113 /* the value that marks missing data, as text */

struct samples {
    TIFF *tiff;
    uint32_t width;
    uint32_t height;
    uint32_t block_width; /* a block is a strip or tile */
    uint32_t block_height;
    size_t sample_bytes;
    size_t block_samples; /* samples per pixel in a block */
    size_t channels;      /* channels that are used */
    uint16_t format;
    bool tiled;
    bool planar;
    uint8_t *block;
    uint8_t *band; /* block_height rows of width * channels samples */
};

struct range {
    double low;
    double high;
    double no_data; /* the no-data value; NaN if there is none */
};

static uint16_t get_short(TIFF *tiff, uint32_t tag)
{
    uint16_t value = 0;
    (void)TIFFGetFieldDefaulted(tiff, tag, &value);
    return value;
}

enum ica_tiff_kind ica_tiff_kind(TIFF *tiff)
{
    uint16_t bits = get_short(tiff, TIFFTAG_BITSPERSAMPLE);
    uint16_t format = get_short(tiff, TIFFTAG_SAMPLEFORMAT);
    uint16_t samples = get_short(tiff, TIFFTAG_SAMPLESPERPIXEL);
    switch (get_short(tiff, TIFFTAG_PHOTOMETRIC)) {
    case PHOTOMETRIC_SEPARATED:
        return (bits == 8 || bits == 16) && samples >= INKS &&
                       get_short(tiff, TIFFTAG_INKSET) == INKSET_CMYK
                   ? ICA_TIFF_INKS
                   : ICA_TIFF_LIGHT;
    case PHOTOMETRIC_RGB:
        if (samples < ICA_PIXELS_RGB) {
            return ICA_TIFF_LIGHT;
        }
        break;
    case PHOTOMETRIC_MINISBLACK:
    case PHOTOMETRIC_MINISWHITE:
        break;
    default:
        return ICA_TIFF_LIGHT;
    }
    bool real = format == SAMPLEFORMAT_IEEEFP && (bits == 32 || bits == 64);
    bool whole = (format == SAMPLEFORMAT_INT && (bits == 16 || bits == 32)) ||
                 (format == SAMPLEFORMAT_UINT && bits == 32);
    bool is_deep = format == SAMPLEFORMAT_UINT && bits == 16;
    return real || whole ? ICA_TIFF_NUMBERS : is_deep ? ICA_TIFF_DEEP : ICA_TIFF_LIGHT;
}

static struct samples describe(TIFF *tiff)
{
    uint16_t photometric = get_short(tiff, TIFFTAG_PHOTOMETRIC);
    struct samples samples = {
        .tiff = tiff,
        .sample_bytes = get_short(tiff, TIFFTAG_BITSPERSAMPLE) / 8u,
        .channels = photometric == PHOTOMETRIC_SEPARATED ? INKS
                    : photometric == PHOTOMETRIC_RGB     ? ICA_PIXELS_RGB
                                                         : 1,
        .format = get_short(tiff, TIFFTAG_SAMPLEFORMAT),
        .tiled = TIFFIsTiled(tiff),
        .planar = get_short(tiff, TIFFTAG_PLANARCONFIG) == PLANARCONFIG_SEPARATE,
    };
    (void)TIFFGetField(tiff, TIFFTAG_IMAGEWIDTH, &samples.width);
    (void)TIFFGetField(tiff, TIFFTAG_IMAGELENGTH, &samples.height);
    samples.block_samples = samples.planar ? 1 : get_short(tiff, TIFFTAG_SAMPLESPERPIXEL);
    if (samples.tiled) {
        (void)TIFFGetField(tiff, TIFFTAG_TILEWIDTH, &samples.block_width);
        (void)TIFFGetField(tiff, TIFFTAG_TILELENGTH, &samples.block_height);
    } else {
        samples.block_width = samples.width;
        (void)TIFFGetFieldDefaulted(tiff, TIFFTAG_ROWSPERSTRIP, &samples.block_height);
        if (samples.block_height == 0 || samples.block_height > samples.height) {
            samples.block_height = samples.height;
        }
    }
    return samples;
}

static uint64_t block_row_bytes(const struct samples *samples)
{
    return (uint64_t)samples->block_width * samples->block_samples * samples->sample_bytes;
}

static uint64_t band_row_bytes(const struct samples *samples)
{
    return (uint64_t)samples->width * samples->channels * samples->sample_bytes;
}

uint64_t ica_tiff_samples_bytes(TIFF *tiff)
{
    struct samples samples = describe(tiff);
    return (block_row_bytes(&samples) + band_row_bytes(&samples)) * samples.block_height;
}

/* Bring the channels of a block, whose first one is `channel`, to their place in the band. */
static void copy_to_band(const struct samples *samples, uint32_t left, uint32_t rows,
                         size_t channel)
{
    size_t size = samples->sample_bytes;
    size_t count = samples->planar ? 1 : samples->channels;
    uint32_t columns = samples->width - left;
    columns = columns < samples->block_width ? columns : samples->block_width;
    for (uint32_t y = 0; y < rows; y++) {
        const uint8_t *from = samples->block + y * block_row_bytes(samples);
        uint8_t *to = samples->band + y * band_row_bytes(samples) +
                      (left * samples->channels + channel) * size;
        for (uint32_t x = 0; x < columns; x++) {
            memcpy(to, from, count * size);
            from += samples->block_samples * size;
            to += samples->channels * size;
        }
    }
}

/* Fill the band whose first row is `top`; returns its rows, 0 if they cannot be read. */
static uint32_t read_band(const struct samples *samples, uint32_t top)
{
    uint32_t rows = samples->height - top;
    rows = rows < samples->block_height ? rows : samples->block_height;
    tmsize_t wanted = (tmsize_t)(rows * block_row_bytes(samples));
    tmsize_t whole = (tmsize_t)(samples->block_height * block_row_bytes(samples));
    size_t planes = samples->planar ? samples->channels : 1;
    for (size_t plane = 0; plane < planes; plane++) {
        for (uint32_t left = 0; left < samples->width; left += samples->block_width) {
            TIFF *tiff = samples->tiff;
            uint16_t sample = (uint16_t)plane;
            tmsize_t got =
                samples->tiled
                    ? TIFFReadEncodedTile(tiff, TIFFComputeTile(tiff, left, top, 0, sample),
                                          samples->block, whole)
                    : TIFFReadEncodedStrip(tiff, TIFFComputeStrip(tiff, top, sample),
                                           samples->block, wanted);
            if (got < wanted) {
                return 0;
            }
            copy_to_band(samples, left, rows, plane);
        }
    }
    return rows;
}

static double number_at(const struct samples *samples, const uint8_t *sample)
{
    union {
        float real32;
        double real64;
        int16_t int16;
        uint16_t uint16;
        int32_t int32;
        uint32_t uint32;
    } value;
    memcpy(&value, sample, samples->sample_bytes);
    if (samples->format == SAMPLEFORMAT_IEEEFP) {
        return samples->sample_bytes == sizeof value.real32 ? (double)value.real32 : value.real64;
    }
    if (samples->format == SAMPLEFORMAT_UINT) {
        return samples->sample_bytes == sizeof value.uint16 ? value.uint16 : value.uint32;
    }
    return samples->sample_bytes == sizeof value.int16 ? value.int16 : value.int32;
}

static bool is_valid_sample(const struct range *range, double number)
{
    return isfinite(number) && number != range->no_data;
}

/* Stops once the range exceeds `enough`. */
static struct range find_range(const struct samples *samples, double enough)
{
    struct range range = {.low = INFINITY, .high = -INFINITY, .no_data = NAN};
    uint32_t length = 0;
    const char *no_data = NULL;
    if (TIFFGetField(samples->tiff, TAG_GDAL_NODATA, &length, &no_data) && length && no_data &&
        no_data[length - 1] == '\0') {
        double number = strtod(no_data, NULL);
        range.no_data =
            samples->sample_bytes == sizeof(float) && samples->format == SAMPLEFORMAT_IEEEFP
                ? (double)(float)number
                : number;
    }
    uint32_t rows;
    for (uint32_t top = 0; top < samples->height && !(range.high - range.low > enough) &&
                           (rows = read_band(samples, top));
         top += rows) {
        size_t n = (size_t)rows * samples->width * samples->channels;
        for (size_t i = 0; i < n; i++) {
            double number = number_at(samples, samples->band + i * samples->sample_bytes);
            if (is_valid_sample(&range, number)) {
                range.low = fmin(range.low, number);
                range.high = fmax(range.high, number);
            }
        }
    }
    return range;
}

/* Scale a row of samples to RGB; no-data pixels are dark. */
static void convert_numbers(const struct samples *samples, const struct range *range, bool inverted,
                            const uint8_t *from, uint8_t *to)
{
    double scale = range->high > range->low ? 255 / (range->high - range->low) : 0;
    for (uint32_t x = 0; x < samples->width; x++) {
        for (size_t s = 0; s < ICA_PIXELS_RGB; s++) {
            size_t channel = samples->channels == 1 ? 0 : s;
            double number = number_at(samples, from + channel * samples->sample_bytes);
            double level = is_valid_sample(range, number) ? (number - range->low) * scale : 0;
            *to++ = (uint8_t)lround(inverted ? 255 - level : level);
        }
        from += samples->channels * samples->sample_bytes;
    }
}

/* Keep the upper 8 bits. libtiff returns samples in host byte order, here little-endian. */
static void convert_inks(const struct samples *samples, const uint8_t *from, uint8_t *to)
{
    size_t size = samples->sample_bytes;
    for (size_t i = 0; i < (size_t)samples->width * INKS; i++) {
        to[i] = from[i * size + size - 1];
    }
}

static enum ica_status put_rows(const struct samples *samples, enum ica_tiff_kind kind,
                                struct ica_raster_sink *sink, struct ica_error *err)
{
    struct range range = {0};
    bool inverted = get_short(samples->tiff, TIFFTAG_PHOTOMETRIC) == PHOTOMETRIC_MINISWHITE;
    if (kind == ICA_TIFF_NUMBERS) {
        range = find_range(samples, INFINITY);
    }
    uint32_t rows;
    for (uint32_t top = 0; top < samples->height; top += rows) {
        if (!(rows = read_band(samples, top))) {
            return ica_raster_sink_end_early(sink)
                       ? ICA_OK
                       : ica_error_set(err, ICA_ECORRUPT,
                                       "The TIFF's pixel data is damaged or truncated.");
        }
        for (uint32_t y = 0; y < rows; y++) {
            const uint8_t *from = samples->band + y * band_row_bytes(samples);
            uint8_t *to = ica_raster_sink_next(sink);
            if (kind == ICA_TIFF_INKS) {
                convert_inks(samples, from, to);
            } else {
                convert_numbers(samples, &range, inverted, from, to);
            }
            ica_raster_sink_row(sink, to);
        }
    }
    return ica_raster_sink_end(sink, err);
}

/* Free the buffers whatever is returned. */
static enum ica_status allocate(struct samples *samples, struct ica_error *err)
{
    uint64_t block =
        samples->tiled ? TIFFTileSize64(samples->tiff) : TIFFStripSize64(samples->tiff);
    if (block == 0 || block != samples->block_height * block_row_bytes(samples)) {
        return ica_error_set(err, ICA_ECORRUPT, "The TIFF's pixel data is damaged.");
    }
    samples->block = ica_array_new(samples->block_height, block_row_bytes(samples));
    samples->band = ica_array_new(samples->block_height, band_row_bytes(samples));
    return samples->block && samples->band ? ICA_OK : ica_error_nomem(err, "a TIFF");
}

bool ica_tiff_has_narrow_range(TIFF *tiff)
{
    struct samples samples = describe(tiff);
    struct ica_sample_range range = ica_sample_range_empty(UINT16_MAX);
    const struct range found = allocate(&samples, NULL)
                                   ? (struct range){0}
                                   : find_range(&samples, ica_sample_range_most(&range));
    if (found.high > found.low) {
        range.low = (uint32_t)found.low;
        range.high = (uint32_t)found.high;
    }
    free(samples.block);
    free(samples.band);
    return ica_sample_range_is_narrow(&range);
}

enum ica_status ica_tiff_samples_decode(TIFF *tiff, enum ica_tiff_kind kind,
                                        struct ica_raster_sink *sink, struct ica_error *err)
{
    struct samples samples = describe(tiff);
    enum ica_status status = allocate(&samples, err);
    if (!status) {
        status =
            ica_raster_sink_begin(sink, samples.width, samples.height,
                                  kind == ICA_TIFF_INKS ? ICA_PIXELS_CMYK : ICA_PIXELS_RGB, err);
    }
    if (!status) {
        status = put_rows(&samples, kind, sink, err);
    }
    free(samples.block);
    free(samples.band);
    return status;
}
