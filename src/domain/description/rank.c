/* SPDX-License-Identifier: Apache-2.0 */
/* Step 2 of describing: the one place that chooses among a group's candidates. It decides which are
 * true of the group, and says the best of those. The more trusted proposer wins, and of the same
 * proposer's candidates the worthier. A name of the vocabulary is worth more if it fits the other
 * groups less (true_names.c). */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "domain/description/naming.h"
#include "domain/description/phrase_fit.h"
#include "domain/description/thresholds.h"
#include "domain/stages.h"
#include "domain/themes/subjects.h"

#define MAX_SUBJECT_NAMES 200 /* narrower names: "dogs" are a subject, "people" are not */
#define MIN_NARROW_CHANCE 0.7 /* for one image; below it, a third of such names are wrong */
#define MAX_SUBJECTS      3

struct ranker {
    const struct ica_naming *naming;
    const struct ica_naming_input *input;
    const struct ica_name_tree *tree;
    struct ica_name_tester tester;
    struct ica_subjects subjects;
    struct ica_set_subject subject;
    struct ica_phrase_judge judge; /* of captions */
};

/* ---- The built-in name ---- */

static bool has_colour_word(const struct ica_name_tree *tree, const struct ica_name *name)
{
    bool found = false;
    for (size_t i = 0; i < ICA_COLOUR_COUNT && !found; i++) {
        found = strstr(name->nouns[ICA_LANGUAGE_EN].singular,
                       tree->wordings[ICA_LANGUAGE_EN].colours[i].masculine) != NULL;
    }
    return found;
}

/* Whether people would say its colour. That of a plant, animal or food is a detail like others. */
static bool takes_colour(const struct ica_name_tree *tree, const struct ica_named_group *group)
{
    if (group->shows_people || group->draft.name == ICA_NO_NAME) {
        return !group->shows_people && group->n_candidates == 0;
    }
    const struct ica_name *name = &tree->names[group->draft.name];
    uint16_t second = group->draft.second;
    /* Pixels alone tell only the colour of what fills the picture, as clothes and furniture do. */
    return name->has_colour && !name->is_natural && (!group->is_estimate || name->has_material) &&
           (second == ICA_NO_NAME || tree->names[second].has_material) &&
           !has_colour_word(tree, name);
}

static bool is_broad(const struct ica_name *name)
{
    return name->level > ICA_CONCEPT_BASIC || name->size > MAX_SUBJECT_NAMES;
}

/* Without a name, the group is called after its pictures: "red pictures". */
static void take_name(const struct ranker *self, size_t c, const struct ica_candidate *best)
{
    struct ica_named_group *group = &self->naming->groups[c];
    struct ica_description *out = &self->naming->out[c];
    const struct ica_name *name = best->name == ICA_NO_NAME ? NULL : &self->tree->names[best->name];
    bool is_pair = best->second != ICA_NO_NAME;
    group->draft.name = best->name;
    group->draft.second = best->second;
    group->draft.is_single =
        !group->draft.words && self->input->clustering->clusters[c].n_members == (is_pair ? 2 : 1);
    group->draft.colour = takes_colour(self->tree, group) ? group->colour : ICA_NO_COLOUR;
    out->score = best->support;
    out->has_noun = name && !is_pair;
    out->noun = best->name;
    out->is_broad = !name || is_broad(name);
    ica_draft_write(self->tree, self->input->language, group->draft, out->text, sizeof out->text);
}

/* The images were chosen for this name, so it is said as it is. */
static void take_assigned_name(const struct ranker *self, size_t c, double support)
{
    struct ica_named_group *group = &self->naming->groups[c];
    struct ica_description *out = &self->naming->out[c];
    const struct ica_theme_label label =
        self->input->scored.theme_labels[self->input->clustering->clusters[c].medoid];
    ica_theme_label_key(self->tree, label, out->label);
    ica_theme_label_write(self->tree, label, true, self->input->language, out->text);
    out->score = support;
    out->is_broad = label.name == ICA_NO_NAME;
    out->has_noun = !out->is_broad;
    out->noun = label.name;
    group->draft = (struct ica_draft){label.name, ICA_NO_NAME, .colour = ICA_NO_COLOUR};
    group->is_fixed = true;
    group->is_labelled = out->has_noun;
}

