/* SPDX-License-Identifier: Apache-2.0 */
/* A phrase grows outwards from its noun: each detail is a pattern that takes the words so far. In
 * English the facets give the order: "torn black shirts", "black leather boots". In Portuguese and
 * Spanish the words that agree with the noun come first: "botas pretas de couro". */
#include "domain/description/draft.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"

struct writer {
    const struct ica_name_tree *tree;
    enum ica_language language;
    struct ica_draft draft;
    const struct ica_noun *noun;
    bool is_single; /* the noun is written in the singular */
    char words[ICA_MAX_DESCRIPTION];
};

static void append(char text[ICA_MAX_DESCRIPTION], const char *bytes, size_t n)
{
    size_t used = strlen(text);
    (void)snprintf(text + used, ICA_MAX_DESCRIPTION - used, "%.*s", (int)n, bytes);
}

static void put(char text[ICA_MAX_DESCRIPTION], const char *words)
{
    append(text, " ", *text && *words);
    append(text, words, strlen(words));
}

/* "Pair of boots" and "piece of bread" make no compound, but their plurals do. */
static const char *depicted_noun(const struct writer *self, bool single)
{
    const struct ica_noun *noun = &self->tree->names[self->draft.depicted].nouns[self->language];
    return ica_noun_text(noun, single && !strstr(noun->singular, " of "));
}

/* Put one word of a pattern in its right form. attributes.tsv explains the signs. */
static void put_word(const struct writer *self, char text[ICA_MAX_DESCRIPTION], char *word)
{
    static const struct ica_forms endings = {"o", "a", "os", "as"};
    if (*word == '_' || *word == '{') {
        put(text, *word == '_' ? self->words : depicted_noun(self, strcmp(word, "{one}") == 0));
        return;
    }
    const char *singular = strsep(&word, "|");
    bool is_plural = word && ica_noun_is_plural(self->noun, self->is_single);
    put(text, is_plural ? word : singular);
    char *star = strchr(text, '*');
    if (star) {
        const char *ending = ica_forms_text(&endings, self->noun, self->is_single);
        *star = '\0';
        append(text, ending, strlen(ending));
    }
}

static void add_detail(struct writer *self, const struct ica_detail *detail)
{
    char pattern[ICA_MAX_NAME];
    char text[ICA_MAX_DESCRIPTION] = "";
    memcpy(pattern, detail->patterns[self->language], sizeof pattern);
    for (char *rest = pattern; rest;) {
        put_word(self, text, strsep(&rest, " "));
    }
    memcpy(self->words, text, sizeof text);
}

static void add_adjective(struct writer *self, const struct ica_forms *forms)
{
    const char *word = ica_forms_text(forms, self->noun, self->is_single);
    bool is_before = self->tree->wordings[self->language].adjectives_before;
    char text[ICA_MAX_DESCRIPTION] = "";
    put(text, is_before ? word : self->words);
    put(text, is_before ? self->words : word);
    memcpy(self->words, text, sizeof text);
}

/* Where a detail stands: nearer to the noun than its colour, or further away. */
enum place { INNERMOST, INNER, OUTER, OUTERMOST };

static enum place place_of(const struct writer *self, const struct ica_detail *detail)
{
    const char *pattern = detail->patterns[self->language];
    if (!strchr(pattern, '_')) {
        return INNERMOST;
    }
    if (self->tree->wordings[self->language].adjectives_before) {
        return detail->facet->is_state ? OUTER : INNER;
    }
    return strpbrk(pattern, "*|") || !strchr(pattern + 2, ' ') ? OUTER : OUTERMOST;
}

static void add_details(struct writer *self, enum place place)
{
    for (size_t i = 0; i < self->draft.n_details; i++) {
        if (place_of(self, self->draft.details[i]) == place) {
            add_detail(self, self->draft.details[i]);
        }
    }
}

/* Nobody says "black lace pair of shorts", and a picture of one shoe stands for the pair. */
static bool has_singular(const struct ica_name_tree *tree, const struct ica_name *name)
{
    const char *english = name->nouns[ICA_LANGUAGE_EN].singular;
    return !name->is_plural && !ica_text_starts_with(english, "pair of ") &&
           !ica_text_starts_with(english, "piece of ") &&
           !ica_text_starts_with(english, "item of ") &&
           strcmp(tree->themes[name->theme].names[ICA_LANGUAGE_EN], "shoes") != 0;
}

const char *ica_name_text(const struct ica_name_tree *tree, uint16_t name)
{
    return ica_noun_text(&tree->names[name].nouns[ICA_LANGUAGE_EN],
                         has_singular(tree, &tree->names[name]));
}

static void put_name(struct writer *self, char text[ICA_MAX_DESCRIPTION], uint16_t index,
                     bool adds_and)
{
    const struct ica_wording *wording = &self->tree->wordings[self->language];
    const struct ica_name *name = index == ICA_NO_NAME ? NULL : &self->tree->names[index];
    self->noun = name ? &name->nouns[self->language] : &wording->picture;
    *self->words = '\0';
    self->is_single = self->draft.is_single && (!name || has_singular(self->tree, name));
    put(self->words,
        self->draft.words ? self->draft.words : ica_noun_text(self->noun, self->is_single));
    put(text, adds_and ? ica_wording_and(wording, self->words) : "");
    add_details(self, INNERMOST);
    add_details(self, INNER);
    if (self->draft.colour != ICA_NO_COLOUR) {
        add_adjective(self, &wording->colours[self->draft.colour]);
    }
    if (self->draft.is_blank) {
        add_adjective(self, &wording->blank);
    }
    add_details(self, OUTER);
    add_details(self, OUTERMOST);
    put(text, self->words);
    put(text, name && !self->draft.words ? name->phrases[self->language] : "");
}

void ica_draft_write(const struct ica_name_tree *tree, enum ica_language language,
                     struct ica_draft draft, char *text, size_t size)
{
    struct writer self = {tree, language, .draft = draft};
    char whole[ICA_MAX_DESCRIPTION] = "";
    if (draft.n_details == ICA_MAX_DETAILS && draft.details[0] > draft.details[1]) {
        self.draft.details[0] = draft.details[1];
        self.draft.details[1] = draft.details[0];
    }
    put_name(&self, whole, draft.name, false);
    if (draft.second != ICA_NO_NAME) {
        put_name(&self, whole, draft.second, true);
    }
    ica_text_store(text, size, whole);
}
