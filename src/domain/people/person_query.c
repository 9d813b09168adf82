/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the names of people in a search text into a filter. */
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/people/people.h"
#include "domain/search/query_words.h"

/* Words that lead up to a name, in the three languages, without accents. */
#define NEGATIONS                                                                                  \
    "without|not|no|nor|except|but not|but without|and not|and without|not with|"                  \
    "sem|e sem|mas sem|nem|exceto|sin|y sin|pero sin|ni|excepto"
#define ALTERNATIVES "or|ou|o"
#define CONJUNCTIONS "and|e|y"
#define INTRODUCTIONS                                                                              \
    "with|and with|of|photos of|photos with|pictures of|com|e com|con|y con|de|fotos de|"          \
    "fotos da|fotos do|fotos das|fotos dos|fotos del|fotos com|fotos con"
#define LEADS NEGATIONS "|" ALTERNATIVES "|" CONJUNCTIONS "|" INTRODUCTIONS

/* These may stand between such a word and the name. Some are contracted with a preposition. */
#define ARTICLES "the|o|a|os|as|do|da|dos|das|el|la|los|las|del|al|a la|de la"

/* How many words from `at` on are the person's name. Its start will do if it has a capital. */
static size_t match_name(const struct ica_query_words *words, size_t at,
                         const struct ica_person *person)
{
    const char *name = person->is_hidden ? "" : person->name;
    struct ica_text_word part;
    size_t end = at;
    bool is_whole = true;
    while (is_whole && ica_text_next_word(&name, &part)) {
        is_whole = end < words->n && strcmp(words->items[end].text.folded, part.folded) == 0;
        end += is_whole;
    }
    return end > at && ica_query_words_stand_alone(words, at, end) &&
                   (is_whole || *words->items[at].text.typed != *words->items[at].text.folded)
               ? end - at
               : 0;
}

static size_t longest_name(const struct ica_people *people, const struct ica_query_words *words,
                           size_t at)
{
    size_t longest = 0;
    for (size_t p = 0; p < people->n && people->items[p].name; p++) {
        size_t length = match_name(words, at, &people->items[p]);
        longest = length > longest ? length : longest;
    }
    return longest;
}

struct filter {
    const struct ica_people *people;
    struct ica_query_words words;
    const int64_t *images;
    uint64_t *shown; /* per image: a bit for each term, a name or its alternatives, that it shows */
    size_t n;
    uint64_t term; /* the latest one's bit; 0 before the first */
    uint64_t wanted;
    size_t end; /* the word after the latest name */
};

static void mark_images(const struct filter *self, const struct ica_person *person)
{
    for (size_t m = 0; m < person->n_faces; m++) {
        size_t i =
            ica_number_find(self->images, self->n,
                            ica_annotation_image(self->people->faces.items[person->faces[m]].id));
        if (i != SIZE_MAX) {
            self->shown[i] |= self->term;
        }
    }
}

/* Take the name that stands at word `at`, or follows a leading word and an article there. The
 * reading that reaches furthest wins, so "La Toya" and "De Niro" keep their first words. */
static bool take_name(struct filter *self, size_t at)
{
    const struct ica_query_words *words = &self->words;
    const size_t led = at + ica_query_words_match(words, at, LEADS);
    const size_t starts[] = {at, led, led + ica_query_words_match(words, led, ARTICLES)};
    size_t first = at;
    size_t length = 0;
    for (size_t i = 0; i < ICA_ARRAY_LEN(starts); i++) {
        size_t n = longest_name(self->people, words, starts[i]);
        if (n > 0 && starts[i] + n > first + length) {
            first = starts[i];
            length = n;
        }
    }
    if (length == 0) {
        return false;
    }
    bool is_led = first > at;
    bool continues = self->term && self->end == at;
    bool follows_comma = words->items[at].separator == ',';
    /* "o" is Spanish for "or", but Portuguese for "the" in "a Ana, o Rui". */
    bool is_alternative = continues && is_led &&
                          ica_query_words_match(words, at, follows_comma ? "or|ou" : ALTERNATIVES);
    bool is_listed = continues && !ica_query_words_match(words, at, INTRODUCTIONS) &&
                     (follows_comma || ica_query_words_match(words, at, CONJUNCTIONS));
    bool is_excluded = words->items[at].is_negated || words->items[first].is_negated ||
                       (is_led && ica_query_words_match(words, at, NEGATIONS)) ||
                       (is_listed && !(self->wanted & self->term));
    if (!is_alternative) {
        self->term = UINT64_C(1) << at;
        self->wanted |= is_excluded ? 0 : self->term;
    }
    for (size_t p = 0; p < self->people->n && self->people->items[p].name; p++) {
        if (match_name(words, first, &self->people->items[p]) == length) {
            mark_images(self, &self->people->items[p]);
        }
    }
    self->end = first + length;
    return true;
}

enum ica_status ica_people_filter(const struct ica_people *people, const char *text,
                                  const int64_t images[], bool is_admitted[], size_t n, char **rest,
                                  struct ica_error *err)
{
    struct filter self = {
        .people = people, .images = images, .shown = ica_array_new(n, sizeof *self.shown), .n = n};
    char *others = ica_text_copy(text);
    bool has_memory = self.shown && others;
    bool has_others = false;
    ica_query_words_split(&self.words, text);
    for (size_t at = 0; at < self.words.n && has_memory; at = self.end > at ? self.end : at + 1) {
        if (take_name(&self, at)) {
            const struct ica_text_word *last = &self.words.items[self.end - 1].text;
            const char *start = self.words.items[at].text.typed;
            memset(others + (start - text), ' ', (size_t)(last->typed - start) + last->typed_size);
        } else {
            has_others = true;
        }
    }
    for (size_t i = 0; i < n && self.term; i++) {
        is_admitted[i] &= self.shown[i] == self.wanted;
    }
    *rest = self.term ? ica_text_copy(has_others ? others : "") : NULL;
    free(others);
    free(self.shown);
    return has_memory && (*rest || !self.term) ? ICA_OK : ica_error_nomem(err, "a search");
}
