/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/image/local_time.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "domain/image/exif.h"

#define UTC         "+00:00"
#define FIRST_S     INT64_C(-2208988800) /* 1900 */
#define END_S       INT64_C(7258118400)  /* 2200 */
#define DAY_S       86400
#define MAX_ZONE_S  50400 /* 14 hours */
#define ZONE_STEP_S 900
#define MAX_LAG_S   10 /* between taking a photo and naming its file */

static int digits_at(const char *text, size_t from, size_t n)
{
    int value = 0;
    for (size_t i = from; i < from + n; i++) {
        value = value * 10 + (text[i] - '0');
    }
    return value;
}

bool ica_photo_clock_s(const struct ica_image_info *info, int64_t *out)
{
    char text[ICA_TAKEN_AT_SIZE];
    ica_image_date(info, text);
    if (strlen(text) != ICA_TAKEN_AT_SIZE - 1) {
        return false;
    }
    struct tm parts = {
        .tm_year = digits_at(text, 0, 4) - 1900,
        .tm_mon = digits_at(text, 5, 2) - 1,
        .tm_mday = digits_at(text, 8, 2),
        .tm_hour = digits_at(text, 11, 2),
        .tm_min = digits_at(text, 14, 2),
        .tm_sec = digits_at(text, 17, 2),
    };
    *out = timegm(&parts);
    return true;
}

bool ica_photo_offset_s(const struct ica_image_info *info, int32_t *out)
{
    const char *offset = info->facts.utc_offset;
    if (strlen(offset) != ICA_UTC_OFFSET_SIZE - 1) {
        return false;
    }
    *out = (digits_at(offset, 1, 2) * 60 + digits_at(offset, 4, 2)) * (*offset == '-' ? -60 : 60);
    return true;
}

static bool set_date(struct ica_image_info *info, int64_t moment_s, int64_t zone_s)
{
    time_t clock = (time_t)(moment_s + zone_s);
    unsigned minutes = (unsigned)(llabs(zone_s) / 60);
    struct tm parts;
    if (moment_s < FIRST_S + DAY_S || moment_s >= END_S || !gmtime_r(&clock, &parts)) {
        return false;
    }
    (void)strftime(info->taken_at, sizeof info->taken_at, "%Y:%m:%d %H:%M:%S", &parts);
    (void)snprintf(info->facts.utc_offset, sizeof info->facts.utc_offset, "%c%02u:%02u",
                   zone_s < 0 ? '-' : '+', minutes / 60 % 100, minutes % 60);
    return true;
}

void ica_photo_set_moment(struct ica_image_info *info, enum ica_date_kind kind, int64_t moment_s)
{
    if (moment_s != 0 && set_date(info, moment_s, 0)) {
        info->facts.date_kind = kind;
    }
}

/* The offset from UTC of an earlier date, for a photo taken at `moment_s`; 0 if it is unknown. */
static int64_t zone_of(const struct ica_image_info *earlier, int64_t moment_s)
{
    int32_t offset_s;
    int64_t clock_s;
    if (ica_photo_offset_s(earlier, &offset_s)) {
        return offset_s;
    }
    if (!ica_photo_clock_s(earlier, &clock_s) || clock_s % DAY_S == 0) { /* a day without a time */
        return 0;
    }
    int64_t gap_s = llabs(clock_s - moment_s);
    int64_t zone_s = (gap_s + ZONE_STEP_S / 2) / ZONE_STEP_S * ZONE_STEP_S;
    if (zone_s > MAX_ZONE_S || llabs(gap_s - zone_s) > MAX_LAG_S) {
        return 0;
    }
    return clock_s < moment_s ? -zone_s : zone_s;
}

void ica_photo_keep_local(struct ica_image_info *info, const struct ica_image_info *earlier)
{
    int64_t moment_s;
    if (strcmp(info->facts.utc_offset, UTC) == 0 && ica_photo_clock_s(info, &moment_s)) {
        (void)set_date(info, moment_s, zone_of(earlier, moment_s));
    }
}
