/* SPDX-License-Identifier: Apache-2.0 */
/* PNG through libspng, row by row; only an interlaced picture has to stand in memory as a whole. */
#include "adapters/codecs/png/png_codec.h"

#include <stdlib.h>
#include <string.h>

#include <spng.h>

#include "adapters/codecs/png/png_chunks.h"
#include "base/log.h"
#include "base/memory.h"
#include "domain/image/cicp_profile.h"
#include "domain/image/exif.h"
#include "domain/image/sample_range.h"

#define RGBA_BYTES 4

/* Grey pixels of a PNG as red, green and blue. libspng does that one pixel at a time, which takes
 * five times as long for the large black and white pages that scanners make. */

/* That a row may be written beyond its end. */
#define ICA_PNG_GREY_SLACK 32

struct png_greys {
    unsigned depth;       /* bits of a pixel: 1, 2, 4, 8 or 16 */
    unsigned samples;     /* of a pixel that is written: 3, or 4 with alpha */
    uint32_t see_through; /* the level that is transparent, where there is alpha */
    uint8_t packed[256]
                  [ICA_PNG_GREY_SLACK]; /* below 8 bits: the pixels that each byte stands for */
};

/* One pixel: `level` of `depth` bits, `shade` the same of 8. */
static void write_pixel(const struct png_greys *greys, uint32_t level, uint8_t shade, uint8_t *out)
{
    out[0] = out[1] = out[2] = shade;
    if (greys->samples == 4) {
        out[3] = level == greys->see_through ? 0 : 255;
    }
}

/* Greys of `depth` bits; `transparent` is the level that cannot be seen, or -1 for none. */
static void png_greys_init(struct png_greys *greys, unsigned depth, int32_t transparent)
{
    *greys = (struct png_greys){.depth = depth, .samples = transparent < 0 ? 3 : 4};
    uint32_t highest = (1u << depth) - 1;
    greys->see_through = transparent < 0 ? 0 : (uint32_t)transparent & highest;
    for (unsigned byte = 0; byte < 256 && depth < 8; byte++) {
        uint8_t *out = greys->packed[byte];
        for (unsigned shift = 8; shift > 0; out += greys->samples) {
            shift -= depth;
            uint32_t level = byte >> shift & highest;
            write_pixel(greys, level, (uint8_t)(level * (255 / highest)), out);
        }
    }
}

/* Write `width` pixels to `out`, which has room for them and ICA_PNG_GREY_SLACK bytes more. `row`
 * is as it stands in the file. */
static void png_greys_row(const struct png_greys *greys, const uint8_t *row, uint32_t width,
                          uint8_t *out)
{
    if (greys->depth < 8) {
        uint32_t pixels = 8 / greys->depth;
        for (uint32_t x = 0; x < width; x += pixels, out += pixels * greys->samples) {
            memcpy(out, greys->packed[*row++], ICA_PNG_GREY_SLACK);
        }
    } else if (greys->depth == 8) {
        for (uint32_t x = 0; x < width; x++, out += greys->samples) {
            write_pixel(greys, row[x], row[x], out);
        }
    } else {
        for (uint32_t x = 0; x < width; x++, row += 2, out += greys->samples) {
            write_pixel(greys, (uint32_t)row[0] << 8 | row[1], row[0], out);
        }
    }
}

/* Texts and profiles that the library unpacks before the pixels. */
#define MAX_CHUNK_BYTES    (16u << 20)
#define MAX_METADATA_BYTES (32u << 20)

/* Three rows of up to 8 bytes per pixel, one converted row, zlib's window. */
#define ROW_BYTES_PER_PIXEL 32u
#define INFLATE_BYTES       (1u << 16)

static const uint8_t signature[ICA_PNG_SIGNATURE_BYTES] = {0x89, 'P',  'N',  'G',
                                                           '\r', '\n', 0x1a, '\n'};

static bool sniff(const uint8_t *bytes, size_t size)
{
    return size >= sizeof signature && memcmp(bytes, signature, sizeof signature) == 0;
}

