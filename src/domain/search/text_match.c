/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/search/text_match.h"

#include <stdio.h>
#include <string.h>

#include "domain/search/folded_text.h"

#define DIGITS "0123456789"

/* The digits after the separator at `text`; 0 if none is there. */
static size_t count_group(const char *text)
{
    return *text && strchr(".,'", *text) ? strspn(text + 1, DIGITS) : 0;
}

/* Read the next term. Groups of three digits are thousands and others are cents, whatever their
 * separator, so "1,043.50" and "1.043,50" both become "1043.50". Nothing follows cents, so
 * "12.05.2021" is three terms. */
static bool next_term(const char **text, struct ica_text_word *out)
{
    if (!ica_text_next_short_word(text, out)) {
        return false;
    }
    size_t length = strspn(out->folded, DIGITS);
    bool takes_thousands = length <= 3 && *out->folded != '0';
    for (size_t n; length > 0 && (n = count_group(*text)) > 0 && n <= 3; *text += 1 + n) {
        bool is_thousands = n == 3 && takes_thousands;
        if ((!is_thousands && count_group(*text + 1 + n) > 0) ||
            length + n + 1 >= sizeof out->folded) {
            break;
        }
        length += (size_t)snprintf(out->folded + length, sizeof out->folded - length, "%s%.*s",
                                   is_thousands ? "" : ".", (int)n, *text + 1);
    }
    return true;
}

/* Compare `wanted` with `term`, which `*text` follows. Spaces may separate thousands too, but only
 * the wanted number tells "1 043" from a count and a price. */
static enum ica_text_match match_term(const char *wanted, struct ica_text_word term,
                                      const char **text)
{
    size_t length = strlen(term.folded);
    while (strspn(wanted, DIGITS) >= length + 3 && strncmp(wanted, term.folded, length) == 0) {
        if (**text == '\n' || !next_term(text, &term) || strspn(term.folded, DIGITS) != 3) {
            return ICA_MATCH_NONE;
        }
        wanted += length;
        length = strlen(term.folded);
    }
    length = strlen(wanted);
    if (strncmp(term.folded, wanted, length) != 0) {
        return ICA_MATCH_NONE;
    }
    const char *rest = term.folded + length;
    bool is_same_amount = strchr(wanted, '.') ? !rest[strspn(rest, "0")] : *rest == '.';
    return !*rest || is_same_amount ? ICA_MATCH_WHOLE : ICA_MATCH_START;
}

/* Match a phrase that begins with `first` and goes on with `phrase`, from `term` of the text on. */
static enum ica_text_match match_from(const struct ica_text_word *first, const char *phrase,
                                      const struct ica_text_word *term, const char *text)
{
    enum ica_text_match match = match_term(first->folded, *term, &text);
    struct ica_text_word wanted;
    struct ica_text_word next;
    while (match && next_term(&phrase, &wanted)) {
        match = match == ICA_MATCH_WHOLE && next_term(&text, &next)
                    ? match_term(wanted.folded, next, &text)
                    : ICA_MATCH_NONE;
    }
    return match;
}

/* The best match that begins before `end`. */
static enum ica_text_match find(const struct ica_text_word *first, const char *phrase,
                                const char *text, const char *end)
{
    enum ica_text_match best = ICA_MATCH_NONE;
    struct ica_text_word term;
    while (best < ICA_MATCH_WHOLE && next_term(&text, &term) && term.typed < end) {
        enum ica_text_match match = match_from(first, phrase, &term, text);
        best = match > best ? match : best;
    }
    return best;
}

enum ica_text_match ica_text_match(const char *text, const char *phrase)
{
    struct ica_text_word first;
    return next_term(&phrase, &first) ? find(&first, phrase, text, text + strlen(text))
                                      : ICA_MATCH_NONE;
}

const char *ica_text_best_line(const char *text, const char *query, size_t *size)
{
    const char *best = text;
    size_t most = 0;
    for (const char *end = NULL; *text; text = end + (*end == '\n')) {
        end = text + strcspn(text, "\n");
        struct ica_text_word term;
        size_t weight = 0; /* a whole term counts twice as much as a start */
        for (const char *rest = query; next_term(&rest, &term);) {
            weight += find(&term, "", text, end) * strlen(term.folded);
        }
        if (weight > most) {
            most = weight;
            best = text;
        }
    }
    *size = strcspn(best, "\n");
    return best;
}
