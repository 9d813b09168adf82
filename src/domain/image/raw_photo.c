/* SPDX-License-Identifier: Apache-2.0 */
/* Reads camera raw files without developing them.
 *
 * Walks the directories (IFDs) of a TIFF. Each may hold an image, and link to the next directory
 * and to subdirectories. Tags: TIFF 6.0, Adobe DNG 1.7, TIFF/EP. */
#include "domain/image/raw_photo.h"

#include <string.h>

#include "base/byte_order.h"
#include "domain/image/tiff_block.h"

/* ---- JPEG dimensions ------------------------------------------------------------------------- */

#define START_OF_IMAGE    0xd8
#define FIRST_FRAME       0xc0 /* baseline; extended and progressive follow */
#define LAST_LOSSY_FRAME  0xc2
#define LAST_FRAME        0xcf
#define HUFFMAN_TABLES    0xc4 /* These three lie in the range of the frame markers. */
#define EXTENSION         0xc8
#define ARITHMETIC_TABLES 0xcc
#define START_OF_SCAN     0xda

#define MARKER_BYTES 2
#define SIZE_END     7 /* bytes of a frame segment's length, precision, height and width */

static bool is_frame(uint8_t marker)
{
    return marker >= FIRST_FRAME && marker <= LAST_FRAME && marker != HUFFMAN_TABLES &&
           marker != EXTENSION && marker != ARITHMETIC_TABLES;
}

bool ica_jpeg_size(const uint8_t *bytes, size_t size, uint32_t *width, uint32_t *height)
{
    if (size < MARKER_BYTES || bytes[0] != 0xff || bytes[1] != START_OF_IMAGE) {
        return false;
    }
    size_t at = MARKER_BYTES;
    while (size - at >= MARKER_BYTES + SIZE_END && bytes[at] == 0xff) {
        uint8_t marker = bytes[at + 1];
        if (marker == 0xff) { /* fill byte */
            at++;
            continue;
        }
        const uint8_t *segment = bytes + at + MARKER_BYTES;
        size_t length = ica_big_endian(segment, 2);
        if (is_frame(marker)) {
            *height = (uint32_t)ica_big_endian(segment + 3, 2);
            *width = (uint32_t)ica_big_endian(segment + 5, 2);
            return marker <= LAST_LOSSY_FRAME && *width && *height;
        }
        if (marker == START_OF_SCAN || length < 2 || length > size - at - MARKER_BYTES) {
            return false;
        }
        at += MARKER_BYTES + length;
    }
    return false;
}

/* ---- Raw files ---- */

#define PREVIEW_SHORT_SIDE 600

#define TAG_JPEG_FROM_RAW 0x002e /* Panasonic: the entry's value is the JPEG */
#define TAG_WIDTH         0x0100
#define TAG_HEIGHT        0x0101
#define TAG_COMPRESSION   0x0103
#define TAG_PHOTOMETRIC   0x0106
#define TAG_STRIP_OFFSETS 0x0111
#define TAG_STRIP_BYTES   0x0117
#define TAG_DIRECTORIES   0x014a
#define TAG_JPEG_TABLES   0x015b /* with this tag, a strip is not a complete JPEG */
#define TAG_JPEG_OFFSET   0x0201
#define TAG_JPEG_BYTES    0x0202
#define TAG_DNG_VERSION   0xc612

#define PHOTOMETRIC_SENSOR 32803 /* colour filter array */
#define PHOTOMETRIC_LINEAR 34892 /* linear raw, also undeveloped */
#define JPEG_XL            52546
#define OLD_JPEG           6
#define JPEG               7

#define MAX_DIRECTORIES 32

#define CANON_MAGIC_OFFSET 8
#define FUJI_JPEG_OFFSET   84

struct directory {
    uint32_t width;
    uint32_t height;
    uint32_t compression;
    uint32_t photometric;
    uint32_t strip; /* the first of `n_strips` */
    uint32_t n_strips;
    uint32_t strip_bytes;
    uint32_t jpeg;
    uint32_t jpeg_bytes;
    bool needs_tables;
};

struct walk {
    struct ica_tiff_block block;
    uint32_t directories[MAX_DIRECTORIES]; /* to be read, or read already */
    size_t n_directories;
    struct ica_raw_photo *photo;
    bool raw;
};

static const char fuji_magic[] = "FUJIFILM";

static bool has_magic(const uint8_t *bytes, size_t size, size_t offset, const char *magic)
{
    size_t length = strlen(magic);
    return size >= offset + length && memcmp(bytes + offset, magic, length) == 0;
}

/* Recognises raw formats that are not based on TIFF. */
static bool has_other_magic(const uint8_t *bytes, size_t size)
{
    return has_magic(bytes, size, 0, fuji_magic) ||
           has_magic(bytes, size, 4, "ftypcrx ") ||       /* CR3 */
           has_magic(bytes, size, 6, "HEAPCCDR") ||       /* CRW */
           has_magic(bytes, size, 0, "FOVb") ||           /* X3F */
           (size >= 4 && memcmp(bytes, "\0MRM", 4) == 0); /* MRW */
}

static void add_directory(struct walk *walk, uint32_t offset)
{
    for (size_t i = 0; i < walk->n_directories; i++) {
        if (walk->directories[i] == offset) {
            return;
        }
    }
    if (offset && walk->n_directories < MAX_DIRECTORIES) {
        walk->directories[walk->n_directories++] = offset;
    }
}

