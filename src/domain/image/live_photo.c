/* SPDX-License-Identifier: Apache-2.0 */
/* Pairs a video with a photo. Folders are listed before any codec runs, so the photo's EXIF block
 * is found by its signature, which is the same in JPEG, HEIC, PNG, WebP and DNG files. */
#include "domain/image/live_photo.h"

#include <stdlib.h>
#include <string.h>

#include "domain/image/exif.h"
#include "domain/image/local_time.h"

#define MAX_DURATION_S   6  /* phones record about 3 seconds */
#define MAX_GAP_S        6  /* a video is dated by its start or its end */
#define MIN_IDENTIFIER   16 /* bytes; a shorter text could be in the photo by chance */
#define MAX_SIGNATURES   8  /* tried per byte order; compressed data has false ones */
#define HOUR_S           3600
#define MIN_ODD_ZONE_S   9000 /* zones nearer to UTC are whole hours */
#define ZONE_STEP_S      900
#define MAX_ZONE_S       50400 /* 14 hours */
#define APPLE_MAKER_NOTE "Apple iOS"

static bool has_identifier(const struct ica_mp4_facts *video)
{
    return strlen(video->identifier) >= MIN_IDENTIFIER;
}

bool ica_live_photo_is_possible(const struct ica_mp4_facts *video)
{
    return has_identifier(video) || video->duration_s <= MAX_DURATION_S;
}

static bool find_date(const uint8_t *bytes, size_t size, const char signature[4],
                      struct ica_image_info *info)
{
    const uint8_t *end = bytes + size;
    const uint8_t *at = memmem(bytes, size, signature, 4);
    for (int i = 0; i < MAX_SIGNATURES && at; i++) {
        ica_exif_read(at, (size_t)(end - at), info);
        if (*info->taken_at) {
            return true;
        }
        at = memmem(at + 1, (size_t)(end - at - 1), signature, 4);
    }
    return false;
}

static bool are_simultaneous(const struct ica_image_info *photo, const struct ica_image_info *video)
{
    int64_t photo_s;
    int64_t video_s;
    int32_t photo_zone_s;
    int32_t video_zone_s;
    if (!ica_photo_clock_s(photo, &photo_s) || !ica_photo_clock_s(video, &video_s)) {
        return false;
    }
    int64_t gap_s = llabs(photo_s - video_s);
    if (gap_s <= MAX_GAP_S) { /* some cameras write local time where UTC belongs */
        return true;
    }
    if (ica_photo_offset_s(photo, &photo_zone_s) && ica_photo_offset_s(video, &video_zone_s)) {
        return llabs((photo_s - photo_zone_s) - (video_s - video_zone_s)) <= MAX_GAP_S;
    }
    /* A time in UTC and a local time without a zone may differ by that of any zone. */
    int64_t zone_s = (gap_s + ZONE_STEP_S / 2) / ZONE_STEP_S * ZONE_STEP_S;
    bool is_zone = zone_s <= MAX_ZONE_S && (zone_s % HOUR_S == 0 || zone_s >= MIN_ODD_ZONE_S);
    return video->facts.date_kind != ICA_DATE_TAKEN && is_zone &&
           llabs(gap_s - zone_s) <= MAX_GAP_S;
}

enum ica_pairing ica_live_photo_pairing(const struct ica_mp4_facts *video, const uint8_t *photo,
                                        size_t size)
{
    if (has_identifier(video)) {
        if (memmem(photo, size, video->identifier, strlen(video->identifier))) {
            return ICA_PAIRING_PROVEN;
        }
        if (memmem(photo, size, APPLE_MAKER_NOTE, sizeof APPLE_MAKER_NOTE)) {
            return ICA_PAIRING_REFUTED; /* the identifier would be in that note */
        }
    }
    struct ica_image_info info = {0};
    bool has_dates = *video->info.taken_at && (find_date(photo, size, "MM\0*", &info) ||
                                               find_date(photo, size, "II*\0", &info));
    if (video->duration_s > MAX_DURATION_S ||
        (has_dates && !are_simultaneous(&info, &video->info))) {
        return ICA_PAIRING_REFUTED;
    }
    return has_dates && video->duration_s > 0 ? ICA_PAIRING_PROVEN : ICA_PAIRING_UNKNOWN;
}
