/* SPDX-License-Identifier: Apache-2.0 */
/* Builds the categories for zero-shot classification: the values of an aspect (such as colour), or
 * names that the user typed. Each has prompts, which are SigLIP text embeddings. */
#include "domain/themes/categories.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "domain/themes/contents.h"

/* A phrase has no learnt bias. This one gave phrases the logits of the vocabulary's names. */
#define PHRASE_BIAS  0.03
#define TYPICAL_BIAS 0.014 /* the median of the names' learnt biases */
/* Without this margin, SigLIP 2 rejects many images of a field that it hardly knows. */
#define OTHER_MARGIN 0.01

static enum ica_colour_term colour_from_name(const char *english)
{
    enum ica_colour_term term = 0;
    while (term < ICA_COLOUR_COUNT && strcmp(ica_colour_term_text(term), english) != 0) {
        term++;
    }
    return term;
}

/* Make room for a category's prompts. NULL when out of memory. */
static struct ica_category *reserve(struct ica_categories *self, size_t index, size_t n_prompts)
{
    struct ica_category *category = &self->items[index];
    category->prompts = ica_scratch_array(&self->memory, n_prompts, sizeof *category->prompts);
    category->offsets = ica_scratch_array(&self->memory, n_prompts, sizeof *category->offsets);
    category->floor = -HUGE_VAL;
    category->colour = ICA_COLOUR_COUNT;
    return self->memory.failed ? NULL : category;
}

static void add_prompt(struct ica_category *category, const float *embedding, double offset)
{
    category->prompts[category->n_prompts] = embedding;
    category->offsets[category->n_prompts++] = offset;
}

static void set_value(struct ica_categories *self, size_t index,
                      const struct ica_aspect_value *value)
{
    const struct ica_name_tree *tree = self->tree;
    struct ica_category *category = reserve(self, index, value->n_prompts);
    if (!category) {
        return;
    }
    category->english = value->names[ICA_LANGUAGE_EN];
    category->value = value;
    category->floor = value->floor;
    category->colour = colour_from_name(value->names[ICA_LANGUAGE_EN]);
    for (size_t i = value->first_prompt; i < value->first_prompt + value->n_prompts; i++) {
        add_prompt(category, tree->value_embeddings + i * tree->vocabulary->dim, value->lead);
    }
}

void ica_categories_init(struct ica_categories *self, const struct ica_name_tree *tree,
                         enum ica_aspect aspect, enum ica_language language)
{
    *self = (struct ica_categories){.tree = tree, .aspect = aspect, .n = 1};
    self->items = ica_scratch_array(&self->memory, 1 + ICA_MAX_CATEGORIES, sizeof *self->items);
    if (!self->items || !reserve(self, ICA_OTHER_CATEGORY, 0)) {
        return;
    }
    for (size_t i = 0; i < tree->n_values; i++) {
        const struct ica_aspect_value *value = &tree->values[i];
        if (value->aspect == aspect) {
            size_t index =
                strcmp(value->names[language], "-") == 0 ? ICA_OTHER_CATEGORY : self->n++;
            (void)snprintf(self->items[index].name, ICA_MAX_THEME, "%s", value->names[language]);
            set_value(self, index, value);
        }
    }
    (void)snprintf(self->items[ICA_OTHER_CATEGORY].name, ICA_MAX_THEME, "%s",
                   ica_other_theme(language));
}

void ica_category_add_phrase(struct ica_categories *self, size_t index, const float *embedding)
{
    struct ica_category *category = &self->items[index];
    if (category->is_typed || reserve(self, index, ICA_MAX_CATEGORY_PHRASES)) {
        assert(category->n_prompts < ICA_MAX_CATEGORY_PHRASES);
        category->is_typed = true;
        add_prompt(category, embedding, -ICA_LOGIT_PER_COSINE * PHRASE_BIAS);
    }
}

void ica_categories_describe_other(struct ica_categories *self, const float *embedding)
{
    struct ica_category *other = reserve(self, ICA_OTHER_CATEGORY, 1);
    double bias = self->aspect == ICA_ASPECT_SUBJECT ? PHRASE_BIAS : 0; /* as its rivals have */
    if (other) {
        add_prompt(other, embedding, -ICA_LOGIT_PER_COSINE * (bias + OTHER_MARGIN));
    }
}

/* Words whose logits are averaged. */
struct blend {
    const float *embeddings[ICA_MAX_QUERY_WORDS + 2];
    size_t n;
    double bias_sum;
};

static void blend_in(struct blend *blend, const float *embedding, double bias)
{
    if (embedding) {
        blend->embeddings[blend->n++] = embedding;
        blend->bias_sum += bias;
    }
}

static void add_blend(struct ica_categories *self, struct ica_category *category,
                      const struct blend *blend)
{
    size_t dim = self->tree->vocabulary->dim;
    float *mean = ica_scratch_array(&self->memory, dim, sizeof *mean);
    for (size_t i = 0; i < blend->n && mean; i++) {
        for (size_t k = 0; k < dim; k++) {
            mean[k] += blend->embeddings[i][k] / (float)blend->n;
        }
    }
    add_prompt(category, mean, -ICA_LOGIT_PER_COSINE * blend->bias_sum / (double)blend->n);
}

