/* SPDX-License-Identifier: Apache-2.0 */
/* Names sibling groups together. Each ranks its names (true_names.h). Namesakes, which are groups
 * with the same best name, then take the details (details.h) or facts that tell them apart. */
#include "domain/description/concept_text.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "domain/clustering/index_sort.h"
#include "domain/description/details.h"
#include "domain/description/distinct_texts.h"
#include "domain/description/group_facts.h"
#include "domain/description/zero_shot/true_names.h"
#include "domain/events/occasions.h"
#include "domain/stages.h"
#include "domain/themes/subjects.h"

/* ---- Occasions ----
 * Recognises a group's occasion, such as a wedding, from zero-shot scores. An event's photos are
 * mixed (the couple, the cake, the guests), so unlike a name it need not fit most of them. */

/* A photo shows an occasion for sure if the occasion's signs (names that indicate it) have this
 * share of the evidence; with less it counts in proportion. The values are heuristics, which
 * bench/bench_titles.py checks. */
#define SURE          0.35
#define SURE_ESTIMATE 0.2 /* an estimate spreads its evidence over more names */
#define CEREMONY_GAIN 1.5 /* a wedding is a party too */

#define MAX_OCCASIONS 48

/* Per occasion, the tree's index of each sign (a name that is evidence for it), or ICA_NO_NAME. */
struct occasion_finder {
    const struct ica_name_tree *tree;
    uint16_t names[MAX_OCCASIONS][ICA_MAX_OCCASION_SIGNS];
};

static void occasion_finder_init(struct occasion_finder *finder, const struct ica_name_tree *tree)
{
    assert(ica_n_occasions <= MAX_OCCASIONS);
    finder->tree = tree;
    for (size_t o = 0; o < ica_n_occasions; o++) {
        for (size_t s = 0; s < ICA_MAX_OCCASION_SIGNS; s++) {
            const char *sign = ica_occasions[o].signs[s];
            finder->names[o][s] = sign ? ica_name_find(tree, sign, "") : ICA_NO_NAME;
        }
    }
}

/* A scene is a sign if it implies one: "people at a party". */
static bool is_sign(const struct occasion_finder *finder, size_t occasion, uint16_t index)
{
    const struct ica_name *name = &finder->tree->names[index];
    bool found = false;
    for (size_t s = 0; s < ICA_MAX_OCCASION_SIGNS && !found; s++) {
        uint16_t sign = finder->names[occasion][s];
        found = *name->phrases[0] ? ica_name_implies(name, sign) : index == sign;
    }
    return found;
}

static double occasion_score(const struct occasion_finder *finder, size_t occasion,
                             const struct ica_name_scores *photo)
{
    double share = 0;
    for (size_t i = 0; i < photo->n; i++) {
        share += is_sign(finder, occasion, photo->names[i]) ? (double)photo->shares[i] : 0;
    }
    return fmin(1, share / (photo->is_estimate ? SURE_ESTIMATE : SURE));
}

static struct ica_occasion_guess find_occasion(const struct occasion_finder *finder,
                                               const struct ica_tested_members *members)
{
    struct ica_occasion_guess best = {0};
    double most = 0;
    for (size_t o = 0; o < ica_n_occasions; o++) {
        double share = 0;
        for (size_t m = 0; m < members->n; m++) {
            share += occasion_score(finder, o, members->scores[m]) / (double)members->n;
        }
        bool is_activity = ica_occasions[o].kind == ICA_OCCASION_ACTIVITY;
        double rank = share * (is_activity ? 1 : CEREMONY_GAIN);
        if (rank > most) {
            best = (struct ica_occasion_guess){&ica_occasions[o], share};
            most = rank;
        }
    }
    return best;
}

/* ---- Names ---- */

#define MONITOR_STEP      64
#define MAX_SUBJECT_NAMES 200 /* narrower names: "dogs" are a subject, "people" are not */
#define MAX_SUBJECTS      3
#define MIN_COVERAGE      0.7 /* the share of a group that its subjects must cover */
#define NEARLY_ALL        0.8
#define RUNNER_UP         0.7 /* the share of the best name's worth that its stand-in needs */

struct namer {
    const struct ica_naming_input *input;
    const struct ica_name_tree *tree;
    const struct ica_name_scores *scores;
    struct ica_name_tester tester;
    struct ica_subjects subjects;
    struct occasion_finder occasions;
    bool *is_taken; /* per name */
    /* Per cluster: */
    const struct ica_tested_members *members;
    struct ica_named_group *groups;
    struct ica_description *out;
    size_t *order;
};

