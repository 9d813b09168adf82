/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the TIFF structure inside EXIF. What its directories tell is gathered first, because a date
 * and its offset from UTC, or a place and its hemisphere, stand in entries of their own. */
#include "domain/image/exif.h"

#include <math.h>
#include <string.h>

#include "domain/image/photo_date.h"
#include "domain/image/tiff_block.h"

#define TAG_ORIENTATION    0x0112
#define TAG_EXIF_DIRECTORY 0x8769
#define TAG_GPS_DIRECTORY  0x8825
#define TAG_RATING         0x4746
#define TAG_RENDERING      0xa401
#define TAG_EXPOSURE_MODE  0xa402

#define AUTO_BRACKET       2 /* an exposure mode */
#define APPLE_HDR          3 /* renderings: the two files of an HDR shot whose original is kept */
#define APPLE_HDR_ORIGINAL 4

#define CR3_HEAD_BYTES 65536 /* the boxes stand before the pictures */

enum text {
    MAKE,
    MODEL,
    LENS,
    CAPTION,
    CHANGED,
    DIGITIZED,
    TAKEN,
    CHANGED_OFFSET,
    DIGITIZED_OFFSET,
    TAKEN_OFFSET,
    N_TEXTS
};

static const uint16_t text_tags[N_TEXTS] = {
    [MAKE] = 0x010f,           [MODEL] = 0x0110,
    [LENS] = 0xa434,           [CHANGED] = 0x0132,
    [DIGITIZED] = 0x9004,      [TAKEN] = 0x9003,
    [CHANGED_OFFSET] = 0x9010, [DIGITIZED_OFFSET] = 0x9012,
    [TAKEN_OFFSET] = 0x9011,   [CAPTION] = 0x010e,
};

struct span {
    const char *bytes; /* within the block, or NULL */
    size_t size;
};

struct findings {
    struct span texts[N_TEXTS];
    struct span inner_block;
    uint32_t orientation; /* these are 0 where they are missing */
    uint32_t rating;
    uint32_t rendering;
    uint32_t exposure_mode;
    uint32_t exif_directory;
    uint32_t gps_directory;
};

/* The block as the directory at `offset` is to be read: some programs copy one from a file of the
 * other byte order, so that its length looks like thousands of entries. */
static struct ica_tiff_block in_own_order(const struct ica_tiff_block *block, uint32_t offset)
{
    struct ica_tiff_block own = *block;
    uint32_t count;
    if (ica_tiff_block_uint(block, offset, 2, &count) && count > 0xff && count % 256 == 0) {
        own.big_endian = !own.big_endian;
    }
    return own;
}

static void gather_entry(const struct ica_tiff_block *block, const struct ica_tiff_entry *entry,
                         struct findings *found)
{
    for (size_t t = 0; t < N_TEXTS; t++) {
        if (entry->tag == text_tags[t] &&
            (entry->type == ICA_TIFF_ASCII || entry->type == ICA_TIFF_UTF8)) {
            found->texts[t] =
                (struct span){(const char *)block->bytes + entry->value, entry->count};
        }
    }
    if (entry->tag == ICA_EXIF_BLOCK_TAG && entry->type == ICA_TIFF_UNDEFINED) {
        found->inner_block = (struct span){(const char *)block->bytes + entry->value, entry->count};
    } else if (entry->tag == TAG_ORIENTATION) {
        (void)ica_tiff_entry_uint(block, entry, 0, &found->orientation);
    } else if (entry->tag == TAG_RATING) {
        (void)ica_tiff_entry_uint(block, entry, 0, &found->rating);
    } else if (entry->tag == TAG_RENDERING) {
        (void)ica_tiff_entry_uint(block, entry, 0, &found->rendering);
    } else if (entry->tag == TAG_EXPOSURE_MODE) {
        (void)ica_tiff_entry_uint(block, entry, 0, &found->exposure_mode);
    } else if (entry->tag == TAG_EXIF_DIRECTORY) {
        (void)ica_tiff_entry_uint(block, entry, 0, &found->exif_directory);
    } else if (entry->tag == TAG_GPS_DIRECTORY) {
        (void)ica_tiff_entry_uint(block, entry, 0, &found->gps_directory);
    }
}

