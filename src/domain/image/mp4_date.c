/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the creation date, duration and identifier of an MP4 or QuickTime video.
 *
 * A file is a tree of boxes (ISO/IEC 14496-12). The facts are in moov/mvhd and, as the items of
 * keys, in moov/meta (Apple) or moov/udta/meta (FFmpeg). ExifTool writes a DateTimeOriginal to
 * moov/udta or to XMP. */
#include "domain/image/mp4_date.h"

#include <string.h>

#include "base/byte_order.h"
#include "domain/image/local_time.h"
#include "domain/video/camcorder_date.h"

#define HEADER_BYTES  8
#define MAX_BOXES     4096
#define EPOCH_1904_S  INT64_C(2082844800)
#define CREATION_DATE "com.apple.quicktime.creationdate"
#define IDENTIFIER    "com.apple.quicktime.content.identifier"
#define XMP_DATE      "exif:DateTimeOriginal"
#define TEXT_SIZE     64
#define MAX_XMP_BYTES 16384 /* searched for the date */

struct reader {
    const struct ica_mp4_file *file;
    size_t n_boxes;
};

/* What is left of a box's content. */
struct range {
    uint64_t at;
    uint64_t end;
};

static bool read_bytes(const struct reader *reader, struct range *range, void *out, size_t size)
{
    if (range->end - range->at < size ||
        !reader->file->read(reader->file->context, range->at, out, size)) {
        return false;
    }
    range->at += size;
    return true;
}

static bool next_box(struct reader *reader, struct range *parent, uint8_t type[4],
                     struct range *content)
{
    uint64_t start = parent->at;
    uint8_t header[HEADER_BYTES];
    if (reader->n_boxes++ >= MAX_BOXES || !read_bytes(reader, parent, header, sizeof header)) {
        return false;
    }
    memcpy(type, header + 4, 4);
    uint64_t size = ica_big_endian(header, 4);
    if (size == 0) { /* to the end of the file */
        size = parent->end - start;
    } else if (size == 1 && read_bytes(reader, parent, header, sizeof header)) {
        size = ica_big_endian(header, 8);
    }
    if (size < parent->at - start || size > parent->end - start) {
        return false;
    }
    *content = (struct range){parent->at, start + size};
    parent->at = content->end;
    return true;
}

static bool find_box(struct reader *reader, struct range parent, const void *wanted,
                     struct range *content)
{
    uint8_t type[4];
    while (next_box(reader, &parent, type, content)) {
        if (memcmp(type, wanted, sizeof type) == 0) {
            return true;
        }
    }
    return false;
}

static void read_movie_header(struct reader *reader, struct range movie,
                              struct ica_mp4_facts *facts)
{
    struct range header;
    /* Version and flags, times of creation and change, ticks per second, duration in ticks. */
    uint8_t bytes[32];
    if (!find_box(reader, movie, "mvhd", &header) ||
        !read_bytes(reader, &header, bytes, sizeof bytes)) {
        return;
    }
    size_t time_size = bytes[0] == 1 ? 8 : 4;
    uint64_t time_s = ica_big_endian(bytes + 4, time_size);
    uint64_t ticks_per_s = ica_big_endian(bytes + 4 + 2 * time_size, 4);
    struct ica_image_info clock = {0};
    ica_photo_set_moment(&clock, ICA_DATE_DIGITIZED, (int64_t)(time_s & INT64_MAX) - EPOCH_1904_S);
    ica_camcorder_take_clock(&facts->info, &clock);
    /* The header of a fragmented file counts only the first fragment. */
    if (ticks_per_s > 0 && !find_box(reader, movie, "mvex", &header)) {
        facts->duration_s =
            (double)ica_big_endian(bytes + 8 + 2 * time_size, time_size) / (double)ticks_per_s;
    }
}

static bool read_text(const struct reader *reader, struct range range, char text[TEXT_SIZE])
{
    memset(text, 0, TEXT_SIZE);
    return range.end - range.at < TEXT_SIZE &&
           read_bytes(reader, &range, text, (size_t)(range.end - range.at));
}

