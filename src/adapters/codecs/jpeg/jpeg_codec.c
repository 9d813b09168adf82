/* SPDX-License-Identifier: Apache-2.0 */
/* Codec for JPEG (libjpeg-turbo): every colour space, baseline and progressive.
 *
 * A JPEG has up to two kinds of preview: an image that the camera appended (MPF), and the picture
 * itself at a smaller scale of the inverse DCT, which cannot be stale. */
#include "adapters/codecs/jpeg/jpeg_codec.h"

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "adapters/codecs/jpeg/jpeg_reader.h"
#include "domain/image/embedded_preview.h"
#include "domain/image/tiff_block.h"

/* ---- Segments ---- */

/* A byte range within the file; `bytes` is NULL if nothing was found. */

struct span {
    const uint8_t *bytes;
    size_t size;
};

#define MARKER_BYTES  2
#define LENGTH_BYTES  2
#define APP1          0xe1
#define APP2          0xe2
#define START_OF_SCAN 0xda

#define MP_ENTRIES_TAG  0xb002
#define MP_ENTRY_BYTES  16         /* attributes, size, offset, and two dependent images */
#define MP_KIND_MASK    0x07ff0000 /* attribute bits for the data format and the type class */
#define LARGE_THUMBNAIL 0x00010000

/* The rest of the first segment with this marker that starts with `name` and its 0. */
static struct span find_segment(struct span file, uint8_t wanted, const char *name)
{
    size_t name_bytes = strlen(name) + 1;
    size_t at = MARKER_BYTES; /* skip the SOI marker */
    while (file.size >= at + MARKER_BYTES + LENGTH_BYTES && file.bytes[at] == 0xff) {
        uint8_t marker = file.bytes[at + 1];
        if (marker == 0xff) { /* padding */
            at++;
            continue;
        }
        const uint8_t *segment = file.bytes + at + MARKER_BYTES;
        size_t length = (size_t)segment[0] << 8 | segment[1];
        if (marker == START_OF_SCAN || length < LENGTH_BYTES ||
            length > file.size - at - MARKER_BYTES) {
            break;
        }
        size_t head = LENGTH_BYTES + name_bytes;
        if (marker == wanted && length > head &&
            memcmp(segment + LENGTH_BYTES, name, name_bytes) == 0) {
            return (struct span){segment + head, length - head};
        }
        at += MARKER_BYTES + length;
    }
    return (struct span){0};
}

/* The XMP packet. Extended XMP, for what exceeds 64 KB, is ignored: programs put there what only
 * they need. */
static struct span xmp_segment(struct span file)
{
    return find_segment(file, APP1, "http://ns.adobe.com/xap/1.0/");
}

static bool find_mp_entries(struct span file, struct ica_tiff_block *index,
                            struct ica_tiff_entry *entries)
{
    struct span segment = find_segment(file, APP2, "MPF");
    uint32_t directory;
    if (!segment.bytes || !ica_tiff_block_open(index, segment.bytes, segment.size, &directory)) {
        return false;
    }
    uint32_t n = ica_tiff_block_entries(index, directory);
    for (uint32_t i = 0; i < n; i++) {
        if (ica_tiff_block_entry(index, directory, i, entries) && entries->tag == MP_ENTRIES_TAG) {
            return true;
        }
    }
    return false;
}

/* Preview number `i` of those in the Multi-Picture Format's index (CIPA DC-007): the images of the
 * type "large thumbnail", and not gain maps, depth maps or other views. */
static struct span find_mpf_preview(struct span file, unsigned i)
{
    struct ica_tiff_block index;
    struct ica_tiff_entry entries;
    if (!find_mp_entries(file, &index, &entries)) {
        return (struct span){0};
    }
    size_t available =
        file.size - (size_t)(index.bytes - file.bytes);           /* offsets count from the index */
    for (size_t n = 1; n < entries.count / MP_ENTRY_BYTES; n++) { /* 0 is the main image */
        size_t at = entries.value + n * MP_ENTRY_BYTES;
        uint32_t attributes;
        uint32_t size;
        uint32_t offset;
        if (!ica_tiff_block_uint(&index, at, 4, &attributes) ||
            !ica_tiff_block_uint(&index, at + 4, 4, &size) ||
            !ica_tiff_block_uint(&index, at + 8, 4, &offset)) {
            break;
        }
        if ((attributes & MP_KIND_MASK) == LARGE_THUMBNAIL && offset <= available &&
            size <= available - offset && i-- == 0) {
            return (struct span){index.bytes + offset, size};
        }
    }
    return (struct span){0};
}

/* ---- The codec ---- */

#define BLOCK_SIDE       8
#define MAX_HALVINGS     3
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
    struct span xmp = xmp_segment((struct span){bytes, size});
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

static bool read_intact(struct span image, struct ica_jpeg_extent extent,
                        struct ica_raster_sink *sink)
{
    return !ica_jpeg_read_pixels(image.bytes, image.size, extent, sink, NULL) && !sink->incomplete;
}

/* Whether the decoded preview matches the top of the main image, the only part that can be decoded
 * without the rest. It then gets the main image's colour profile, unless it has its own. */
static bool matches_main_image(struct span file, const struct ica_image_info *info,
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
static bool decode_mpf_preview(struct span file, const struct ica_image_info *info,
                               struct ica_jpeg_extent extent, struct ica_raster_sink *sink)
{
    for (unsigned i = 0; i < MAX_MPF_PREVIEWS; i++) {
        struct span preview = find_mpf_preview(file, i);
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
    const struct span file = {bytes, size};
    uint32_t side = (uint32_t)((uint64_t)sink->wanted_short_side * MIN_WANTED_PERCENT / 100);
    const struct ica_jpeg_extent extent = {
        .short_side = side > min_short_side ? side : min_short_side, .is_preview = true};
    if (decode_mpf_preview(file, info, extent, sink)) {
        return true;
    }
    ica_raster_sink_clear(sink);
    uint32_t wanted = ica_shrink_factor(info->width, info->height, sink->wanted_short_side);
    uint32_t allowed = ica_shrink_factor(info->width, info->height, extent.short_side);
    unsigned halvings = ica_halvings(allowed, MAX_HALVINGS);
    /* At 1/4, a preview is cheaper than the main image even at the same scale. */
    return (halvings == 2 || halvings > ica_halvings(wanted, MAX_HALVINGS)) &&
           read_intact(file, extent, sink);
}

const struct ica_codec ica_jpeg_codec = {.name = ICA_JPEG_NAME,
                                         .sniff = sniff,
                                         .read_header = ica_jpeg_read_header,
                                         .find_xmp = find_xmp,
                                         .decode = decode,
                                         .decode_preview = decode_preview};