/* Among mixed photos, a few subjects say more than "outdoor places", or than the name of a coarse
 * group's largest part. Elsewhere, a group that no name fits may still have a theme. */
static bool needs_subjects(const struct ranker *self, size_t c)
{
    const struct ica_cluster *cluster = &self->input->clustering->clusters[c];
    const struct ica_named_group *group = &self->naming->groups[c];
    const size_t *sorted_sizes = self->input->scored.sorted_sizes;
    uint16_t name = group->draft.name;
    if (self->input->features->captures || cluster->unclustered || cluster->n_members == 1) {
        return false;
    }
    bool is_merged = sorted_sizes && cluster->n_members > sorted_sizes[cluster->medoid];
    if (name == ICA_NO_NAME) {
        return is_merged || !group->is_estimate;
    }
    bool is_vague =
        self->tree->names[name].size > MAX_SUBJECT_NAMES && self->subjects.breadths[name] == 0;
    return is_merged || (sorted_sizes && is_vague);
}

/* False if the subjects cover too little of the group. */
static bool take_subjects(struct ranker *self, size_t c)
{
    const struct ica_cluster *cluster = &self->input->clustering->clusters[c];
    struct ica_named_group *group = &self->naming->groups[c];
    bool is_mixed = self->input->scored.sorted_sizes != NULL;
    struct ica_description text = {.is_broad = true};
    text.score = ica_subjects_describe(
        &self->subjects, (struct ica_rows){cluster->members, cluster->n_members},
        is_mixed ? MAX_SUBJECTS : 1, self->input->language, text.text);
    group->is_fixed =
        text.score > (is_mixed && group->draft.name == ICA_NO_NAME ? 0 : ICA_NEARLY_ALL);
    if (group->is_fixed) {
        self->naming->out[c] = text;
    }
    return group->is_fixed;
}

/* The best true name from `first` on that is a kind of the set's subject, or else that subject. Of
 * icons and the like, that name says what they depict. */
static void take_fitting_name(const struct ranker *self, size_t c,
                              const struct ica_candidate *first)
{
    const struct ica_set_subject *subject = &self->subject;
    struct ica_named_group *group = &self->naming->groups[c];
    for (const struct ica_candidate *one = first;
         one < group->candidates + group->n_candidates && one->is_true && subject->has_kinds;
         one++) {
        if (one->name < self->tree->n_names && one->second == ICA_NO_NAME &&
            one->name != subject->name &&
            ica_name_implies(&self->tree->names[one->name], subject->name)) {
            take_name(self, c, one);
            return;
        }
    }
    const struct ica_detail *depiction = ica_depiction_of(self->tree, subject->name);
    if (depiction && first->is_true && first->name < self->tree->n_names &&
        first->second == ICA_NO_NAME && !is_broad(&self->tree->names[first->name]) &&
        !ica_depiction_of(self->tree, first->name)) {
        group->draft.details[group->draft.n_details++] = depiction;
        group->draft.depicted = first->name;
    }
    group->draft.words = subject->words;
    take_name(self, c,
              &(struct ica_candidate){.name = subject->name, .second = ICA_NO_NAME, .support = 1});
}

/* In a set of icons, "calendars" and "emails" are only what groups depict. But "emojis" is a
 * kind of picture too, and stays. */
static bool needs_subject(const struct ranker *self, size_t c, const struct ica_candidate *best)
{
    const struct ica_set_subject *subject = &self->subject;
    const struct ica_cluster *cluster = &self->input->clustering->clusters[c];
    if (!subject->is_found) {
        return subject->words != NULL;
    }
    bool names_a_picture =
        best->is_true && best->name < self->tree->n_names &&
        (ica_name_implies(&self->tree->names[best->name], subject->name) ||
         ica_depiction_of(self->tree, best->name) == ica_depiction_of(self->tree, subject->name));
    return !names_a_picture &&
           ica_cluster_looks_like(cluster, self->tree, self->input->scored.siglip, subject->name);
}

/* "Coat or jacket" names a group, but describes no image. */
static bool suits_an_image(const struct ica_name *name)
{
    return !strstr(name->nouns[ICA_LANGUAGE_EN].singular, " or ");
}

/* One image is weak evidence: a T-shirt's print makes it a "logo". So it gets its best name within
 * its group's theme, if it has one, and a narrow name only if that is likely. */