static bool is_nearly_all(size_t part, size_t n)
{
    return (double)part / (double)n >= NEARLY_ALL;
}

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
    if (group->shows_people || group->draft.name >= tree->n_names) {
        return !group->shows_people && group->n_candidates == 0;
    }
    const struct ica_name *name = &tree->names[group->draft.name];
    uint16_t second = group->draft.second;
    /* Pixels alone tell only the colour of what fills the picture, as clothes and furniture do. */
    return name->has_colour && !name->is_natural && (!group->is_estimate || name->has_material) &&
           (second == ICA_NO_NAME || tree->names[second].has_material) &&
           !has_colour_word(tree, name);
}

/* The colour of nearly all members, or ICA_NO_COLOUR. */
static size_t find_colour(const struct ica_tested_members *members)
{
    for (size_t i = 0; i < ICA_COLOUR_COUNT; i++) {
        size_t n_clear = 0;
        size_t n_plausible = 0;
        for (size_t m = 0; m < members->n; m++) {
            n_clear += members->scores[m]->colours.clear >> i & 1;
            n_plausible += members->scores[m]->colours.plausible >> i & 1;
        }
        if (2 * n_clear > members->n && is_nearly_all(n_plausible, members->n)) {
            return i;
        }
    }
    return ICA_NO_COLOUR;
}

static void take_name(const struct namer *self, size_t c, const struct ica_candidate *candidate)
{
    struct ica_named_group *group = &self->groups[c];
    struct ica_description *out = &self->out[c];
    assert(self->tree->names);
    const struct ica_name *name =
        candidate->name < self->tree->n_names ? &self->tree->names[candidate->name] : NULL;
    self->is_taken[candidate->name] = true;
    group->is_named_by_user = !name && candidate->name != ICA_NO_NAME;
    group->draft.name = candidate->name;
    group->draft.second = candidate->second;
    group->draft.is_single = self->input->clustering->clusters[c].n_members ==
                             (candidate->second == ICA_NO_NAME ? 1 : 2);
    group->draft.colour = takes_colour(self->tree, group) ? group->colour : ICA_NO_COLOUR;
    out->score = candidate->support;
    out->has_noun = name && candidate->second == ICA_NO_NAME;
    out->noun = candidate->name;
    out->is_broad = name ? name->level > ICA_CONCEPT_BASIC || name->size > MAX_SUBJECT_NAMES
                         : candidate->name == ICA_NO_NAME;
    ica_draft_write(&self->input->scored, self->input->language, group->draft, out->text,
                    sizeof out->text);
}

static void survey(const struct ica_tested_members *members, struct ica_named_group *group)
{
    size_t n_people = 0;
    group->members = members;
    group->colour = find_colour(members);
    for (size_t m = 0; m < members->n; m++) {
        n_people += members->scores[m]->shows_person;
        group->is_estimate |= members->scores[m]->is_estimate;
    }
    group->shows_people = !is_nearly_all(members->n - n_people, members->n);
}

/* The images of a group with a label were chosen for it, so its text is given. The score is the
 * fraction of members that fit it. */
static void take_label(struct namer *self, struct ica_theme_label label,
                       const struct ica_tested_members *members, struct ica_description *out)
{
    size_t n_fitting = 0;
    for (size_t m = 0; m < members->n; m++) {
        n_fitting += ica_theme_label_is_plausible(self->tree, label, members->scores[m],
                                                  &self->tester.image);
    }
    out->score = (double)n_fitting / (double)members->n;
    ica_theme_label_write(self->tree, label, true, self->input->language, out->text);
    out->is_broad = label.name == ICA_NO_NAME;
    out->has_noun = !out->is_broad;
    out->noun = label.name;
    self->is_taken[label.name] = true;
}

static bool take_own_concept(const struct ica_naming_input *input,
                             const struct ica_cluster *cluster, struct ica_description *out)
{
    double share = 0;
    size_t own = input->own ? ica_own_concepts_match(input->own, input->features, cluster, &share)
                            : ICA_NO_OWN_CONCEPT;
    if (own != ICA_NO_OWN_CONCEPT) {
        *out =
            (struct ica_description){.score = share, .evidence[0].weight = share, .n_evidence = 1};
        (void)snprintf(out->text, sizeof out->text, "%s", input->own->items[own].name);
        (void)snprintf(out->evidence[0].concept, sizeof out->evidence[0].concept, "%s",
                       input->own->items[own].name);
    }
    return own != ICA_NO_OWN_CONCEPT;
}

