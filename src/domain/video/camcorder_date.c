/* SPDX-License-Identifier: Apache-2.0 */
/* Finds each kind of date by its signature, so that no container has to be parsed. The layouts are
 * those that ExifTool documents. */
#include "domain/video/camcorder_date.h"

#include <stdio.h>
#include <string.h>

#include "domain/image/exif.h"
#include "domain/image/local_time.h"

#define TS_PACKET    188
#define TS_SYNC      0x47
#define DV_BLOCK     ((size_t)80)
#define DV_PACK      5
#define EPOCH_1601_S INT64_C(11644473600)
#define TEXT_SIZE    40

#define AVCHD_MARK     "\x20\x0c\x9a\x66MDPM"
#define DV_HEADER      "\x1f\x07\x00"
#define DV_SUBCODE     "\x3f\x07\x00"
#define WMV_PROPERTIES "\xa1\xdc\xab\x8c\x47\xa9\xcf\x11\x8e\xe4\x00\xc0\x0c\x20\x53\x65"

#define FIND(bytes, size, mark) memmem(bytes, size, mark, sizeof(mark) - 1)

void ica_camcorder_take_clock(struct ica_image_info *info, const struct ica_image_info *clock)
{
    /* Such clocks start in 1970 or 1980, in some time zone, and run until the battery is out. */
    const char *date = clock->taken_at;
    if (strcmp(date, "1970:02") > 0 &&
        (strcmp(date, "1979:12:31") < 0 || strcmp(date, "1980:02") > 0)) {
        ica_photo_complete(info, clock);
    }
}

static void take_local_time(struct ica_image_info *info, const char *text)
{
    struct ica_image_info clock = {0};
    ica_photo_take_date(&clock, ICA_DATE_TAKEN, text, strlen(text), NULL, 0);
    ica_camcorder_take_clock(info, &clock);
}

/* Remove the packet headers of a transport stream, which may interrupt a date anywhere. Camcorders
 * put a time of four bytes before each packet. Returns the new size. */
static size_t join_packets(uint8_t *bytes, size_t size)
{
    size_t before = size > 0 && bytes[0] == TS_SYNC ? 0 : 4;
    size_t joined = 0;
    for (size_t at = before; at + TS_PACKET <= size && bytes[at] == TS_SYNC;
         at += before + TS_PACKET) {
        size_t header = bytes[at + 3] & 0x20 ? 5 + (size_t)bytes[at + 4] : 4;
        size_t payload = header < TS_PACKET ? TS_PACKET - header : 0;
        memmove(bytes + joined, bytes + at + TS_PACKET - payload, payload);
        joined += payload;
    }
    return joined ? joined : size;
}

/* After the mark come a count and packs of a tag and four bytes. Those with the tags 0x18 and 0x19
 * hold the time zone and the decimal digits of the date. */
static void read_avchd(const uint8_t *head, size_t size, struct ica_image_info *info)
{
    const uint8_t *mark = FIND(head, size, AVCHD_MARK);
    uint8_t packs[8 * DV_PACK] = {0};
    size_t n = 0;
    for (size_t i = mark ? (size_t)(mark - head) + sizeof AVCHD_MARK : size;
         i < size && n < sizeof packs; i++) {
        if (memcmp(head + i - 2, "\0\0\3", 3) != 0) { /* H.264 escapes two zeros with a 3 */
            packs[n++] = head[i];
        }
    }
    for (const uint8_t *p = packs; p + DV_PACK < packs + sizeof packs; p += DV_PACK) {
        if (p[0] == 0x18 && p[5] == 0x19) {
            /* Makers disagree on whether the zone includes summer time, so then it is left out. */
            char text[TEXT_SIZE];
            (void)snprintf(text, sizeof text, "%02x%02x:%02x:%02x %02x:%02x:%02x%c%02d:%02d", p[2],
                           p[3], p[4], p[6], p[7], p[8], p[9], "+-      "[p[1] >> 5],
                           p[1] >> 1 & 15, p[1] & 1 ? 30 : 0);
            take_local_time(info, text);
        }
    }
}

/* A frame begins with a header block, two of subcodes, and three with packs, among which that of
 * the time follows that of the date. */
static void read_dv(const uint8_t *head, size_t size, struct ica_image_info *info)
{
    const uint8_t *frame = FIND(head, size, DV_HEADER);
    if (!frame || size - (size_t)(frame - head) < 6 * DV_BLOCK ||
        memcmp(frame + DV_BLOCK, DV_SUBCODE, sizeof DV_SUBCODE - 1) != 0) {
        return;
    }
    for (size_t block = 3 * DV_BLOCK; block < 6 * DV_BLOCK; block += DV_BLOCK) {
        for (size_t at = 3; at + DV_PACK + DV_PACK <= DV_BLOCK; at += DV_PACK) {
            const uint8_t *p = frame + block + at;
            if (p[0] == 0x62 && p[5] == 0x63) {
                char text[TEXT_SIZE];
                (void)snprintf(text, sizeof text, "%d%02x:%02x:%02x %02x:%02x:%02x",
                               p[4] < 0x70 ? 20 : 19, p[4], p[3] & 0x1f, p[2] & 0x3f, p[9] & 0x3f,
                               p[8] & 0x7f, p[7] & 0x7f);
                take_local_time(info, text);
            }
        }
    }
}

/* The file's properties have the time of creation in UTC, in tenths of microseconds since 1601. */
static void read_wmv(const uint8_t *head, size_t size, struct ica_image_info *info)
{
    const uint8_t *properties = FIND(head, size, WMV_PROPERTIES);
    if (properties && size - (size_t)(properties - head) >= 56) {
        struct ica_image_info clock = {0};
        uint64_t ticks = 0;
        for (size_t i = 55; i >= 48; i--) {
            ticks = ticks << 8 | properties[i];
        }
        ica_photo_set_moment(&clock, ICA_DATE_DIGITIZED,
                             (int64_t)(ticks / 10000000) - EPOCH_1601_S);
        ica_camcorder_take_clock(info, &clock);
    }
}

void ica_camcorder_read_head(uint8_t *head, size_t size, struct ica_image_info *info)
{
    read_dv(head, size, info);
    read_wmv(head, size, info);
    read_avchd(head, join_packets(head, size), info);
}

void ica_camcorder_read_sidecar(const uint8_t *bytes, size_t size, struct ica_image_info *info)
{
    const uint8_t *exif = size ? FIND(bytes, size, "Exif\0\0") : NULL;
    if (exif) { /* a THM file is a JPEG */
        struct ica_image_info thumbnail = {0};
        ica_exif_read(exif, size - (size_t)(exif - bytes), &thumbnail);
        ica_photo_complete(info, &thumbnail);
    } else if (size >= 14 && memcmp(bytes, "V6", 2) == 0) {
        char text[TEXT_SIZE];
        (void)snprintf(text, sizeof text, "%04d:%02d:%02d %02d:%02d:%02d", bytes[6] << 8 | bytes[7],
                       bytes[8], bytes[9], bytes[10], bytes[11],
                       (bytes[12] << 8 | bytes[13]) / 1000);
        take_local_time(info, text);
    }
}
