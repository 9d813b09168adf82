/* SPDX-License-Identifier: Apache-2.0 */
/* Splits a search text into terms of the vocabulary, and finds out its language. */
#include "domain/search/parsed_query.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/search/query_words.h"

/* ---- Parsing ---- */

#define MAX_PHRASE_WORDS 6
#define MIN_START_BYTES  5 /* shorter words begin too many others */
#define MIN_FOREIGN_WORD 6 /* shorter words mean something else in too many languages */

struct words {
    const struct ica_term_index *index;
    enum ica_language preferred;
    size_t n;
    struct ica_text_word items[ICA_MAX_QUERY_WORDS];
    const struct ica_query_word *marks;   /* per item, its quotes and minus sign */
    const struct ica_query_words *marked; /* the list of `marks` */
};

/* What some consecutive words mean. */
struct match {
    size_t n_words; /* 0: nothing */
    uint32_t name;
    uint32_t modifier;
    enum ica_term_role function; /* ICA_TERM_NAME if it is not a function word */
};

/* ---- Phrases ---- */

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
           (!words->marks[first + n].is_negated || words->marks[first + n].continues_quotation)) {
        n++;
    }
    for (; n > 0 && !match.n_words; n--) {
        match = match_phrase(words, first, n, language);
    }
    return match;
}

/* ---- Languages ---- */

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

/* ---- Terms ---- */

#define DIGITS "0123456789"

/* Whether word `at` goes on with an amount or a code, as in "9.99" and "QX4829". */
static bool continues_code(const struct words *words, size_t at)
{
    const struct ica_text_word *word = &words->items[at];
    const char *gap = at > 0 ? word[-1].typed + word[-1].typed_size : NULL;
    return gap == word->typed || (gap && gap + 1 == word->typed && strchr(".,'", *gap) &&
                                  strspn(gap - 1, DIGITS) > 0 && strspn(gap + 1, DIGITS) > 0);
}

/* The first word of the quotation, amount or code that word `at` is in. */
static size_t phrase_start(const struct words *words, size_t at)
{
    while (at > 0 && (words->marks[at].continues_quotation || continues_code(words, at))) {
        at--;
    }
    return at;
}

static void write_phrase(const struct words *words, size_t first, size_t end,
                         struct ica_query_term *term)
{
    assert(first < end && end <= words->n);
    first = phrase_start(words, first);
    while (end < words->n && phrase_start(words, end) < end) {
        end++;
    }
    const char *from = words->items[first].typed;
    const char *to = words->items[end - 1].typed + words->items[end - 1].typed_size;
    size_t size = ica_text_cut(from, ica_size_min((size_t)(to - from), sizeof term->written - 1));
    (void)snprintf(term->written, sizeof term->written, "%.*s", (int)size, from);
    (void)ica_text_fold(term->written, term->phrase, sizeof term->phrase);
    term->may_be_start = *to == '*';
}