/* A group that no name fits may still have a theme. Among mixed photos it may consist of a few
 * subjects, which also say more than "outdoor places", or than the name of a coarse group's largest
 * part. */
static bool take_subjects(struct namer *self, size_t c)
{
    const struct ica_naming_input *input = self->input;
    const struct ica_cluster *cluster = &input->clustering->clusters[c];
    uint16_t name = self->groups[c].draft.name;
    bool is_mixed = input->scored.sorted_sizes != NULL;
    bool is_merged = is_mixed && cluster->n_members > input->scored.sorted_sizes[cluster->medoid];
    bool is_weak = name == ICA_NO_NAME
                       ? is_merged || !self->groups[c].is_estimate
                       : is_mixed && name < self->tree->n_names &&
                             (is_merged || (self->tree->names[name].size > MAX_SUBJECT_NAMES &&
                                            self->subjects.breadths[name] == 0));
    if (!is_weak || !input->scored.scores || input->features->captures || cluster->unclustered ||
        cluster->n_members == 1) {
        return false;
    }
    struct ica_description text = {.is_broad = true};
    text.score = ica_subjects_describe(&self->subjects,
                                       (struct ica_rows){cluster->members, cluster->n_members},
                                       is_mixed ? MAX_SUBJECTS : 1, input->language, text.text);
    bool fits = text.score > (is_mixed && name == ICA_NO_NAME ? 0 : MIN_COVERAGE);
    if (fits) {
        self->out[c] = text;
    }
    return fits;
}

static void name_group(struct namer *self, size_t c)
{
    static const struct ica_candidate none = {.name = ICA_NO_NAME, .second = ICA_NO_NAME};
    const struct ica_naming_input *input = self->input;
    const struct ica_cluster *cluster = &input->clustering->clusters[c];
    const struct ica_tested_members *members = &self->members[c];
    struct ica_named_group *group = &self->groups[c];
    struct ica_description *out = &self->out[c];
    *out = (struct ica_description){0};
    group->draft = (struct ica_draft){.is_blank = true};
    for (size_t m = 0; m < cluster->n_members && group->draft.is_blank; m++) {
        group->draft.is_blank = ica_features_is_blank(input->features, cluster->members[m]);
    }
    survey(members, group);
    group->n_candidates = ica_names_rank(&self->tester, members, group->candidates);
    take_name(self, c, group->candidates[0].is_true ? group->candidates : &none);
    const struct ica_theme_label *label =
        input->scored.theme_labels ? &input->scored.theme_labels[cluster->medoid] : NULL;
    if (label && !label->is_visual && !cluster->unclustered && cluster->n_members > 1) {
        ica_theme_label_key(self->tree, *label, out->label);
        group->is_fixed =
            group->draft.name < self->tree->n_names || group->draft.name == ICA_NO_NAME;
        if (group->is_fixed) {
            take_label(self, *label, members, out);
            group->draft = (struct ica_draft){label->name, ICA_NO_NAME, .colour = ICA_NO_COLOUR};
            group->is_labelled = out->has_noun;
        }
    } else if (take_own_concept(input, cluster, out)) {
        group->is_fixed = group->is_named_by_user = true;
    } else if (take_subjects(self, c)) {
        group->is_fixed = true;
    } else if (group->draft.name == ICA_NO_NAME && group->draft.colour == ICA_NO_COLOUR &&
               !group->draft.is_blank && !group->draft.is_single) {
        const struct ica_wording *wording = &self->tree->wordings[input->language];
        (void)snprintf(out->text, sizeof out->text, "%s",
                       cluster->unclustered ? wording->other : wording->unnamed);
        group->is_fixed = cluster->unclustered;
    }
    if (input->features->captures) {
        out->occasion = find_occasion(&self->occasions, members);
        if (!out->is_broad && group->draft.second == ICA_NO_NAME &&
            strlen(out->text) < sizeof out->subject) {
            memcpy(out->subject, out->text, strlen(out->text) + 1);
        }
    }
}

/* Fill the evidence with the true names, and the suggestions with the bare noun and the best names
 * that were not said. */
