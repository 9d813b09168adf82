/* SPDX-License-Identifier: Apache-2.0 */
/* Names clusters. Each gets a draft (the chosen nouns and adjectives), from the zero-shot scores of
 * its members or else from their classes. Then equal names (namesakes) are disambiguated. */
#include "domain/description/concept_text.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/description/concepts/cluster_concepts.h"
#include "domain/description/distinct_texts.h"
#include "domain/description/draft.h"
#include "domain/description/zero_shot/true_names.h"
#include "domain/events/occasions.h"
#include "domain/stages.h"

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

/* These thresholds are heuristics, not fitted to data. */
#define MONITOR_STEP        64
#define MIN_SUBJECT_SUPPORT 0.25
#define MAX_SUBJECT_NAMES   200 /* narrower names: "dogs" are a subject, "people" are not */
#define NARROWER_SHARE      0.6 /* share of a concept's support that a narrower alternative needs */

/* Working memory for one cluster after another. */
struct namer {
    const struct ica_naming_input *input;
    const struct ica_wording *wording;
    struct ica_scratch scratch;
    struct ica_draft *drafts;
    struct ica_name_tester tester;
    struct ica_concept_pool pool;
    struct occasion_finder occasions;
};

static void list_evidence(struct ica_description *out, const char *singular, const char *phrase,
                          double weight)
{
    if (out->n_evidence < ICA_MAX_EVIDENCE) {
        struct ica_evidence *evidence = &out->evidence[out->n_evidence++];
        (void)snprintf(evidence->concept, sizeof evidence->concept, "%s", singular);
        size_t used = strlen(evidence->concept);
        if (*phrase && used + 1 + strlen(phrase) < sizeof evidence->concept) {
            evidence->concept[used] = ' ';
            memcpy(evidence->concept + used + 1, phrase, strlen(phrase) + 1);
        }
        evidence->weight = weight;
    }
}

static struct ica_term term_from_name(const struct ica_naming_input *input,
                                      struct ica_true_name found)
{
    const struct ica_name *name = &input->scored.tree->names[found.name];
    return (struct ica_term){&name->nouns[input->language], name->phrases[input->language],
                             (double)found.support, name->has_colour};
}

/* A breed is named only to tell clusters apart. */
static void draft_one_name(const struct ica_naming_input *input, const struct ica_true_names *found,
                           struct ica_draft *draft)
{
    const struct ica_name_tree *tree = input->scored.tree;
    size_t best = 0;
    while (best + 1 < found->n && tree->names[found->items[best].name].level == ICA_CONCEPT_BREED) {
        best++;
    }
    const struct ica_name *name = &tree->names[found->items[best].name];
    draft->said[draft->n_said++] = term_from_name(input, found->items[best]);
    draft->is_subject = name->level <= ICA_CONCEPT_BASIC && name->size <= MAX_SUBJECT_NAMES &&
                        draft->said[0].support >= MIN_SUBJECT_SUPPORT;
    if (name->has_material && found->adjective != ICA_NO_ADJECTIVE) {
        const struct ica_forms *english = &tree->adjectives[ICA_LANGUAGE_EN][found->adjective];
        bool repeats = strstr(name->nouns[ICA_LANGUAGE_EN].singular, english->masculine) != NULL;
        draft->adjective = repeats ? NULL : &tree->adjectives[input->language][found->adjective];
    }
    for (size_t i = 0; i < found->n && draft->n_alternatives < ICA_MAX_ALTERNATIVES; i++) {
        if (!draft->adjective &&
            ica_name_implies(&tree->names[found->items[i].name], found->items[best].name) &&
            i != best) {
            draft->alternatives[draft->n_alternatives++] = term_from_name(input, found->items[i]);
        }
    }
}

/* Returns whether the description may mention a colour. */
static bool draft_from_scores(struct namer *namer, const struct ica_cluster *cluster,
                              struct ica_draft *draft, struct ica_description *out)
{
    const struct ica_naming_input *input = namer->input;
    const struct ica_tested_members members = ica_tested_members(input->scored.scores, cluster);
    struct ica_true_names found;
    ica_true_names_find(&namer->tester, &members, &found);
    if (found.halves[0].name != ICA_NO_NAME) {
        draft->said[draft->n_said++] = term_from_name(input, found.halves[0]);
        draft->said[draft->n_said++] = term_from_name(input, found.halves[1]);
    } else if (found.n > 0) {
        draft_one_name(input, &found, draft);
    }
    const struct ica_name *best =
        found.n > 0 ? &input->scored.tree->names[found.items[0].name] : NULL;
    out->is_broad = !draft->own && draft->n_said < 2 &&
                    (!best || best->level > ICA_CONCEPT_BASIC || best->size > MAX_SUBJECT_NAMES);
    for (size_t i = 0; i < found.n; i++) {
        const struct ica_term term = term_from_name(input, found.items[i]);
        list_evidence(out, term.noun->singular, term.phrase, term.support);
        if (i > 0 && i <= ICA_MAX_SUGGESTIONS) {
            (void)snprintf(out->suggestions[i - 1], ICA_MAX_SUGGESTION, "%s", term.noun->plural);
        }
    }
    if (input->features->captures) {
        out->occasion = find_occasion(&namer->occasions, &members);
    }
    uint16_t depicted = best && best->is_artwork && !out->is_broad
                            ? ica_depicted_name(&namer->tester, &members)
                            : ICA_NO_NAME;
    if (depicted != ICA_NO_NAME) {
        draft->depicted = input->scored.tree->names[depicted].nouns[input->language].plural;
    }
    return !found.shows_people && !(best && best->is_slender);
}

