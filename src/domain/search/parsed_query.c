/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/search/parsed_query.h"

#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "domain/search/folded_text.h"

#define MAX_PHRASE_WORDS 6
#define MIN_FOREIGN_WORD 6 /* shorter words mean something else in too many languages */

struct words {
    const struct ica_term_index *index;
    enum ica_language preferred;
    const char *text;
    size_t n;
    struct ica_text_word items[ICA_MAX_QUERY_WORDS];
};

/* What some consecutive words mean. */
struct match {
    size_t n_words; /* 0: nothing */
    uint32_t name;
    uint32_t modifier;
    enum ica_term_role function; /* ICA_TERM_NAME if it is not a function word */
};

/* ---- Phrases --------------------------------------------------------------------------------- */

struct ending {
    const char *inflected;
    const char *plain;
};

/* clang-format off */
static const struct ending *const endings[ICA_LANGUAGE_COUNT] = {
    [ICA_LANGUAGE_EN] = (const struct ending[]){
        {"s", ""}, {"es", ""}, {"ies", "y"}, {"ves", "f"}, {"ves", "fe"}, {"men", "man"}, {0}},
    [ICA_LANGUAGE_PT] = (const struct ending[]){
        {"s", ""}, {"es", ""}, {"oes", "ao"}, {"aes", "ao"}, {"is", "l"}, {"ns", "m"},
        {"inho", "o"}, {"inhos", "o"}, {"inha", "a"}, {"inhas", "a"}, {"zinho", ""}, {0}},
    [ICA_LANGUAGE_ES] = (const struct ending[]){
        {"s", ""}, {"es", ""}, {"ces", "z"},
        {"ito", "o"}, {"itos", "o"}, {"ita", "a"}, {"itas", "a"}, {0}},
};
/* clang-format on */

/* Join `n` words, changing the ending of the head noun unless `ending` is NULL. False if it does
 * not have that ending, or the phrase is too long. */
static bool join(const struct ica_text_word words[], size_t n, size_t head,
                 const struct ending *ending, char phrase[ICA_MAX_TERM_BYTES])
{
    size_t used = 0;
    for (size_t i = 0; i < n && used < ICA_MAX_TERM_BYTES; i++) {
        const char *word = words[i].folded;
        const char *plain = "";
        size_t length = strlen(word);
        if (ending && i == head) {
            size_t cut = strlen(ending->inflected);
            if (length <= cut || strcmp(word + length - cut, ending->inflected) != 0) {
                return false;
            }
            length -= cut;
            plain = ending->plain;
        }
        used += (size_t)snprintf(phrase + used, ICA_MAX_TERM_BYTES - used, "%s%.*s%s",
                                 i > 0 ? " " : "", (int)length, word, plain);
    }
    return used < ICA_MAX_TERM_BYTES;
}

static struct match look_up(const struct ica_term_index *index, const char *phrase, size_t n_words,
                            enum ica_language language)
{
    size_t n = 0;
    const struct ica_term *terms = ica_term_index_find(index, phrase, language, &n);
    struct match match = {n > 0 ? n_words : 0, ICA_NO_TERM, ICA_NO_TERM, ICA_TERM_NAME};
    while (n-- > 0) { /* backwards, so that the best meaning of each role stays */
        const struct ica_term_meaning *meaning = &terms[n].meaning;
        if (meaning->role == ICA_TERM_NAME) {
            match.name = meaning->entry;
        } else if (meaning->role == ICA_TERM_MODIFIER) {
            match.modifier = meaning->entry;
        } else {
            match.function = meaning->role;
        }
    }
    return match;
}

static struct match match_phrase(const struct words *words, size_t first, size_t n,
                                 enum ica_language language)
{
    char phrase[ICA_MAX_TERM_BYTES];
    size_t head = language == ICA_LANGUAGE_EN ? n - 1 : 0;
    struct match match = {0};
    if (join(words->items + first, n, head, NULL, phrase)) {
        match = look_up(words->index, phrase, n, language);
    }
    for (const struct ending *e = endings[language]; e->inflected && match.n_words == 0; e++) {
        if (join(words->items + first, n, head, e, phrase)) {
            match = look_up(words->index, phrase, n, language);
            match.n_words = match.function == ICA_TERM_NAME ? match.n_words : 0; /* "toes" */
        }
    }
    return match;
}

static struct match match_longest(const struct words *words, size_t first,
                                  enum ica_language language)
{
    struct match match = {0};
    size_t n = 1; /* "dog -food" is not dog food */
    while (n < ica_size_min(MAX_PHRASE_WORDS, words->n - first) &&
           !ica_text_word_is_negated(words->text, &words->items[first + n])) {
        n++;
    }
    for (; n > 0 && !match.n_words; n--) {
        match = match_phrase(words, first, n, language);
    }
    return match;
}

/* ---- Languages ------------------------------------------------------------------------------- */

static size_t count_explained(const struct words *words, enum ica_language language)
{
    size_t count = 0;
    for (size_t i = 0; i < words->n;) {
        struct match match = match_longest(words, i, language);
        /* Function words are short and shared between languages, so they prove less. */
        count += match.n_words * (match.function == ICA_TERM_NAME ? 3 : 2);
        i += match.n_words ? match.n_words : 1;
    }
    return count;
}

static enum ica_language choose_language(const struct words *words)
{
    enum ica_language best = words->preferred;
    size_t most = count_explained(words, best);
    for (enum ica_language language = 0; language < ICA_LANGUAGE_COUNT; language++) {
        size_t count = count_explained(words, language);
        if (count > most) {
            best = language;
            most = count;
        }
    }
    return best;
}