static void list_candidates(const struct namer *self, struct ica_named_group *group,
                            struct ica_description *out)
{
    size_t n = 0;
    for (size_t i = 0; i < group->n_candidates; i++) {
        const struct ica_candidate *candidate = &group->candidates[i];
        if (candidate->is_true && candidate->second == ICA_NO_NAME &&
            out->n_evidence < ICA_MAX_EVIDENCE) {
            struct ica_evidence *evidence = &out->evidence[out->n_evidence++];
            ica_draft_write(
                &self->input->scored, self->input->language,
                (struct ica_draft){candidate->name, ICA_NO_NAME, ICA_NO_COLOUR, .is_single = true},
                evidence->concept, sizeof evidence->concept);
            evidence->weight = candidate->support;
        }
    }
    if (group->draft.n_details > 0 && out->has_noun) {
        const struct ica_draft bare = {group->draft.name, ICA_NO_NAME, ICA_NO_COLOUR,
                                       .is_single = group->draft.is_single};
        ica_draft_write(&self->input->scored, self->input->language, bare, out->suggestions[n++],
                        ICA_MAX_SUGGESTION);
    }
    qsort(group->candidates, group->n_candidates, sizeof *group->candidates,
          ica_candidates_by_worth);
    for (size_t i = 0; i < group->n_candidates && n < ICA_MAX_SUGGESTIONS; i++) {
        char text[ICA_MAX_SUGGESTION] = "";
        ica_draft_write(&self->input->scored, self->input->language,
                        (struct ica_draft){group->candidates[i].name, group->candidates[i].second,
                                           ICA_NO_COLOUR,
                                           .is_single = group->draft.is_single &&
                                                        group->draft.second == ICA_NO_NAME},
                        text, sizeof text);
        bool is_new = strcmp(text, out->text) != 0;
        for (size_t k = 0; k < n; k++) {
            is_new &= strcmp(text, out->suggestions[k]) != 0;
        }
        if (is_new) {
            memcpy(out->suggestions[n++], text, sizeof text);
        }
    }
}

/* ---- Namesakes ---- */

/* What is tried in turn for the namesakes that no detail tells apart. */
enum { NEXT_NAME, FIRST_FACT, N_STEPS = FIRST_FACT + ICA_FACT_COUNT };

/* The user's name stays, and the best of the tree's follows it: "Shirts, polo shirts". Any other
 * gives way to a runner-up that is free and no broader, unless this group `has_best_claim` to it.
 */
static void take_next_name(const struct namer *self, size_t c, bool has_best_claim)
{
    struct ica_named_group *group = &self->groups[c];
    uint16_t name = group->draft.name;
    size_t n_names = self->tree->n_names;
    for (size_t i = 1; i < group->n_candidates && group->candidates[i].is_true &&
                       !group->is_fixed && group->draft.n_details == 0;
         i++) {
        const struct ica_candidate *next = &group->candidates[i];
        if (name >= n_names && next->name < n_names && next->second == ICA_NO_NAME) {
            group->draft.second = next->name;
            ica_draft_write(&self->input->scored, self->input->language, group->draft,
                            self->out[c].text, ICA_MAX_DESCRIPTION);
            return;
        }
        bool is_broader = name < n_names && ica_name_implies(&self->tree->names[name], next->name);
        if (!has_best_claim && next->worth >= RUNNER_UP * group->candidates[0].worth &&
            (next->second != ICA_NO_NAME || (!self->is_taken[next->name] && !is_broader))) {
            take_name(self, c, next);
            return;
        }
    }
}

/* A town or date that all namesakes share is dropped. */
static void add_facts(const struct namer *self, const size_t same[], size_t n, enum ica_fact fact)
{
    size_t length = strlen(self->out[same[0]].text);
    bool differ = false;
    for (size_t k = 0; k < n; k++) {
        self->out[same[k]].is_broad |= !self->groups[same[k]].is_fixed;
        ica_fact_append(self->input, same[k], fact, self->out[same[k]].text);
        differ |= strcmp(self->out[same[0]].text, self->out[same[k]].text) != 0;
    }
    for (size_t k = 0; k < n && !differ && fact != ICA_FACT_WORDS; k++) {
        self->out[same[k]].text[length] = '\0';
    }
}

/* `same` has `n` namesakes, the best supported first. */
static void take_step(const struct namer *self, const size_t same[], size_t n, int step)
{
    if (step >= FIRST_FACT) {
        add_facts(self, same, n, (enum ica_fact)(step - FIRST_FACT));
    }
    for (size_t k = 0; k < n && step == NEXT_NAME; k++) {
        take_next_name(self, same[k], k == 0);
    }
}