/* Whether there is no more data. */
static bool is_end(int code)
{
    return code == SPNG_IO_EOF || code == SPNG_EOF || code == SPNG_EIDAT_TOO_SHORT;
}

/* Translate the library's code. */
static enum ica_status fail(int code, struct ica_error *err)
{
    ica_log(ICA_LOG_DEBUG, "png", "%s", spng_strerror(code));
    if (is_end(code)) {
        return ica_error_set(err, ICA_ECORRUPT, "The PNG file is truncated.");
    }
    switch (code) {
    case SPNG_EMEM:
        return ica_error_nomem(err, "a PNG");
    case SPNG_ECHUNK_LIMITS:
        return ica_error_set(
            err, ICA_ETOOLARGE,
            "The PNG's text and colour profile chunks exceed the limit of %u bytes.",
            MAX_CHUNK_BYTES);
    default:
        return ica_error_set(err, ICA_ECORRUPT, "The PNG data is damaged.");
    }
}

/* A context that reads `bytes`; NULL when memory is short. */
static spng_ctx *open_context(const uint8_t *bytes, size_t size)
{
    spng_ctx *png = spng_ctx_new(0);
    if (png && (spng_set_chunk_limits(png, MAX_CHUNK_BYTES, MAX_METADATA_BYTES) ||
                spng_set_png_buffer(png, bytes, size))) {
        spng_ctx_free(png);
        png = NULL;
    }
    return png;
}

static enum ica_status read_header(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                   struct ica_error *err)
{
    struct spng_ihdr header;
    spng_ctx *png = open_context(bytes, size);
    if (!png) {
        return ica_error_nomem(err, "a PNG");
    }
    int code = spng_get_ihdr(png, &header);
    spng_ctx_free(png);
    if (code) {
        return fail(code, err);
    }
    bool interlaced = header.interlace_method != SPNG_INTERLACE_NONE;
    *info = (struct ica_image_info){.format = ica_png_codec.name,
                                    .width = header.width,
                                    .height = header.height,
                                    .orientation = ICA_ORIENTATION_UPRIGHT};
    info->decode_bytes = (uint64_t)header.width * ROW_BYTES_PER_PIXEL + INFLATE_BYTES;
    if (interlaced) {
        info->decode_bytes +=
            (uint64_t)header.width * header.height * RGBA_BYTES * (header.bit_depth == 16 ? 2 : 1);
    }
    uint32_t length;
    const uint8_t *exif = ica_png_find_chunk(bytes, size, "eXIf", NULL, &length);
    if (exif) {
        ica_exif_read(exif, length, info);
    }
    return ICA_OK;
}

/* Colours that are given by numbers; they count more than a profile. */
static void read_numbers(const uint8_t *bytes, size_t size, struct ica_raster_sink *sink)
{
    uint8_t icc[ICA_NUMBERED_PROFILE_BYTES];
    uint32_t length;
    const uint8_t *numbers = ica_png_find_chunk(bytes, size, "cICP", NULL, &length);
    if (numbers && length >= 2 && ica_numbered_profile(numbers[0], numbers[1], icc)) {
        ica_raster_sink_profile(sink, icc, sizeof icc);
    }
}

/* How the rows of a picture come and go. */
struct rows {
    uint32_t height;
    int format;       /* that the library gives them in */
    size_t row_bytes; /* in that format */
    bool transparent;
    struct png_greys *greys;              /* unpacks them; NULL: they are colours as they come */
    const struct ica_sample_range *range; /* they are RGBA of 16 bits, to be stretched; or NULL */
    uint8_t *unpacked;                    /* a row of greys or of 16 bits, as colours */
};

/* The range of the visible 16-bit samples, which takes a decoding of its own. Most photos end it
 * within their first rows. */
