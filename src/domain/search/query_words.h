/* SPDX-License-Identifier: Apache-2.0 */
/* The words of a search text, with the punctuation that matters to dates and places. */
#ifndef ICA_DOMAIN_SEARCH_QUERY_WORDS_H
#define ICA_DOMAIN_SEARCH_QUERY_WORDS_H

#include "domain/search/folded_text.h"
#include "domain/search/parsed_query.h"

struct ica_query_word {
    struct ica_text_word text;
    /* What separates it from the word before: '-' for any dash, '/', '.', ',', ' ', '_' for other
     * punctuation, or 0 for nothing, as in "12th". */
    char separator;
    bool is_joined; /* no space or comma precedes it: "2024" in "IMG_2024" */
    bool is_quoted;
    bool continues_quotation; /* the word before is in the same quotation */
    bool is_negated;          /* by a minus sign, before it or before its quotation */
    size_t minus_size;        /* see ica_text_minus_size() */
};

struct ica_query_words {
    size_t n;
    struct ica_query_word items[ICA_MAX_QUERY_WORDS];
};

/* The words point into `text`. A quotation that is not closed runs to the end. */
void ica_query_words_split(struct ica_query_words *out, const char *text);

/* How many words from `at` on spell one of `phrases`, which are folded and separated by '|'. The
 * longest phrase wins; 0 if none matches. Quoted words match nothing. */
size_t ica_query_words_match(const struct ica_query_words *words, size_t at, const char *phrases);

/* Whether the words from `first` to before `end` are unquoted, and not part of a longer name such
 * as "IMG_2024" or "2024.jpg". */
bool ica_query_words_stand_alone(const struct ica_query_words *words, size_t first, size_t end);

#endif