static struct ica_candidate choose_for_image(const struct ranker *self, size_t c,
                                             const struct ica_candidate *best,
                                             struct ica_candidate fallback)
{
    const struct ica_name *names = self->tree->names;
    const struct ica_named_group *group = &self->naming->groups[c];
    struct ica_candidate chosen = best->is_true ? *best : fallback;
    for (const struct ica_candidate *one = best; one < group->candidates + group->n_candidates;
         one++) {
        if (one->name != ICA_NO_NAME && (one->is_true || one->support >= ICA_SOME_SUPPORT) &&
            suits_an_image(&names[one->name]) &&
            ica_broadest_theme(self->tree, names[one->name].theme) ==
                self->naming->group_themes[c]) {
            chosen = *one;
            break;
        }
    }
    if (chosen.name != ICA_NO_NAME && names[chosen.name].subject == ICA_NO_NAME &&
        chosen.chance < MIN_NARROW_CHANCE) {
        uint16_t basic = ica_basic_name(self->tree, chosen.name);
        chosen.name = suits_an_image(&names[basic]) ? basic : chosen.name;
    }
    return chosen;
}

/* The basic name, unless other groups have it too, or the name is that of a place. */
static uint16_t lasting_name(const struct ranker *self, uint16_t name, bool *is_shared)
{
    if (name == ICA_NO_NAME || self->tree->names[name].condition.kind == ICA_CONDITION_PLACE) {
        return name;
    }
    uint16_t basic = ica_basic_name(self->tree, name);
    bool others_have_it =
        self->tester.totals[basic] - (double)self->tester.group.of[basic] >= ICA_MAIN_SUPPORT;
    *is_shared |= others_have_it;
    return others_have_it ? name : basic;
}

/* A folder "black sneakers" would later get white sandals. */
static void take_folder_name(const struct ranker *self, size_t c, struct ica_candidate best)
{
    struct ica_named_group *group = &self->naming->groups[c];
    bool is_shared = false;
    best.name = lasting_name(self, best.name, &is_shared);
    best.second = lasting_name(self, best.second, &is_shared);
    best.second = best.second == best.name ? ICA_NO_NAME : best.second;
    group->colour = is_shared ? group->colour : ICA_NO_COLOUR;
    take_name(self, c, &best);
}

static void take_built_in_name(struct ranker *self, size_t c)
{
    static const struct ica_candidate none = {.name = ICA_NO_NAME, .second = ICA_NO_NAME};
    struct ica_named_group *group = &self->naming->groups[c];
    const struct ica_candidate *best = group->candidates;
    while (best->phrase && best->is_true) {
        best++;
    }
    if (needs_subject(self, c, best)) {
        take_fitting_name(self, c, best);
        return;
    }
    if (best->is_true && best->proposer == ICA_PROPOSER_SORTING) {
        take_assigned_name(self, c, best->support);
        return;
    }
    if (self->naming->group_themes) {
        const struct ica_candidate chosen = choose_for_image(self, c, best, none);
        take_name(self, c, &chosen);
        return;
    }
    if (best->is_true && self->input->is_for_folders &&
        !self->input->clustering->clusters[c].unclustered) {
        take_folder_name(self, c, *best);
    } else {
        take_name(self, c, best->is_true ? best : &none);
    }
    if (needs_subjects(self, c) && take_subjects(self, c)) {
        return;
    }
    const struct ica_draft *draft = &group->draft;
    if (draft->name == ICA_NO_NAME && draft->colour == ICA_NO_COLOUR && !draft->is_blank &&
        !draft->is_single) {
        const struct ica_wording *wording = &self->tree->wordings[self->input->language];
        group->is_fixed = self->input->clustering->clusters[c].unclustered;
        (void)snprintf(self->naming->out[c].text, ICA_MAX_DESCRIPTION, "%s",
                       group->is_fixed ? wording->other : wording->unnamed);
    }
}

/* ---- Phrases ---- */

bool ica_group_is_delicate(const struct ica_name_tree *tree, const struct ica_named_group *group)
{
    return group->shows_people ||
           (tree->uncaptioned && ica_facet_suits(tree->uncaptioned, tree, group->draft.name));
}

/* Any word beats a vague name such as "food", so a small model's caption must fit better than all
 * of the group's names. */
