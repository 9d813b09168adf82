/* SPDX-License-Identifier: Apache-2.0 */
/* Makers keep inventing places for extra pictures, so this does not look for them. It recognises
 * the plain form of the common formats, and takes every other file to hold more. */
#include "domain/image/unseen_content.h"

#include <string.h>

#include "domain/image/tiff_block.h"

#define MAX_TRAILER_BYTES 128  /* too few for a picture */
#define MAX_UNKNOWN_BYTES 2048 /* cameras and editors leave small private notes */

struct span {
    const uint8_t *bytes;
    size_t size;
};

/* Big-endian; 0 beyond the end. */
static size_t number_at(struct span span, size_t at, size_t n_bytes)
{
    const struct ica_tiff_block block = {span.bytes, span.size, true};
    uint32_t number = 0;
    return ica_tiff_block_uint(&block, at, n_bytes, &number) ? number : 0;
}

static bool has_at(struct span span, size_t at, const char *text)
{
    return at + strlen(text) <= span.size && memcmp(span.bytes + at, text, strlen(text)) == 0;
}

static bool contains(struct span span, const char *text)
{
    return memmem(span.bytes, span.size, text, strlen(text)) != NULL;
}

/* Remove up to `size` bytes from the front of `rest`, and return them. */
static struct span take(struct span *rest, size_t size)
{
    const struct span front = {rest->bytes, size < rest->size ? size : rest->size};
    *rest = (struct span){rest->bytes + front.size, rest->size - front.size};
    return front;
}

static bool is_padding(struct span rest)
{
    return rest.size <= MAX_TRAILER_BYTES || memcmp(rest.bytes, rest.bytes + 1, rest.size - 1) == 0;
}

/* XMP can carry a picture as text, as in GDepth:Data. */
static bool is_jpeg_metadata(struct span segment)
{
    return has_at(segment, 4, "Exif") || has_at(segment, 4, "ICC_PROFILE") ||
           has_at(segment, 4, "Photoshop") ||
           (has_at(segment, 4, "http://ns.adobe.com/xap/") && !contains(segment, ":Data"));
}

/* The distance to the next byte that may start a marker. */
static size_t bytes_before_marker(struct span rest)
{
    const uint8_t *next = memchr(rest.bytes + 1, 0xFF, rest.size - 1);
    return next ? (size_t)(next - rest.bytes) : rest.size;
}

static bool is_plain_jpeg(struct span rest)
{
    enum {
        SOF0 = 0xC0,
        RST0 = 0xD0,
        SOI = 0xD8,
        EOI = 0xD9,
        APP0 = 0xE0,
        APP15 = 0xEF,
        FILL = 0xFF
    };
    size_t unknown = 0;
    while (rest.size >= 2 && (rest.bytes[0] != FILL || rest.bytes[1] != EOI)) {
        unsigned marker = rest.bytes[0] == FILL ? rest.bytes[1] : 0;
        bool has_length = marker >= SOF0 && marker != FILL && (marker < RST0 || marker > SOI);
        const struct span segment =
            take(&rest, has_length ? 2 + number_at(rest, 2, 2) : bytes_before_marker(rest));
        unknown +=
            marker >= APP0 && marker <= APP15 && !is_jpeg_metadata(segment) ? segment.size : 0;
    }
    take(&rest, 2);
    return unknown <= MAX_UNKNOWN_BYTES && is_padding(rest);
}

static unsigned unseen_in_png(struct span rest)
{
    enum { BITS_AT = 24, COLOUR_TYPE_AT = 25, WITH_ALPHA = 4 };
    bool has_alpha = number_at(rest, COLOUR_TYPE_AT, 1) & WITH_ALPHA;
    bool has_more = number_at(rest, BITS_AT, 1) > 8;
    size_t unknown = 0;
    for (struct span chunk = take(&rest, 8); rest.size > 0 && !has_at(chunk, 4, "IEND");) {
        chunk = take(&rest, 12 + number_at(rest, 0, 4));
        has_alpha |= has_at(chunk, 4, "tRNS");
        has_more |= has_at(chunk, 4, "acTL") || has_at(chunk, 4, "gdAT");
        bool is_known = has_at(chunk, 4, "IDAT") || has_at(chunk, 4, "iCCP") ||
                        has_at(chunk, 4, "eXIf") || has_at(chunk, 4, "iTXtXML:");
        unknown += is_known ? 0 : chunk.size;
    }
    has_more |= unknown > MAX_UNKNOWN_BYTES || !is_padding(rest);
    return (has_alpha ? ICA_UNSEEN_ALPHA : 0U) | (has_more ? ICA_UNSEEN_MORE : 0U);
}