static struct ica_term term_from_concept(const struct ica_concept *concept, double support)
{
    return (struct ica_term){&concept->name, "", support, concept->colour};
}

/* Returns whether the description may mention a colour. Classes do not detect people reliably, so
 * every chosen concept must allow it. */
static bool draft_from_classes(struct namer *namer, const struct ica_cluster *cluster,
                               struct ica_draft *draft, struct ica_description *out)
{
    const struct ica_concept *concepts = namer->pool.taxonomy->concepts;
    struct ica_cluster_concepts found;
    ica_concept_pool_weigh(&namer->pool, namer->input->features, cluster, &found);
    bool has_colour = true;
    for (; draft->n_said < found.n_chosen; draft->n_said++) {
        const struct ica_concept *concept = &concepts[found.chosen[draft->n_said]];
        draft->said[draft->n_said] =
            term_from_concept(concept, found.support / (double)found.n_chosen);
        has_colour &= concept->colour;
    }
    const struct ica_concept *said = found.n_chosen == 1 ? &concepts[found.chosen[0]] : NULL;
    draft->is_subject =
        said && said->level <= ICA_CONCEPT_BASIC && found.support >= MIN_SUBJECT_SUPPORT;
    for (size_t i = 0; i < found.n_candidates; i++) {
        const struct ica_concept *concept = &concepts[found.candidates[i].concept];
        double support = (double)found.candidates[i].support;
        list_evidence(out, concept->name.singular, "", support);
        if (said && concept != said && draft->n_alternatives < ICA_MAX_ALTERNATIVES &&
            support >= NARROWER_SHARE * found.support && ica_concept_covers(said, concept)) {
            draft->alternatives[draft->n_alternatives++] = term_from_concept(concept, support);
        }
    }
    return has_colour;
}

static void make_draft(struct namer *namer, const struct ica_cluster *cluster,
                       struct ica_draft *draft, struct ica_description *out)
{
    const struct ica_naming_input *input = namer->input;
    *out = (struct ica_description){0};
    draft->is_single = cluster->n_members == 1;
    draft->is_blank = true;
    for (size_t m = 0; m < cluster->n_members && draft->is_blank; m++) {
        draft->is_blank = ica_features_is_blank(input->features, cluster->members[m]);
    }
    size_t own = input->own
                     ? ica_own_concepts_match(input->own, input->features, cluster, &out->score)
                     : ICA_NO_OWN_CONCEPT;
    draft->own = own == ICA_NO_OWN_CONCEPT ? NULL : input->own->items[own].name;
    if (draft->own) {
        list_evidence(out, draft->own, "", out->score);
    }
    bool may_have_colour = true;
    if (!draft->is_blank && input->scored.scores) {
        may_have_colour = draft_from_scores(namer, cluster, draft, out);
    } else if (!draft->is_blank && input->features->n_classes > 0) {
        may_have_colour = draft_from_classes(namer, cluster, draft, out);
    }
    bool has_colour = may_have_colour;
    double support = 0;
    for (size_t i = 0; i < draft->n_said; i++) {
        has_colour &= draft->said[i].has_colour;
        support += draft->said[i].support;
    }
    out->score = draft->own ? out->score : support < 1 ? support : 1;
    if (has_colour) {
        ica_colour_words_choose(input->colours, cluster, &draft->colours);
    }
    if (may_have_colour) {
        ica_colour_words_choose_weakly(input->colours, cluster, &draft->weak_colours);
    }
}

