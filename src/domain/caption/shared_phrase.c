/* SPDX-License-Identifier: Apache-2.0 */
/* A short noun phrase for what the English captions of a group's pictures have in common.
 *
 * The captions vote. The subject is the first noun of one caption that most others mention too.
 * Words of a compound noun ("traffic light") need a majority. Colours and what follows the subject
 * need all captions, since a few pictures stand for the whole group; a majority is enough for what
 * people do and what a container holds, without which the phrase would say little. */
#include "domain/caption/caption_text.h"

#include <assert.h>
#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#include "base/text.h"
#include "domain/caption/english_words.h"

/* ---- Parsing ---- */

/* A shallow parse of an English caption: its words, and the chunks of its first clause. "a group of
 * dogs running in the snow" has the chunks "dogs", "running" and "in the snow". */

#define MAX_CAPTION_WORDS 48

/* Indices of words: [link, determiner) is a preposition or a verb, [determiner, noun) are
 * determiners, [noun, end) are modifiers and the head noun. Each of the three may be empty. */
struct chunk {
    size_t link;
    size_t determiner;
    size_t noun;
    size_t end;
    bool is_verb;
};

struct caption_chunks {
    char words[MAX_CAPTION_WORDS + 1][ICA_MAX_WORD]; /* "" after the last; a comma is a word */
    size_t n_words;
    struct chunk chunks[MAX_CAPTION_WORDS]; /* without filler such as "a group of" */
    size_t n_chunks;
};

#define SPACES " \t\r\n"
#define STOPS  ".;:!?\"()*"

