/* SPDX-License-Identifier: Apache-2.0 */
/* Step 1 of describing: what each group might be called. The vocabulary proposes the names that the
 * members and their mean embedding score on. Sorting by names, the user and a describer each add
 * their own candidates. Nothing is chosen here. */
#include <stdlib.h>

#include "base/top_k.h"
#include "domain/description/naming.h"
#include "domain/description/thresholds.h"

/* ---- What the members show ---- */

static bool is_nearly_all(size_t part, size_t n)
{
    return (double)part / (double)n >= ICA_NEARLY_ALL;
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

static void survey(const struct ica_naming_input *input, const struct ica_cluster *cluster,
                   struct ica_named_group *group)
{
    const struct ica_tested_members *members = group->members;
    size_t n_people = 0;
    group->colour = find_colour(members);
    for (size_t m = 0; m < members->n; m++) {
        n_people += members->scores[m]->shows_person;
        group->is_estimate |= members->scores[m]->is_estimate;
    }
    group->shows_people = !is_nearly_all(members->n - n_people, members->n);
    group->draft.is_blank = true;
    for (size_t m = 0; m < cluster->n_members && group->draft.is_blank; m++) {
        group->draft.is_blank = ica_features_is_blank(input->features, cluster->members[m]);
    }
}

/* ---- The proposers ---- */

static struct ica_candidate phrase_candidate(enum ica_proposer proposer, const char *phrase,
                                             double support)
{
    return (struct ica_candidate){.name = ICA_NO_NAME,
                                  .second = ICA_NO_NAME,
                                  .phrase = phrase,
                                  .proposer = proposer,
                                  .support = support,
                                  .worth = support};
}

/* The name that the images were sorted under. Its support is the share of them that it may fit. */
static void propose_assigned_name(const struct ica_naming_input *input,
                                  const struct ica_cluster *cluster, struct ica_support *memory,
                                  struct ica_named_group *group)
{
    const struct ica_theme_label *labels = input->scored.theme_labels;
    if (!labels || labels[cluster->medoid].is_visual || cluster->unclustered ||
        cluster->n_members == 1) {
        return;
    }
    const struct ica_theme_label label = labels[cluster->medoid];
    const struct ica_tested_members *members = group->members;
    size_t n_fitting = 0;
    for (size_t m = 0; m < members->n; m++) {
        n_fitting +=
            ica_theme_label_is_plausible(input->scored.tree, label, members->scores[m], memory);
    }
    group->candidates[group->n_candidates++] =
        (struct ica_candidate){.name = label.name,
                               .second = ICA_NO_NAME,
                               .proposer = ICA_PROPOSER_SORTING,
                               .support = (double)n_fitting / (double)members->n};
}

static double mean_share(const struct ica_tested_members *members, uint16_t users_name)
{
    double sum = 0;
    for (size_t m = 0; m < members->n; m++) {
        for (size_t i = 0; i < ICA_MAX_PREFERRED; i++) {
            const struct ica_preferred_share *listed = &members->scores[m]->preferred[i];
            sum += listed->name == users_name ? (double)listed->share : 0;
        }
    }
    return sum / (double)members->n;
}

static bool has_phrase(const struct ica_candidate candidates[], size_t n, const char *phrase)
{
    while (n > 0 && candidates[n - 1].phrase != phrase) {
        n--;
    }
    return n > 0;
}

/* Those of the user's names that have the highest mean share over the members. */
static void propose_users_names(const struct ica_preferred_names *names,
                                struct ica_named_group *group)
{
    const struct ica_tested_members *members = group->members;
    struct ica_candidate *best = group->candidates + group->n_candidates;
    struct ica_top_k top = {best, 0, ICA_MAX_PREFERRED, sizeof *best, ica_candidates_by_worth};
    for (size_t m = 0; m < members->n; m++) {
        for (size_t i = 0; i < ICA_MAX_PREFERRED; i++) {
            const struct ica_preferred_share *listed = &members->scores[m]->preferred[i];
            if (listed->share > 0 && !has_phrase(best, top.n, names->texts[listed->name])) {
                const struct ica_candidate candidate =
                    phrase_candidate(ICA_PROPOSER_USER, names->texts[listed->name],
                                     mean_share(members, listed->name));
                ica_top_k_offer(&top, &candidate);
            }
        }
    }
    group->n_candidates += top.n;
}

static void propose_taught_name(const struct ica_naming_input *input,
                                const struct ica_cluster *cluster, struct ica_named_group *group)
{
    double share = 0;
    size_t own = input->own ? ica_own_concepts_match(input->own, input->features, cluster, &share)
                            : ICA_NO_OWN_CONCEPT;
    if (own != ICA_NO_OWN_CONCEPT) {
        group->candidates[group->n_candidates++] =
            phrase_candidate(ICA_PROPOSER_EXAMPLES, input->own->items[own].name, share);
    }
}

static void propose_caption(const struct ica_group_caption *caption, struct ica_named_group *group)
{
    if (*caption->text) {
        group->candidates[group->n_candidates++] =
            phrase_candidate(caption->is_guess ? ICA_PROPOSER_CAPTIONER : ICA_PROPOSER_DESCRIBER,
                             caption->text, caption->score);
    }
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

enum ica_status ica_naming_propose(struct ica_naming *self, struct ica_error *err)
{
    const struct ica_naming_input *input = self->input;
    const struct ica_scored_rows *scored = &input->scored;
    const struct ica_clustering *clustering = input->clustering;
    if (!scored->scores && input->features->n_classes > scored->tree->n_classes) {
        return ica_error_set(err, ICA_EMODEL,
                             "The model has %zu classes, but the concept tree has %zu.",
                             input->features->n_classes, scored->tree->n_classes);
    }
    self->scores = scored->scores ? scored->scores : score_classes(input, &self->scratch);
    self->groups = ica_scratch_array(&self->scratch, clustering->n_clusters, sizeof *self->groups);
    struct ica_support memory = ica_support_new(scored->tree, &self->scratch);
    const struct ica_scoring images = {scored->tree,
                                       .siglip = scored->scores ? scored->siglip : NULL,
                                       .captures = scored->captures};
    const struct ica_tested_members *members =
        self->scratch.failed
            ? NULL
            : ica_groups_score(&images, self->scores, clustering, input->parallel, &self->scratch);
    if (!members) {
        return ica_error_nomem(err, "the descriptions");
    }
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        struct ica_named_group *group = &self->groups[c];
        group->members = &members[c];
        survey(input, cluster, group);
        if (self->group_themes && members[c].scores[0]->colours.is_doubtful) {
            group->colour = ICA_NO_COLOUR;
        }
        propose_assigned_name(input, cluster, &memory, group);
        propose_users_names(&scored->preferred, group);
        propose_taught_name(input, cluster, group);
        if (input->captions) {
            propose_caption(&input->captions[c], group);
        }
    }
    return ICA_OK;
}
