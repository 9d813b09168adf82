/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which words of a search text are dates and places, and which are content.
 *
 * Thousands of towns, and some months, seasons and holidays, are also ordinary words. So the
 * decision depends on the words around them, on the vocabulary, and on when and where the searched
 * photos were taken. */
#ifndef ICA_DOMAIN_SEARCH_FILTER_PHRASES_H
#define ICA_DOMAIN_SEARCH_FILTER_PHRASES_H

#include "domain/search/filter_rules.h"
#include "domain/search/query_words.h"

/* All borrowed. */
struct ica_filter_context {
    const struct ica_term_index *terms;
    const struct ica_searched_photos *photos; /* prepared; NULL: assume photos everywhere, always */
    int64_t today;                            /* days since 1970 */
    enum ica_language language;               /* the user's language */
};

/* Words from `first` to before `end`. */
struct ica_filter_phrase {
    size_t first;
    size_t name; /* where the date or place begins, after "in" or "not in" */
    size_t end;
    struct ica_filter_rule rule;
};

struct ica_filter_phrases {
    struct ica_query_words words;
    struct ica_filter_phrase items[ICA_MAX_SEARCH_FILTERS]; /* in the order of the text */
    size_t n;
    bool has_content;           /* the text has words besides these phrases and stop words */
    enum ica_language language; /* the language of the text */
};

/* `out` points into `text`. */
void ica_filter_phrases_find(struct ica_filter_phrases *out, const char *text,
                             const struct ica_filter_context *context);

#endif
