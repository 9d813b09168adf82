/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the dates of a search text: one date, a range ("12-16 July 2025", "from May to July 2024")
 * or an open range ("before 2020", "since last summer"). */
#ifndef ICA_DOMAIN_SEARCH_DATE_PHRASE_H
#define ICA_DOMAIN_SEARCH_DATE_PHRASE_H

#include "domain/search/date_words.h"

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
