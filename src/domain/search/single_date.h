/* SPDX-License-Identifier: Apache-2.0 */
/* Reads one date, which may be an end of a range: "12 July 2025", "July", "last summer". */
#ifndef ICA_DOMAIN_SEARCH_SINGLE_DATE_H
#define ICA_DOMAIN_SEARCH_SINGLE_DATE_H

#include "domain/search/date_words.h"

struct ica_single_date {
    size_t n_words; /* 0: there is none */
    enum ica_date_certainty certainty;
    /* As typed; 0 where a member was left out. A day without a month is a fragment. */
    struct ica_date date;
    struct ica_yearly period; /* a season or holiday, instead of month and day */
    int period_year;          /* -1 if the period begins in the year before `date.year`; else 0 */
    bool has_days;            /* the words alone fix the days, as in "last week": */
    struct ica_day_range days[ICA_HEMISPHERE_COUNT];
};

/* The longest date that begins at word `at`. `today` counts days since 1970. */
struct ica_single_date ica_single_date_read(const struct ica_query_words *words, size_t at,
                                            int64_t today);

/* The part of the year that the date names, if it has no `days`. */
struct ica_yearly ica_single_date_yearly(const struct ica_single_date *date);

/* The days that the date covers. Without a year, those of the latest occurrence that has begun by
 * `today`. */
struct ica_day_range ica_single_date_days(const struct ica_single_date *date,
                                          enum ica_hemisphere hemisphere, int64_t today);

/* False for a fragment, and for a day that does not exist. */
bool ica_single_date_is_valid(const struct ica_single_date *date);

#endif
