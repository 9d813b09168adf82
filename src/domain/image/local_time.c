/* SPDX-License-Identifier: Apache-2.0 */
/* The local time of a photo, from a date in UTC or from its file name. */
#include "domain/image/local_time.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/image/exif.h"

/* ---- Time zones ---- */

#define UTC         "+00:00"
#define FIRST_S     INT64_C(-2208988800) /* 1900 */
#define END_S       INT64_C(7258118400)  /* 2200 */
#define DAY_S       86400
#define MAX_ZONE_S  50400 /* 14 hours */
#define ZONE_STEP_S 900
#define MAX_LAG_S   10 /* between taking a photo and naming its file */

bool ica_photo_clock_s(const struct ica_image_info *info, int64_t *out)
{
    char text[ICA_TAKEN_AT_SIZE];
    struct tm parts = {0};
    ica_image_date(info, text);
    if (!strptime(text, "%Y-%m-%dT%H:%M:%S", &parts)) {
        return false;
    }
    *out = timegm(&parts);
    return true;
}

bool ica_photo_offset_s(const struct ica_image_info *info, int32_t *out)
{
    struct tm zone = {0};
    if (!strptime(info->facts.utc_offset, "%z", &zone)) {
        return false;
    }
    *out = (int32_t)zone.tm_gmtoff;
    return true;
}

bool ica_photo_set_local_time(struct ica_image_info *info, int64_t moment_s, int64_t zone_s)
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
    if (moment_s != 0 && ica_photo_set_local_time(info, moment_s, 0)) {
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
        (void)ica_photo_set_local_time(info, moment_s, zone_of(earlier, moment_s));
    }
}

/* ---- Dates in file names ---- */

#define DIGITS "0123456789"

struct date {
    unsigned year, month, day;
    unsigned hour, minute, second;
};

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

static bool is_letter(char c)
{
    return (c | ' ') >= 'a' && (c | ' ') <= 'z';
}

static bool parse_digits(const char **at, size_t n, unsigned *out)
{
    *out = 0;
    for (size_t i = 0; i < n; i++) {
        if (!is_digit((*at)[i])) {
            return false;
        }
        *out = *out * 10 + (unsigned)((*at)[i] - '0');
    }
    *at += n;
    return true;
}

/* Two two-digit numbers, each preceded by the same one of `separators`, or by none. */
static bool parse_pair(const char **at, const char *separators, unsigned *a, unsigned *b)
{
    char separator = **at;
    bool separated = separator && strchr(separators, separator);
    *at += separated;
    if (!parse_digits(at, 2, a) || (separated && **at != separator)) {
        return false;
    }
    *at += separated;
    return parse_digits(at, 2, b);
}

/* Skip the text between a date and its time: "_", "T", " at ", " um ", " a las ". */
static const char *skip_separator(const char *at)
{
    static const size_t max_words_bytes = 10;
    if (*at != ' ') {
        return at + (*at && strchr("-_T.", *at));
    }
    size_t length = strcspn(at, DIGITS);
    return length <= max_words_bytes && at[length - 1] == ' ' ? at + length : at;
}

/* " PM", also after the narrow space that macOS writes. */
static void apply_am_pm(const char *at, struct date *date)
{
    at += strspn(at, " \xe2\x80\xaf");
    bool is_pm = strncasecmp(at, "PM", 2) == 0;
    if ((is_pm || strncasecmp(at, "AM", 2) == 0) && !is_letter(at[2]) && date->hour <= 12) {
        date->hour = date->hour % 12 + (is_pm ? 12 : 0);
    }
}

/* Up to three more digits are milliseconds. */
static bool parse_time(const char *at, struct date *date)
{
    struct date found = *date;
    at = skip_separator(at);
    if (!parse_digits(&at, strspn(at, DIGITS) == 1 ? 1 : 2, &found.hour) ||
        !parse_pair(&at, "-_.:", &found.minute, &found.second) || strspn(at, DIGITS) > 3 ||
        found.hour > 23 || found.minute > 59 || found.second > 59) {
        return false;
    }
    apply_am_pm(at, &found);
    *date = found;
    return true;
}

/* Eight digits may be a serial number or part of a hash, so they are checked more strictly. */
static bool parse_date(const char *at, bool follows_letter, struct date *date)
{
    if (!parse_digits(&at, 4, &date->year)) {
        return false;
    }
    bool is_compact = is_digit(*at);
    if (date->year < (is_compact ? 1990 : 1900) || date->year > (is_compact ? 2049 : 2099) ||
        !parse_pair(&at, "-_.", &date->month, &date->day)) {
        return false;
    }
    return parse_time(at, date) ||
           (!is_digit(*at) && !(is_compact && (follows_letter || is_letter(*at))));
}

/* Facebook and WeChat count milliseconds since the epoch. */
static void parse_milliseconds(struct ica_image_info *info, const char *name)
{
    static const char *const prefixes[] = {"FB_IMG_", "mmexport", "wx_camera_"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(prefixes); i++) {
        size_t length = strlen(prefixes[i]);
        if (strncmp(name, prefixes[i], length) == 0 && strspn(name + length, DIGITS) == 13 &&
            name[length] == '1') {
            const char *at = name + length;
            unsigned seconds;
            (void)parse_digits(&at, 10, &seconds);
            ica_photo_set_moment(info, ICA_DATE_CHANGED, seconds);
        }
    }
}

void ica_photo_take_name_date(struct ica_image_info *info, const char *path)
{
    const char *name = ica_path_name(path);
    if (!*info->taken_at) {
        parse_milliseconds(info, name);
    }
    for (const char *at = name + strcspn(name, DIGITS); *at && !*info->taken_at;
         at += strcspn(at, DIGITS)) {
        struct date date = {0};
        char text[80];
        if (parse_date(at, at > name && is_letter(at[-1]), &date)) {
            bool is_utc = strncmp(name, "PXL_", 4) == 0; /* Google's camera */
            int size = snprintf(text, sizeof text, "%04u-%02u-%02uT%02u:%02u:%02u%s", date.year,
                                date.month, date.day, date.hour, date.minute, date.second,
                                is_utc ? "Z" : "");
            ica_photo_take_date(info, ICA_DATE_CHANGED, text, (size_t)size, NULL, 0);
        }
        at += strspn(at, DIGITS);
    }
}