static struct ica_sample_range find_range(const uint8_t *bytes, size_t size, bool is_mended,
                                          const struct spng_ihdr *header)
{
    struct ica_sample_range range = ica_sample_range_empty(UINT16_MAX);
    size_t n = (size_t)header->width * RGBA_BYTES;
    spng_ctx *png = open_context(bytes, size);
    uint16_t *row = ica_array_new(n, sizeof *row); /* transparent where no pass has filled it */
    int code = png && row ? 0 : SPNG_EMEM;
    if (!code && is_mended) {
        code = spng_set_crc_action(png, SPNG_CRC_USE, SPNG_CRC_DISCARD);
    }
    code = code ? code
                : spng_decode_image(png, NULL, 0, SPNG_FMT_RGBA16,
                                    SPNG_DECODE_PROGRESSIVE | SPNG_DECODE_TRNS);
    while (!code && !ica_sample_range_is_wide(&range)) {
        code = spng_decode_row(png, row, n * sizeof *row);
        for (size_t i = 0; i < n; i += RGBA_BYTES) {
            for (size_t c = 0; c < ICA_PIXELS_RGB && row[i + ICA_PIXELS_RGB] > 0; c++) {
                ica_sample_range_add(&range, row[i + c]);
            }
        }
    }
    free(row);
    spng_ctx_free(png);
    return range;
}

static void stretch_row(const struct rows *rows, const uint8_t *row, uint32_t width)
{
    uint8_t *to = rows->unpacked;
    for (uint32_t x = 0; x < width; x++) {
        uint16_t pixel[RGBA_BYTES];
        memcpy(pixel, row + x * sizeof pixel, sizeof pixel);
        for (size_t c = 0; c < ICA_PIXELS_RGB; c++) {
            *to++ = ica_sample_stretch(rows->range, pixel[c]);
        }
        if (rows->transparent) {
            *to++ = (uint8_t)(pixel[ICA_PIXELS_RGB] >> 8);
        }
    }
}

static void put_row(const struct rows *rows, struct ica_raster_sink *sink, const uint8_t *row)
{
    if (rows->greys) {
        png_greys_row(rows->greys, row, sink->width, rows->unpacked);
        row = rows->unpacked;
    } else if (rows->range) {
        stretch_row(rows, row, sink->width);
        row = rows->unpacked;
    }
    if (rows->transparent) {
        ica_raster_sink_rgba_row(sink, row, false);
    } else {
        ica_raster_sink_row(sink, row);
    }
}

/* Rows as they come. */
static enum ica_status decode_rows(spng_ctx *png, const struct rows *rows,
                                   struct ica_raster_sink *sink, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    bool direct = !rows->unpacked && !rows->transparent; /* into the sink */
    uint8_t *own = ica_array_new(direct ? 0 : rows->row_bytes, 1);
    if (!own) {
        return ica_error_nomem(err, "a row of pixels");
    }
    int code =
        spng_decode_image(png, NULL, 0, rows->format, SPNG_DECODE_PROGRESSIVE | SPNG_DECODE_TRNS);
    for (uint32_t y = 0; y < rows->height && !code; y++) {
        uint8_t *row = direct ? ica_raster_sink_next(sink) : own;
        code = spng_decode_row(png, row, rows->row_bytes);
        /* The last row comes with SPNG_EOI. */
        if (!code || code == SPNG_EOI) {
            put_row(rows, sink, row);
        }
    }
    if (code && code != SPNG_EOI && !(is_end(code) && ica_raster_sink_end_early(sink))) {
        status = fail(code, err);
    }
    free(own);
    return status;
}

/* All rows at once, for interlaced pictures. */
static enum ica_status decode_whole(spng_ctx *png, const struct rows *rows,
                                    struct ica_raster_sink *sink, struct ica_error *err)
{
    uint8_t *image = ica_array_new(rows->height, rows->row_bytes);
    if (!image) {
        return ica_error_nomem(err, "an interlaced PNG");
    }
    int code = spng_decode_image(png, image, rows->row_bytes * rows->height, rows->format,
                                 SPNG_DECODE_TRNS);
    for (uint32_t y = 0; y < rows->height && !code; y++) {
        put_row(rows, sink, image + y * rows->row_bytes);
    }
    free(image);
    return code ? fail(code, err) : ICA_OK;
}

