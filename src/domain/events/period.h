/* SPDX-License-Identifier: Apache-2.0 */
/* The days of an event, and how people write them: "12-16 July 2025". */
#ifndef ICA_DOMAIN_EVENTS_PERIOD_H
#define ICA_DOMAIN_EVENTS_PERIOD_H

#include <stddef.h>
#include <stdint.h>

#include "domain/description/words/language.h"
#include "domain/events/capture.h"

#define ICA_PERIOD_TEXT_SIZE 80

struct ica_period {
    int64_t start_s;   /* the clock time of the first photo */
    int64_t end_s;     /* the clock time of the last photo */
    int64_t first_day; /* day numbers: calendar.h */
    int64_t last_day;  /* a night that ends in the small hours counts for its evening */
    enum ica_date_precision precision; /* month or year only if all dates are partial */
};

/* The period of captures[members[i]]; false if none has a date. Photos with a position have the
 * most reliable clock, then other photos from a camera, and last those with a default date; a less
 * reliable date that is further from theirs than an album can last is taken for a wrong clock, and
 * ignored. */
bool ica_period_find(const struct ica_capture captures[], const size_t members[], size_t n,
                     struct ica_period *out);

/* The last day that the date of a capture may stand for. */
int64_t ica_period_last_day(const struct ica_capture *capture);

/* A clock time as "2025-07-12T10:05:00", or in the form of `taken_at`, "2025:07:12 10:05:00". */
void ica_clock_write(int64_t clock_s, bool is_iso, char text[ICA_TAKEN_AT_SIZE]);

static inline int64_t ica_period_days(const struct ica_period *period)
{
    return period->last_day - period->first_day + 1;
}

/* Long periods are written without days: "July 2025", "June-August 2025", "2019-2024", "1980s". */
void ica_period_write(const struct ica_period *period, enum ica_language language,
                      char text[ICA_PERIOD_TEXT_SIZE]);

#endif
