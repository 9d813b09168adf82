/* SPDX-License-Identifier: Apache-2.0 */
/* The parts that dates are made of, in English, Portuguese and Spanish. Languages may be mixed. */
#ifndef ICA_DOMAIN_SEARCH_DATE_WORDS_H
#define ICA_DOMAIN_SEARCH_DATE_WORDS_H

#include "domain/search/date_span.h"
#include "domain/search/query_words.h"

/* Each is a letter, so that a pattern of a date is a string. */
enum ica_date_part {
    ICA_PART_DAY = 'D',      /* 12, 12th, 1º */
    ICA_PART_MONTH = 'M',    /* July, jul */
    ICA_PART_DIGITS = 'd',   /* one or two digits */
    ICA_PART_YEAR = 'y',     /* four digits */
    ICA_PART_DECADE = 'X',   /* 1990s, anos 90 */
    ICA_PART_PERIOD = 'P',   /* a season or a holiday */
    ICA_PART_WEEKDAY = 'W',  /* 0 is Monday */
    ICA_PART_NEAR_DAY = 'R', /* yesterday: 1 */
    ICA_PART_NUMBER = 'N',   /* 2, two */
    ICA_PART_UNIT = 'U',     /* an ica_date_unit */
    ICA_PART_LAST = 'L',     /* last, passado */
    ICA_PART_THIS = 'T',
    ICA_PART_AGO = 'A',        /* after the amount: ago, atrás */
    ICA_PART_AGO_BEFORE = 'B', /* before the amount: há, hace */
};

enum ica_date_unit { ICA_UNIT_DAY, ICA_UNIT_WEEKEND, ICA_UNIT_WEEK, ICA_UNIT_MONTH, ICA_UNIT_YEAR };

/* How sure it is that some words mean a date; a higher one is surer. */
enum ica_date_certainty {
    ICA_DATE_FRAGMENT,  /* only together with a number: "mar", "set" */
    ICA_DATE_AMBIGUOUS, /* also an ordinary word: "may", "spring", "Christmas" */
    ICA_DATE_CERTAIN,
};

struct ica_date_word {
    size_t n_words; /* 0: there is no such part */
    int value;
    enum ica_date_certainty certainty;
    /* for a season or holiday; `value` is -1 if it begins the year before */
    struct ica_yearly yearly;
};

/* Read the part that begins at word `at`, which may be past the end. Years run from 1826, that of
 * the first photograph, to the one after `this_year`. */
struct ica_date_word ica_date_word_read(const struct ica_query_words *words, size_t at,
                                        enum ica_date_part part, int this_year);

#endif
