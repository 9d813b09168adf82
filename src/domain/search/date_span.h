/* SPDX-License-Identifier: Apache-2.0 */
/* A set of days that a search asks for: a range, a part of every year, or both. */
#ifndef ICA_DOMAIN_SEARCH_DATE_SPAN_H
#define ICA_DOMAIN_SEARCH_DATE_SPAN_H

#include <stddef.h>

#include "domain/events/calendar.h"

#define ICA_NO_FIRST_DAY INT64_MIN
#define ICA_NO_LAST_DAY  INT64_MAX

enum ica_hemisphere { ICA_NORTH, ICA_SOUTH, ICA_HEMISPHERE_COUNT };

/* Days since 1970, inclusive. */
struct ica_day_range {
    int64_t first;
    int64_t last;
};

enum ica_yearly_kind {
    ICA_YEARLY_ALL,
    ICA_YEARLY_DAYS,   /* `from` and `to` are 100 * month + day; 231 is the end of February */
    ICA_YEARLY_SEASON, /* like ICA_YEARLY_DAYS in the north; six months later in the south */
    ICA_YEARLY_EASTER, /* `from` and `to` count days from Easter Sunday */
};

/* A part of every year. It runs into the next year if `to` is before `from`. */
struct ica_yearly {
    enum ica_yearly_kind kind;
    int from;
    int to;
};

/* The days that are both in the hemisphere's range and in `yearly`. */
struct ica_date_span {
    struct ica_day_range days[ICA_HEMISPHERE_COUNT];
    struct ica_yearly yearly;
};

/* The occurrence that begins in `year`. */
struct ica_day_range ica_yearly_days(struct ica_yearly yearly, int year,
                                     enum ica_hemisphere hemisphere);

bool ica_date_span_contains(const struct ica_date_span *span, int64_t day,
                            enum ica_hemisphere hemisphere);

/* Write "December 2025", "12-16 July 2025" or "until 2019". False, with nothing written, if the
 * dates depend on the hemisphere or on Easter. */
bool ica_date_span_write(const struct ica_date_span *span, enum ica_language language, char *out,
                         size_t size);

#endif
