/* SPDX-License-Identifier: Apache-2.0 */
/* TIFF through libtiff, one band (a strip or a row of tiles) at a time. The library's RGBA reader
 * understands nearly all photometrics, depths and alphas; for inks, whose profile is applied later,
 * and for measurements see tiff_samples.c. */
#include "adapters/codecs/tiff/tiff_codec.h"

#include <stdlib.h>
#include <string.h>

#include "adapters/codecs/tiff/tiff_reader.h"
#include "base/log.h"
#include "base/memory.h"
#include "domain/image/exif.h"

#define MAX_MESSAGE 1024 /* what the library's interface prescribes */
#define RGBA_BYTES  4
#define STATE_BYTES (1u << 20)

static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__,
              "The library's pixels are words with red in the lowest byte; we read them as bytes.");

/* Rows that the file keeps together. */
static uint32_t band_rows(TIFF *tiff, uint32_t height)
{
    uint32_t rows = 0;
    (void)TIFFGetFieldDefaulted(tiff, TIFFIsTiled(tiff) ? TIFFTAG_TILELENGTH : TIFFTAG_ROWSPERSTRIP,
                                &rows);
    return rows == 0 || rows > height ? height : rows;
}

/* Whether the fourth sample is alpha. Saved selections and infrared come as "unspecified data";
 * where nothing is said of it, the library takes it for alpha, as do most readers. */
static bool has_alpha(TIFF *tiff)
{
    uint16_t n = 0;
    const uint16_t *kinds = NULL;
    return !TIFFGetField(tiff, TIFFTAG_EXTRASAMPLES, &n, &kinds) ||
           (n > 0 && kinds[0] != EXTRASAMPLE_UNSPECIFIED);
}

static uint64_t estimate_bytes(TIFF *tiff, uint32_t width, uint32_t height)
{
    enum ica_tiff_kind kind = ica_tiff_kind(tiff);
    uint64_t own = kind == ICA_TIFF_LIGHT ? 0 : ica_tiff_samples_bytes(tiff);
    uint64_t band = TIFFIsTiled(tiff) ? TIFFTileSize64(tiff) : TIFFStripSize64(tiff);
    uint64_t rgba = kind == ICA_TIFF_LIGHT || kind == ICA_TIFF_DEEP
                        ? 2 * band + (uint64_t)width * band_rows(tiff, height) * RGBA_BYTES
                        : 0;
    return STATE_BYTES + (own > rgba ? own : rgba);
}

static enum ica_status read_header(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                   struct ica_error *err)
{
    struct ica_tiff_source source = {.bytes = bytes, .size = size};
    char message[MAX_MESSAGE] = "";
    uint16_t orientation = 0;
    uint32_t width = 0;
    uint32_t height = 0;
    enum ica_status status = ICA_OK;
    TIFF *tiff = ica_tiff_open(&source, err);
    if (!tiff) {
        return ICA_ECORRUPT;
    }
    (void)TIFFGetField(tiff, TIFFTAG_IMAGEWIDTH, &width);
    (void)TIFFGetField(tiff, TIFFTAG_IMAGELENGTH, &height);
    if (width == 0 || height == 0) {
        status = ica_error_set(err, ICA_ECORRUPT, "The TIFF file has invalid dimensions.");
    } else if (ica_tiff_kind(tiff) == ICA_TIFF_LIGHT && !TIFFRGBAImageOK(tiff, message)) {
        ica_log(ICA_LOG_DEBUG, "tiff", "%s", message);
        status = ica_error_set(err, ICA_EUNAVAILABLE, "Unsupported TIFF variant.");
    } else {
        ica_exif_read(bytes, size, info);
        info->format = ica_tiff_codec.name;
        info->foreign = true;
        info->width = width;
        info->height = height;
        info->decode_bytes = estimate_bytes(tiff, width, height);
        if (TIFFGetField(tiff, TIFFTAG_ORIENTATION, &orientation) && orientation >= 1 &&
            orientation <= 8) {
            info->orientation = orientation;
        }
    }
    TIFFClose(tiff);
    return status;
}

static void find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet)
{
    struct ica_tiff_source source = {.bytes = bytes, .size = size};
    uint32_t length = 0;
    const void *xmp = NULL;
    TIFF *tiff = ica_tiff_open(&source, NULL);
    if (tiff && TIFFGetField(tiff, TIFFTAG_XMLPACKET, &length, &xmp)) {
        (void)!ica_buffer_append(packet, xmp, length, NULL);
    }
    if (tiff) {
        TIFFClose(tiff);
    }
}

