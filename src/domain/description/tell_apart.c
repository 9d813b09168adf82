/* SPDX-License-Identifier: Apache-2.0 */
/* Step 3 of describing. Namesakes, which are groups with the same text, are told apart together: by
 * details, by their built-in names if the text is a phrase, by facts from their files, and last by
 * a number. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "domain/clustering/index_sort.h"
#include "domain/description/details.h"
#include "domain/description/distinct_texts.h"
#include "domain/description/group_facts.h"

static int by_text(const void *context, size_t a, size_t b)
{
    const struct ica_description *out = context;
    return strcmp(out[a].text, out[b].text);
}

/* The largest namesakes get the budget of details first, and lone groups last. */
static int by_need(const void *left, const void *right)
{
    const struct ica_namesakes *a = left;
    const struct ica_namesakes *b = right;
    return (a->n > 1) != (b->n > 1)     ? (b->n > 1) - (a->n > 1)
           : a->n_images != b->n_images ? (a->n_images < b->n_images) - (a->n_images > b->n_images)
                                        : (*a->groups > *b->groups) - (*a->groups < *b->groups);
}

/* Divide the groups by their texts. Returns how many sets there are; 0 if the scratch fails. */
static size_t find_namesakes(struct ica_naming *self, struct ica_namesakes **out)
{
    const struct ica_clustering *clustering = self->input->clustering;
    const size_t *order =
        ica_index_order(clustering->n_clusters, by_text, self->out, &self->scratch);
    struct ica_namesakes *sets =
        ica_scratch_array(&self->scratch, clustering->n_clusters, sizeof *sets);
    if (self->scratch.failed) {
        return 0;
    }
    size_t n = 0;
    for (size_t i = 0; i < clustering->n_clusters; i++) {
        if (i == 0 || by_text(self->out, order[i - 1], order[i]) != 0) {
            sets[n++].groups = order + i;
        }
        sets[n - 1].n++;
        sets[n - 1].n_images += clustering->clusters[order[i]].n_members;
    }
    qsort(sets, n, sizeof *sets, by_need);
    *out = sets;
    return n;
}

/* Each group may get one detail, and those that are still namesakes a second. A folder gets only
 * those that it needs. */
static enum ica_status add_details(struct ica_naming *self, struct ica_error *err)
{
    if (!ica_phrase_judge_has_embeddings(self->input)) {
        return ICA_OK;
    }
    struct ica_detailer detailer = ica_detailer_new(self);
    enum ica_status status = ICA_OK;
    for (size_t round = 1; round <= ICA_MAX_DETAILS; round++) {
        size_t least = self->input->is_for_folders ? 2 : round;
        struct ica_namesakes *sets = NULL;
        size_t n = find_namesakes(self, &sets);
        for (size_t i = 0; i < n && sets[i].n >= least && !status; i++) {
            status = ica_details_add(&detailer, sets[i], err);
        }
    }
    ica_phrase_judge_clear(&detailer.judge);
    return status;
}

/* "Shirts" becomes "Shirts, polo shirts". */
static void append_built_in_name(const struct ica_naming *self, size_t c)
{
    const struct ica_named_group *group = &self->groups[c];
    if (!group->phrase || group->draft.name == ICA_NO_NAME) {
        return;
    }
    char name[ICA_MAX_DESCRIPTION / 2];
    ica_draft_write(self->input->scored.tree, self->input->language, group->draft, name,
                    sizeof name);
    if (strcmp(name, group->phrase) != 0) {
        size_t room = ICA_MAX_DESCRIPTION - strlen(name) - sizeof ", ";
        (void)snprintf(self->out[c].text, ICA_MAX_DESCRIPTION, "%.*s, %s",
                       (int)ica_text_cut(group->phrase, room), group->phrase, name);
    }
}

/* Cut the texts back to `length` if what was appended to them is the same. */
static void keep_if_telling(const struct ica_naming *self, struct ica_namesakes same, size_t length)
{
    bool differ = false;
    for (size_t k = 1; k < same.n; k++) {
        differ |= by_text(self->out, same.groups[0], same.groups[k]) != 0;
    }
    for (size_t k = 0; k < same.n && !differ; k++) {
        self->out[same.groups[k]].text[length] = '\0';
    }
}

static void add_built_in_names(struct ica_naming *self)
{
    struct ica_namesakes *sets = NULL;
    size_t n = find_namesakes(self, &sets);
    for (size_t i = 0; i < n && sets[i].n > 1; i++) {
        size_t length = strlen(self->out[sets[i].groups[0]].text);
        for (size_t k = 0; k < sets[i].n; k++) {
            append_built_in_name(self, sets[i].groups[k]);
        }
        keep_if_telling(self, sets[i], length);
    }
}

/* A folder's name says something even if all namesakes share it, and even of a lone group that has
 * only a broad name. */
static void add_fact(const struct ica_naming *self, struct ica_namesakes same, enum ica_fact fact)
{
    struct ica_description *first = &self->out[same.groups[0]];
    bool lacks_subject =
        first->is_broad && !*first->label && !self->groups[same.groups[0]].draft.is_blank;
    if (same.n == 1 && !(fact == ICA_FACT_WORDS && lacks_subject)) {
        return;
    }
    size_t length = strlen(first->text);
    for (size_t k = 0; k < same.n; k++) {
        size_t c = same.groups[k];
        self->out[c].is_broad |= !self->groups[c].is_fixed && !self->groups[c].phrase;
        ica_fact_append(self->input, c, fact, self->out[c].text);
    }
    if (fact != ICA_FACT_WORDS) {
        keep_if_telling(self, same, length);
    }
}

static void add_facts(struct ica_naming *self)
{
    for (int fact = 0; fact < ICA_FACT_COUNT; fact++) {
        struct ica_namesakes *sets = NULL;
        size_t n = find_namesakes(self, &sets);
        for (size_t i = 0; i < n; i++) {
            add_fact(self, sets[i], (enum ica_fact)fact);
        }
    }
}

enum ica_status ica_naming_tell_apart(struct ica_naming *self, struct ica_error *err)
{
    enum ica_status status = add_details(self, err);
    if (status) {
        return status;
    }
    add_built_in_names(self);
    add_facts(self);
    return self->scratch.failed
               ? ica_error_nomem(err, "the descriptions")
               : ica_texts_number(self->out, self->input->clustering->n_clusters, err);
}
