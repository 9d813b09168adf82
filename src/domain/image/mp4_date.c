/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the creation date of an MP4 or QuickTime video.
 *
 * A file is a tree of boxes (ISO/IEC 14496-12). The dates are in moov/mvhd and, as the item of a
 * key, in moov/meta (Apple) or moov/udta/meta (FFmpeg). */
#include "domain/image/mp4_date.h"

#include <string.h>

#include "domain/image/local_time.h"

#define HEADER_BYTES  8
#define MAX_BOXES     4096
#define EPOCH_1904_S  INT64_C(2082844800)
#define YEAR_1990_S   INT64_C(631152000) /* an earlier time comes from a clock that was never set */
#define CREATION_DATE "com.apple.quicktime.creationdate"

struct reader {
    const struct ica_mp4_file *file;
    size_t n_boxes;
};

/* What is left of a box's content. */
struct range {
    uint64_t at;
    uint64_t end;
};

static uint64_t big_endian(const uint8_t *bytes, size_t size)
{
    uint64_t value = 0;
    for (size_t i = 0; i < size; i++) {
        value = value << 8 | bytes[i];
    }
    return value;
}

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
    uint64_t size = big_endian(header, 4);
    if (size == 0) { /* to the end of the file */
        size = parent->end - start;
    } else if (size == 1 && read_bytes(reader, parent, header, sizeof header)) {
        size = big_endian(header, 8);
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
                              struct ica_image_info *info)
{
    struct range header;
    uint8_t bytes[12]; /* version, flags, and a time of 32 bits, or of 64 in version 1 */
    if (find_box(reader, movie, "mvhd", &header) &&
        read_bytes(reader, &header, bytes, sizeof bytes)) {
        uint64_t time_s = big_endian(bytes + 4, bytes[0] == 1 ? 8 : 4);
        if (time_s >= EPOCH_1904_S + YEAR_1990_S && time_s <= INT64_MAX) {
            ica_photo_set_moment(info, ICA_DATE_DIGITIZED, (int64_t)time_s - EPOCH_1904_S);
        }
    }
}

/* Keys are numbered from 1; 0 if the date is not among them. */
static uint32_t find_date_key(struct reader *reader, struct range meta)
{
    struct range keys;
    struct range key;
    uint8_t bytes[sizeof CREATION_DATE - 1];
    if (!find_box(reader, meta, "keys", &keys) || !read_bytes(reader, &keys, bytes, 8)) {
        return 0; /* the 8 bytes are version, flags and count */
    }
    for (uint32_t number = 1; next_box(reader, &keys, bytes, &key); number++) {
        if (key.end - key.at == sizeof bytes && read_bytes(reader, &key, bytes, sizeof bytes) &&
            memcmp(bytes, CREATION_DATE, sizeof bytes) == 0) {
            return number;
        }
    }
    return 0;
}

static void read_creation_date(struct reader *reader, struct range parent,
                               struct ica_image_info *info)
{
    struct range meta;
    if (!find_box(reader, parent, "meta", &meta)) {
        return;
    }
    /* MP4 starts the box with a version and flags of 0; QuickTime does not. */
    struct range rest = meta;
    uint8_t bytes[8];
    if (read_bytes(reader, &rest, bytes, 4) && big_endian(bytes, 4) == 0) {
        meta = rest;
    }
    uint32_t key = find_date_key(reader, meta);
    const uint8_t item_type[4] = {0, 0, (uint8_t)(key >> 8), (uint8_t)key};
    struct range list;
    struct range item;
    struct range data;
    char text[40];
    if (key && find_box(reader, meta, "ilst", &list) && find_box(reader, list, item_type, &item) &&
        find_box(reader, item, "data", &data) &&
        read_bytes(reader, &data, bytes, 8) /* type and locale */ &&
        data.end - data.at <= sizeof text) {
        size_t size = (size_t)(data.end - data.at);
        if (read_bytes(reader, &data, text, size)) {
            ica_photo_take_date(info, ICA_DATE_TAKEN, text, size, NULL, 0);
        }
    }
}

void ica_mp4_take_date(const struct ica_mp4_file *file, struct ica_image_info *info)
{
    struct reader reader = {.file = file};
    struct range movie;
    struct range user_data;
    if (!find_box(&reader, (struct range){0, file->size}, "moov", &movie)) {
        return;
    }
    read_movie_header(&reader, movie, info);
    read_creation_date(&reader, movie, info);
    if (find_box(&reader, movie, "udta", &user_data)) {
        read_creation_date(&reader, user_data, info);
    }
}
