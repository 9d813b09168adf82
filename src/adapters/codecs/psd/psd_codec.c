/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes Photoshop's merged (composite) picture a row at a time. The layers are skipped. */
#include "adapters/codecs/psd/psd_codec.h"

#include <math.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/codecs/psd/psd_file.h"
#include "base/byte_order.h"
#include "base/memory.h"
#include "domain/image/exif.h"

/* ---- Linear light and CIELAB to sRGB --------------------------------------------------------- */

#define PSD_CURVE_STEPS 4096

/* Lookup table of the sRGB transfer function, from black to white. */
struct psd_curve {
    uint8_t levels[PSD_CURVE_STEPS + 1];
};

static void psd_curve_init(struct psd_curve *curve)
{
    for (size_t i = 0; i <= PSD_CURVE_STEPS; i++) {
        double light = (double)i / PSD_CURVE_STEPS;
        double level = light <= 0.0031308 ? 12.92 * light : 1.055 * pow(light, 1 / 2.4) - 0.055;
        curve->levels[i] = (uint8_t)lround(255 * level);
    }
}

/* Encode linear `light` (1 is white) as an sRGB level. */
static uint8_t psd_encode(const struct psd_curve *curve, double light)
{
    double within = fmin(fmax(light, 0), 1); /* NaN becomes 0 */
    return curve->levels[(size_t)(within * PSD_CURVE_STEPS + 0.5)];
}

/* The inverse of CIELAB's f(t), a cube root that is linear near black (CIE 15). */
static double lab_f_inverse(double f)
{
    return f > 6.0 / 29 ? f * f * f : 3 * (6.0 / 29) * (6.0 / 29) * (f - 4.0 / 29);
}

/* Turn a pixel from CIELAB (lightness; a and b around 128) to sRGB, in place. */
static void psd_lab_to_rgb(const struct psd_curve *curve, uint8_t pixel[3])
{
    /* From XYZ, relative to the D50 white point, to linear sRGB (Bradford adaptation). */
    static const double matrix[3][3] = {
        {3.0217267, -1.6168667, -0.4048601},
        {-0.9437481, 1.9161415, 0.0276066},
        {0.0693711, -0.2289914, 1.1596203},
    };
    double y = (pixel[0] * 100 / 255.0 + 16) / 116;
    double x = lab_f_inverse(y + (pixel[1] - 128) / 500.0);
    double z = lab_f_inverse(y - (pixel[2] - 128) / 200.0);
    y = lab_f_inverse(y);
    for (size_t i = 0; i < 3; i++) {
        pixel[i] = psd_encode(curve, matrix[i][0] * x + matrix[i][1] * y + matrix[i][2] * z);
    }
}

/* ---- The codec ---- */

#define RGBA_BYTES      4
#define BYTES_PER_PIXEL 16u /* covers three row buffers: stored bytes, samples and pixels */

/* Rows of the merged picture, whose channels lie one after the other. */

#define ICA_PSD_MAX_ROW_CHANNELS 4

struct psd_rows {
    const struct ica_psd *psd;
    uint32_t n;        /* channels that are read */
    size_t row_bytes;  /* bytes in one channel's decompressed row */
    uint8_t *unpacked; /* owned: one row of one channel */
    struct psd_curve curve;
    uint32_t row; /* next row to read */
    /* Where that row begins in each channel */
    size_t offset[ICA_PSD_MAX_ROW_CHANNELS];
};

enum compression {
    RAW,
    PACK_BITS, /* preceded by a table of row lengths */
};

static enum ica_status fail_truncated(struct ica_error *err)
{
    return ica_error_set(err, ICA_ECORRUPT, "The Photoshop file's image data is truncated.");
}

static size_t length_bytes(const struct ica_psd *psd)
{
    return psd->large ? 4 : 2;
}

/* Compressed length of a row; rows are numbered consecutively across channels. */
static size_t packed_length(const struct ica_psd *psd, uint64_t row)
{
    size_t width = length_bytes(psd);
    return (size_t)ica_big_endian(psd->pixels.bytes + row * width, width);
}

/* Find where each channel begins; false if the file is too short. */
static bool find_channels(struct psd_rows *rows)
{
    const struct ica_psd *psd = rows->psd;
    uint64_t size = psd->pixels.size;
    if (psd->compression == RAW) {
        for (uint32_t c = 0; c < rows->n; c++) {
            rows->offset[c] = (size_t)((uint64_t)c * psd->height * rows->row_bytes);
        }
        return (uint64_t)rows->n * psd->height * rows->row_bytes <= size;
    }
    uint64_t table = (uint64_t)psd->channels * psd->height * length_bytes(psd);
    if (table > size) {
        return false;
    }
    uint64_t offset = table;
    for (uint64_t row = 0; row < (uint64_t)rows->n * psd->height; row++) {
        if (row % psd->height == 0) {
            rows->offset[row / psd->height] = (size_t)offset;
        }
        offset += packed_length(psd, row);
    }
    return offset <= size;
}

