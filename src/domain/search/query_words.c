/* SPDX-License-Identifier: Apache-2.0 */
/* Splits a search text into words, recording the punctuation that matters to dates and places. */
#include "domain/search/query_words.h"

#include <string.h>

/* The bytes between two words. */
struct gap {
    const char *bytes;
    size_t size;
};

static size_t count(struct gap gap, const char *mark)
{
    size_t size = strlen(mark);
    size_t n = 0;
    for (size_t i = 0; i + size <= gap.size; i++) {
        n += memcmp(gap.bytes + i, mark, size) == 0;
    }
    return n;
}

static size_t count_quotes(struct gap gap)
{
    return count(gap, "\"") + count(gap, "“") + count(gap, "”") + count(gap, "«") + count(gap, "»");
}

static bool has_space(struct gap gap)
{
    return count(gap, " ") + count(gap, "\t") + count(gap, "\n") + count(gap, "\u00A0") > 0;
}

static char separator_of(struct gap gap)
{
    if (count(gap, "-") + count(gap, "–") + count(gap, "—") > 0) {
        return '-';
    }
    for (const char *mark = ",/."; *mark; mark++) {
        if (memchr(gap.bytes, *mark, gap.size)) {
            return *mark;
        }
    }
    return has_space(gap) ? ' ' : gap.size > 0 ? '_' : '\0';
}

void ica_query_words_split(struct ica_query_words *out, const char *text)
{
    const char *whole = text;
    bool is_quoted = false;
    for (out->n = 0; out->n < ICA_MAX_QUERY_WORDS; out->n++) {
        struct ica_query_word *word = &out->items[out->n];
        struct gap gap = {.bytes = text};
        if (!ica_text_next_word(&text, &word->text)) {
            break;
        }
        gap.size = (size_t)(word->text.typed - gap.bytes);
        is_quoted ^= count_quotes(gap) % 2 == 1;
        word->is_quoted = is_quoted;
        word->continues_quotation = is_quoted && count_quotes(gap) == 0;
        word->minus_size = ica_text_minus_size(whole, &word->text);
        word->is_negated = word->continues_quotation ? word[-1].is_negated : word->minus_size > 0;
        word->separator = separator_of(gap);
        word->is_joined = out->n > 0 && !has_space(gap) && word->separator != ',';
    }
}

/* `phrase` ends at '|' or at the end of the string. */
static size_t match_phrase(const struct ica_query_words *words, size_t at, const char *phrase)
{
    for (size_t i = at; i < words->n && !words->items[i].is_quoted; i++) {
        const char *word = words->items[i].text.folded;
        size_t size = strcspn(phrase, " |");
        if (strncmp(word, phrase, size) != 0 || word[size] != '\0') {
            break;
        }
        if (phrase[size] != ' ') {
            return i + 1 - at;
        }
        phrase += size + 1;
    }
    return 0;
}

size_t ica_query_words_match(const struct ica_query_words *words, size_t at, const char *phrases)
{
    size_t longest = 0;
    while (*phrases) {
        size_t n = match_phrase(words, at, phrases);
        longest = n > longest ? n : longest;
        phrases += strcspn(phrases, "|");
        phrases += *phrases == '|';
    }
    return longest;
}

bool ica_query_words_stand_alone(const struct ica_query_words *words, size_t first, size_t end)
{
    for (size_t i = first; i < end; i++) {
        if (words->items[i].is_quoted) {
            return false;
        }
    }
    return !words->items[first].is_joined && (end == words->n || !words->items[end].is_joined);
}
