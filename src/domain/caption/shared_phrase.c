/* SPDX-License-Identifier: Apache-2.0 */
/* The captions vote. The subject is the first noun of one caption that most others mention too.
 * Words of a compound noun ("traffic light") need a majority. Colours and what follows the subject
 * need all captions, since a few pictures stand for the whole group; a majority is enough for what
 * people do and what a container holds, without which the phrase would say little. */
#include "domain/caption/shared_phrase.h"

#include <assert.h>
#include <stdbool.h>
#include <string.h>

#include "domain/caption/caption_chunks.h"

#define MAX_PHRASE 256

struct vote {
    struct ica_caption_chunks captions[ICA_MAX_SHARED_CAPTIONS];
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
static const char *head_of(const struct ica_caption_chunks *caption, const struct ica_chunk *chunk)
{
    return chunk->end > chunk->noun ? caption->words[chunk->end - 1] : "";
}

static size_t count_mentions(const struct vote *vote, const char *word)
{
    size_t count = 0;
    for (size_t c = 0; c < vote->n; c++) {
        const struct ica_caption_chunks *caption = &vote->captions[c];
        size_t i = 0;
        while (i < caption->n_words && !ica_words_match(caption->words[i], word)) {
            i++;
        }
        count += i < caption->n_words;
    }
    return count;
}

/* The word that is voted on: "dog" of "a brown dog", but "desert" of "a desert scene". */
static const char *subject_of(const struct ica_caption_chunks *caption)
{
    const struct ica_chunk *chunk = &caption->chunks[0]; /* empty if there is none */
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
static size_t first_shared(const struct vote *vote, const struct ica_caption_chunks *caption,
                           const struct ica_chunk *chunk)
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
static bool is_vague(const struct vote *vote, const struct ica_caption_chunks *caption,
                     const struct ica_chunk *chunk)
{
    const char *head = head_of(caption, chunk);
    bool is_adjective = ica_word_is(head, ICA_WORDS_APPEARANCE) && strcmp(head, "orange") != 0;
    return is_adjective || ica_word_is_participle(head, "") ||
           (ica_word_is(head, ICA_WORDS_VAGUE) &&
            first_shared(vote, caption, chunk) == chunk->end - 1);
}

static bool has_determiner(const struct ica_caption_chunks *caption, const struct ica_chunk *chunk,
                           enum ica_word_list list)
{
    return chunk->noun > chunk->determiner && ica_word_is(caption->words[chunk->noun - 1], list);
}

/* Append the chunk's noun with its agreed modifiers; a countable singular becomes a plural if
 * `is_plural`, and keeps its article otherwise. */
static void append_noun(struct phrase *phrase, const struct vote *vote,
                        const struct ica_caption_chunks *caption, const struct ica_chunk *chunk,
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
static bool repeats_head(const struct vote *vote, const struct ica_caption_chunks *caption,
                         const struct ica_chunk *chunk)
{
    const char *subject = subject_of(caption);
    if (ica_word_is(subject, ICA_WORDS_PERSON) &&
        ica_word_is(head_of(caption, chunk), ICA_WORDS_PERSON) &&
        (count_subjects(vote, subject) < vote->n || ica_words_match(subject, "people"))) {
        return true;
    }
    const struct ica_chunk *earlier = caption->chunks;
    while (!ica_words_match(head_of(caption, earlier), head_of(caption, chunk))) {
        earlier++;
    }
    return earlier != chunk;
}

static bool is_agreed(const struct vote *vote, const struct ica_caption_chunks *caption,
                      const struct ica_chunk *chunk, bool is_person)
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
                         const struct ica_caption_chunks *caption, const struct ica_chunk *chunk)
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
                           const struct ica_caption_chunks *caption)
{
    enum { MAX_DETAILS = 2 };
    bool is_person = ica_word_is(subject_of(caption), ICA_WORDS_PERSON);
    bool has_gap = false;
    size_t n_details = 0;
    for (size_t c = 1; c < caption->n_chunks && n_details < MAX_DETAILS; c++) {
        const struct ica_chunk *chunk = &caption->chunks[c];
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
                    const struct ica_caption_chunks *caption)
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
        ica_caption_chunks_parse(captions[i], &vote.captions[i]);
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
