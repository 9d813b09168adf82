/* SPDX-License-Identifier: Apache-2.0 */
/* Occasions that people name an event after. */
#ifndef ICA_DOMAIN_EVENTS_OCCASIONS_H
#define ICA_DOMAIN_EVENTS_OCCASIONS_H

#include <stddef.h>

#include "domain/description/words/language.h"

#define ICA_MAX_OCCASION_SIGNS 12

enum ica_occasion_kind {
    ICA_OCCASION_CEREMONY, /* a few photos of it name the day: a wedding */
    ICA_OCCASION_ACTIVITY, /* many photos must show it: a hike */
    ICA_OCCASION_HOLIDAY,  /* once a year, and only in its season */
};

struct ica_occasion {
    const char *names[ICA_LANGUAGE_COUNT]; /* capitalised to begin a title */
    enum ica_occasion_kind kind;
    /* Names of the vocabulary that are evidence for it; the unused ones are NULL. */
    const char *signs[ICA_MAX_OCCASION_SIGNS];
    /* For a holiday: the days on which it can be celebrated, as 100 * month + day. */
    int season_from;
    int season_to;
};

/* The first two are also recognised by their date alone. */
enum { ICA_OCCASION_CHRISTMAS, ICA_OCCASION_NEW_YEARS_EVE };

extern const struct ica_occasion ica_occasions[];
extern const size_t ica_n_occasions;

/* The occasion that the photos of a group suggest most. */
struct ica_occasion_guess {
    const struct ica_occasion *occasion; /* NULL: none */
    double share;                        /* fraction of the photos that show it */
};

#endif