/* Fill the words, and return how many of them belong to the first clause. */
static size_t split_words(const char *at, struct caption_chunks *out)
{
    size_t n_clause = MAX_CAPTION_WORDS;
    while (*at && out->n_words < MAX_CAPTION_WORDS) {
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
    const struct caption_chunks *caption;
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
static struct chunk read_chunk(const struct parser *parser, size_t i)
{
    struct chunk chunk = {.link = i, .is_verb = i > 0 && is_verb(parser, i)};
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
static bool is_quantity(const struct parser *parser, const struct chunk *chunk)
{
    return chunk->end > chunk->noun && is(parser, chunk->end - 1, ICA_WORDS_QUANTITY) &&
           strcmp(word_at(parser, chunk->end), "of") == 0;
}

/* Words beyond the maximum are ignored, and overlong words are cut. */
static void caption_chunks_parse(const char *caption, struct caption_chunks *out)
{
    memset(out, 0, sizeof *out);
    const struct parser parser = {.caption = out, .n = split_words(caption, out)};
    for (size_t i = 0; i < parser.n;) {
        if (i > 0 && is_filler_verb(&parser, i)) {
            i++;
            continue;
        }
        struct chunk chunk = read_chunk(&parser, i);
        i = chunk.end;
        if (out->n_chunks > 0 || !is_quantity(&parser, &chunk)) {
            out->chunks[out->n_chunks++] = chunk;
        }
    }
}

/* ---- The shared phrase ---- */

#define MAX_PHRASE 256

struct vote {
    struct caption_chunks captions[ICA_MAX_SHARED_CAPTIONS];
    size_t n;
    size_t majority;
};

struct phrase {
    char text[MAX_PHRASE];
    size_t capacity; /* bytes that may be used, the final 0 included */
    bool is_full;
    size_t n_mentions; /* captions that mention the subject */
    size_t n_subjects; /* captions that have it as their own subject */
};

static void append(struct phrase *phrase, const char *word)
{
    size_t used = strlen(phrase->text);
    bool needs_space = used > 0 && strcmp(word, ",") != 0;
    phrase->is_full |= used + needs_space + strlen(word) >= phrase->capacity;
    if (!phrase->is_full) {
        phrase->text[used] = ' ';
        memcpy(phrase->text + used + needs_space, word, strlen(word) + 1);
    }
}

/* "" for a chunk without a noun. */
static const char *head_of(const struct caption_chunks *caption, const struct chunk *chunk)
{
    return chunk->end > chunk->noun ? caption->words[chunk->end - 1] : "";
}

static size_t count_mentions(const struct vote *vote, const char *word)
{
    size_t count = 0;
    for (size_t c = 0; c < vote->n; c++) {
        const struct caption_chunks *caption = &vote->captions[c];
        size_t i = 0;
        while (i < caption->n_words && !ica_words_match(caption->words[i], word)) {
            i++;
        }
        count += i < caption->n_words;
    }
    return count;
}

/* The word that is voted on: "dog" of "a brown dog", but "desert" of "a desert scene". */
static const char *subject_of(const struct caption_chunks *caption)
{
    const struct chunk *chunk = &caption->chunks[0]; /* empty if there is none */
    const char *head = head_of(caption, chunk);
    bool is_scene = ica_word_is(head, ICA_WORDS_SCENE) && chunk->end - chunk->noun > 1 &&
                    !ica_word_is(caption->words[chunk->end - 2], ICA_WORDS_APPEARANCE);
    return is_scene ? caption->words[chunk->end - 2] : head;
}

static size_t count_subjects(const struct vote *vote, const char *word)
{
    size_t count = 0;
    for (size_t c = 0; c < vote->n; c++) {
        count += ica_words_match(subject_of(&vote->captions[c]), word);
    }
    return count;
}

static size_t count_subjects_in(const struct vote *vote, enum ica_word_list list)
{
    size_t count = 0;
    for (size_t c = 0; c < vote->n; c++) {
        count += ica_word_is(subject_of(&vote->captions[c]), list);
    }
    return count;
}

/* Where the agreed modifiers before the chunk's head begin. */
static size_t first_shared(const struct vote *vote, const struct caption_chunks *caption,
                           const struct chunk *chunk)
{
    size_t first = chunk->end - 1;
    for (; first > chunk->noun; first--) {
        const char *word = caption->words[first - 1];
        bool is_link = ica_word_is(word, ICA_WORDS_PREPOSITION); /* "black and white" */
        const char *voted = is_link ? caption->words[first - 2] : word;
        size_t needed = ica_word_is(voted, ICA_WORDS_APPEARANCE) ? vote->n : vote->majority;
        if (count_mentions(vote, voted) < needed) {
            break;
        }
    }
    return first;
}

/* Whether the chunk names nothing: its head is vague and unqualified, or is not a noun. */
static bool is_vague(const struct vote *vote, const struct caption_chunks *caption,
                     const struct chunk *chunk)
{
    const char *head = head_of(caption, chunk);
    bool is_adjective = ica_word_is(head, ICA_WORDS_APPEARANCE) && strcmp(head, "orange") != 0;
    return is_adjective || ica_word_is_participle(head, "") ||
           (ica_word_is(head, ICA_WORDS_VAGUE) &&
            first_shared(vote, caption, chunk) == chunk->end - 1);
}

static bool has_determiner(const struct caption_chunks *caption, const struct chunk *chunk,
                           enum ica_word_list list)
{
    return chunk->noun > chunk->determiner && ica_word_is(caption->words[chunk->noun - 1], list);
}

/* Append the chunk's noun with its agreed modifiers; a countable singular becomes a plural if
 * `is_plural`, and keeps its article otherwise. */
static void append_noun(struct phrase *phrase, const struct vote *vote,
                        const struct caption_chunks *caption, const struct chunk *chunk,
                        bool is_plural)
{
    size_t first = first_shared(vote, caption, chunk);
    bool is_singular = has_determiner(caption, chunk, ICA_WORDS_ARTICLE);
    char plural[ICA_MAX_WORD];
    if (is_singular && !is_plural) {
        const char *guess = strchr("aeiou", caption->words[first][0]) ? "an" : "a";
        append(phrase, first == chunk->noun ? caption->words[first - 1] : guess);
    } else if (!is_plural && strcmp(caption->words[chunk->determiner], "the") == 0) {
        append(phrase, "the");
    }
    for (size_t i = first; i + 1 < chunk->end; i++) {
        append(phrase, caption->words[i]);
    }
    ica_word_plural(head_of(caption, chunk), plural);
    append(phrase, is_singular && is_plural ? plural : head_of(caption, chunk));
}

/* "flowers with flowers", "people and women" */
static bool repeats_head(const struct vote *vote, const struct caption_chunks *caption,
                         const struct chunk *chunk)
{
    const char *subject = subject_of(caption);
    if (ica_word_is(subject, ICA_WORDS_PERSON) &&
        ica_word_is(head_of(caption, chunk), ICA_WORDS_PERSON) &&
        (count_subjects(vote, subject) < vote->n || ica_words_match(subject, "people"))) {
        return true;
    }
    const struct chunk *earlier = caption->chunks;
    while (!ica_words_match(head_of(caption, earlier), head_of(caption, chunk))) {
        earlier++;
    }
    return earlier != chunk;
}

static bool is_agreed(const struct vote *vote, const struct caption_chunks *caption,
                      const struct chunk *chunk, bool is_person)
{
    const char *link = caption->words[chunk->link];
    const char *head = head_of(caption, chunk);
    size_t needed = is_person || strcmp(link, "of") == 0 ? vote->majority : vote->n;
    if (chunk->link == chunk->determiner || strcmp(link, ",") == 0 ||
        (chunk->is_verb && count_mentions(vote, link) < needed)) {
        return false;
    }
    if (!*head) {
        return chunk->is_verb && chunk->end == chunk->determiner;
    }
    return count_mentions(vote, head) >= needed && !is_vague(vote, caption, chunk) &&
           !repeats_head(vote, caption, chunk) &&
           !has_determiner(caption, chunk, ICA_WORDS_POSSESSIVE);
}

static void append_chunk(struct phrase *phrase, const struct vote *vote,
                         const struct caption_chunks *caption, const struct chunk *chunk)
{
    for (size_t i = chunk->link; i < chunk->determiner; i++) {
        append(phrase, caption->words[i]);
    }
    if (chunk->end > chunk->noun) {
        bool is_second_subject = strcmp(caption->words[chunk->link], "and") == 0;
        append_noun(phrase, vote, caption, chunk, is_second_subject && vote->n > 1);
    }
}

/* Append the agreed chunks after the subject. After a disputed one only a place can follow: "dogs
 * [playing with a ball] in the snow". */
static void append_details(struct phrase *phrase, const struct vote *vote,
                           const struct caption_chunks *caption)
{
    enum { MAX_DETAILS = 2 };
    bool is_person = ica_word_is(subject_of(caption), ICA_WORDS_PERSON);
    bool has_gap = false;
    size_t n_details = 0;
    for (size_t c = 1; c < caption->n_chunks && n_details < MAX_DETAILS; c++) {
        const struct chunk *chunk = &caption->chunks[c];
        bool can_follow = !has_gap || ica_word_is(caption->words[chunk->link], ICA_WORDS_PLACE);
        has_gap = !can_follow || !is_agreed(vote, caption, chunk, is_person);
        if (!has_gap) {
            append_chunk(phrase, vote, caption, chunk);
            n_details++;
        }
    }
}

/* The phrase that one caption proposes; it stays empty if the subject has no majority. */
static void propose(struct phrase *phrase, const struct vote *vote,
                    const struct caption_chunks *caption)
{
    const char *subject = subject_of(caption);
    if (!*subject || is_vague(vote, caption, &caption->chunks[0])) {
        return;
    }
    bool is_person = ica_word_is(subject, ICA_WORDS_PERSON);
    size_t n_exact = count_subjects(vote, subject);
    size_t n_subjects = is_person ? count_subjects_in(vote, ICA_WORDS_PERSON) : n_exact;
    size_t n_mentions = is_person ? n_subjects : count_mentions(vote, subject);
    if (n_mentions < vote->majority) {
        return;
    }
    phrase->n_mentions = n_mentions;
    phrase->n_subjects = n_subjects;
    if (is_person && n_exact < n_subjects) {
        bool are_children = count_subjects_in(vote, ICA_WORDS_CHILD) == n_subjects;
        append(phrase, are_children ? "children" : "people");
    } else {
        append_noun(phrase, vote, caption, &caption->chunks[0], vote->n > 1);
    }
    append_details(phrase, vote, caption);
}

static bool is_better(const struct phrase *a, const struct phrase *b)
{
    if (a->n_mentions != b->n_mentions) {
        return a->n_mentions > b->n_mentions;
    }
    if (a->n_subjects != b->n_subjects) {
        return a->n_subjects > b->n_subjects;
    }
    return strlen(a->text) > strlen(b->text);
}

double ica_captions_shared_phrase(const char *const captions[], size_t n, char *text, size_t size)
{
    assert(n > 0 && n <= ICA_MAX_SHARED_CAPTIONS && size > 0);
    struct vote vote = {.n = n, .majority = n / 2 + 1};
    struct phrase best = {0};
    for (size_t i = 0; i < n; i++) {
        caption_chunks_parse(captions[i], &vote.captions[i]);
    }
    for (size_t i = 0; i < n; i++) {
        struct phrase phrase = {.capacity = size < MAX_PHRASE ? size : MAX_PHRASE};
        propose(&phrase, &vote, &vote.captions[i]);
        if (phrase.text[0] && is_better(&phrase, &best)) {
            best = phrase;
        }
    }
    memcpy(text, best.text, strlen(best.text) + 1);
    return (double)best.n_mentions / (double)n;
}