static struct ica_query_term term_from_words(const struct words *all, size_t first, size_t n)
{
    const struct ica_text_word *words = all->items + first;
    struct ica_query_term term = {
        .typed = words[0].typed,
        .typed_size = (size_t)(words[n - 1].typed - words[0].typed) + words[n - 1].typed_size,
        .is_quoted = all->marks[first].is_quoted,
        .entry = ICA_NO_TERM,
        .setting = ICA_NO_TERM,
    };
    (void)join(words, n, 0, NULL, term.folded);
    write_phrase(all, first, first + n, &term);
    return term;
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

/* The "and" of "without Mia and Tom", but not that of "without Mia and with Tom". */
static bool continues_list(const struct words *words, size_t at)
{
    return ica_query_words_match(words->marked, at, "and|e|y") &&
           !ica_query_words_match(words->marked, at + 1, "at|com|con|em|en|in|on|with");
}

/* Whether `term`, which begins at `word`, forms one excluded phrase with the term before it.
 * Without quotes, "without Mia Smith" and "no red cars" do, but two names are a list: "no cats
 * dogs". */
static bool extends_exclusion(const struct ica_query_term *term, const struct ica_query_word *word,
                              bool is_in_same_quotation)
{
    if (!term->is_excluded || !term[-1].is_excluded) {
        return false;
    }
    if (term->is_quoted || term[-1].is_quoted) {
        return is_in_same_quotation;
    }
    bool is_list = is_name(term) && is_name(term - 1) && *term->typed >= 'a';
    return term->is_adjacent && !word->is_negated && word->separator != ',' && !is_list;
}

/* Give the terms of each excluded phrase all its words. `firsts` and `ends` have each term's. */
static void join_exclusions(struct ica_parsed_query *query, const struct words *words,
                            const size_t firsts[], const size_t ends[])
{
    for (size_t i = 1, head = 0; i < query->n_terms; i++) {
        bool is_in_same_quotation = true;
        for (size_t at = ends[i - 1]; at <= firsts[i]; at++) {
            is_in_same_quotation &= words->marks[at].continues_quotation;
        }
        struct ica_query_term *term = &query->terms[i];
        term->extends_exclusion =
            extends_exclusion(term, &words->marks[firsts[i]], is_in_same_quotation);
        head = term->extends_exclusion ? head : i;
        for (size_t k = head; k <= i && head < i; k++) {
            write_phrase(words, firsts[head], ends[i], &query->terms[k]);
        }
    }
}

/* Fill in the terms, as names where they can be. */
static void split(struct ica_parsed_query *out, const struct words *words)
{
    bool excludes = false;
    bool offers_choice = false;
    bool is_adjacent = false;
    uint32_t modifiers[ICA_MAX_QUERY_WORDS] = {0}; /* the other reading of each term */
    size_t firsts[ICA_MAX_QUERY_WORDS] = {0};
    size_t ends[ICA_MAX_QUERY_WORDS] = {0};
    for (size_t i = 0, n = 0; i < words->n; i += n) {
        struct match match = match_longest(words, i, out->language);
        bool is_foreign = match.n_words == 0;
        match = is_foreign ? match_foreign(words, i) : match;
        bool is_unknown = match.n_words == 0;
        match = is_unknown ? match_typo(words, i, out->language) : match;
        n = match.n_words ? match.n_words : 1;
        if (match.n_words && match.function != ICA_TERM_NAME && words->marks[i].is_quoted) {
            is_adjacent = false;
            continue;
        }
        if (match.n_words && match.function != ICA_TERM_NAME) {
            /* An exclusion ends at the next stop word: "no people on the beach". */
            excludes = match.function == ICA_TERM_NEGATION ||
                       (excludes && (!is_adjacent || match.function != ICA_TERM_STOP ||
                                     continues_list(words, i)));
            offers_choice |= match.function == ICA_TERM_ALTERNATIVE;
            is_adjacent = false;
            continue;
        }
        struct ica_query_term term = term_from_words(words, i, n);
        if (match.n_words) {
            term.is_modifier = match.name == ICA_NO_TERM;
            term.entry = term.is_modifier ? match.modifier : match.name;
            term.is_foreign = is_foreign && !is_unknown;
            term.is_corrected = is_unknown;
        }
        /* A setting also ends an exclusion, since it brings its own preposition. */
        excludes &= !(is_adjacent && term.is_modifier && n > 1);
        term.is_excluded = excludes || words->marks[phrase_start(words, i)].is_negated;
        /* A known word is meant as it is: "plant" does not ask for "plantation". */
        term.may_be_start |= is_unknown && !term.is_quoted && !term.is_excluded &&
                             strlen(term.phrase) >= MIN_START_BYTES;
        term.is_alternative = offers_choice && !term.is_excluded && out->n_terms > 0;
        term.is_adjacent = is_adjacent;
        modifiers[out->n_terms] = match.n_words ? match.modifier : ICA_NO_TERM;
        firsts[out->n_terms] = i;
        ends[out->n_terms] = i + n;
        out->terms[out->n_terms++] = term;
        offers_choice = false;
        is_adjacent = true;
    }
    prefer_modifiers_beside_names(out, modifiers);
    join_exclusions(out, words, firsts, ends);
}

void ica_query_parse(struct ica_parsed_query *out, const struct ica_term_index *index,
                     const char *text, enum ica_language preferred)
{
    struct ica_query_words marked;
    struct words words = {
        .index = index, .preferred = preferred, .marks = marked.items, .marked = &marked};
    ica_query_words_split(&marked, text);
    for (; words.n < marked.n; words.n++) {
        words.items[words.n] = marked.items[words.n].text;
    }
    *out = (struct ica_parsed_query){.language = choose_language(&words)};
    split(out, &words);
    if (out->n_terms > 0) {
        return;
    }
    out->has_only_stop_words = true;
    for (; out->n_terms < words.n; out->n_terms++) { /* they may still be a file's name */
        out->terms[out->n_terms] = term_from_words(&words, out->n_terms, 1);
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

bool ica_query_is_choice(const struct ica_parsed_query *query)
{
    size_t n_wanted = 0;
    for (size_t i = 0; i < query->n_terms; i++) {
        const struct ica_query_term *term = &query->terms[i];
        if (!term->is_excluded && n_wanted++ > 0 && !term->is_alternative) {
            return false;
        }
    }
    return n_wanted > 1;
}

/* ---- Settings of a scene ---- */

static bool is_setting(const struct ica_vocabulary *vocabulary, uint32_t entry)
{
    return entry != ICA_NO_TERM && (vocabulary->entries[entry].kind == ICA_ENTRY_SETTING ||
                                    vocabulary->entries[entry].kind == ICA_ENTRY_TIME);
}

/* Whether a name is wanted besides the term and its alternatives. */
static bool has_other_name(const struct ica_parsed_query *query, size_t term)
{
    size_t first = term;
    size_t end = term + 1;
    while (first > 0 && query->terms[first].is_alternative) {
        first--;
    }
    while (end < query->n_terms && query->terms[end].is_alternative) {
        end++;
    }
    for (size_t i = 0; i < query->n_terms; i++) {
        const struct ica_query_term *other = &query->terms[i];
        if ((i < first || i >= end) && other->entry != ICA_NO_TERM && !other->is_modifier &&
            !other->is_excluded) {
            return true;
        }
    }
    return false;
}

/* How well `term` fits the object of the setting `phrase`: 0 not at all, more for the same word
 * than for the same name, and for a main phrase than for a synonym. */
static int fit(const struct ica_term_index *index, const struct ica_term *phrase,
               const struct ica_query_term *term)
{
    const char *object = ica_term_index_object(index, phrase);
    int is_main = phrase->meaning.rank == ICA_TERM_MAIN;
    if (strcmp(object, term->folded) == 0) {
        return 3 + is_main;
    }
    size_t n = 0;
    const struct ica_term *named = ica_term_index_find(index, object, phrase->meaning.language, &n);
    return named && term->entry != ICA_NO_TERM && named->meaning.entry == term->entry ? 1 + is_main
                                                                                      : 0;
}

static uint32_t find_setting(const struct ica_query_term *term, enum ica_language language,
                             const struct ica_term_index *index,
                             const struct ica_vocabulary *vocabulary)
{
    uint32_t setting = ICA_NO_TERM;
    int best = 0;
    for (size_t i = 0; i < index->n_terms; i++) {
        const struct ica_term_meaning *meaning = &index->terms[i].meaning;
        bool is_query_language =
            meaning->language == language || meaning->language == ICA_LANGUAGE_EN;
        int found = is_query_language && is_setting(vocabulary, meaning->entry)
                        ? fit(index, &index->terms[i], term)
                        : 0;
        if (found > best) {
            best = found;
            setting = meaning->entry;
        }
    }
    return setting;
}

void ica_query_find_settings(struct ica_parsed_query *query, const struct ica_term_index *index,
                             const struct ica_vocabulary *vocabulary)
{
    for (size_t i = 0; i < query->n_terms; i++) {
        struct ica_query_term *term = &query->terms[i];
        if (term->is_excluded || term->is_modifier || !has_other_name(query, i)) {
            continue;
        }
        uint32_t setting = find_setting(term, query->language, index, vocabulary);
        if (term->entry != ICA_NO_TERM) {
            term->setting = setting;
        } else if (setting != ICA_NO_TERM) {
            term->entry = setting;
            term->is_modifier = true;
        }
    }
}

/* ---- A parsed query as an English phrase for a text encoder ---- */

struct writer {
    const struct ica_vocabulary *vocabulary;
    struct ica_buffer *out;
    const char *link; /* goes before the next word */
};

static bool is_adjective(const struct writer *writer, const struct ica_query_term *term)
{
    if (!term->is_modifier) {
        return false;
    }
    enum ica_entry_kind kind = writer->vocabulary->entries[term->entry].kind;
    return kind == ICA_ENTRY_COLOUR || kind == ICA_ENTRY_MATERIAL || kind == ICA_ENTRY_PATTERN ||
           kind == ICA_ENTRY_QUALITY;
}

static enum ica_status write_term(struct writer *writer, const struct ica_query_term *term,
                                  struct ica_error *err)
{
    if (term->is_excluded) {
        return ICA_OK;
    }
    const char *link = writer->out->size > 0 ? writer->link : "";
    writer->link = " ";
    return term->entry == ICA_NO_TERM
               ? ica_buffer_printf(writer->out, err, "%s%.*s", link, (int)term->typed_size,
                                   term->typed)
               : ica_buffer_printf(writer->out, err, "%s%s", link,
                                   writer->vocabulary->entries[term->entry].english);
}

enum ica_status ica_query_write_english(const struct ica_parsed_query *query,
                                        const struct ica_vocabulary *vocabulary,
                                        struct ica_buffer *out, struct ica_error *err)
{
    struct writer writer = {vocabulary, out, ""};
    enum ica_status status = ICA_OK;
    for (size_t first = 0, end = 0; first < query->n_terms && !status; first = end) {
        const struct ica_query_term *head = &query->terms[first];
        bool leads = query->language != ICA_LANGUAGE_EN && !head->is_modifier;
        if (head->is_alternative) {
            writer.link = " or ";
        } else if (!head->is_adjacent && !head->is_modifier) {
            writer.link = " with ";
        }
        end = first + 1;
        while (leads && end < query->n_terms && is_adjective(&writer, &query->terms[end]) &&
               !status) {
            status = write_term(&writer, &query->terms[end++], err);
        }
        status = status ? status : write_term(&writer, head, err);
    }
    return status;
}