/* Decode into the sink, which has begun. */
static enum ica_status decode_picture(spng_ctx *png, const struct spng_ihdr *header,
                                      const struct ica_sample_range *range, bool transparent,
                                      struct ica_raster_sink *sink, struct ica_error *err)
{
    size_t samples = transparent ? RGBA_BYTES : ICA_PIXELS_RGB;
    struct rows rows = {
        .height = header->height,
        .format = transparent ? SPNG_FMT_RGBA8 : SPNG_FMT_RGB8,
        .row_bytes = header->width * samples,
        .transparent = transparent,
    };
    struct spng_trns level;
    sink->is_stretched = ica_sample_range_is_narrow(range);
    if (sink->is_stretched) {
        rows.format = SPNG_FMT_RGBA16;
        rows.row_bytes = (size_t)header->width * RGBA_BYTES * sizeof(uint16_t);
        rows.range = range;
        rows.unpacked = ica_array_new(header->width, samples);
        if (!rows.unpacked) {
            return ica_error_nomem(err, "a row of pixels");
        }
    } else if (header->color_type == SPNG_COLOR_TYPE_GRAYSCALE) {
        rows.format = SPNG_FMT_RAW;
        rows.row_bytes = ((size_t)header->width * header->bit_depth + 7) / 8;
        rows.greys = ica_array_new(1, sizeof *rows.greys);
        rows.unpacked = ica_array_new(header->width * samples + ICA_PNG_GREY_SLACK, 1);
        if (!rows.greys || !rows.unpacked) {
            free(rows.greys);
            free(rows.unpacked);
            return ica_error_nomem(err, "a row of pixels");
        }
        png_greys_init(rows.greys, header->bit_depth,
                       spng_get_trns(png, &level) ? -1 : (int32_t)level.gray);
    }
    enum ica_status status = header->interlace_method == SPNG_INTERLACE_NONE
                                 ? decode_rows(png, &rows, sink, err)
                                 : decode_whole(png, &rows, sink, err);
    free(rows.greys);
    free(rows.unpacked);
    return status;
}

static enum ica_status decode(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                              struct ica_raster_sink *sink, struct ica_error *err)
{
    struct spng_ihdr header;
    struct spng_iccp profile;
    struct spng_trns transparency;
    (void)info;
    uint8_t *mended = ica_png_mend(bytes, size, &size);
    spng_ctx *png = open_context(mended ? mended : bytes, size);
    if (!png) {
        free(mended);
        return ica_error_nomem(err, "a PNG");
    }
    if (mended) { /* its last checksum may be wrong */
        (void)spng_set_crc_action(png, SPNG_CRC_USE, SPNG_CRC_DISCARD);
    }
    enum ica_status status;
    int code = spng_get_ihdr(png, &header);
    if (code) {
        status = fail(code, err);
        goto out;
    }
    read_numbers(bytes, size, sink);
    if (spng_get_iccp(png, &profile) == 0) {
        ica_raster_sink_profile(sink, (const uint8_t *)profile.profile, profile.profile_len);
    }
    bool transparent = header.color_type == SPNG_COLOR_TYPE_GRAYSCALE_ALPHA ||
                       header.color_type == SPNG_COLOR_TYPE_TRUECOLOR_ALPHA ||
                       spng_get_trns(png, &transparency) == 0;
    status = ica_raster_sink_begin_rgba(sink, header.width, header.height, transparent, err);
    if (!status) {
        const struct ica_sample_range range =
            header.bit_depth == 16
                ? find_range(mended ? mended : bytes, size, mended != NULL, &header)
                : (struct ica_sample_range){0};
        status = decode_picture(png, &header, &range, transparent, sink, err);
    }
    if (!status && !sink->incomplete) {
        status = ica_raster_sink_end(sink, err);
    }
out:
    spng_ctx_free(png);
    free(mended);
    return status;
}

const struct ica_codec ica_png_codec = {.name = "png",
                                        .sniff = sniff,
                                        .read_header = read_header,
                                        .find_xmp = ica_png_find_xmp,
                                        .decode = decode};
