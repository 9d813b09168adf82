/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the facets of attributes.tsv, which documents its rows. */
#include "adapters/describers/concepts/vocabulary_parts.h"

#include <stdio.h>
#include <string.h>

#include "adapters/describers/concepts/table.h"
#include "adapters/describers/concepts/weight_table.h"
#include "domain/description/words/facets.h"

#define TYPICAL_PHOTO "typical-photo.weights.tsv"
#define MAX_FACETS    256
#define MAX_ROWS      4096

enum { FACET_BRANCHES = 2, FACET_USE, FACET_NOUN };

/* Each facet and each detail has a row of `prompts` and of `vectors`. */
struct reader {
    struct ica_name_tree *tree;
    struct ica_table table;
    struct ica_facet *facets;
    struct ica_detail *details; /* per row */
    char (*prompts)[ICA_MAX_NAME_PROMPT];
    size_t n_rows;
    const char *noun; /* the word in the current facet's prompts; borrowed from the table */
};

static bool parse_branch(const struct ica_name_tree *tree, const char *item, struct ica_branch *out)
{
    out->is_excluded = *item == '-';
    item += out->is_excluded;
    out->kind = ICA_BRANCH_THEME;
    out->index = ica_theme_find(tree, item);
    if (*item == '*') {
        out->kind = ICA_BRANCH_ALL;
    } else if (out->index == ICA_NO_THEME) {
        out->kind = *item == '=' ? ICA_BRANCH_EXACT : ICA_BRANCH_BELOW;
        out->index = ica_name_find(tree, item + (*item == '='), "");
    }
    return out->kind == ICA_BRANCH_ALL || out->index != ICA_NO_NAME;
}

/* tools/training/vocabulary.py builds the same prompts. */
static void write_prompt(const struct reader *self, const char *pattern)
{
    int before = (int)strcspn(pattern, "_");
    bool has_noun = pattern[before] != '\0';
    (void)snprintf(self->prompts[self->n_rows], ICA_MAX_NAME_PROMPT, "a photo of a %.*s%s%s",
                   before, pattern, has_noun ? self->noun : "", pattern + before + has_noun);
}

static enum ica_status read_facet(struct reader *self, struct ica_error *err)
{
    char *const *fields = self->table.fields;
    struct ica_facet *facet = &self->facets[self->tree->n_facets++];
    char item[ICA_MAX_PHRASE];
    for (const char *list = fields[FACET_BRANCHES];
         ica_table_next_item(&list, item, sizeof item);) {
        if (facet->n_branches == ICA_MAX_FACET_BRANCHES ||
            !parse_branch(self->tree, item, &facet->branches[facet->n_branches++])) {
            return ica_table_wrong(&self->table, "unknown branch, or too many", err);
        }
    }
    facet->details = &self->details[self->n_rows + 1];
    facet->is_always_said = strstr(fields[FACET_USE], "always") != NULL;
    facet->is_state = strstr(fields[FACET_USE], "state") != NULL;
    while (facet->attribute < ICA_N_ATTRIBUTES &&
           !strstr(fields[FACET_USE], ica_attribute_name(facet->attribute))) {
        facet->attribute++;
    }
    if (strcmp(fields[FACET_USE], "depictable") == 0) {
        self->tree->depictable = facet;
    } else if (strcmp(fields[FACET_USE], "uncaptioned") == 0) {
        self->tree->uncaptioned = facet;
    }
    self->noun = fields[FACET_NOUN];
    write_prompt(self, "_");
    return ICA_OK;
}

static enum ica_status read_detail(struct reader *self, struct ica_error *err)
{
    char *const *fields = self->table.fields;
    struct ica_facet *facet = &self->facets[self->tree->n_facets - 1];
    struct ica_detail *detail = &self->details[self->n_rows];
    const char *english = fields[ICA_LANGUAGE_EN];
    detail->facet = facet;
    facet->n_details++;
    for (size_t language = 0; language < ICA_LANGUAGE_COUNT; language++) {
        if (strlen(fields[language]) >= ICA_MAX_NAME) {
            return ica_table_wrong(&self->table, "the words are too long", err);
        }
        if (*fields[language] != '-') {
            memcpy(detail->patterns[language], fields[language], strlen(fields[language]));
        }
    }
    if (!strchr(english, '{')) {
        write_prompt(self, english + (*english == '-'));
    }
    return ICA_OK;
}

static enum ica_status embed_rows(const struct reader *self, struct ica_vector_cache *embeddings,
                                  struct ica_scratch *memory, struct ica_error *err)
{
    const struct ica_vocabulary *vocabulary = self->tree->vocabulary;
    float *vectors = ica_scratch_array(memory, self->n_rows, vocabulary->dim * sizeof *vectors);
    const char **prompts = ica_scratch_array(memory, self->n_rows, sizeof *prompts);
    if (memory->failed) {
        return ica_error_nomem(err, "the facets");
    }
    struct ica_facet *facet = self->facets;
    for (size_t row = 0; row < self->n_rows; row++) {
        const float **embedding =
            self->details[row].facet ? &self->details[row].embedding : &facet++->embedding;
        prompts[row] = self->prompts[row];
        *embedding = *prompts[row] ? vectors + row * vocabulary->dim : NULL;
    }
    return ica_prompts_look_up(vocabulary, embeddings, prompts, self->n_rows, vectors, err);
}

static enum ica_status read_typical_photo(struct ica_name_tree *tree, const char *data_dir,
                                          struct ica_scratch *memory, struct ica_error *err)
{
    struct ica_weight_rows table = {0};
    size_t dim = tree->vocabulary->dim;
    float *mean = ica_scratch_array(memory, dim, sizeof *mean);
    enum ica_status status = mean ? ica_weight_table_read(&table, data_dir, TYPICAL_PHOTO, err)
                                  : ica_error_nomem(err, "the facets");
    if (mean && table.n == 1 && table.dim == dim) {
        tree->typical_photo = memcpy(mean, table.weights, dim * sizeof *mean);
    } else if (!status) {
        status =
            ica_error_set(err, ICA_EMODEL, TYPICAL_PHOTO " in %s has the wrong size.", data_dir);
    }
    ica_weight_rows_clear(&table);
    return status;
}

enum ica_status ica_facets_read(struct ica_name_tree *tree, const char *data_dir,
                                struct ica_vector_cache *embeddings, struct ica_scratch *memory,
                                struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct reader self = {tree,
                          .facets = ica_scratch_array(memory, MAX_FACETS, sizeof *self.facets),
                          .details = ica_scratch_array(memory, MAX_ROWS + 1, sizeof *self.details),
                          .prompts = ica_scratch_array(&scratch, MAX_ROWS, sizeof *self.prompts)};
    tree->facets = self.facets;
    enum ica_status status = self.facets && self.details && self.prompts
                                 ? ica_table_open(&self.table, data_dir, "attributes.tsv", err)
                                 : ica_error_nomem(err, "the facets");
    while (ica_table_next(&self.table, &status, err)) {
        bool is_facet = strcmp(self.table.fields[0], "facet") == 0;
        if (self.n_rows == MAX_ROWS || tree->n_facets == MAX_FACETS) {
            status = ica_table_wrong(&self.table, "too many rows", err);
        } else if (is_facet || tree->n_facets > 0) {
            status = is_facet ? read_facet(&self, err) : read_detail(&self, err);
            self.n_rows++;
        }
    }
    status = status ? status : embed_rows(&self, embeddings, memory, err);
    status = status ? status : read_typical_photo(tree, data_dir, memory, err);
    ica_table_clear(&self.table);
    ica_scratch_clear(&scratch);
    return status;
}
