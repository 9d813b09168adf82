/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a typed phrase in the text of an image. Both are compared as terms: folded words, whole
 * amounts such as "1,043.00", and single characters of scripts without spaces. */
#ifndef ICA_DOMAIN_SEARCH_TEXT_MATCH_H
#define ICA_DOMAIN_SEARCH_TEXT_MATCH_H

#include <stddef.h>

enum ica_text_match {
    ICA_MATCH_NONE,
    ICA_MATCH_START, /* the phrase's last term only begins one of the text */
    ICA_MATCH_WHOLE,
};

/* How well `text` has the terms of `phrase` in a row. An amount matches in any notation, and a
 * whole number also the amounts that only add cents to it. */
enum ica_text_match ica_text_match(const char *text, const char *phrase);

/* The first line of `text` that has the most letters of the terms of `query`, and its `*size`. */
const char *ica_text_best_line(const char *text, const char *query, size_t *size);

#endif
