/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the date range (period) of an event, and formats it: "12-16 July 2025". */
#include "domain/events/period.h"

#include <stdio.h>

#include "domain/events/albums.h"
#include "domain/events/calendar.h"

#define NIGHT_END_S     (4 * ICA_HOUR_S)
#define MAX_STRAY_S     ((int64_t)ICA_MAX_ALBUM_DAYS * ICA_DAY_S)
#define MONTH_FROM_DAYS 22 /* a period this long within one month is that month */
#define MAX_EXACT_DAYS  45 /* longer than a holiday */
#define YEARS_FROM_DAYS 300

struct span {
    int64_t from_s;
    int64_t to_s;
};

static int reliability_of(const struct ica_capture *capture)
{
    if (capture->precision) {
        return 0;
    }
    if (ica_capture_has_default_date(capture)) {
        return 1;
    }
    return capture->has_date ? 2 + !capture->is_secondhand + capture->has_position : 0;
}

/* The span of the members that are at least this reliable and lie within `limits`. */
static struct span span_of(const struct ica_capture captures[], const size_t members[], size_t n,
                           int reliability, struct span limits)
{
    struct span span = {INT64_MAX, INT64_MIN};
    for (size_t i = 0; i < n; i++) {
        const struct ica_capture *capture = &captures[members[i]];
        int64_t time_s = ica_capture_time_s(capture);
        if (reliability_of(capture) >= reliability && time_s >= limits.from_s &&
            time_s <= limits.to_s) {
            span.from_s = time_s < span.from_s ? time_s : span.from_s;
            span.to_s = time_s > span.to_s ? time_s : span.to_s;
        }
    }
    return span;
}

int64_t ica_period_last_day(const struct ica_capture *capture)
{
    int64_t first_day = ica_day_of_time(capture->clock_s);
    if (!capture->precision) {
        return first_day;
    }
    struct ica_date date = ica_date_of_day(first_day);
    date.year += capture->n_later_years;
    date.month = capture->precision == ICA_PRECISION_YEAR ? 12 : date.month;
    date.day = ica_days_in_month(date.year, date.month);
    return ica_day_number(date);
}

static bool find_partial(const struct ica_capture captures[], const size_t members[], size_t n,
                         struct ica_period *out)
{
    struct ica_period all = {.start_s = INT64_MAX, .end_s = INT64_MIN, .last_day = INT64_MIN};
    for (size_t i = 0; i < n; i++) {
        const struct ica_capture *one = &captures[members[i]];
        if (one->precision) {
            int64_t last_day = ica_period_last_day(one);
            all.start_s = one->clock_s < all.start_s ? one->clock_s : all.start_s;
            all.end_s = one->clock_s > all.end_s ? one->clock_s : all.end_s;
            all.first_day = ica_day_of_time(all.start_s);
            all.last_day = last_day > all.last_day ? last_day : all.last_day;
            all.precision = one->precision > all.precision ? one->precision : all.precision;
            *out = all;
        }
    }
    return all.precision != ICA_PRECISION_FULL;
}

bool ica_period_find(const struct ica_capture captures[], const size_t members[], size_t n,
                     struct ica_period *out)
{
    int best = 0;
    for (size_t i = 0; i < n; i++) {
        int reliability = reliability_of(&captures[members[i]]);
        best = reliability > best ? reliability : best;
    }
    if (best <= 1 && find_partial(captures, members, n, out)) {
        return true;
    }
    if (best == 0) {
        return false;
    }
    struct span core = span_of(captures, members, n, best, (struct span){INT64_MIN, INT64_MAX});
    struct span span = span_of(captures, members, n, 1,
                               (struct span){core.from_s - MAX_STRAY_S, core.to_s + MAX_STRAY_S});
    int64_t first_day = ica_day_of_time(span.from_s);
    int64_t last_day = ica_day_of_time(span.to_s - NIGHT_END_S);
    *out = (struct ica_period){span.from_s, span.to_s, first_day,
                               last_day > first_day ? last_day : first_day, ICA_PRECISION_FULL};
    return true;
}

void ica_clock_write(int64_t clock_s, bool is_iso, char text[ICA_TAKEN_AT_SIZE])
{
    int64_t day = ica_day_of_time(clock_s);
    struct ica_date date = ica_date_of_day(day);
    unsigned seconds = (unsigned)(clock_s - day * ICA_DAY_S);
    char dash = is_iso ? '-' : ':';
    (void)snprintf(text, ICA_TAKEN_AT_SIZE, "%04u%c%02u%c%02u%c%02u:%02u:%02u",
                   (unsigned)date.year % 10000, dash, (unsigned)date.month % 100, dash,
                   (unsigned)date.day % 100, is_iso ? 'T' : ' ', seconds / 3600 % 100,
                   seconds / 60 % 60, seconds % 60);
}

void ica_period_write(const struct ica_period *period, enum ica_language language,
                      char text[ICA_PERIOD_TEXT_SIZE])
{
    const size_t size = ICA_PERIOD_TEXT_SIZE;
    const char *of = language == ICA_LANGUAGE_EN ? " " : " de ";
    struct ica_date a = ica_date_of_day(period->first_day);
    struct ica_date b = ica_date_of_day(period->last_day);
    const char *month_a = ica_month_name(a.month, language);
    const char *month_b = ica_month_name(b.month, language);
    int64_t days = ica_period_days(period);
    bool is_one_year = a.year == b.year;
    bool is_one_month = is_one_year && a.month == b.month;

    if (period->precision && language == ICA_LANGUAGE_EN && a.year % 10 == 0 &&
        b.year == a.year + 9) {
        (void)snprintf(text, size, "%ds", a.year);
    } else if (days >= YEARS_FROM_DAYS) {
        (void)(is_one_year ? snprintf(text, size, "%d", a.year)
                           : snprintf(text, size, "%d-%d", a.year, b.year));
    } else if (days > MAX_EXACT_DAYS && is_one_year) {
        (void)snprintf(text, size, "%s-%s%s%d", month_a, month_b, of, b.year);
    } else if (days > MAX_EXACT_DAYS) {
        (void)snprintf(text, size, "%s%s%d - %s%s%d", month_a, of, a.year, month_b, of, b.year);
    } else if (is_one_month && days >= MONTH_FROM_DAYS) {
        (void)snprintf(text, size, "%s%s%d", month_b, of, b.year);
    } else if (days == 1) {
        (void)snprintf(text, size, "%d%s%s%s%d", b.day, of, month_b, of, b.year);
    } else if (is_one_month) {
        (void)snprintf(text, size, "%d-%d%s%s%s%d", a.day, b.day, of, month_b, of, b.year);
    } else if (is_one_year) {
        (void)snprintf(text, size, "%d%s%s - %d%s%s%s%d", a.day, of, month_a, b.day, of, month_b,
                       of, b.year);
    } else {
        (void)snprintf(text, size, "%d%s%s%s%d - %d%s%s%s%d", a.day, of, month_a, of, a.year, b.day,
                       of, month_b, of, b.year);
    }
}