static void gather(const struct ica_tiff_block *block, uint32_t offset, struct findings *found)
{
    struct ica_tiff_block own = in_own_order(block, offset);
    uint32_t n = ica_tiff_block_entries(&own, offset);
    for (uint32_t i = 0; i < n; i++) {
        struct ica_tiff_entry entry;
        if (ica_tiff_block_entry(&own, offset, i, &entry)) {
            gather_entry(&own, &entry, found);
        }
    }
}

/* Degrees, minutes and seconds as one number, of which the last may be missing; NAN if one is
 * divided by zero. */
static double read_degrees(const struct ica_tiff_block *block, const struct ica_tiff_entry *entry)
{
    double degrees = 0;
    double unit = 1;
    bool is_rational = entry->type == ICA_TIFF_RATIONAL || entry->type == ICA_TIFF_SIGNED_RATIONAL;
    if (!is_rational || entry->count == 0) {
        return NAN;
    }
    for (uint32_t i = 0; i < entry->count && i < 3; i++, unit *= 60) {
        uint32_t over;
        uint32_t under;
        if (!ica_tiff_block_uint(block, entry->value + (size_t)i * 8, 4, &over) ||
            !ica_tiff_block_uint(block, entry->value + (size_t)i * 8 + 4, 4, &under) || !under) {
            return NAN;
        }
        degrees += over / (double)under / unit;
    }
    return degrees;
}

/* Entries 1 to 4 are N or S, the latitude, E or W, the longitude. */
static void read_place(const struct ica_tiff_block *block, uint32_t offset,
                       struct ica_photo_facts *facts)
{
    enum { LATITUDE_SIDE = 1, LATITUDE, LONGITUDE_SIDE, LONGITUDE };
    double values[] = {NAN, NAN, NAN, NAN, NAN}; /* of a side: 1 or -1 */
    struct ica_tiff_block own = in_own_order(block, offset);
    uint32_t n = ica_tiff_block_entries(&own, offset);
    for (uint32_t i = 0; i < n; i++) {
        struct ica_tiff_entry entry;
        if (!ica_tiff_block_entry(&own, offset, i, &entry) || entry.tag < LATITUDE_SIDE ||
            entry.tag > LONGITUDE) {
            continue;
        }
        if (entry.tag == LATITUDE || entry.tag == LONGITUDE) {
            values[entry.tag] = read_degrees(&own, &entry);
        } else if (entry.count > 0) {
            int side = own.bytes[entry.value] & ~0x20; /* as a capital */
            bool is_first = side == (entry.tag == LATITUDE_SIDE ? 'N' : 'E');
            bool is_other = side == (entry.tag == LATITUDE_SIDE ? 'S' : 'W');
            values[entry.tag] = is_first ? 1 : is_other ? -1 : NAN;
        }
    }
    ica_photo_take_place(facts, values[LATITUDE_SIDE] * values[LATITUDE],
                         values[LONGITUDE_SIDE] * values[LONGITUDE]);
}

static void take_texts(const struct span texts[N_TEXTS], struct ica_image_info *info)
{
    for (int kind = ICA_DATE_CHANGED; kind <= ICA_DATE_TAKEN; kind++) {
        const struct span *date = &texts[CHANGED + kind - ICA_DATE_CHANGED];
        const struct span *offset = &texts[CHANGED_OFFSET + kind - ICA_DATE_CHANGED];
        ica_photo_take_date(info, (enum ica_date_kind)kind, date->bytes, date->size, offset->bytes,
                            offset->size);
    }
    if (!*info->facts.utc_offset) { /* A camera that records its time zone knows the time. */
        ica_photo_recognise_placeholder(info);
    }
    ica_photo_take_camera(&info->facts, texts[MAKE].bytes, texts[MAKE].size, texts[MODEL].bytes,
                          texts[MODEL].size);
    ica_photo_take_lens(&info->facts, texts[LENS].bytes, texts[LENS].size);
}

