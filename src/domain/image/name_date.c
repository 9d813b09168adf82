/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/image/name_date.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "domain/image/local_time.h"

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

static bool take_digits(const char **at, size_t n, unsigned *out)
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
static bool take_pair(const char **at, const char *separators, unsigned *a, unsigned *b)
{
    char separator = **at;
    bool separated = separator && strchr(separators, separator);
    *at += separated;
    if (!take_digits(at, 2, a) || (separated && **at != separator)) {
        return false;
    }
    *at += separated;
    return take_digits(at, 2, b);
}

/* Skip the text between a date and its time: "_", "T", " at ", " um ", " a las ". */
static const char *skip_joint(const char *at)
{
    static const size_t max_words_bytes = 10;
    if (*at != ' ') {
        return at + (*at && strchr("-_T.", *at));
    }
    size_t length = strcspn(at, DIGITS);
    return length <= max_words_bytes && at[length - 1] == ' ' ? at + length : at;
}

/* " PM", also after the narrow space that macOS writes. */
static void apply_half_day(const char *at, struct date *date)
{
    at += strspn(at, " \xe2\x80\xaf");
    bool is_pm = strncasecmp(at, "PM", 2) == 0;
    if ((is_pm || strncasecmp(at, "AM", 2) == 0) && !is_letter(at[2]) && date->hour <= 12) {
        date->hour = date->hour % 12 + (is_pm ? 12 : 0);
    }
}

/* Up to three more digits are milliseconds. */
static bool take_time(const char *at, struct date *date)
{
    struct date found = *date;
    at = skip_joint(at);
    if (!take_digits(&at, strspn(at, DIGITS) == 1 ? 1 : 2, &found.hour) ||
        !take_pair(&at, "-_.:", &found.minute, &found.second) || strspn(at, DIGITS) > 3 ||
        found.hour > 23 || found.minute > 59 || found.second > 59) {
        return false;
    }
    apply_half_day(at, &found);
    *date = found;
    return true;
}

/* Eight digits may be a serial number or part of a hash, so they are checked more strictly. */
static bool take_date(const char *at, bool follows_letter, struct date *date)
{
    if (!take_digits(&at, 4, &date->year)) {
        return false;
    }
    bool is_compact = is_digit(*at);
    if (date->year < (is_compact ? 1990 : 1900) || date->year > (is_compact ? 2049 : 2099) ||
        !take_pair(&at, "-_.", &date->month, &date->day)) {
        return false;
    }
    return take_time(at, date) ||
           (!is_digit(*at) && !(is_compact && (follows_letter || is_letter(*at))));
}

/* Facebook and WeChat count milliseconds since the epoch. */
static void take_milliseconds(struct ica_image_info *info, const char *name)
{
    static const char *const prefixes[] = {"FB_IMG_", "mmexport", "wx_camera_"};
    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++) {
        size_t length = strlen(prefixes[i]);
        if (strncmp(name, prefixes[i], length) == 0 && strspn(name + length, DIGITS) == 13 &&
            name[length] == '1') {
            const char *at = name + length;
            unsigned seconds;
            (void)take_digits(&at, 10, &seconds);
            ica_photo_set_moment(info, ICA_DATE_CHANGED, seconds);
        }
    }
}

void ica_photo_take_name_date(struct ica_image_info *info, const char *path)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash ? slash + 1 : path;
    if (!*info->taken_at) {
        take_milliseconds(info, name);
    }
    for (const char *at = name + strcspn(name, DIGITS); *at && !*info->taken_at;
         at += strcspn(at, DIGITS)) {
        struct date date = {0};
        char text[80];
        if (take_date(at, at > name && is_letter(at[-1]), &date)) {
            bool is_utc = strncmp(name, "PXL_", 4) == 0; /* Google's camera */
            int size = snprintf(text, sizeof text, "%04u-%02u-%02uT%02u:%02u:%02u%s", date.year,
                                date.month, date.day, date.hour, date.minute, date.second,
                                is_utc ? "Z" : "");
            ica_photo_take_date(info, ICA_DATE_CHANGED, text, (size_t)size, NULL, 0);
        }
        at += strspn(at, DIGITS);
    }
}