static unsigned unseen_in_webp(struct span file)
{
    enum { ANIMATED = 2, WITH_ALPHA = 16 };
    size_t flags = has_at(file, 12, "VP8X")   ? number_at(file, 20, 1)
                   : has_at(file, 12, "VP8L") ? number_at(file, 24, 1) & WITH_ALPHA
                                              : 0;
    return (flags & WITH_ALPHA ? ICA_UNSEEN_ALPHA : 0U) | (flags & ANIMATED ? ICA_UNSEEN_MORE : 0U);
}

static bool is_plain_tiff(struct span file)
{
    enum { BITS = 258, CHANNELS = 277, SUB_IMAGES = 330, EXTRA_CHANNELS = 338, LAYERS = 37724 };
    struct ica_tiff_block block;
    uint32_t first = 0;
    uint32_t next = 0;
    bool is_plain = ica_tiff_block_open(&block, file.bytes, file.size, &first) &&
                    ica_tiff_block_next(&block, first, &next) && next == 0;
    for (uint32_t i = 0; is_plain && i < ica_tiff_block_entries(&block, first); i++) {
        struct ica_tiff_entry entry;
        uint32_t value = 0;
        is_plain = ica_tiff_block_entry(&block, first, i, &entry) && entry.tag != SUB_IMAGES &&
                   entry.tag != EXTRA_CHANNELS && entry.tag != LAYERS;
        if (is_plain && (entry.tag == BITS || entry.tag == CHANNELS)) {
            is_plain = ica_tiff_entry_uint(&block, &entry, 0, &value) &&
                       value <= (entry.tag == BITS ? 8U : 3U);
        }
    }
    return is_plain;
}

/* A size of 1 announces a 64-bit size, and 0 means "to the end". */
static struct span take_box(struct span *rest)
{
    size_t size = number_at(*rest, number_at(*rest, 0, 4) == 1 ? 12 : 0, 4);
    return take(rest, size < 8 ? rest->size : size);
}

/* The items that the box "iref" names as a tile, a thumbnail or metadata of another. */
static size_t count_parts(struct span references)
{
    size_t id_bytes = number_at(take(&references, 12), 8, 1) ? 4 : 2;
    size_t n = 0;
    while (references.size > 0) {
        const struct span box = take_box(&references);
        n += has_at(box, 4, "dimg") ? number_at(box, 8 + id_bytes, 2)
                                    : has_at(box, 4, "thmb") || has_at(box, 4, "cdsc");
    }
    return n;
}

/* The inputs of a tone map or an overlay are listed like tiles, but are pictures of their own. */
static bool lists_one_picture(struct span meta)
{
    size_t n_items = 0;
    size_t n_parts = 0;
    for (take(&meta, 12); meta.size > 0;) {
        const struct span box = take_box(&meta);
        if (has_at(box, 4, "iinf") && !contains(box, "tmap") && !contains(box, "iovl")) {
            n_items = number_at(box, 12, number_at(box, 8, 1) ? 4 : 2);
        }
        n_parts += has_at(box, 4, "iref") ? count_parts(box) : 0;
    }
    return n_items == n_parts + 1;
}

static bool is_plain_heif(struct span rest)
{
    bool is_plain = false;
    for (take_box(&rest); rest.size > 0;) {
        const struct span box = take_box(&rest);
        if (has_at(box, 4, "meta")) {
            is_plain = lists_one_picture(box);
        } else if (!has_at(box, 4, "mdat") && !has_at(box, 4, "free") && !is_padding(box)) {
            return false;
        }
    }
    return is_plain;
}

unsigned ica_unseen_content(const uint8_t *bytes, size_t size)
{
    enum { BMP_BITS_AT = 28 };
    const struct span file = {bytes, size};
    if (has_at(file, 0, "\x89PNG")) {
        return unseen_in_png(file);
    }
    if (has_at(file, 0, "RIFF") && has_at(file, 8, "WEBP")) {
        return unseen_in_webp(file);
    }
    if (has_at(file, 0, "BM")) {
        return number_at(file, BMP_BITS_AT, 1) == 32 ? ICA_UNSEEN_ALPHA : 0;
    }
    bool is_plain = has_at(file, 0, "\xFF\xD8") ? is_plain_jpeg(file)
                    : has_at(file, 4, "ftyp")   ? is_plain_heif(file)
                                                : is_plain_tiff(file);
    return is_plain ? 0 : ICA_UNSEEN_MORE;
}
