/* SPDX-License-Identifier: Apache-2.0 */
/* Propose, then rank, as in VisDiff (Dunlap et al., CVPR 2024). Shipped embeddings propose a few
 * phrases for a group, SigLIP's text encoder embeds them, and the worthiest is said. */
#include "domain/description/details.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/top_k.h"
#include "base/word_list.h"
#include "domain/description/thresholds.h"
#include "domain/stages.h"

#define N_DETAILS  5
#define PER_FACET  2
#define N_DEPICTED (ICA_MAX_JUDGED_PHRASES - N_DETAILS)
/* A detail is encoded if it has this share of the chance that it needs. The text encoder seldom
 * saves a less likely one, and each phrase takes time. */
#define MIN_PROMISE 0.75
/* A phrase takes about half the time of an image. Like the number of groups, the budget of phrases
 * grows with the root of the number of images. */
#define PHRASES_PER_ROOT 3.4
#define MAX_PHRASES      600

/* ---- Propose ---- */

/* Until a proposal is weighed, its worth is its promise. */
static int worthiest_first(const void *left, const void *right)
{
    const struct ica_phrase_fit *a = left;
    const struct ica_phrase_fit *b = right;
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
        if (ica_detail_after_colour(view->tree, detail, i)) {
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

static struct ica_phrase_fit with_detail(const struct ica_group_view *view,
                                         const struct ica_detail *detail)
{
    struct ica_phrase_fit one = {view->group->draft, detail, detail->embedding,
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
    double first = ica_phrase_logit(view, view->mean, facet->embedding);
    double second = -HUGE_VAL;
    for (size_t i = 0; i < facet->n_details; i++) {
        double own = ica_phrase_logit(view, view->mean, facet->details[i].embedding);
        second = fmax(second, fmin(first, own));
        first = fmax(first, own);
    }
    struct ica_phrase_fit best[PER_FACET];
    struct ica_top_k own_top = {best, 0, PER_FACET, sizeof *best, worthiest_first};
    for (size_t i = 0; i < facet->n_details; i++) {
        struct ica_phrase_fit one = with_detail(view, &facet->details[i]);
        double own = ica_phrase_logit(view, view->mean, one.embedding);
        one.lead = own - (own == first ? second : first);
        one.worth = ica_phrase_measure(view, &one, true);
        if (one.worth >= MIN_PROMISE * ica_phrase_min_chance(view) && may_say(view, one.detail)) {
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
    struct ica_phrase_fit one = with_detail(view, detail);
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
            one.worth = ica_phrase_logit(view, view->mean, name->embedding) -
                        ICA_BACKGROUND_WEIGHT * ica_phrase_logit(view, neighbours, name->embedding);
            ica_top_k_offer(top, &one);
        }
    }
}

/* The details that are worth encoding, weighed by their shipped embeddings. */
static size_t propose_details(const struct ica_group_view *view, bool can_encode,
                              struct ica_phrase_fit out[ICA_MAX_JUDGED_PHRASES])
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
    if (depiction && can_encode) {
        propose_depicted(view, depiction, &nouns);
    }
    for (size_t i = 0; i < details.n + nouns.n; i++) {
        out[i].worth = 0;
        if (out[i].embedding) {
            ica_phrase_weigh(view, &out[i]);
        }
    }
    return details.n + nouns.n;
}

/* The group's true names below its own. They keep the chance that they have as names. */
static size_t propose_narrower_names(const struct ica_group_view *view,
                                     struct ica_phrase_fit out[ICA_MAX_CANDIDATES])
{
    const struct ica_named_group *group = view->group;
    const struct ica_name *names = view->tree->names;
    uint16_t own = group->draft.name;
    if (!view->has_namesakes || group->is_labelled || group->draft.n_details > 0 ||
        group->draft.words) {
        return 0;
    }
    size_t n = 0;
    for (size_t i = 0; i < group->n_candidates; i++) {
        const struct ica_candidate *other = &group->candidates[i];
        if (other->is_true && other->second == ICA_NO_NAME && !other->phrase &&
            other->name != own && ica_name_implies(&names[other->name], own) &&
            names[other->name].embedding && names[own].embedding) {
            out[n] = (struct ica_phrase_fit){group->draft, NULL, names[other->name].embedding,
                                             names[own].embedding, .chance = other->chance};
            out[n].draft.name = other->name;
            (void)ica_phrase_measure(view, &out[n], false);
            ica_phrase_decide(view, &out[n++]);
        }
    }
    return n;
}

/* ---- Choose ---- */

/* NULL if none may be said. */
static const struct ica_phrase_fit *worthiest(const struct ica_phrase_fit fits[], size_t n)
{
    const struct ica_phrase_fit *best = NULL;
    for (size_t i = 0; i < n; i++) {
        best = fits[i].worth > (best ? best->worth : 0) ? &fits[i] : best;
    }
    return best;
}

static enum ica_status add_best(struct ica_detailer *self, size_t c, struct ica_error *err)
{
    const struct ica_naming *naming = self->judge.naming;
    struct ica_named_group *group = &naming->groups[c];
    struct ica_group_view *view = &self->judge.view;
    struct ica_phrase_fit fits[ICA_MAX_JUDGED_PHRASES + ICA_MAX_CANDIDATES];
    char phrases[ICA_MAX_JUDGED_PHRASES][ICA_MAX_DESCRIPTION];
    const char *texts[ICA_MAX_JUDGED_PHRASES + 1];
    bool can_encode = !self->judge.has_failed && self->judge.phrases.n < self->budget;
    ica_draft_write(view->tree, ICA_LANGUAGE_EN, group->draft, view->words, sizeof view->words);
    size_t n = propose_details(view, can_encode, fits);
    for (size_t i = 0; i < n; i++) {
        ica_draft_write(view->tree, ICA_LANGUAGE_EN, fits[i].draft, phrases[i], sizeof *phrases);
        texts[i] = phrases[i];
    }
    texts[n] = view->words;
    enum ica_status status =
        n > 0 && can_encode ? ica_phrase_judge_encode(&self->judge, fits, texts, n, err) : ICA_OK;
    n += propose_narrower_names(view, fits + n);
    const struct ica_phrase_fit *best = worthiest(fits, n);
    if (best) {
        group->draft = best->draft;
    }
    if (best && !group->phrase) {
        ica_draft_write(view->tree, view->language, group->draft, naming->out[c].text,
                        ICA_MAX_DESCRIPTION);
    }
    return status;
}

const struct ica_detail *ica_detail_find(struct ica_group_view *view, enum ica_attribute attribute)
{
    const struct ica_draft *draft = &view->group->draft;
    struct ica_phrase_fit fits[N_DETAILS];
    struct ica_top_k top = {fits, 0, N_DETAILS, sizeof *fits, worthiest_first};
    ica_draft_write(view->tree, ICA_LANGUAGE_EN, *draft, view->words, sizeof view->words);
    for (size_t f = 0; f < view->tree->n_facets; f++) {
        const struct ica_facet *facet = &view->tree->facets[f];
        if (facet->attribute == attribute && ica_facet_suits(facet, view->tree, draft->name)) {
            propose_detail(view, facet, &top);
        }
    }
    for (size_t i = 0; i < top.n; i++) {
        ica_phrase_weigh(view, &fits[i]);
    }
    const struct ica_phrase_fit *best = worthiest(fits, top.n);
    return best ? best->detail : NULL;
}

/* A group with a phrase shows its built-in name only to be told from namesakes. */
static bool takes_detail(const struct ica_named_group *group, bool has_namesakes)
{
    const struct ica_draft *draft = &group->draft;
    bool is_worth_it = has_namesakes || !(draft->is_single || group->phrase);
    bool has_room = draft->second == ICA_NO_NAME &&
                    draft->n_details + (draft->colour != ICA_NO_COLOUR) < ICA_MAX_DETAILS;
    return is_worth_it && has_room && !draft->is_blank && (!group->is_fixed || group->is_labelled);
}

static enum ica_status step(struct ica_detailer *self, struct ica_error *err)
{
    const struct ica_naming *naming = self->judge.naming;
    size_t n = naming->input->clustering->n_clusters;
    self->n_done += self->n_done + 1 < n;
    return ica_monitor_step(naming->monitor, ICA_STAGE_DESCRIBING, self->n_done, n)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
}

enum ica_status ica_details_add(struct ica_detailer *self, struct ica_namesakes same,
                                struct ica_error *err)
{
    const struct ica_named_group *groups = self->judge.naming->groups;
    struct ica_group_view *view = &self->judge.view;
    size_t dim = view->tree->vocabulary->dim;
    size_t n_seen = 0;
    memset(self->sum, 0, dim * sizeof *self->sum);
    for (size_t i = 0; i < same.n; i++) {
        n_seen += ica_phrase_judge_look_at(&self->judge, &groups[same.groups[i]]);
        for (size_t k = 0; k < dim; k++) {
            self->sum[k] += view->mean[k];
        }
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < same.n && !status; i++) {
        size_t c = same.groups[i];
        if (!takes_detail(&groups[c], n_seen > 1) ||
            !ica_phrase_judge_look_at(&self->judge, &groups[c])) {
            continue;
        }
        view->has_namesakes = n_seen > 1;
        for (size_t k = 0; k < dim && view->has_namesakes; k++) {
            view->others[k] = (self->sum[k] - view->mean[k]) / (float)(n_seen - 1);
        }
        status = step(self, err);
        status = status ? status : add_best(self, c, err);
    }
    return status;
}

struct ica_detailer ica_detailer_new(struct ica_naming *naming)
{
    const struct ica_naming_input *input = naming->input;
    size_t budget = (size_t)fmin(MAX_PHRASES, PHRASES_PER_ROOT * sqrt((double)input->features->n));
    budget = ica_phrase_judge_can_encode(input) ? budget : 0;
    return (struct ica_detailer){
        /* The last group may exceed the budget. */
        .judge = ica_phrase_judge_new(naming, budget + ICA_MAX_JUDGED_PHRASES),
        .budget = budget,
        .sum =
            ica_scratch_array(&naming->scratch, input->scored.tree->vocabulary->dim, sizeof(float)),
    };
}
