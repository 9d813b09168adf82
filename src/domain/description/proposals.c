/* SPDX-License-Identifier: Apache-2.0 */
/* A proposal's gain is how much better a group fits its phrase than the words so far, and its
 * contrast is how much less the namesakes gain. It may be said if most members gain, if it is
 * likely true, and if it has contrast or is always worth saying. */
#include "domain/description/proposals.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/top_k.h"
#include "base/word_list.h"
#include "domain/vectors/dot.h"

#define N_DETAILS  5
#define PER_FACET  2
#define N_DEPICTED (ICA_MAX_PROPOSALS - N_DETAILS)
/* A group that has a name of its own loses less by silence than a namesake does. */
#define MIN_CHANCE      0.7
#define MIN_LONE_CHANCE 0.85
#define MIN_PROMISE     0.25 /* the share of that chance that is needed for being encoded */
#define MIN_CONTRAST    1.0  /* in logits */
#define CHANCE_CONTRAST 2.0
/* How much of the neighbours is subtracted from a group, to find what its pictures are of. */
#define NEIGHBOUR_WEIGHT 0.7

enum {
    SURPLUS,  /* its gain, less that of a typical photo: some words suit any image */
    DISTANCE, /* between the two phrases: an odd word moves a phrase far, and gains by chance */
    LEAD,     /* over the other details of its facet; without any, over the words so far */
    EXCESS,   /* of its contrast over that which namesakes have by chance */
    COLOUR,   /* 1 if it is the colour that the members have, by their pixels too */
};

/* A logistic regression from tools/training/fit_details.py, with the intercept last: for shipped
 * embeddings, and for encoded phrases. */
static const double weights[2][ICA_DETAIL_FEATURES + 1] = {
    {0.81, -0.99, -0.05, 0.29, 2.57, 2.14},
    {1.04, -1.04, 0.20, 0.27, 3.06, 1.53},
};

static double logit(const struct ica_group_view *view, const float *images, const float *text)
{
    return ICA_LOGIT_PER_COSINE * ica_dot(images, text, view->tree->vocabulary->dim);
}

static double gain_of(const struct ica_group_view *view, const float *images,
                      const struct ica_proposal *one)
{
    return logit(view, images, one->embedding) - logit(view, images, one->bare);
}

static double min_chance(const struct ica_group_view *view)
{
    return view->has_namesakes ? MIN_CHANCE : MIN_LONE_CHANCE;
}

/* ---- Weigh ---- */

/* What follows the colour that an English pattern begins with, or NULL. */
static const char *after_colour(const struct ica_group_view *view, const struct ica_detail *detail,
                                size_t colour)
{
    const char *word = view->tree->wordings[ICA_LANGUAGE_EN].colours[colour].masculine;
    const char *english = detail->patterns[ICA_LANGUAGE_EN];
    return strncmp(english, word, strlen(word)) == 0 ? english + strlen(word) : NULL;
}

static bool is_their_colour(const struct ica_group_view *view, const struct ica_detail *detail)
{
    size_t colour = view->group->colour;
    const char *rest =
        detail && colour != ICA_NO_COLOUR ? after_colour(view, detail, colour) : NULL;
    return rest && strcmp(rest, " _") == 0;
}

static void measure(const struct ica_group_view *view, struct ica_proposal *one)
{
    double gain = gain_of(view, view->mean, one);
    double cosine = ica_dot(one->embedding, one->bare, view->tree->vocabulary->dim);
    one->features[SURPLUS] = gain - gain_of(view, view->tree->typical_photo, one);
    one->features[DISTANCE] = 10 * sqrt(fmax(0, 2 - 2 * cosine));
    one->features[LEAD] = one->detail && one->detail->embedding ? one->lead : gain;
    one->contrast = gain - gain_of(view, view->others, one);
    one->features[EXCESS] = fmax(0, one->contrast - CHANCE_CONTRAST);
    one->features[COLOUR] = is_their_colour(view, one->detail);
}

static double chance_of(const struct ica_proposal *one, bool is_encoded)
{
    double odds = weights[is_encoded][ICA_DETAIL_FEATURES];
    for (size_t i = 0; i < ICA_DETAIL_FEATURES; i++) {
        odds += weights[is_encoded][i] * one->features[i];
    }
    return 1 / (1 + exp(-odds));
}