static int compare_texts(const void *context, size_t a, size_t b)
{
    const struct ica_description *out = context;
    int order = strcmp(out[a].text, out[b].text);
    return order != 0 ? order : (out[a].score < out[b].score) - (out[a].score > out[b].score);
}

static enum ica_status tell_apart(const struct namer *self, size_t n, struct ica_error *err)
{
    ica_index_fill(self->order, n);
    for (int step = 0; step < N_STEPS; step++) {
        if (!ica_index_sort(self->order, n, compare_texts, self->out)) {
            return ica_error_nomem(err, "the descriptions");
        }
        for (size_t start = 0, end = 0; start < n; start = end) {
            struct ica_description *first = &self->out[self->order[start]];
            while (end < n && strcmp(first->text, self->out[self->order[end]].text) == 0) {
                end++;
            }
            if (end - start > 1) {
                take_step(self, self->order + start, end - start, step);
            } else if (step == FIRST_FACT && first->is_broad && !*first->label &&
                       !self->groups[self->order[start]].draft.is_blank) { /* it has no subject */
                ica_fact_append(self->input, self->order[start], ICA_FACT_WORDS, first->text);
            }
        }
    }
    return ica_texts_number(self->out, n, err);
}

static enum ica_status name_all(struct namer *self, const struct ica_monitor *monitor,
                                struct ica_error *err)
{
    const struct ica_clustering *clustering = self->input->clustering;
    size_t n = clustering->n_clusters;
    bool are_events = self->input->features->captures != NULL; /* their titles tell them apart */
    if (are_events) {
        occasion_finder_init(&self->occasions, self->tree);
    }
    for (size_t c = 0; c < n && !are_events; c++) {
        if (self->members[c].n > 1) {
            ica_name_tester_add_sibling(&self->tester, &self->members[c]);
        }
    }
    for (size_t c = 0; c < n; c++) {
        name_group(self, c);
        if (c % MONITOR_STEP == 0 && !ica_monitor_step(monitor, ICA_STAGE_DESCRIBING, 0, n)) {
            return ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
        }
    }
    enum ica_status status =
        are_events ? ICA_OK : ica_details_add(self->input, self->groups, monitor, self->out, err);
    status = status || are_events ? status : tell_apart(self, n, err);
    for (size_t c = 0; c < n; c++) {
        list_candidates(self, &self->groups[c], &self->out[c]);
    }
    return status;
}

static const struct ica_name_scores *score_classes(const struct ica_naming_input *input,
                                                   struct ica_scratch *scratch)
{
    const struct ica_scoring scoring = {input->scored.tree, input->features,
                                        .colours = input->colours};
    struct ica_name_scores *scores = ica_scratch_array(scratch, input->features->n, sizeof *scores);
    for (size_t row = 0; row < input->features->n && scores; row++) {
        scores[row] = ica_name_scores_of_classes(&scoring, row);
    }
    return scores;
}

enum ica_status ica_concept_text_describe(const struct ica_naming_input *input,
                                          const struct ica_monitor *monitor,
                                          struct ica_description *out, struct ica_error *err)
{
    const struct ica_name_tree *tree = input->scored.tree;
    if (!input->scored.scores && input->features->n_classes > tree->n_classes) {
        return ica_error_set(err, ICA_EMODEL,
                             "The model has %zu classes, but the concept tree has %zu.",
                             input->features->n_classes, tree->n_classes);
    }
    size_t n = input->clustering->n_clusters;
    struct ica_scratch scratch = {0};
    struct namer self = {.input = input,
                         .tree = tree,
                         .scores = input->scored.scores ? input->scored.scores
                                                        : score_classes(input, &scratch),
                         .tester = ica_name_tester_new(tree, &scratch),
                         .is_taken = ica_scratch_array(&scratch, ICA_NO_NAME + 1, sizeof(bool)),
                         .groups = ica_scratch_array(&scratch, n, sizeof *self.groups),
                         .out = out,
                         .order = ica_scratch_array(&scratch, n, sizeof *self.order)};
    self.subjects = ica_subjects_new(tree, self.scores, input->features->n, &scratch);
    if (!scratch.failed) {
        const struct ica_scoring images = {
            tree, .siglip = input->scored.scores ? input->scored.siglip : NULL,
            .captures = input->scored.captures};
        self.members = ica_groups_score(&images, self.scores, input->clustering, &scratch);
    }
    enum ica_status status =
        scratch.failed ? ica_error_nomem(err, "the descriptions") : name_all(&self, monitor, err);
    ica_scratch_clear(&scratch);
    return status;
}
