/* SPDX-License-Identifier: Apache-2.0 */
/* Parses dates as cameras and programs write them in EXIF and XMP, including partial ones. */
#include "domain/image/photo_date.h"

#include <stdio.h>
#include <string.h>

#include "domain/events/calendar.h"

/* Four digits outside this range are unlikely to be the year of a photo. */
#define FIRST_YEAR 1800
#define LAST_YEAR  2199

/* The unparsed rest of a string. */
struct cursor {
    const char *at;
    const char *end;
};

/* The fields of a date, in order. */
enum part { YEAR, MONTH, DAY, HOUR, MINUTE, SECOND, N_PARTS };

static bool skip(struct cursor *cursor, const char *any_of)
{
    bool fits = cursor->at < cursor->end && *cursor->at && strchr(any_of, *cursor->at);
    cursor->at += fits;
    return fits;
}

/* A number of that many digits. Old cameras write " 5" for "05". */
static bool parse_number(struct cursor *cursor, int digits, unsigned *out)
{
    unsigned value = 0;
    if (cursor->end - cursor->at < digits) {
        return false;
    }
    for (int i = 0; i < digits; i++) {
        char c = cursor->at[i] == ' ' && i < digits - 1 ? '0' : cursor->at[i];
        if (c < '0' || c > '9') {
            return false;
        }
        value = value * 10 + (unsigned)(c - '0');
    }
    cursor->at += digits;
    *out = value;
    return true;
}

static bool is_valid_date(const unsigned parts[N_PARTS])
{
    return parts[YEAR] > 0 && parts[MONTH] >= 1 && parts[MONTH] <= 12 && parts[DAY] >= 1 &&
           (int)parts[DAY] <= ica_days_in_month((int)parts[YEAR], (int)parts[MONTH]) &&
           parts[HOUR] < 24 && parts[MINUTE] < 60 && parts[SECOND] < 60;
}

/* Zero seconds since the epoch stand for no date. LibRaw writes them in the local time zone, as the
 * date of the last change. */
static bool is_epoch(const unsigned parts[N_PARTS], enum ica_date_kind kind)
{
    bool is_day = parts[YEAR] == 1970 && parts[MONTH] == 1 && parts[DAY] == 1;
    bool is_eve = parts[YEAR] == 1969 && parts[MONTH] == 12 && parts[DAY] == 31;
    return kind == ICA_DATE_CHANGED ? is_day || is_eve
                                    : is_day && parts[HOUR] + parts[MINUTE] + parts[SECOND] == 0;
}

/* Parse the time after a date; false if it is malformed. Blanks mean an unknown time. */
static bool parse_time(struct cursor *cursor, unsigned parts[N_PARTS])
{
    struct cursor rest = *cursor;
    while (skip(&rest, " :")) {
    }
    if (rest.at == rest.end || !*rest.at) {
        return true;
    }
    if (!skip(cursor, "T ") || !parse_number(cursor, 2, &parts[HOUR]) || !skip(cursor, ":") ||
        !parse_number(cursor, 2, &parts[MINUTE]) ||
        (skip(cursor, ":") && !parse_number(cursor, 2, &parts[SECOND]))) {
        return false;
    }
    if (skip(cursor, ".")) {
        while (skip(cursor, "0123456789")) {
        }
    }
    if (parts[HOUR] == 24) { /* how some phones write midnight */
        parts[HOUR] = 0;
    }
    return true;
}

/* "+02:00", "-0330" or "Z"; "" for anything else. */
static void parse_offset(struct cursor *cursor, char out[ICA_UTC_OFFSET_SIZE])
{
    unsigned hours = 0;
    unsigned minutes = 0;
    char sign = cursor->at < cursor->end ? *cursor->at : 0;
    *out = '\0';
    if (skip(cursor, "Z")) {
        sign = '+';
    } else if (!skip(cursor, "+-") || !parse_number(cursor, 2, &hours) ||
               (skip(cursor, ":"), !parse_number(cursor, 2, &minutes))) {
        return;
    }
    if (hours <= 14 && minutes < 60) {
        (void)snprintf(out, ICA_UTC_OFFSET_SIZE, "%c%02u:%02u", sign, hours % 100, minutes % 100);
    }
}

/* XMP omits the unknown parts of a date, and EXIF has zeros or blanks in their place. */
static bool is_rest_unknown(struct cursor rest)
{
    while (skip(&rest, "0 :-T")) {
    }
    return rest.at == rest.end || !*rest.at;
}

static bool parse_parts(struct cursor *cursor, unsigned parts[N_PARTS])
{
    if (!parse_number(cursor, 4, &parts[YEAR])) {
        return false;
    }
    for (int part = MONTH; part <= DAY; part++) {
        bool has_more = skip(cursor, ":-/.");
        if (has_more ? cursor->end - cursor->at >= 2 && is_rest_unknown(*cursor)
                     : cursor->at == cursor->end || !*cursor->at) {
            return parts[YEAR] >= FIRST_YEAR && parts[YEAR] <= LAST_YEAR && parts[MONTH] <= 12;
        }
        if (!has_more || !parse_number(cursor, 2, &parts[part])) {
            return false;
        }
    }
    return parse_time(cursor, parts) && is_valid_date(parts);
}

void ica_photo_take_date(struct ica_image_info *info, enum ica_date_kind kind, const char *date,
                         size_t date_bytes, const char *offset, size_t offset_bytes)
{
    unsigned parts[N_PARTS] = {0};
    if (!date || kind <= info->facts.date_kind) {
        return;
    }
    struct cursor cursor = {date, date + date_bytes};
    if (!parse_parts(&cursor, parts) || is_epoch(parts, kind)) {
        return;
    }
    info->facts.date_kind = kind;
    (void)snprintf(info->taken_at, sizeof info->taken_at, "%04u:%02u:%02u %02u:%02u:%02u",
                   parts[YEAR] % 10000, parts[MONTH] % 100, parts[DAY] % 100, parts[HOUR] % 100,
                   parts[MINUTE] % 100, parts[SECOND] % 100);
    parse_offset(&cursor, info->facts.utc_offset);
    if (offset && parts[DAY] && !*info->facts.utc_offset) {
        struct cursor elsewhere = {offset, offset + offset_bytes};
        parse_offset(&elsewhere, info->facts.utc_offset);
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