/* Damage or decay is not claimed on shipped embeddings alone, which confuse them with looks. */
static void decide(const struct ica_group_view *view, struct ica_proposal *one)
{
    const struct ica_facet *facet = one->detail ? one->detail->facet : NULL;
    size_t n_better = 0;
    for (size_t m = 0; m < view->n_members; m++) {
        n_better += gain_of(view, view->members[m], one) > 0 || one->features[COLOUR] > 0;
    }
    one->share = (double)n_better / (double)view->n_members;
    bool is_telling =
        !view->has_namesakes || one->contrast >= MIN_CONTRAST || (facet && facet->is_always_said);
    bool is_true = 2 * one->share > 1 && one->chance >= min_chance(view) &&
                   (one->is_encoded || !facet || !facet->is_state);
    double log_odds = log(one->chance) - log1p(-one->chance);
    one->worth = is_telling && is_true ? log_odds + fmax(0, one->contrast) : 0;
}

/* Any word beats a vague name such as "food", so a caption must beat the group's other names too.
 */
static bool beats_names(const struct ica_group_view *view, const float *caption)
{
    bool beats = true;
    for (size_t i = 0; i < view->group->n_candidates; i++) {
        uint16_t name = view->group->candidates[i].name;
        const float *other = name < view->tree->n_names ? view->tree->names[name].embedding : NULL;
        beats &= !other || logit(view, view->mean, caption) > logit(view, view->mean, other);
    }
    return beats;
}

void ica_proposal_weigh(const struct ica_group_view *view, struct ica_proposal *proposal)
{
    measure(view, proposal);
    proposal->chance = chance_of(proposal, proposal->is_encoded);
    decide(view, proposal);
    if (!proposal->detail && !beats_names(view, proposal->embedding)) {
        proposal->worth = 0;
    }
}

/* ---- Propose ---- */

/* Until a proposal is weighed, its worth is its promise. */
static int worthiest_first(const void *left, const void *right)
{
    const struct ica_proposal *a = left;
    const struct ica_proposal *b = right;
    return (a->worth < b->worth) - (a->worth > b->worth);
}

/* No "red red wine", "snowy streets in the snow" or "rooms with plants with a sofa". */
static bool repeats(const char *text, const char *words)
{
    for (size_t n = 0; *words; words += n + strspn(words + n, " -")) {
        n = strcspn(words, " -");
        char stem[5];
        (void)snprintf(stem, sizeof stem, "%.*s", (int)n, words);
        bool counts = n > 2 && !ica_word_list_has("the and", words, n);
        for (const char *at = text; counts && (at = strstr(at, stem)); at++) {
            if (at == text || at[-1] == ' ') {
                return true;
            }
        }
    }
    return false;
}

/* No second colour is said. A scene has its setting or action already, but "dogs in the snow" may
 * still be running. */
static bool may_say(const struct ica_group_view *view, const struct ica_detail *detail)
{
    uint16_t name = view->group->draft.name;
    const char *english = detail->patterns[ICA_LANGUAGE_EN];
    const char *scene = name == ICA_NO_NAME ? "" : view->tree->names[name].phrases[ICA_LANGUAGE_EN];
    for (size_t i = 0; i < ICA_COLOUR_COUNT && view->group->draft.colour != ICA_NO_COLOUR; i++) {
        if (after_colour(view, detail, i)) {
            return false;
        }
    }
    return *detail->patterns[view->language] && !repeats(view->words, english) &&
           (!*scene || *english != '_' || (strstr(english, "ing") && !strstr(scene, "ing")));
}

static bool has_facet(const struct ica_draft *draft, const struct ica_facet *facet)
{
    return draft->n_details > 0 && draft->details[0]->facet == facet;
}

static struct ica_proposal with_detail(const struct ica_group_view *view,
                                       const struct ica_detail *detail)
{
    struct ica_proposal one = {view->group->draft, detail, detail->embedding,
                               .bare = detail->facet->embedding};
    if (!has_facet(&one.draft, detail->facet)) {
        one.draft.details[one.draft.n_details++] = detail;
    }
    return one;
}

/* Offer the details that would be likeliest if the text encoder agreed with their shipped
 * embeddings. Those know only the facet's own noun, so the runner-up may turn out better. */
