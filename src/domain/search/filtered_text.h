/* SPDX-License-Identifier: Apache-2.0 */
/* A search text, split into its dates and places and the words that describe content. */
#ifndef ICA_DOMAIN_SEARCH_FILTERED_TEXT_H
#define ICA_DOMAIN_SEARCH_FILTERED_TEXT_H

#include "domain/search/filter_phrases.h"

/* Starts all zero. */
struct ica_filtered_text {
    struct ica_filter_rules rules;
    struct ica_search_filters filters; /* one per rule; the counts are 0 */
    const char *content; /* the whole text, or that of `filters`; NULL: there is none */
    char
        /* owned; `content` plus the filters that may be content; NULL if there are none */
        *loose_content;
    enum ica_language language; /* preferred language for parsing the content */
    /* The holiday that a text without content names, as typed: "Christmas". Else "". */
    char occasion[ICA_FILTER_SPELLING_SIZE];
    bool is_only_occasion; /* the text has no year, place or preposition besides */
};

/* `out` borrows `text`; clear its `filters` and free its `loose_content` even after a failure.
 * Fails with ICA_ENOMEM. */
enum ica_status ica_filtered_text_init(struct ica_filtered_text *out, const char *text,
                                       const struct ica_filter_context *context,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