/* Clear `*namer` even after a failure. */
static enum ica_status make_drafts(struct namer *namer, const struct ica_monitor *monitor,
                                   struct ica_description *out, struct ica_error *err)
{
    const struct ica_naming_input *input = namer->input;
    const struct ica_name_tree *tree = input->scored.tree;
    size_t n = input->clustering->n_clusters;
    enum ica_status status = ICA_OK;
    namer->drafts = ica_scratch_array(&namer->scratch, n, sizeof *namer->drafts);
    if (input->scored.scores) {
        namer->wording = &tree->wordings[input->language];
        namer->tester = ica_name_tester_new(tree, &namer->scratch);
        if (input->features->captures) {
            occasion_finder_init(&namer->occasions, tree);
        }
    } else if (input->features->n_classes > input->lexicon->taxonomy.n_classes) {
        return ica_error_set(err, ICA_EMODEL,
                             "The model has %zu classes, but the concept tree has %zu.",
                             input->features->n_classes, input->lexicon->taxonomy.n_classes);
    } else {
        namer->wording = &input->lexicon->wording;
        status = ica_concept_pool_init(&namer->pool, &input->lexicon->taxonomy, err);
    }
    if (namer->scratch.failed) {
        return ica_error_nomem(err, "the descriptions");
    }
    for (size_t c = 0; c < n && !status; c++) {
        make_draft(namer, &input->clustering->clusters[c], &namer->drafts[c], &out[c]);
        if (c % MONITOR_STEP == 0 && !ica_monitor_step(monitor, ICA_STAGE_DESCRIBING, c, n)) {
            status = ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
        }
    }
    return status;
}

static void namer_clear(struct namer *namer)
{
    ica_scratch_clear(&namer->scratch);
    ica_concept_pool_clear(&namer->pool);
}

/* Titles make events distinct, so their descriptions need not be unique. */
static void describe_events(const struct namer *namer, struct ica_description *out)
{
    for (size_t c = 0; c < namer->input->clustering->n_clusters; c++) {
        const struct ica_draft *draft = &namer->drafts[c];
        ica_draft_write(draft, namer->wording, out[c].text);
        if ((draft->own || draft->is_subject) && strlen(out[c].text) < sizeof out[c].subject) {
            memcpy(out[c].subject, out[c].text, strlen(out[c].text) + 1);
        }
    }
}

static bool is_alone_in_theme(const struct ica_naming_input *input, uint16_t theme)
{
    size_t n = 0;
    for (size_t c = 0; c < input->clustering->n_clusters; c++) {
        n += input->scored.theme_labels[input->clustering->clusters[c].medoid].theme == theme;
    }
    return n == 1;
}

/* The images of a group with a label were chosen for it, so its text is given. The score is the
 * fraction of members that fit it. */
static void describe_label(struct namer *namer, size_t c, struct ica_description *out)
{
    const struct ica_naming_input *input = namer->input;
    const struct ica_name_tree *tree = input->scored.tree;
    const struct ica_cluster *cluster = &input->clustering->clusters[c];
    const struct ica_theme_label label = input->scored.theme_labels[cluster->medoid];
    if (label.is_visual || cluster->unclustered) {
        return;
    }
    const struct ica_tested_members members = ica_tested_members(input->scored.scores, cluster);
    size_t n_fitting = 0;
    for (size_t m = 0; m < members.n; m++) {
        n_fitting +=
            ica_theme_label_is_plausible(tree, label, members.scores[m], &namer->tester.image);
    }
    out->score = (double)n_fitting / (double)members.n;
    ica_theme_label_write(tree, label, is_alone_in_theme(input, label.theme), input->language,
                          out->text);
    ica_theme_label_key(tree, label, out->label);
    out->is_broad = label.name == ICA_NO_NAME;
    namer->drafts[c] = (struct ica_draft){.is_written = true};
}

static enum ica_status disambiguate(struct namer *namer, struct ica_description *out,
                                    struct ica_error *err)
{
    const struct ica_naming_input *input = namer->input;
    size_t n = input->clustering->n_clusters;
    for (size_t c = 0; c < n && input->scored.theme_labels; c++) {
        describe_label(namer, c, &out[c]);
    }
    enum ica_status status = ica_drafts_contrast(namer->drafts, n, namer->wording, out, err);
    if (!status && input->scored.images) {
        ica_texts_add_shared_words(out, namer->drafts, input->clustering, input->scored.images);
    }
    if (!status && input->scored.captures) {
        status = ica_texts_add_captures(out, input->clustering, input->scored.captures,
                                        input->language, err);
    }
    return status ? status : ica_texts_number(out, n, err);
}

enum ica_status ica_concept_text_describe(const struct ica_naming_input *input,
                                          const struct ica_monitor *monitor,
                                          struct ica_description *out, struct ica_error *err)
{
    struct namer namer = {.input = input};
    enum ica_status status = make_drafts(&namer, monitor, out, err);
    if (!status && input->features->captures) {
        describe_events(&namer, out);
    } else if (!status) {
        status = disambiguate(&namer, out, err);
    }
    namer_clear(&namer);
    return status;
}
