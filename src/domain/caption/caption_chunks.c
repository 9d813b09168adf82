/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/caption/caption_chunks.h"

#include <string.h>

#include "base/text.h"

#define SPACES " \t\r\n"
#define STOPS  ".;:!?\"()*"

/* Fill the words, and return how many of them belong to the first clause. */
static size_t split_words(const char *at, struct ica_caption_chunks *out)
{
    size_t n_clause = ICA_MAX_CAPTION_WORDS;
    while (*at && out->n_words < ICA_MAX_CAPTION_WORDS) {
        size_t length = *at == ',' ? 1 : strcspn(at, SPACES STOPS ",");
        char *word = out->words[out->n_words];
        memcpy(word, at, length < ICA_MAX_WORD ? length : ica_text_cut(at, ICA_MAX_WORD - 1));
        bool ends = length ? ica_word_is(word, ICA_WORDS_CLAUSE) : strchr(STOPS, *at) != NULL;
        if (ends && out->n_words > 0 && out->n_words < n_clause) {
            n_clause = out->n_words;
        }
        out->n_words += length > 0;
        at += length ? length : 1;
    }
    return n_clause < out->n_words ? n_clause : out->n_words;
}

struct parser {
    const struct ica_caption_chunks *caption;
    size_t n; /* words of the first clause */
};

/* "" beyond the clause. */
static const char *word_at(const struct parser *parser, size_t i)
{
    return i < parser->n ? parser->caption->words[i] : "";
}

static bool is(const struct parser *parser, size_t i, enum ica_word_list list)
{
    return ica_word_is(word_at(parser, i), list);
}

/* "parked" in "a car parked on a road", "standing": verbs that are left out. */
static bool is_filler_verb(const struct parser *parser, size_t i)
{
    const char *word = word_at(parser, i);
    size_t length = strlen(word);
    bool is_past = length > 5 && strcmp(word + length - 2, "ed") == 0 && word[length - 3] != 'e' &&
                   (i + 1 == parser->n || is(parser, i + 1, ICA_WORDS_PREPOSITION));
    return is_past || is(parser, i, ICA_WORDS_POSTURE);
}

static bool is_verb(const struct parser *parser, size_t i)
{
    return ica_word_is_participle(word_at(parser, i), word_at(parser, i + 1));
}

/* "and" in "a black and white cat", the comma in "a vast, open field". */
static bool joins_adjectives(const struct parser *parser, size_t start, size_t i)
{
    bool follows_adjective = is(parser, i - 1, ICA_WORDS_APPEARANCE);
    if (strcmp(word_at(parser, i), ",") != 0) {
        return follows_adjective && is(parser, i + 1, ICA_WORDS_APPEARANCE);
    }
    bool follows_first = i == start + 1 && start > 0 && is(parser, start - 1, ICA_WORDS_ARTICLE);
    return (follows_adjective || follows_first) && i + 1 < parser->n &&
           !is(parser, i + 1, ICA_WORDS_DETERMINER) && !is(parser, i + 1, ICA_WORDS_PREPOSITION);
}

/* Whether word `i` continues the noun phrase that begins at `start`. */
static bool continues_noun(const struct parser *parser, size_t start, size_t i)
{
    if (is(parser, i, ICA_WORDS_PREPOSITION)) {
        return i > start && joins_adjectives(parser, start, i);
    }
    if (i >= parser->n || is(parser, i, ICA_WORDS_DETERMINER)) {
        return false;
    }
    return i == start || !(is_verb(parser, i) || is_filler_verb(parser, i));
}

/* Parse the chunk that begins at word `i`; it has at least one word. */
static struct ica_chunk read_chunk(const struct parser *parser, size_t i)
{
    struct ica_chunk chunk = {.link = i, .is_verb = i > 0 && is_verb(parser, i)};
    i += chunk.is_verb;
    while (!chunk.is_verb && is(parser, i, ICA_WORDS_PREPOSITION)) {
        i++;
    }
    chunk.determiner = i;
    while (is(parser, i, ICA_WORDS_DETERMINER)) {
        i++;
    }
    chunk.noun = i;
    while (continues_noun(parser, chunk.noun, i)) {
        i++;
    }
    chunk.end = i;
    return chunk;
}

/* "a group of" before the subject. */
static bool is_quantity(const struct parser *parser, const struct ica_chunk *chunk)
{
    return chunk->end > chunk->noun && is(parser, chunk->end - 1, ICA_WORDS_QUANTITY) &&
           strcmp(word_at(parser, chunk->end), "of") == 0;
}

void ica_caption_chunks_parse(const char *caption, struct ica_caption_chunks *out)
{
    memset(out, 0, sizeof *out);
    const struct parser parser = {.caption = out, .n = split_words(caption, out)};
    for (size_t i = 0; i < parser.n;) {
        if (i > 0 && is_filler_verb(&parser, i)) {
            i++;
            continue;
        }
        struct ica_chunk chunk = read_chunk(&parser, i);
        i = chunk.end;
        if (out->n_chunks > 0 || !is_quantity(&parser, &chunk)) {
            out->chunks[out->n_chunks++] = chunk;
        }
    }
}