static unsigned traits_of(const struct findings *found)
{
    char caption[64];
    ica_photo_text(found->texts[CAPTION].bytes, found->texts[CAPTION].size, caption,
                   sizeof caption);
    bool is_series = found->exposure_mode == AUTO_BRACKET || found->rendering == APPLE_HDR ||
                     found->rendering == APPLE_HDR_ORIGINAL;
    return (is_series ? ICA_TRAIT_SERIES : 0U) |
           (ica_photo_caption_is_personal(caption) ? ICA_TRAIT_DESCRIBED : 0U);
}

/* Returns the block within this one, if there is one. */
static struct span read_block(const uint8_t *bytes, size_t size, struct ica_image_info *info)
{
    static const uint8_t prefix[] = {'E', 'x', 'i', 'f', 0, 0};
    struct findings found = {0};
    if (size >= sizeof prefix && memcmp(bytes, prefix, sizeof prefix) == 0) {
        bytes += sizeof prefix;
        size -= sizeof prefix;
    }
    struct ica_tiff_block block;
    uint32_t offset;
    if (!ica_tiff_block_open(&block, bytes, size, &offset)) {
        return found.inner_block;
    }
    gather(&block, offset, &found);
    uint32_t orientation = found.orientation; /* belongs to the first directory */
    if (found.exif_directory) {
        gather(&block, found.exif_directory, &found);
    }
    if (orientation >= 1 && orientation <= 8) {
        info->orientation = orientation;
    }
    if (found.rating <= ICA_MAX_RATING) {
        info->facts.rating = (int)found.rating;
    }
    take_texts(found.texts, info);
    info->facts.traits |= traits_of(&found);
    if (found.gps_directory) {
        read_place(&block, found.gps_directory, &info->facts);
    }
    return found.inner_block;
}

void ica_exif_read(const uint8_t *bytes, size_t size, struct ica_image_info *info)
{
    info->orientation = ICA_ORIENTATION_UPRIGHT;
    info->taken_at[0] = '\0';
    info->facts = (struct ica_photo_facts){0};
    struct span inner = read_block(bytes, size, info);
    if (inner.bytes) {
        unsigned orientation = info->orientation;
        (void)read_block((const uint8_t *)inner.bytes, inner.size, info);
        info->orientation = orientation;
    }
}

/* Open the TIFF structure in the first box of that name. */
static bool open_box(const uint8_t *bytes, size_t size, const char name[4],
                     struct ica_tiff_block *block, uint32_t *directory)
{
    size_t searched = size < CR3_HEAD_BYTES ? size : CR3_HEAD_BYTES;
    const uint8_t *found = memmem(bytes, searched, name, 4);
    return found &&
           ica_tiff_block_open(block, found + 4, size - (size_t)(found + 4 - bytes), directory);
}

void ica_exif_read_cr3(const uint8_t *bytes, size_t size, struct ica_image_info *info)
{
    struct findings found = {0};
    struct ica_tiff_block block;
    uint32_t directory;
    if (open_box(bytes, size, "CMT1", &block, &directory)) {
        gather(&block, directory, &found);
    }
    if (open_box(bytes, size, "CMT2", &block, &directory)) {
        gather(&block, directory, &found);
    }
    take_texts(found.texts, info);
    info->facts.traits |= traits_of(&found);
    if (open_box(bytes, size, "CMT4", &block, &directory)) {
        read_place(&block, directory, &info->facts);
    }
}

void ica_image_date(const struct ica_image_info *info, char date[ICA_TAKEN_AT_SIZE])
{
    memcpy(date, info->taken_at, ICA_TAKEN_AT_SIZE);
    if (*date) {
        date[4] = date[7] = '-';
        date[10] = 'T';
        enum ica_date_precision precision = ica_date_precision(date);
        date[6] = precision == ICA_PRECISION_YEAR ? '1' : date[6];
        date[9] = precision ? '1' : date[9];
    }
}
