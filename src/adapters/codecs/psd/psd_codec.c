/* SPDX-License-Identifier: Apache-2.0 */
/* Photoshop's merged picture, a row at a time. The layers before it are read over. */
#include "adapters/codecs/psd/psd_codec.h"

#include <stdlib.h>
#include <string.h>

#include "adapters/codecs/psd/psd_file.h"
#include "adapters/codecs/psd/psd_rows.h"
#include "base/memory.h"
#include "domain/image/exif.h"

#define RGBA_BYTES      4
#define BYTES_PER_PIXEL 16u /* of a row: as stored, as samples, as pixels */

/* What cannot be read, though it is well made. */
static enum ica_status check(const struct ica_psd *psd, struct ica_error *err)
{
    if (psd->unmerged) {
        return ica_error_set(
            err, ICA_EUNAVAILABLE,
            "The file has layers only: Photoshop adds the picture if it saves with "
            "maximum compatibility.");
    }
    if (psd->depth != 1 && psd->depth != 8 && psd->depth != 16 && psd->depth != 32) {
        return ica_error_set(err, ICA_ECORRUPT, "The Photoshop file's header is damaged.");
    }
    if (psd->mode == ICA_PSD_INDEXED && psd->palette.size < 3 * ICA_PSD_PALETTE_COLOURS) {
        return ica_error_set(err, ICA_ECORRUPT, "The Photoshop file lacks its palette.");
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

/* The colours of a pixel: as many samples as there are, to red, green and blue. */
static void convert_colours(const struct ica_psd_rows *rows, const uint8_t *from, uint8_t *to)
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
        ica_psd_lab_to_rgb(&rows->curve, to);
    }
}

/* A transparent picture is merged on white: take that away. */
static void unlay_white(uint8_t *rgba)
{
    for (size_t s = 0; s < 3; s++) {
        int level = rgba[s] - (255 - rgba[3]);
        rgba[s] = (uint8_t)(level > 0 ? level : 0);
    }
}

static void convert_row(const struct ica_psd_rows *rows, const uint8_t *from, uint8_t *to)
{
    const struct ica_psd *psd = rows->psd;
    for (uint32_t x = 0; x < psd->width; x++, from += rows->n) {
        if (ica_psd_colours(psd) == ICA_PIXELS_CMYK) {
            for (size_t s = 0; s < ICA_PIXELS_CMYK; s++) {
                *to++ = (uint8_t)(255 - from[s]); /* 0 is full ink there */
            }
            continue;
        }
        convert_colours(rows, from, to);
        if (psd->transparent) {
            to[3] = from[rows->n - 1];
            unlay_white(to);
        }
        to += psd->transparent ? RGBA_BYTES : ICA_PIXELS_RGB;
    }
}

static enum ica_status put_rows(struct ica_psd_rows *rows, struct ica_raster_sink *sink,
                                struct ica_error *err)
{
    const struct ica_psd *psd = rows->psd;
    uint8_t *samples = ica_array_new(psd->width, rows->n);
    uint8_t *row = ica_array_new(psd->width, RGBA_BYTES);
    enum ica_status status = samples && row ? ICA_OK : ica_error_nomem(err, "a row of pixels");
    for (uint32_t y = 0; y < psd->height && !status; y++) {
        status = ica_psd_rows_next(rows, samples, err);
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
    struct ica_psd_rows rows = {0};
    (void)info;
    enum ica_status status = ica_psd_open(&psd, bytes, size, err);
    if (status) {
        return status;
    }
    bool inks = ica_psd_colours(&psd) == ICA_PIXELS_CMYK;
    status = ica_psd_rows_init(&rows, &psd, ica_psd_colours(&psd) + psd.transparent, err);
    if (!status) {
        if (psd.mode != ICA_PSD_LAB && psd.depth != 32) { /* those are in sRGB already */
            ica_raster_sink_profile(sink, psd.icc.bytes, psd.icc.size);
        }
        status =
            inks ? ica_raster_sink_begin(sink, psd.width, psd.height, ICA_PIXELS_CMYK, err)
                 : ica_raster_sink_begin_rgba(sink, psd.width, psd.height, psd.transparent, err);
    }
    if (!status) {
        status = put_rows(&rows, sink, err);
    }
    ica_psd_rows_clear(&rows);
    return status;
}

const struct ica_codec ica_psd_codec = {.name = "psd",
                                        .sniff = ica_psd_sniff,
                                        .read_header = read_header,
                                        .find_xmp = find_xmp,
                                        .decode = decode};