static enum ica_status judge_caption(struct ranker *self, size_t c, struct ica_candidate *caption,
                                     struct ica_error *err)
{
    const struct ica_named_group *group = &self->naming->groups[c];
    struct ica_phrase_fit fit = {0};
    enum ica_status status = ICA_OK;
    if (!ica_group_is_delicate(self->tree, group) &&
        ica_phrase_judge_look_at(&self->judge, group)) {
        const char *const texts[] = {caption->phrase, self->naming->out[c].text};
        status = ica_phrase_judge_encode(&self->judge, &fit, texts, 1, err);
    }
    caption->is_true = fit.worth > 0 && ica_phrase_beats_names(&self->judge.view, fit.embedding);
    return status;
}

static void take_phrase(struct ica_named_group *group, struct ica_description *out)
{
    group->phrase = group->candidates[0].phrase;
    (void)snprintf(out->text, sizeof out->text, "%s", group->phrase);
    out->score = group->candidates[0].support;
    out->is_broad = out->has_noun = false;
}

/* ---- Ranking ---- */

/* The title of an event is built on its text, unless that is too long. */
static void note_subject(const struct ranker *self, struct ica_description *out)
{
    if (self->input->features->captures && strlen(out->text) < sizeof out->subject) {
        memcpy(out->subject, out->text, strlen(out->text) + 1);
    }
}

static void sort_candidates(struct ica_named_group *group)
{
    qsort(group->candidates, group->n_candidates, sizeof *group->candidates,
          ica_candidates_best_first);
}

static enum ica_status rank_group(struct ranker *self, size_t c, struct ica_error *err)
{
    struct ica_named_group *group = &self->naming->groups[c];
    struct ica_description *out = &self->naming->out[c];
    struct ica_candidate *best = group->candidates;
    size_t n_names = ica_names_rank(&self->tester, group->members, best + group->n_candidates);
    for (struct ica_candidate *other = best; other < best + group->n_candidates; other++) {
        /* The user's names need support only to beat the vocabulary's. */
        bool is_contested = other->proposer == ICA_PROPOSER_USER && n_names > 0;
        other->is_true = !is_contested || other->support >= ICA_LIKELY_SUPPORT;
    }
    group->n_candidates += n_names;
    sort_candidates(group);

    *out = (struct ica_description){0};
    take_built_in_name(self, c);
    if (!out->is_broad && group->draft.second == ICA_NO_NAME) {
        note_subject(self, out);
    }
    enum ica_status status = ICA_OK;
    if (best->proposer == ICA_PROPOSER_CAPTIONER && self->judge.vectors) {
        status = judge_caption(self, c, best, err);
        sort_candidates(group);
    }
    if (best->phrase && best->is_true) {
        take_phrase(group, out);
        note_subject(self, out);
    }
    return status;
}

enum ica_status ica_naming_rank(struct ica_naming *self, struct ica_error *err)
{
    const struct ica_naming_input *input = self->input;
    const struct ica_name_tree *tree = input->scored.tree;
    size_t n = input->clustering->n_clusters;
    /* Events are not told apart by their names, and their photos are too mixed to judge a caption.
     */
    bool are_events = input->features->captures != NULL;
    struct ranker ranker = {
        .naming = self,
        .input = input,
        .tree = tree,
        .tester = ica_name_tester_new(tree, &self->scratch),
        .subjects = ica_subjects_new(tree, self->scores, input->features->n, &self->scratch),
        .subject = input->subject,
    };
    if (!input->subject.words && ica_phrase_judge_has_embeddings(input)) {
        ranker.subject =
            ica_set_subject_find(tree, input->scored.siglip, input->features->n, &self->scratch);
    }
    if (input->captions && !are_events && ica_phrase_judge_can_encode(input)) {
        ranker.judge = ica_phrase_judge_new(self, 2 * n); /* a caption and a name per group */
    }
    if (self->scratch.failed) {
        return ica_error_nomem(err, "the descriptions");
    }
    for (size_t c = 0; c < n && !are_events; c++) {
        if (self->groups[c].members->n > 1) {
            ica_name_tester_add_sibling(&ranker.tester, self->groups[c].members);
        }
    }
    enum ica_status status = ICA_OK;
    for (size_t c = 0; c < n && !status; c++) {
        status = !ica_monitor_step(self->monitor, ICA_STAGE_DESCRIBING, 0, n)
                     ? ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.")
                     : rank_group(&ranker, c, err);
    }
    ica_phrase_judge_clear(&ranker.judge);
    return status;
}