static enum ica_status fail_pixels(struct ica_error *err)
{
    return ica_error_set(err, ICA_ECORRUPT, "The TIFF's pixel data is damaged or truncated.");
}

/* Bands in turn, from the top and as stored: no flipping by the library. */
static enum ica_status read_bands(TIFFRGBAImage *image, uint32_t rows, uint32_t *band,
                                  struct ica_raster_sink *sink, struct ica_error *err)
{
    image->req_orientation = image->orientation;
    for (uint32_t top = 0; top < image->height; top += rows) {
        uint32_t count = image->height - top < rows ? image->height - top : rows;
        image->row_offset = (int)top;
        if (!TIFFRGBAImageGet(image, band, image->width, count)) {
            return ica_raster_sink_end_early(sink) ? ICA_OK : fail_pixels(err);
        }
        for (uint32_t y = 0; y < count; y++) {
            const uint32_t *row = band + (size_t)y * image->width;
            ica_raster_sink_rgba_row(sink, (const uint8_t *)row, true);
        }
    }
    return ica_raster_sink_end(sink, err);
}

static enum ica_status decode_rgba(TIFF *tiff, const struct ica_image_info *info,
                                   struct ica_raster_sink *sink, struct ica_error *err)
{
    TIFFRGBAImage image;
    char message[MAX_MESSAGE] = "";
    const int stop_on_error = 1;
    if (!TIFFRGBAImageBegin(&image, tiff, stop_on_error, message)) {
        ica_log(ICA_LOG_DEBUG, "tiff", "%s", message);
        return fail_pixels(err);
    }
    uint32_t rows = band_rows(tiff, info->height);
    uint32_t *band = ica_array_new(rows, (size_t)info->width * sizeof *band);
    enum ica_status status = band ? ica_raster_sink_begin_rgba(sink, info->width, info->height,
                                                               image.alpha && has_alpha(tiff), err)
                                  : ica_error_nomem(err, "a TIFF");
    if (!status) {
        status = read_bands(&image, rows, band, sink, err);
    }
    free(band);
    TIFFRGBAImageEnd(&image);
    return status;
}

static enum ica_status decode(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                              struct ica_raster_sink *sink, struct ica_error *err)
{
    struct ica_tiff_source source = {.bytes = bytes, .size = size};
    uint32_t icc_bytes = 0;
    void *icc = NULL;
    uint16_t photometric = 0;
    TIFF *tiff = ica_tiff_open(&source, err);
    if (!tiff) {
        return ICA_ECORRUPT;
    }
    enum ica_tiff_kind kind = ica_tiff_kind(tiff);
    if (kind == ICA_TIFF_DEEP) {
        sink->is_stretched = ica_tiff_has_narrow_range(tiff);
        kind = sink->is_stretched ? ICA_TIFF_NUMBERS : ICA_TIFF_LIGHT;
    }
    (void)TIFFGetField(tiff, TIFFTAG_PHOTOMETRIC, &photometric);
    /* The profile fits no more once the library has turned inks into light. */
    bool converted = photometric == PHOTOMETRIC_SEPARATED && kind != ICA_TIFF_INKS;
    if (!converted && TIFFGetField(tiff, TIFFTAG_ICCPROFILE, &icc_bytes, &icc)) {
        ica_raster_sink_profile(sink, icc, icc_bytes);
    }
    enum ica_status status = kind == ICA_TIFF_LIGHT
                                 ? decode_rgba(tiff, info, sink, err)
                                 : ica_tiff_samples_decode(tiff, kind, sink, err);
    TIFFClose(tiff);
    return status;
}

static bool sniff(const uint8_t *bytes, size_t size)
{
    return size >= 4 && (memcmp(bytes, "II*\0", 4) == 0 || memcmp(bytes, "MM\0*", 4) == 0 ||
                         memcmp(bytes, "II+\0", 4) == 0 || memcmp(bytes, "MM\0+", 4) == 0);
}

const struct ica_codec ica_tiff_codec = {.name = "tiff",
                                         .sniff = sniff,
                                         .read_header = read_header,
                                         .find_xmp = find_xmp,
                                         .decode = decode};
