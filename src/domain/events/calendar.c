/* SPDX-License-Identifier: Apache-2.0 */
/* Gregorian calendar arithmetic, without time zones. Day numbers count from 1 January 1970. */
#include "domain/events/calendar.h"

#include <assert.h>
#include <time.h>

#define TM_FIRST_YEAR 1900
#define EPOCH_WEEKDAY 3 /* a Thursday */

int64_t ica_day_number(struct ica_date date)
{
    struct tm parts = {
        .tm_year = date.year - TM_FIRST_YEAR, .tm_mon = date.month - 1, .tm_mday = date.day};
    return ica_day_of_time(timegm(&parts));
}

/* At noon, because a system that counts leap seconds has its midnight later. */
struct ica_date ica_date_of_day(int64_t day)
{
    struct tm parts = {0};
    (void)gmtime_r(&(time_t){day * ICA_DAY_S + ICA_DAY_S / 2}, &parts);
    return (struct ica_date){parts.tm_year + TM_FIRST_YEAR, parts.tm_mon + 1, parts.tm_mday};
}

int ica_days_in_month(int year, int month)
{
    struct tm last = {.tm_year = year - TM_FIRST_YEAR, .tm_mon = month}; /* day 0 of the next */
    (void)timegm(&last);
    return last.tm_mday;
}

int64_t ica_day_of_time(int64_t time_s)
{
    return time_s / ICA_DAY_S - (time_s % ICA_DAY_S < 0);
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