/* Whether `name` is a kind of `noun`, with no narrower category between them. */
static bool belongs_to(const struct ica_name_tree *tree, const struct ica_name *name, uint16_t noun,
                       const bool is_taken[])
{
    bool belongs = name->embedding && ica_name_implies(name, noun);
    for (size_t i = 0; i < name->n_broader && belongs; i++) {
        uint16_t other = name->broader[i];
        belongs = other == noun || !is_taken[other] || !ica_name_implies(&tree->names[other], noun);
    }
    return belongs;
}

/* The noun among the terms that stands for `name`, or NULL. */
static const struct ica_name *find_noun(const struct ica_name_tree *tree,
                                        const struct ica_parsed_query *terms,
                                        const struct ica_name *name, const bool is_taken[])
{
    const struct ica_name *noun = NULL;
    for (size_t i = 0; i < terms->n_terms; i++) {
        const struct ica_query_term *term = &terms->terms[i];
        bool is_noun = term->entry < tree->vocabulary->n_names && !term->is_corrected;
        if (is_noun && belongs_to(tree, name, (uint16_t)term->entry, is_taken)) {
            noun = term->is_excluded ? NULL : &tree->names[term->entry];
        }
    }
    return noun;
}

void ica_category_set_kinds(struct ica_categories *self, size_t index,
                            const struct ica_parsed_query *terms, const bool is_taken[])
{
    const struct ica_name_tree *tree = self->tree;
    bool *covers = ica_scratch_array(&self->memory, tree->n_names, sizeof *covers);
    for (size_t i = 0; i < tree->n_names && covers; i++) {
        covers[i] = find_noun(tree, terms, &tree->names[i], is_taken) != NULL;
        if (covers[i]) {
            self->items[index].covers = covers;
        }
    }
}

/* Descriptions never compare an image with "laptop" itself, so it is none of its own kinds. */
static void add_unlisted_nouns(struct ica_categories *self, struct ica_category *category,
                               const struct ica_parsed_query *terms, const struct blend *modifiers)
{
    const struct ica_vocabulary *vocabulary = self->tree->vocabulary;
    for (size_t i = 0; i < terms->n_terms; i++) {
        const struct ica_query_term *term = &terms->terms[i];
        if (!term->is_modifier && !term->is_excluded && !self->tree->names[term->entry].embedding) {
            struct blend blend = *modifiers;
            blend_in(&blend, vocabulary->embeddings + term->entry * vocabulary->dim, TYPICAL_BIAS);
            add_blend(self, category, &blend);
        }
    }
}

void ica_category_set_terms(struct ica_categories *self, size_t index,
                            const struct ica_parsed_query *terms, const bool is_taken[])
{
    const struct ica_name_tree *tree = self->tree;
    struct ica_category *category = reserve(self, index, tree->n_names + terms->n_terms);
    struct blend modifiers = {0};
    if (!category) {
        return;
    }
    for (size_t i = 0; i < terms->n_terms; i++) {
        const struct ica_query_term *term = &terms->terms[i];
        const struct ica_vocabulary_entry *entry = &tree->vocabulary->entries[term->entry];
        if (term->is_modifier && !term->is_excluded) {
            blend_in(&modifiers, entry->embedding, fmin(entry->bias, PHRASE_BIAS));
            category->colour = entry->kind == ICA_ENTRY_COLOUR ? colour_from_name(entry->english)
                                                               : category->colour;
        }
    }
    for (size_t i = 0; i < tree->n_names; i++) {
        const struct ica_name *name = &tree->names[i];
        const struct ica_name *noun = find_noun(tree, terms, name, is_taken);
        if (noun) {
            struct blend blend = modifiers;
            blend_in(&blend, noun->embedding, noun->bias);
            blend_in(&blend, name->embedding, name->bias);
            add_blend(self, category, &blend);
        }
    }
    add_unlisted_nouns(self, category, terms, &modifiers);
    if (modifiers.n == 0) {
        ica_category_set_kinds(self, index, terms, is_taken);
    } else if (category->n_prompts == 0) {
        add_blend(self, category, &modifiers);
    }
}

/* The first category whose name is the value's word and no more; else `self->n`. */
static size_t find_named(const struct ica_categories *self, const struct ica_parsed_query names[],
                         const struct ica_aspect_value *value)
{
    for (size_t c = 1; c < self->n; c++) {
        const struct ica_query_term *term = names[c].terms;
        if (names[c].n_terms == 1 && term->entry != ICA_NO_TERM && !term->is_corrected &&
            strcmp(self->tree->vocabulary->entries[term->entry].english,
                   value->names[ICA_LANGUAGE_EN]) == 0) {
            return c;
        }
    }
    return self->n;
}

bool ica_categories_adopt_colours(struct ica_categories *self,
                                  const struct ica_parsed_query names[])
{
    const struct ica_aspect_value *values = self->tree->values;
    size_t n_named = 0;
    for (size_t i = 0; i < self->tree->n_values; i++) {
        n_named +=
            values[i].aspect == ICA_ASPECT_COLOUR && find_named(self, names, &values[i]) < self->n;
    }
    if (n_named < self->n - 1) {
        return false;
    }
    size_t n = self->n;
    for (size_t i = 0; i < self->tree->n_values; i++) {
        if (values[i].aspect == ICA_ASPECT_COLOUR) {
            size_t index = find_named(self, names, &values[i]);
            set_value(self, index < self->n ? index : n++, &values[i]);
        }
    }
    self->n = n;
    self->aspect = ICA_ASPECT_COLOUR;
    return true;
}
