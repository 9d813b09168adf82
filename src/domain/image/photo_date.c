/* SPDX-License-Identifier: Apache-2.0 */
/* Parses dates as cameras and programs write them in EXIF and XMP, including partial ones. */
#include "domain/image/photo_date.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/memory.h"
#include "domain/events/calendar.h"

/* Four digits outside this range are unlikely to be the year of a photo. */
#define FIRST_YEAR 1800
#define LAST_YEAR  2199

#define TM_FIRST_YEAR  1900
#define MAX_ZONE_HOURS 14
#define MAX_TEXT       64 /* bytes read of a date */

/* Copy a date, with the separators of EXIF. */
static void standardise(const char *date, size_t size, char text[MAX_TEXT])
{
    memset(text, 0, MAX_TEXT);
    memcpy(text, date, strnlen(date, ica_size_min(size, MAX_TEXT - 1)));
    for (size_t at = strlen("1979"); at <= strlen("1979:06"); at += strlen(":06")) {
        if (text[at] && strchr("-/.", text[at])) {
            text[at] = ':';
        }
    }
    char *time = text + strlen("1979:06:01");
    if (*time == 'T') {
        *time = ' ';
    }
    if (strncmp(time, " 24:", 4) == 0) { /* how some phones write midnight */
        time[1] = time[2] = '0';
    }
}

/* Whether the first `length` bytes have this format. strptime() alone would read a second of "75"
 * as 7. An absent month becomes -1, and an absent day 0. */
static bool has_form(const char *text, const char *format, size_t length, struct tm *parts)
{
    *parts = (struct tm){.tm_mon = -1};
    return strptime(text, format, parts) == text + length;
}

/* XMP omits the unknown parts of a date, and EXIF has zeros or blanks in their place. */
static bool is_unknown(const char *rest)
{
    return !*rest || (*rest == ':' && strlen(rest) >= 3 && !rest[strspn(rest, "0 :-T")]);
}

/* What follows the time; NULL if there is no date. */
static const char *parse_date(const char *text, struct tm *parts)
{
    if (has_form(text, "%Y:%m:%d %H:%M:%S", 19, parts)) {
        return text + 19;
    }
    if (has_form(text, "%Y:%m:%d %H:%M", 16, parts)) {
        return text[16] == ':' ? NULL : text + 16;
    }
    bool is_date = (has_form(text, "%Y:%m:%d", 10, parts) && !text[10 + strspn(text + 10, " :")]) ||
                   (has_form(text, "%Y:%m", 7, parts) && is_unknown(text + 7)) ||
                   (has_form(text, "%Y", 4, parts) && is_unknown(text + 4));
    return is_date ? "" : NULL;
}

static bool is_valid(const struct tm *parts)
{
    int year = parts->tm_year + TM_FIRST_YEAR;
    if (parts->tm_mday == 0) {
        return year >= FIRST_YEAR && year <= LAST_YEAR;
    }
    return year > 0 && parts->tm_sec < 60 &&
           (parts->tm_mday <= 28 || parts->tm_mday <= ica_days_in_month(year, parts->tm_mon + 1));
}

/* Zero seconds since the epoch stand for no date. LibRaw writes them in the local time zone, as the
 * date of the last change. */
static bool is_epoch(const char *date, enum ica_date_kind kind)
{
    return kind == ICA_DATE_CHANGED
               ? strncmp(date, "1970:01:01", 10) == 0 || strncmp(date, "1969:12:31", 10) == 0
               : strcmp(date, "1970:01:01 00:00:00") == 0;
}

/* "+02:00", "-0330" or "Z"; "" for anything else. */
static void parse_offset(const char *text, char out[ICA_UTC_OFFSET_SIZE])
{
    struct tm zone = {0};
    bool is_offset = *text != ' ' && strptime(text, "%z", &zone);
    unsigned minutes = (unsigned)(labs(zone.tm_gmtoff) / 60);
    *out = '\0';
    if (is_offset && minutes / 60 <= MAX_ZONE_HOURS) {
        (void)snprintf(out, ICA_UTC_OFFSET_SIZE, "%c%02u:%02u", *text == '-' ? '-' : '+',
                       minutes / 60, minutes % 60);
    }
}

void ica_photo_take_date(struct ica_image_info *info, enum ica_date_kind kind, const char *date,
                         size_t date_bytes, const char *offset, size_t offset_bytes)
{
    if (!date || kind <= info->facts.date_kind) {
        return;
    }
    char text[MAX_TEXT];
    struct tm parts;
    standardise(date, date_bytes, text);
    const char *rest = parse_date(text, &parts);
    if (!rest || !is_valid(&parts)) {
        return;
    }
    char taken_at[ICA_TAKEN_AT_SIZE];
    /* %Y does not pad years below 1000. */
    (void)snprintf(taken_at, sizeof taken_at, "%04d", parts.tm_year + TM_FIRST_YEAR);
    (void)strftime(taken_at + 4, sizeof taken_at - 4, ":%m:%d %H:%M:%S", &parts);
    if (is_epoch(taken_at, kind)) {
        return;
    }
    info->facts.date_kind = kind;
    memcpy(info->taken_at, taken_at, sizeof taken_at);
    parse_offset(rest + (*rest == '.' ? 1 + strspn(rest + 1, "0123456789") : 0),
                 info->facts.utc_offset);
    if (offset && parts.tm_mday && !*info->facts.utc_offset) {
        (void)snprintf(text, sizeof text, "%.*s", (int)ica_size_min(offset_bytes, MAX_TEXT),
                       offset);
        parse_offset(text, info->facts.utc_offset);
    }
}

enum ica_date_precision ica_date_precision(const char *taken_at)
{
    if (strlen(taken_at) != ICA_TAKEN_AT_SIZE - 1 || strncmp(taken_at + 8, "00", 2) != 0) {
        return ICA_PRECISION_FULL;
    }
    return strncmp(taken_at + 5, "00", 2) == 0 ? ICA_PRECISION_YEAR : ICA_PRECISION_MONTH;
}

const char *ica_date_precision_name(const char *taken_at)
{
    static const char *const names[] = {NULL, "month", "year"};
    return names[ica_date_precision(taken_at)];
}

int ica_date_length(enum ica_date_precision precision)
{
    static const int lengths[] = {ICA_TAKEN_AT_SIZE - 1, sizeof "1979:06" - 1, sizeof "1979" - 1};
    return lengths[precision];
}

bool ica_date_includes(const char *partial, const char *other)
{
    enum ica_date_precision precision = ica_date_precision(partial);
    return precision && strncmp(partial, other, (size_t)ica_date_length(precision)) == 0;
}

void ica_photo_recognise_placeholder(struct ica_image_info *info)
{
    char *date = info->taken_at;
    /* A camera whose clock was never set writes these, so they say nothing about the year. */
    bool is_default = strncmp(date, "1980:01", 7) == 0 || strncmp(date, "2000:01", 7) == 0;
    if (*date && !is_default && strcmp(date + 8, "01 00:00:00") == 0) {
        date[9] = '0';
        if (strncmp(date + 5, "01", 2) == 0) {
            date[6] = '0';
        }
        info->facts.utc_offset[0] = '\0';
    }
}