static void propose_detail(const struct ica_group_view *view, const struct ica_facet *facet,
                           struct ica_top_k *top)
{
    double first = logit(view, view->mean, facet->embedding);
    double second = -HUGE_VAL;
    for (size_t i = 0; i < facet->n_details; i++) {
        double own = logit(view, view->mean, facet->details[i].embedding);
        second = fmax(second, fmin(first, own));
        first = fmax(first, own);
    }
    struct ica_proposal best[PER_FACET];
    struct ica_top_k own_top = {best, 0, PER_FACET, sizeof *best, worthiest_first};
    for (size_t i = 0; i < facet->n_details; i++) {
        struct ica_proposal one = with_detail(view, &facet->details[i]);
        double own = logit(view, view->mean, one.embedding);
        one.lead = own - (own == first ? second : first);
        measure(view, &one);
        one.worth = chance_of(&one, true);
        if (one.worth >= MIN_PROMISE * min_chance(view) && may_say(view, one.detail)) {
            ica_top_k_offer(&own_top, &one);
        }
    }
    for (size_t i = 0; i < own_top.n; i++) {
        ica_top_k_offer(top, &best[i]);
    }
}

/* The everyday nouns nearest to what sets the group apart. If a noun has not told it from its
 * namesakes, the narrower ones follow: "duck memes", "mallard memes". */
static void propose_depicted(const struct ica_group_view *view, const struct ica_detail *detail,
                             struct ica_top_k *top)
{
    const struct ica_name_tree *tree = view->tree;
    const struct ica_draft *draft = &view->group->draft;
    struct ica_proposal one = with_detail(view, detail);
    for (uint16_t i = 0; i < tree->vocabulary->n_names && tree->depictable; i++) {
        const struct ica_name *name = &tree->names[i];
        bool is_wanted = has_facet(draft, detail->facet) ? ica_name_implies(name, draft->depicted)
                                                         : name->level == ICA_CONCEPT_BASIC;
        if (is_wanted && name->embedding && name->is_sayable &&
            name->condition.kind == ICA_CONDITION_NONE &&
            ica_facet_suits(tree->depictable, tree, i) &&
            !repeats(view->words, name->nouns[ICA_LANGUAGE_EN].singular)) {
            const float *neighbours = view->has_namesakes ? view->others : tree->typical_photo;
            one.draft.depicted = i;
            one.worth = logit(view, view->mean, name->embedding) -
                        NEIGHBOUR_WEIGHT * logit(view, neighbours, name->embedding);
            ica_top_k_offer(top, &one);
        }
    }
}

size_t ica_details_propose(const struct ica_group_view *view,
                           struct ica_proposal out[ICA_MAX_PROPOSALS])
{
    const struct ica_draft *draft = &view->group->draft;
    const struct ica_detail *depiction = NULL;
    struct ica_top_k details = {out, 0, N_DETAILS, sizeof *out, worthiest_first};
    for (size_t f = 0; f < view->tree->n_facets; f++) {
        const struct ica_facet *facet = &view->tree->facets[f];
        bool is_wanted = view->has_namesakes || facet->is_always_said || draft->name == ICA_NO_NAME;
        if (!is_wanted || facet->n_details == 0 ||
            !ica_facet_suits(facet, view->tree, draft->name)) {
            continue;
        }
        if (!facet->details->embedding) {
            depiction = depiction ? depiction : facet->details;
        } else if (!has_facet(draft, facet)) {
            propose_detail(view, facet, &details);
        }
    }
    struct ica_top_k nouns = {out + details.n, 0, N_DEPICTED, sizeof *out, worthiest_first};
    if (depiction && view->can_encode) {
        propose_depicted(view, depiction, &nouns);
    }
    for (size_t i = 0; i < details.n + nouns.n; i++) {
        out[i].worth = 0;
        if (out[i].embedding) {
            ica_proposal_weigh(view, &out[i]);
        }
    }
    return details.n + nouns.n;
}

/* They keep the chance that they have as names. */
size_t ica_narrower_names_propose(const struct ica_group_view *view,
                                  struct ica_proposal out[ICA_MAX_CANDIDATES])
{
    const struct ica_named_group *group = view->group;
    const struct ica_name *names = view->tree->names;
    uint16_t own = group->draft.name;
    if (!view->has_namesakes || group->is_labelled || group->draft.n_details > 0) {
        return 0;
    }
    size_t n = 0;
    for (size_t i = 0; i < group->n_candidates; i++) {
        const struct ica_candidate *other = &group->candidates[i];
        if (other->is_true && other->second == ICA_NO_NAME && other->name < view->tree->n_names &&
            other->name != own && ica_name_implies(&names[other->name], own) &&
            names[other->name].embedding && names[own].embedding) {
            out[n] = (struct ica_proposal){group->draft, NULL, names[other->name].embedding,
                                           names[own].embedding, .chance = other->chance};
            out[n].draft.name = other->name;
            measure(view, &out[n]);
            decide(view, &out[n++]);
        }
    }
    return n;
}