/* Start at the first row of the first `n` channels. Clear the rows even on failure. Fails with
 * ICA_ECORRUPT, ICA_ENOMEM or ICA_EUNAVAILABLE (a compression that Photoshop does not use here). */
static enum ica_status psd_rows_init(struct psd_rows *rows, const struct ica_psd *psd, uint32_t n,
                                     struct ica_error *err)
{
    *rows = (struct psd_rows){
        .psd = psd, .n = n, .row_bytes = (size_t)(((uint64_t)psd->width * psd->depth + 7) / 8)};
    psd_curve_init(&rows->curve);
    if (psd->compression > PACK_BITS) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "The Photoshop file uses an unsupported compression method (%u).",
                             psd->compression);
    }
    if (!find_channels(rows)) {
        return fail_truncated(err);
    }
    rows->unpacked = ica_array_new(rows->row_bytes, 1);
    return rows->unpacked ? ICA_OK : ica_error_nomem(err, "a row of pixels");
}

static void psd_rows_clear(struct psd_rows *rows)
{
    free(rows->unpacked);
    *rows = (struct psd_rows){0};
}

/* Decompress a PackBits row: runs (a count, one byte) and literals (a count, the bytes). */
static bool unpack(const uint8_t *from, size_t size, uint8_t *to, size_t capacity)
{
    while (capacity > 0 && size > 1) {
        int8_t count = (int8_t)*from++;
        size--;
        if (count == -128) { /* no-op */
            continue;
        }
        size_t length = (size_t)(count < 0 ? 1 - count : 1 + count);
        size_t taken = count < 0 ? 1 : length;
        if (length > capacity || taken > size) {
            return false;
        }
        if (count < 0) {
            memset(to, *from, length);
        } else {
            memcpy(to, from, length);
        }
        from += taken;
        size -= taken;
        to += length;
        capacity -= length;
    }
    return capacity == 0;
}

/* The bytes of the next row of a channel; NULL if they are damaged. */
static const uint8_t *read_channel(struct psd_rows *rows, uint32_t channel)
{
    const struct ica_psd *psd = rows->psd;
    const uint8_t *from = psd->pixels.bytes + rows->offset[channel];
    if (psd->compression == RAW) {
        rows->offset[channel] += rows->row_bytes;
        return from;
    }
    size_t length = packed_length(psd, (uint64_t)channel * psd->height + rows->row);
    rows->offset[channel] += length;
    return unpack(from, length, rows->unpacked, rows->row_bytes) ? rows->unpacked : NULL;
}

static uint8_t read_sample(const struct psd_rows *rows, const uint8_t *row, uint32_t x)
{
    switch (rows->psd->depth) {
    case 1: /* a set bit is black */
        return row[x / 8] >> (7 - x % 8) & 1 ? 0 : 255;
    case 8:
        return row[x];
    case 16:
        return row[2 * x];
    default: {
        uint32_t bits = (uint32_t)ica_big_endian(row + 4 * (size_t)x, 4);
        float light;
        memcpy(&light, &bits, sizeof light);
        return psd_encode(&rows->curve, (double)light);
    }
    }
}

/* Read the next row as `n` 8-bit samples per pixel. Linear 32-bit samples are encoded as sRGB.
 * Fails with ICA_ECORRUPT. */
static enum ica_status psd_rows_next(struct psd_rows *rows, uint8_t *to, struct ica_error *err)
{
    for (uint32_t c = 0; c < rows->n; c++) {
        const uint8_t *row = read_channel(rows, c);
        if (!row) {
            return ica_error_set(err, ICA_ECORRUPT, "The Photoshop file's image data is damaged.");
        }
        for (uint32_t x = 0; x < rows->psd->width; x++) {
            to[(size_t)x * rows->n + c] = read_sample(rows, row, x);
        }
    }
    rows->row++;
    return ICA_OK;
}

/* Reject files that are valid but unsupported. */
static enum ica_status check(const struct ica_psd *psd, struct ica_error *err)
{
    if (psd->unmerged) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "The file has layers but no composite image: save it in Photoshop "
                             "with Maximize Compatibility.");
    }
    if (psd->depth != 1 && psd->depth != 8 && psd->depth != 16 && psd->depth != 32) {
        return ica_error_set(err, ICA_ECORRUPT, "The Photoshop file's header is damaged.");
    }
    if (psd->mode == ICA_PSD_INDEXED && psd->palette.size < 3 * ICA_PSD_PALETTE_COLOURS) {
        return ica_error_set(err, ICA_ECORRUPT, "The Photoshop file's palette is missing.");
    }
    return ICA_OK;
}

