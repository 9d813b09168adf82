/* SPDX-License-Identifier: Apache-2.0 */
/* A JPEG has up to two kinds of preview: an image that the camera appended (MPF), and its own DC
 * coefficients, which are the picture at 1/8 scale and cannot be stale. */
#include "adapters/codecs/jpeg/jpeg_codec.h"

#include "adapters/codecs/jpeg/jpeg_reader.h"
#include "adapters/codecs/jpeg/segments.h"
#include "base/memory.h"
#include "domain/image/embedded_preview.h"

#define BLOCK_SIDE       8
#define MIN_PIXELS       4000000 /* smaller images decode quickly enough */
#define MAX_MPF_PREVIEWS 3       /* cameras write one or two */
#define CHECKED_SHARE    16 /* an MPF preview is compared with this fraction of the main image */

/* Smallest preview, in percent of the side that the sink wants. The main image is cheap compared
 * with a HEIC's, so a preview must exceed the caller's minimum (ADR 3). */
#define MIN_WANTED_PERCENT 60

static bool sniff(const uint8_t *bytes, size_t size)
{
    return size >= 3 && bytes[0] == 0xff && bytes[1] == 0xd8 && bytes[2] == 0xff;
}

static void find_xmp(const uint8_t *bytes, size_t size, struct ica_buffer *packet)
{
    struct ica_jpeg_span xmp = ica_jpeg_xmp((struct ica_jpeg_span){bytes, size});
    if (xmp.bytes) {
        (void)!ica_buffer_append(packet, xmp.bytes, xmp.size, NULL);
    }
}

static enum ica_status decode(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                              struct ica_raster_sink *sink, struct ica_error *err)
{
    (void)info;
    const struct ica_jpeg_extent extent = {.short_side = sink->wanted_short_side};
    return ica_jpeg_read_pixels(bytes, size, extent, sink, err);
}

static bool read_intact(struct ica_jpeg_span image, struct ica_jpeg_extent extent,
                        struct ica_raster_sink *sink)
{
    return !ica_jpeg_read_pixels(image.bytes, image.size, extent, sink, NULL) && !sink->incomplete;
}

/* Whether the decoded preview matches the top of the main image, the only part that can be decoded
 * without the rest. It then gets the main image's colour profile, unless it has its own. */
static bool matches_main_image(struct ica_jpeg_span file, const struct ica_image_info *info,
                               struct ica_raster_sink *preview)
{
    struct ica_raster_sink top;
    ica_raster_sink_init(&top, UINT32_MAX);
    const struct ica_image_part part = {
        .pixels = &top.raster,
        .image_width = (info->width + BLOCK_SIDE - 1) / BLOCK_SIDE,
        .image_height = (info->height + BLOCK_SIDE - 1) / BLOCK_SIDE,
        .orientation = ICA_ORIENTATION_UPRIGHT, /* both are stored the same way round */
    };
    const struct ica_jpeg_extent extent = {.n_rows = part.image_height / CHECKED_SHARE + 1};
    bool matches = read_intact(file, extent, &top) && top.raster.layout == ICA_PIXELS_RGB &&
                   preview->raster.layout == ICA_PIXELS_RGB &&
                   ica_preview_shows(&preview->raster, &part);
    ica_raster_sink_profile(preview, top.icc, top.icc_bytes);
    ica_raster_sink_clear(&top);
    return matches;
}

/* An editor that keeps the index but encodes the main image again leaves the index pointing at
 * something other than the start of an image. */
static bool decode_mpf_preview(struct ica_jpeg_span file, const struct ica_image_info *info,
                               struct ica_jpeg_extent extent, struct ica_raster_sink *sink)
{
    for (unsigned i = 0; i < MAX_MPF_PREVIEWS; i++) {
        struct ica_jpeg_span preview = ica_jpeg_mpf_preview(file, i);
        struct ica_image_info header;
        if (sniff(preview.bytes, preview.size) &&
            !ica_jpeg_read_header(preview.bytes, preview.size, &header, NULL) &&
            ica_preview_fits(header.width, header.height, info, extent.short_side) &&
            header.decode_bytes <= info->decode_bytes) { /* so it is within the limits */
            return read_intact(preview, extent, sink) && matches_main_image(file, info, sink);
        }
    }
    return false;
}

static bool decode_preview(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                           uint32_t min_short_side, struct ica_raster_sink *sink)
{
    if ((uint64_t)info->width * info->height < MIN_PIXELS) {
        return false;
    }
    const struct ica_jpeg_span file = {bytes, size};
    uint32_t side = (uint32_t)((uint64_t)sink->wanted_short_side * MIN_WANTED_PERCENT / 100);
    const struct ica_jpeg_extent extent = {side > min_short_side ? side : min_short_side, 0};
    if (decode_mpf_preview(file, info, extent, sink)) {
        return true;
    }
    ica_raster_sink_clear(sink);
    size_t eighth = ica_size_min(info->width, info->height) / BLOCK_SIDE;
    bool decode_does_the_same = eighth >= sink->wanted_short_side;
    return eighth >= extent.short_side && !decode_does_the_same && read_intact(file, extent, sink);
}

const struct ica_codec ica_jpeg_codec = {.name = ICA_JPEG_NAME,
                                         .sniff = sniff,
                                         .read_header = ica_jpeg_read_header,
                                         .find_xmp = find_xmp,
                                         .decode = decode,
                                         .decode_preview = decode_preview};
