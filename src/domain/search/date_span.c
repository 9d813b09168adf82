/* SPDX-License-Identifier: Apache-2.0 */
/* Tests and formats the days that a search asks for: a range, a part of every year, or both. */
#include "domain/search/date_span.h"

#include <stdio.h>

#define DATE_SIZE 48
#define LEAP_YEAR 2000

static int64_t day_in(int year, int month, int day)
{
    year += (month - 1) / 12;
    month = (month - 1) % 12 + 1;
    int last = ica_days_in_month(year, month);
    return ica_day_number((struct ica_date){year, month, day < last ? day : last});
}

struct ica_day_range ica_yearly_days(struct ica_yearly yearly, int year,
                                     enum ica_hemisphere hemisphere)
{
    if (yearly.kind == ICA_YEARLY_ALL) {
        return (struct ica_day_range){day_in(year, 1, 1), day_in(year, 12, 31)};
    }
    if (yearly.kind == ICA_YEARLY_EASTER) {
        int64_t easter = ica_day_number(ica_easter(year));
        return (struct ica_day_range){easter + yearly.from, easter + yearly.to};
    }
    int first = yearly.from / 100;
    int n_months = yearly.to / 100 - first + (yearly.to < yearly.from ? 12 : 0);
    if (yearly.kind == ICA_YEARLY_SEASON && hemisphere == ICA_SOUTH) {
        first = (first + 5) % 12 + 1;
    }
    /* 29 February begins on 1 March of other years, which makes it an empty range. */
    return (struct ica_day_range){ica_day_number((struct ica_date){year, first, yearly.from % 100}),
                                  day_in(year, first + n_months, yearly.to % 100)};
}

static bool is_within(struct ica_day_range range, int64_t day)
{
    return range.first <= day && day <= range.last;
}

bool ica_date_span_contains(const struct ica_date_span *span, int64_t day,
                            enum ica_hemisphere hemisphere)
{
    bool is_in_range = is_within(span->days[hemisphere], day);
    if (!is_in_range || span->yearly.kind == ICA_YEARLY_ALL) {
        return is_in_range;
    }
    int year = ica_date_of_day(day).year;
    return is_within(ica_yearly_days(span->yearly, year, hemisphere), day) ||
           is_within(ica_yearly_days(span->yearly, year - 1, hemisphere), day);
}

/* ---- In words ---- */

static const struct wording {
    const char *of; /* between day, month and year */
    const char *since;
    const char *until;
} wordings[ICA_LANGUAGE_COUNT] = {
    [ICA_LANGUAGE_EN] = {" ", "since", "until"},
    [ICA_LANGUAGE_PT] = {" de ", "desde", "até"},
    [ICA_LANGUAGE_ES] = {" de ", "desde", "hasta"},
};

/* Members that are 0 are left out. */
static void write_date(struct ica_date date, enum ica_language language, char out[DATE_SIZE])
{
    const char *of = wordings[language].of;
    int n = date.day ? snprintf(out, DATE_SIZE, "%d", date.day) : 0;
    if (date.month) {
        n += snprintf(out + n, DATE_SIZE - (size_t)n, "%s%s", n ? of : "",
                      ica_month_name(date.month, language));
    }
    if (date.year) {
        (void)snprintf(out + n, DATE_SIZE - (size_t)n, "%s%d", n ? of : "", date.year);
    }
}

/* Whole months need no days, and whole years no months. */
static void drop_needless_parts(struct ica_date *first, struct ica_date *last, bool has_years)
{
    if (first->day == 1 && last->day == ica_days_in_month(last->year, last->month)) {
        first->day = last->day = 0;
    }
    if (!has_years) {
        first->year = last->year = 0;
    } else if (!first->day && first->month == 1 && last->month == 12) {
        first->month = last->month = 0;
    }
}

static void write_range(struct ica_date first, struct ica_date last, enum ica_language language,
                        char *out, size_t size)
{
    char from[DATE_SIZE] = "";
    char to[DATE_SIZE] = "";
    if (first.year == last.year) {
        first.year = 0;
        first.month = first.month == last.month ? 0 : first.month;
        first.day = !first.month && first.day == last.day ? 0 : first.day;
    }
    write_date(first, language, from);
    write_date(last, language, to);
    (void)snprintf(out, size, "%s%s%s", from, first.month ? " - " : *from ? "-" : "", to);
}

bool ica_date_span_write(const struct ica_date_span *span, enum ica_language language, char *out,
                         size_t size)
{
    struct ica_day_range days = span->days[ICA_NORTH];
    bool is_yearly = span->yearly.kind == ICA_YEARLY_DAYS;
    if ((!is_yearly && span->yearly.kind != ICA_YEARLY_ALL) ||
        days.first != span->days[ICA_SOUTH].first || days.last != span->days[ICA_SOUTH].last) {
        return false;
    }
    if (is_yearly) {
        int year = span->yearly.to < span->yearly.from && span->yearly.from > 229 ? LEAP_YEAR - 1
                                                                                  : LEAP_YEAR;
        days = ica_yearly_days(span->yearly, year, ICA_NORTH);
    }
    bool has_first = days.first != ICA_NO_FIRST_DAY;
    bool has_last = days.last != ICA_NO_LAST_DAY;
    struct ica_date first = has_first ? ica_date_of_day(days.first) : (struct ica_date){1, 1, 1};
    struct ica_date last = has_last ? ica_date_of_day(days.last) : (struct ica_date){1, 12, 31};
    drop_needless_parts(&first, &last, !is_yearly);
    if (has_first && has_last) {
        write_range(first, last, language, out, size);
    } else {
        char date[DATE_SIZE] = "";
        write_date(has_first ? first : last, language, date);
        (void)snprintf(out, size, "%s %s",
                       has_first ? wordings[language].since : wordings[language].until, date);
    }
    return true;
}
