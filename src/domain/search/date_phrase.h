/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the dates of a search text: one date, a range ("12-16 July 2025", "from May to July 2024")
 * or an open range ("before 2020", "since last summer"). */
#ifndef ICA_DOMAIN_SEARCH_DATE_PHRASE_H
#define ICA_DOMAIN_SEARCH_DATE_PHRASE_H

#include "domain/search/date_words.h"

/* ---- single_date.c ---- */

/* Reads one date, which may be an end of a range: "12 July 2025", "July", "last summer". */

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

/* ---- Ranges (date_phrase.c) ---- */

#define ICA_ALTERNATIVE_WORDS "or|and|ou|e|o|y" /* folded; they join dates, or places */

struct ica_date_phrase {
    size_t n_words;    /* 0: there is none */
    bool is_ambiguous; /* the words may as well be content: "may", "spring", "Christmas" */
    struct ica_date_span span;
};

/* The longest phrase that begins at word `at`. `today` counts days since 1970. */
struct ica_date_phrase ica_date_phrase_read(const struct ica_query_words *words, size_t at,
                                            int64_t today);

#endif