/* People mix languages: "cachorro on the beach". */
static struct match match_foreign(const struct words *words, size_t first)
{
    bool is_long = strlen(words->items[first].folded) >= MIN_FOREIGN_WORD;
    struct match match = match_longest(words, first, words->preferred);
    for (enum ica_language other = 0; other < ICA_LANGUAGE_COUNT && !match.n_words; other++) {
        if (is_long || other == ICA_LANGUAGE_EN) {
            match = match_longest(words, first, other);
        }
    }
    return match;
}

/* A capital suggests a name: "Maria" is not a typo of "marina". */
static struct match match_typo(const struct words *words, size_t first, enum ica_language language)
{
    const struct ica_text_word *word = &words->items[first];
    const struct ica_term *similar = NULL;
    if (word->typed[0] < 'a' || word->typed[0] > 'z') {
        return (struct match){0};
    }
    bool is_long = strlen(word->folded) >= MIN_FOREIGN_WORD;
    size_t n = ica_term_index_find_similar(words->index, word->folded, language, &similar);
    for (enum ica_language other = 0; other < ICA_LANGUAGE_COUNT && is_long && n == 0; other++) {
        n = ica_term_index_find_similar(words->index, word->folded, other, &similar);
    }
    return n == 1 ? look_up(words->index, similar->phrase, 1, similar->meaning.language)
                  : (struct match){0};
}

/* ---- Terms ----------------------------------------------------------------------------------- */

static struct ica_query_term term_of(const struct ica_text_word words[], size_t n)
{
    struct ica_query_term term = {
        .typed = words[0].typed,
        .typed_size = (size_t)(words[n - 1].typed - words[0].typed) + words[n - 1].typed_size,
        .entry = ICA_NO_TERM,
        .setting = ICA_NO_TERM,
    };
    (void)join(words, n, 0, NULL, term.folded);
    return term;
}

/* Fill in the terms, as names where they can be. `modifiers` gets the other reading of each. */
static void split(struct ica_parsed_query *out, const struct words *words, uint32_t modifiers[])
{
    bool excludes = false;
    bool offers_choice = false;
    bool is_adjacent = false;
    for (size_t i = 0, n = 0; i < words->n; i += n) {
        struct match match = match_longest(words, i, out->language);
        bool is_foreign = match.n_words == 0;
        match = is_foreign ? match_foreign(words, i) : match;
        bool is_unknown = match.n_words == 0;
        match = is_unknown ? match_typo(words, i, out->language) : match;
        n = match.n_words ? match.n_words : 1;
        if (match.n_words && match.function != ICA_TERM_NAME) {
            /* An exclusion ends at the next stop word: "no people on the beach". */
            excludes = match.function == ICA_TERM_NEGATION ||
                       (excludes && !(is_adjacent && match.function == ICA_TERM_STOP));
            offers_choice |= match.function == ICA_TERM_ALTERNATIVE;
            is_adjacent = false;
            continue;
        }
        struct ica_query_term term = term_of(words->items + i, n);
        if (match.n_words) {
            term.is_modifier = match.name == ICA_NO_TERM;
            term.entry = term.is_modifier ? match.modifier : match.name;
            term.is_foreign = is_foreign && !is_unknown;
            term.is_corrected = is_unknown;
        }
        /* A setting also ends an exclusion, since it brings its own preposition. */
        excludes &= !(is_adjacent && term.is_modifier && n > 1);
        term.is_excluded = excludes || ica_text_word_is_negated(words->text, &words->items[i]);
        term.is_alternative = offers_choice && !term.is_excluded && out->n_terms > 0;
        term.is_adjacent = is_adjacent;
        modifiers[out->n_terms] = match.n_words ? match.modifier : ICA_NO_TERM;
        out->terms[out->n_terms++] = term;
        offers_choice = false;
        is_adjacent = true;
    }
}

static bool is_name(const struct ica_query_term *term)
{
    return term->entry != ICA_NO_TERM && !term->is_modifier;
}

/* "orange" is a fruit, but a colour in "orange cat" and "gato laranja". */
static void prefer_modifiers_beside_names(struct ica_parsed_query *query,
                                          const uint32_t modifiers[])
{
    for (size_t i = 1; i < query->n_terms; i++) {
        size_t adjective = query->language == ICA_LANGUAGE_EN ? i - 1 : i;
        size_t noun = query->language == ICA_LANGUAGE_EN ? i : i - 1;
        if (query->terms[i].is_adjacent && modifiers[adjective] != ICA_NO_TERM &&
            is_name(&query->terms[noun])) {
            query->terms[adjective].entry = modifiers[adjective];
            query->terms[adjective].is_modifier = true;
        }
    }
}

void ica_query_parse(struct ica_parsed_query *out, const struct ica_term_index *index,
                     const char *text, enum ica_language preferred)
{
    struct words words = {.index = index, .preferred = preferred, .text = text};
    uint32_t modifiers[ICA_MAX_QUERY_WORDS] = {0};
    while (words.n < ICA_MAX_QUERY_WORDS && ica_text_next_word(&text, &words.items[words.n])) {
        words.n++;
    }
    *out = (struct ica_parsed_query){.language = choose_language(&words)};
    split(out, &words, modifiers);
    prefer_modifiers_beside_names(out, modifiers);
    if (out->n_terms > 0) {
        return;
    }
    out->has_only_stop_words = true;
    for (; out->n_terms < words.n; out->n_terms++) { /* they may still be a file's name */
        out->terms[out->n_terms] = term_of(&words.items[out->n_terms], 1);
    }
}

uint32_t ica_query_terms(const struct ica_parsed_query *query, bool excluded)
{
    uint32_t terms = 0;
    for (size_t i = 0; i < query->n_terms; i++) {
        terms |= (uint32_t)(query->terms[i].is_excluded == excluded) << i;
    }
    return terms;
}