/* Keep the JPEG at `offset` if it is the largest so far. It may be truncated. */
static void consider_preview(struct ica_raw_photo *photo, const struct ica_tiff_block *block,
                             size_t offset, size_t length)
{
    uint32_t width;
    uint32_t height;
    if (offset == 0 || offset >= block->size) {
        return;
    }
    size_t available = length < block->size - offset ? length : block->size - offset;
    if (ica_jpeg_size(block->bytes + offset, available, &width, &height) &&
        (uint64_t)width * height > (uint64_t)photo->preview.width * photo->preview.height) {
        photo->preview.bytes = block->bytes + offset;
        photo->preview.size = available;
        photo->preview.width = width;
        photo->preview.height = height;
    }
}

static void read_entry(struct walk *walk, const struct ica_tiff_entry *entry,
                       struct directory *directory)
{
    const struct ica_tiff_block *block = &walk->block;
    uint32_t value = 0;
    (void)ica_tiff_entry_uint(block, entry, 0, &value);
    switch (entry->tag) {
    case TAG_WIDTH:
        directory->width = value;
        break;
    case TAG_HEIGHT:
        directory->height = value;
        break;
    case TAG_COMPRESSION:
        directory->compression = value;
        break;
    case TAG_PHOTOMETRIC:
        directory->photometric = value;
        break;
    case TAG_STRIP_OFFSETS:
        directory->strip = value;
        directory->n_strips = entry->count;
        break;
    case TAG_STRIP_BYTES:
        directory->strip_bytes = value;
        break;
    case TAG_JPEG_TABLES:
        directory->needs_tables = true;
        break;
    case TAG_JPEG_OFFSET:
        directory->jpeg = value;
        break;
    case TAG_JPEG_BYTES:
        directory->jpeg_bytes = value;
        break;
    case TAG_JPEG_FROM_RAW:
        consider_preview(walk->photo, block, entry->value, entry->count);
        break;
    case TAG_DIRECTORIES:
        for (uint32_t i = 0; i < MAX_DIRECTORIES && ica_tiff_entry_uint(block, entry, i, &value);
             i++) {
            add_directory(walk, value);
        }
        break;
    case TAG_DNG_VERSION:
        walk->raw = true;
        break;
    default:
        break;
    }
}

/* Sensor data is never a preview; everything else may be one. */
static void classify_directory(struct walk *walk, const struct directory *directory, bool first)
{
    struct ica_raw_photo *photo = walk->photo;
    photo->has_jpeg_xl |= directory->compression == JPEG_XL;
    if (directory->photometric == PHOTOMETRIC_SENSOR ||
        directory->photometric == PHOTOMETRIC_LINEAR) {
        walk->raw = true;
        if ((uint64_t)directory->width * directory->height >
            (uint64_t)photo->width * photo->height) {
            photo->width = directory->width;
            photo->height = directory->height;
        }
        return;
    }
    /* A first image without a size is invalid in a plain TIFF, but Sony's raw files begin that
     * way. */
    walk->raw |= first && directory->jpeg && directory->width == 0;
    consider_preview(photo, &walk->block, directory->jpeg, directory->jpeg_bytes);
    if (directory->n_strips == 1 && !directory->needs_tables &&
        (directory->compression == OLD_JPEG || directory->compression == JPEG)) {
        consider_preview(photo, &walk->block, directory->strip, directory->strip_bytes);
    }
}

static void read_directory(struct walk *walk, size_t i)
{
    uint32_t offset = walk->directories[i];
    uint32_t n = ica_tiff_block_entries(&walk->block, offset);
    struct directory directory = {0};
    uint32_t next;
    for (uint32_t at = 0; at < n; at++) {
        struct ica_tiff_entry entry;
        if (ica_tiff_block_entry(&walk->block, offset, at, &entry)) {
            read_entry(walk, &entry, &directory);
        }
    }
    classify_directory(walk, &directory, i == 0);
    if (n && ica_tiff_block_next(&walk->block, offset, &next)) {
        add_directory(walk, next);
    }
}

static void read_fuji(const uint8_t *bytes, size_t size, struct ica_raw_photo *photo)
{
    const struct ica_tiff_block header = {.bytes = bytes, .size = size, .big_endian = true};
    uint32_t offset;
    uint32_t length;
    if (ica_tiff_block_uint(&header, FUJI_JPEG_OFFSET, 4, &offset) &&
        ica_tiff_block_uint(&header, FUJI_JPEG_OFFSET + 4, 4, &length)) {
        consider_preview(photo, &header, offset, length);
    }
}

bool ica_raw_photo_read(const uint8_t *bytes, size_t size, struct ica_raw_photo *photo)
{
    struct walk walk = {.photo = photo};
    uint32_t first;
    *photo = (struct ica_raw_photo){0};
    if (!ica_tiff_block_open(&walk.block, bytes, size, &first)) {
        if (has_magic(bytes, size, 0, fuji_magic)) {
            read_fuji(bytes, size, photo);
        }
        return has_other_magic(bytes, size);
    }
    photo->has_exif = true;
    /* Olympus and Panasonic replace TIFF's magic number with their own. */
    walk.raw = memchr(bytes, 42, 4) == NULL || has_magic(bytes, size, CANON_MAGIC_OFFSET, "CR\2");
    add_directory(&walk, first);
    for (size_t i = 0; i < walk.n_directories; i++) {
        read_directory(&walk, i);
    }
    return walk.raw;
}

bool ica_raw_preview_suffices(uint32_t width, uint32_t height)
{
    return (width < height ? width : height) >= PREVIEW_SHORT_SIDE;
}