static enum ica_status read_header(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                   struct ica_error *err)
{
    struct ica_psd psd;
    enum ica_status status = ica_psd_open(&psd, bytes, size, err);
    if (!status) {
        status = check(&psd, err);
    }
    if (status) {
        return status;
    }
    *info = (struct ica_image_info){
        .format = ica_psd_codec.name,
        .foreign = true,
        .width = psd.width,
        .height = psd.height,
        .orientation = ICA_ORIENTATION_UPRIGHT,
        .decode_bytes = (uint64_t)psd.width * BYTES_PER_PIXEL,
    };
    if (psd.exif.size > 0) {
        ica_exif_read(psd.exif.bytes, psd.exif.size, info);
    }
    return ICA_OK;
}

static void find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet)
{
    struct ica_psd psd;
    if (!ica_psd_open(&psd, bytes, size, NULL)) {
        (void)!ica_buffer_append(packet, psd.xmp.bytes, psd.xmp.size, NULL);
    }
}

/* Convert one pixel's colour samples to RGB. */
static void convert_colours(const struct psd_rows *rows, const uint8_t *from, uint8_t *to)
{
    const struct ica_psd *psd = rows->psd;
    if (psd->mode == ICA_PSD_INDEXED) {
        for (size_t s = 0; s < 3; s++) {
            to[s] = psd->palette.bytes[s * ICA_PSD_PALETTE_COLOURS + from[0]];
        }
    } else if (ica_psd_colours(psd) == 1) {
        memset(to, from[0], 3);
    } else {
        memcpy(to, from, 3);
    }
    if (psd->mode == ICA_PSD_LAB) {
        psd_lab_to_rgb(&rows->curve, to);
    }
}

/* Photoshop composites a transparent picture over white: subtract that white. */
static void remove_white_matte(uint8_t *rgba)
{
    for (size_t s = 0; s < 3; s++) {
        int level = rgba[s] - (255 - rgba[3]);
        rgba[s] = (uint8_t)(level > 0 ? level : 0);
    }
}

static void convert_row(const struct psd_rows *rows, const uint8_t *from, uint8_t *to)
{
    const struct ica_psd *psd = rows->psd;
    for (uint32_t x = 0; x < psd->width; x++, from += rows->n) {
        if (ica_psd_colours(psd) == ICA_PIXELS_CMYK) {
            for (size_t s = 0; s < ICA_PIXELS_CMYK; s++) {
                *to++ = (uint8_t)(255 - from[s]); /* PSD stores full ink as 0. */
            }
            continue;
        }
        convert_colours(rows, from, to);
        if (psd->transparent) {
            to[3] = from[rows->n - 1];
            remove_white_matte(to);
        }
        to += psd->transparent ? RGBA_BYTES : ICA_PIXELS_RGB;
    }
}

static enum ica_status put_rows(struct psd_rows *rows, struct ica_raster_sink *sink,
                                struct ica_error *err)
{
    const struct ica_psd *psd = rows->psd;
    uint8_t *samples = ica_array_new(psd->width, rows->n);
    uint8_t *row = ica_array_new(psd->width, RGBA_BYTES);
    enum ica_status status = samples && row ? ICA_OK : ica_error_nomem(err, "a row of pixels");
    for (uint32_t y = 0; y < psd->height && !status; y++) {
        status = psd_rows_next(rows, samples, err);
        if (!status) {
            convert_row(rows, samples, row);
        }
        if (!status && psd->transparent) {
            ica_raster_sink_rgba_row(sink, row, true);
        } else if (!status) {
            ica_raster_sink_row(sink, row);
        }
    }
    free(samples);
    free(row);
    return status ? status : ica_raster_sink_end(sink, err);
}

static enum ica_status decode(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                              struct ica_raster_sink *sink, struct ica_error *err)
{
    struct ica_psd psd;
    struct psd_rows rows = {0};
    (void)info;
    enum ica_status status = ica_psd_open(&psd, bytes, size, err);
    if (status) {
        return status;
    }
    bool inks = ica_psd_colours(&psd) == ICA_PIXELS_CMYK;
    status = psd_rows_init(&rows, &psd, ica_psd_colours(&psd) + psd.transparent, err);
    if (!status) {
        if (psd.mode != ICA_PSD_LAB && psd.depth != 32) { /* Lab and 32-bit rows are already sRGB */
            ica_raster_sink_profile(sink, psd.icc.bytes, psd.icc.size);
        }
        status =
            inks ? ica_raster_sink_begin(sink, psd.width, psd.height, ICA_PIXELS_CMYK, err)
                 : ica_raster_sink_begin_rgba(sink, psd.width, psd.height, psd.transparent, err);
    }
    if (!status) {
        status = put_rows(&rows, sink, err);
    }
    psd_rows_clear(&rows);
    return status;
}

const struct ica_codec ica_psd_codec = {.name = "psd",
                                        .sniff = ica_psd_sniff,
                                        .read_header = read_header,
                                        .find_xmp = find_xmp,
                                        .decode = decode};
