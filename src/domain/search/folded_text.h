/* SPDX-License-Identifier: Apache-2.0 */
/* Splits text into words and folds case and accents, so that "São_João2019" and "sao joao 2019"
 * compare equal. A word is a run of letters, of digits, or of characters of a script without
 * spaces. Invalid UTF-8 separates words. */
#ifndef ICA_DOMAIN_SEARCH_FOLDED_TEXT_H
#define ICA_DOMAIN_SEARCH_FOLDED_TEXT_H

#include <stddef.h>

#define ICA_MAX_FOLDED_WORD 64 /* bytes with the final 0; a longer word is cut */

struct ica_text_word {
    const char *typed; /* points into the text */
    size_t typed_size;
    char folded[ICA_MAX_FOLDED_WORD]; /* never empty */
};

/* Read the next word and advance `*text` past it. False at the end of the text. */
bool ica_text_next_word(const char **text, struct ica_text_word *out);

/* The same, but each character of a script without spaces is a word. */
bool ica_text_next_short_word(const char **text, struct ica_text_word *out);

/* Write the folded words of `text`, separated by single spaces, as many as fit in `size` > 0 bytes.
 * Returns the length. */
size_t ica_text_fold(const char *text, char *out, size_t size);

/* Like ica_text_fold(), but keeps punctuation and spaces. */
void ica_text_fold_case(const char *text, char *out, size_t size);

/* Whether folded text begins in a script that does not mark where words end, such as Chinese,
 * Japanese, Thai or Korean. */
bool ica_text_is_unspaced(const char *folded);

/* The bytes from the minus sign of a word of `text` to the word, as in "beach -people" and before
 * an opening quote; 0 if it has none. The dashes that phones put in its place count too. */
size_t ica_text_minus_size(const char *text, const struct ica_text_word *word);

#endif
