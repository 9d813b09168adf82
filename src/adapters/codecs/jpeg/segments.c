/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/codecs/jpeg/segments.h"

#include <string.h>

#include "domain/image/tiff_block.h"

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
static struct ica_jpeg_span find_segment(struct ica_jpeg_span file, uint8_t wanted,
                                         const char *name)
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
            return (struct ica_jpeg_span){segment + head, length - head};
        }
        at += MARKER_BYTES + length;
    }
    return (struct ica_jpeg_span){0};
}

struct ica_jpeg_span ica_jpeg_xmp(struct ica_jpeg_span file)
{
    return find_segment(file, APP1, "http://ns.adobe.com/xap/1.0/");
}

static bool find_mp_entries(struct ica_jpeg_span file, struct ica_tiff_block *index,
                            struct ica_tiff_entry *entries)
{
    struct ica_jpeg_span segment = find_segment(file, APP2, "MPF");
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

struct ica_jpeg_span ica_jpeg_mpf_preview(struct ica_jpeg_span file, unsigned i)
{
    struct ica_tiff_block index;
    struct ica_tiff_entry entries;
    if (!find_mp_entries(file, &index, &entries)) {
        return (struct ica_jpeg_span){0};
    }
    size_t room = file.size - (size_t)(index.bytes - file.bytes); /* offsets count from the index */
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
        if ((attributes & MP_KIND_MASK) == LARGE_THUMBNAIL && offset <= room &&
            size <= room - offset && i-- == 0) {
            return (struct ica_jpeg_span){index.bytes + offset, size};
        }
    }
    return (struct ica_jpeg_span){0};
}
