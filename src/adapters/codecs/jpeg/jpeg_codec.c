/* SPDX-License-Identifier: Apache-2.0 */
/* Codec for JPEG (libjpeg-turbo): every colour space, baseline and progressive.
 *
 * The preview of a large JPEG is the picture itself, at a smaller scale of the inverse DCT. The one
 * that a camera appends (MPF) is never used: only decoding the picture tells whether it is stale.
 */
#include "adapters/codecs/jpeg/jpeg_codec.h"

#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "adapters/codecs/jpeg/jpeg_reader.h"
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

/* Whether the Multi-Picture Format's index (CIPA DC-007) lists an image of the type "large
 * thumbnail", as opposed to gain maps, depth maps and other views. */
static bool has_mpf_preview(struct span file)
{
    struct ica_tiff_block index;
    struct ica_tiff_entry entries;
    size_t n = find_mp_entries(file, &index, &entries) ? entries.count / MP_ENTRY_BYTES : 0;
    for (size_t i = 1; i < n; i++) { /* 0 is the main image */
        uint32_t attributes;
        if (!ica_tiff_block_uint(&index, entries.value + i * MP_ENTRY_BYTES, 4, &attributes)) {
            break;
        }
        if ((attributes & MP_KIND_MASK) == LARGE_THUMBNAIL) {
            return true;
        }
    }
    return false;
}

/* ---- The codec ---- */

#define MAX_HALVINGS 3
#define MIN_PIXELS   4000000 /* smaller images decode quickly enough */

/* Smallest preview, in percent of the side that the sink wants. The main image is cheap compared
 * with a HEIC's, so a preview must exceed the caller's minimum (ADR 3). */
#define MIN_WANTED_PERCENT 60

static bool sniff(const uint8_t *bytes, size_t size)
{
    return size >= 3 && bytes[0] == 0xff && bytes[1] == 0xd8 && bytes[2] == 0xff;
}

static enum ica_status read_header(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                   struct ica_error *err)
{
    enum ica_status status = ica_jpeg_read_header(bytes, size, info, err);
    if (!status && has_mpf_preview((struct span){bytes, size})) {
        info->facts.traits |= ICA_TRAIT_DOUBTFUL_PREVIEW;
    }
    return status;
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

static bool decode_preview(const uint8_t *bytes, size_t size, const struct ica_image_info *info,
                           uint32_t min_short_side, struct ica_raster_sink *sink)
{
    if ((uint64_t)info->width * info->height < MIN_PIXELS) {
        return false;
    }
    uint32_t side = (uint32_t)((uint64_t)sink->wanted_short_side * MIN_WANTED_PERCENT / 100);
    const struct ica_jpeg_extent extent = {
        .short_side = side > min_short_side ? side : min_short_side, .is_preview = true};
    uint32_t wanted = ica_shrink_factor(info->width, info->height, sink->wanted_short_side);
    uint32_t allowed = ica_shrink_factor(info->width, info->height, extent.short_side);
    unsigned halvings = ica_halvings(allowed, MAX_HALVINGS);
    /* At 1/4, a preview is cheaper than the main image even at the same scale. */
    return (halvings == 2 || halvings > ica_halvings(wanted, MAX_HALVINGS)) &&
           !ica_jpeg_read_pixels(bytes, size, extent, sink, NULL) && !sink->incomplete;
}

const struct ica_codec ica_jpeg_codec = {.name = ICA_JPEG_NAME,
                                         .sniff = sniff,
                                         .read_header = read_header,
                                         .find_xmp = find_xmp,
                                         .decode = decode,
                                         .decode_preview = decode_preview};