/* Keys are numbered from 1; 0 if `name` is not among them. */
static uint32_t find_key(struct reader *reader, struct range meta, const char *name)
{
    struct range keys;
    struct range key;
    uint8_t bytes[8]; /* version, flags and count */
    char text[TEXT_SIZE];
    if (!find_box(reader, meta, "keys", &keys) || !read_bytes(reader, &keys, bytes, sizeof bytes)) {
        return 0;
    }
    for (uint32_t number = 1; next_box(reader, &keys, bytes, &key); number++) {
        if (key.end - key.at == strlen(name) && read_text(reader, key, text) &&
            strcmp(text, name) == 0) {
            return number;
        }
    }
    return 0;
}

static bool read_item(struct reader *reader, struct range meta, const char *name,
                      char text[TEXT_SIZE])
{
    uint32_t key = find_key(reader, meta, name);
    const uint8_t item_type[4] = {0, 0, (uint8_t)(key >> 8), (uint8_t)key};
    uint8_t bytes[8]; /* type and locale */
    struct range list;
    struct range item;
    struct range data;
    return key && find_box(reader, meta, "ilst", &list) &&
           find_box(reader, list, item_type, &item) && find_box(reader, item, "data", &data) &&
           read_bytes(reader, &data, bytes, sizeof bytes) && read_text(reader, data, text);
}

static void read_items(struct reader *reader, struct range parent, struct ica_mp4_facts *facts)
{
    struct range meta;
    if (!find_box(reader, parent, "meta", &meta)) {
        return;
    }
    /* MP4 starts the box with a version and flags of 0; QuickTime does not. */
    struct range rest = meta;
    uint8_t bytes[4];
    if (read_bytes(reader, &rest, bytes, 4) && ica_big_endian(bytes, 4) == 0) {
        meta = rest;
    }
    char text[TEXT_SIZE];
    if (read_item(reader, meta, CREATION_DATE, text)) {
        ica_photo_take_date(&facts->info, ICA_DATE_TAKEN, text, strlen(text), NULL, 0);
    }
    if (read_item(reader, meta, IDENTIFIER, text)) {
        ica_photo_text(text, strlen(text), facts->identifier, sizeof facts->identifier);
    }
}

/* Read the date that follows `mark` in each box of that type. */
static void read_original_date(struct reader *reader, struct range parent, const char *wanted,
                               const char *mark, struct ica_image_info *info)
{
    uint8_t type[4];
    struct range box;
    while (next_box(reader, &parent, type, &box)) {
        char text[MAX_XMP_BYTES + 1];
        size_t size = box.end - box.at < MAX_XMP_BYTES ? (size_t)(box.end - box.at) : MAX_XMP_BYTES;
        const char *date =
            memcmp(type, wanted, sizeof type) == 0 && read_bytes(reader, &box, text, size)
                ? memmem(text, size, mark, strlen(mark))
                : NULL;
        if (date) {
            text[size] = '\0';
            date += strlen(mark);
            date += strspn(date, ">='\"");
            size = strcspn(date, "<'\"");
            bool is_utc = size > 0 && date[size - 1] == 'Z';
            ica_photo_take_date(info, is_utc ? ICA_DATE_DIGITIZED : ICA_DATE_TAKEN, date, size,
                                NULL, 0);
        }
    }
}

void ica_mp4_read(const struct ica_mp4_file *file, struct ica_mp4_facts *facts)
{
    struct reader reader = {.file = file};
    struct range movie;
    struct range user_data;
    if (!find_box(&reader, (struct range){0, file->size}, "moov", &movie)) {
        return;
    }
    read_items(&reader, movie, facts);
    if (find_box(&reader, movie, "udta", &user_data)) {
        read_items(&reader, user_data, facts);
        read_original_date(&reader, user_data, "date", "", &facts->info);
        read_original_date(&reader, user_data, "XMP_", XMP_DATE, &facts->info);
    }
    read_original_date(&reader, (struct range){0, file->size}, "uuid", XMP_DATE, &facts->info);
    reader.n_boxes = 0; /* a fragmented file has thousands at its top */
    read_movie_header(&reader, movie, facts);
}
