/* SPDX-License-Identifier: Apache-2.0 */
/* Gregorian calendar arithmetic, without time zones. Day numbers count from 1 January 1970. */
#include "domain/events/calendar.h"

#include <assert.h>
#include <stdbool.h>

#define EPOCH_YEAR        1970
#define EPOCH_WEEKDAY     3 /* a Thursday */
#define DAYS_IN_400_YEARS 146097

static int64_t floor_divide(int64_t a, int64_t b)
{
    return a / b - (a % b < 0);
}

static int64_t leap_years_before(int64_t year)
{
    return floor_divide(year - 1, 4) - floor_divide(year - 1, 100) + floor_divide(year - 1, 400);
}

static int64_t first_day_of_year(int64_t year)
{
    return (year - EPOCH_YEAR) * 365 + leap_years_before(year) - leap_years_before(EPOCH_YEAR);
}

int ica_days_in_month(int year, int month)
{
    static const int days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    assert(month >= 1 && month <= 12);
    bool is_leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    return days[month - 1] + (month == 2 && is_leap);
}

int64_t ica_day_number(struct ica_date date)
{
    int64_t day = first_day_of_year(date.year) + date.day - 1;
    for (int month = 1; month < date.month; month++) {
        day += ica_days_in_month(date.year, month);
    }
    return day;
}

struct ica_date ica_date_of_day(int64_t day)
{
    /* The estimate by the mean length of a year is off by one at most. */
    int64_t year = EPOCH_YEAR + floor_divide(day * 400, DAYS_IN_400_YEARS) + 1;
    while (first_day_of_year(year) > day) {
        year--;
    }
    struct ica_date date = {(int)year, 1, (int)(day - first_day_of_year(year)) + 1};
    while (date.day > ica_days_in_month(date.year, date.month)) {
        date.day -= ica_days_in_month(date.year, date.month++);
    }
    return date;
}

int64_t ica_day_of_time(int64_t time_s)
{
    return floor_divide(time_s, ICA_DAY_S);
}

int ica_weekday(int64_t day)
{
    return (int)(((day + EPOCH_WEEKDAY) % 7 + 7) % 7);
}

/* Gauss's formula, with Lichtenberg's correction. */
struct ica_date ica_easter(int year)
{
    int century = year / 100;
    int lunar_shift = 15 + (3 * century + 3) / 4 - (8 * century + 13) / 25;
    int cycle = year % 19;
    int moon = (19 * cycle + lunar_shift) % 30;
    struct ica_date full_moon = {year, 3, 21 + moon - (moon + cycle / 11) / 29};
    int64_t day = ica_day_number(full_moon);
    return ica_date_of_day(day + 7 - (ica_weekday(day) + 1) % 7);
}

const char *ica_month_name(int month, enum ica_language language)
{
    static const char *const names[ICA_LANGUAGE_COUNT][12] = {
        {"January", "February", "March", "April", "May", "June", "July", "August", "September",
         "October", "November", "December"},
        {"janeiro", "fevereiro", "março", "abril", "maio", "junho", "julho", "agosto", "setembro",
         "outubro", "novembro", "dezembro"},
        {"enero", "febrero", "marzo", "abril", "mayo", "junio", "julio", "agosto", "septiembre",
         "octubre", "noviembre", "diciembre"},
    };
    assert(month >= 1 && month <= 12);
    return names[language][month - 1];
}
