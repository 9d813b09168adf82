/* SPDX-License-Identifier: Apache-2.0 */
/* Scores a group's mean embedding like an image. What the members share adds up in it, such as a
 * style or a kind of document, and what each shows by chance cancels out. Unlike for an image:
 *
 * - The rules about missing positions and about people are priors, which many different members
 *   overcome. A position or date that contradicts a name rules it out.
 * - The themes of the other images are a prior too: among aerial photos, a harbour is no necklace.
 * - A name that fits the whole set loses some of its lead, or every scan would be a "report".
 * - The deep names are tried, below the names that fit.
 * - The narrow name of a thing counts only if it fits most members better than its basic name does.
 */
#include "domain/description/zero_shot/group_scores.h"

#include <math.h>
#include <stdatomic.h>
#include <string.h>

#include "base/memory.h"
#include "domain/description/thresholds.h"
#include "domain/description/zero_shot/estimator.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/row_packs.h"

#define MIN_EMBEDDED     5     /* real SigLIP embeddings needed to ignore the estimated ones */
#define DIFFERENT_COSINE 0.87  /* images count in full up to this mean cosine */
#define UNLIKELY_PENALTY 7     /* in logits */
#define LANDMARK_COSINE  0.112 /* lookalikes of a landmark stay below this cosine */
#define CONTEXT_WEIGHT   4     /* what a name gains if all other images have its theme */
#define MAX_LAG          4     /* a member agrees if a name's logit is this close to its best one */

struct scorer {
    struct ica_scoring images;
    const struct ica_name_scores *scores;
    double themes[ICA_MAX_THEMES]; /* how many of all images have each theme */
    size_t n_images;
    float *background; /* the mean embedding of all images */
    struct ica_name_columns columns;
    /* Working memory, which each block has for itself: */
    double *logits; /* per name */
    struct ica_support support;
};

struct group {
    const struct ica_cluster *cluster;
    struct ica_tested_members *members;
    float *mean;        /* the unit mean embedding, minus a part of the set's */
    double subtracted;  /* the share of the set's mean that was subtracted */
    double people;      /* the share of the members whose subject is a person */
    double people_odds; /* the members' mean log-odds of showing people */
    double doubt;       /* how much is left of the priors that members can overcome */
    double context[ICA_MAX_THEMES];
};

struct ica_tested_members ica_tested_members(const struct ica_name_scores scores[],
                                             const struct ica_cluster *cluster)
{
    struct ica_tested_members out = {0};
    size_t n_embedded = 0;
    for (size_t m = 0; m < cluster->n_members; m++) {
        n_embedded += !scores[cluster->members[m]].is_estimate;
    }
    bool takes_all = n_embedded < MIN_EMBEDDED;
    size_t n = takes_all ? cluster->n_members : n_embedded;
    size_t n_wanted = ica_size_min(n, ICA_SAMPLE_SIZE);
    for (size_t m = 0, rank = 0; out.n < n_wanted; m++) {
        const struct ica_name_scores *member = &scores[cluster->members[m]];
        if ((takes_all || !member->is_estimate) && rank++ == (2 * out.n + 1) * n / (2 * n_wanted)) {
            out.scores[out.n++] = member;
        }
    }
    out.n_different = (double)out.n;
    return out;
}

/* Add `weight` to the broadest theme of each member's best name. With narrower themes as context,
 * a few cats among many dogs would become dogs. */
static void count_themes(const struct scorer *self, const struct ica_cluster *cluster,
                         double weight, double themes[ICA_MAX_THEMES])
{
    for (size_t m = 0; m < cluster->n_members; m++) {
        const struct ica_name_scores *image = &self->scores[cluster->members[m]];
        const struct ica_name_tree *tree = self->images.tree;
        themes[ica_broadest_theme(tree, tree->names[image->names[0]].theme)] +=
            image->n > 0 ? weight : 0;
    }
}

/* NULL if SigLIP has not seen the member, or it is blank. */
static const float *embedding_of(const struct scorer *self, const struct ica_name_scores *member)
{
    return member->n > 0 ? self->images.siglip[member - self->scores] : NULL;
}

/* Add a member's embedding, at this length, to `sum`. False if it has none. */
static bool add_embedding(const struct scorer *self, const struct ica_name_scores *member,
                          double length, float sum[])
{
    size_t dim = self->images.tree->vocabulary->dim;
    const float *embedding = embedding_of(self, member);
    float scale = embedding ? (float)(length / sqrt(ica_dot(embedding, embedding, dim))) : 0;
    for (size_t k = 0; k < dim && embedding; k++) {
        sum[k] += scale * embedding[k];
    }
    return embedding != NULL;
}

/* False if SigLIP has seen too few members for a mean. */
static bool take_mean(const struct scorer *self, struct group *group)
{
    struct ica_tested_members *members = group->members;
    size_t dim = self->images.tree->vocabulary->dim;
    double n = 0;
    memset(group->mean, 0, dim * sizeof *group->mean);
    for (size_t m = 0; m < members->n; m++) {
        n += add_embedding(self, members->scores[m], 1, group->mean);
        group->people += members->scores[m]->shows_person / (double)members->n;
        group->people_odds += (double)members->scores[m]->people_odds / (double)members->n;
        members->whole.mean_logit += members->scores[m]->mean_logit / (float)members->n;
    }
    double square = ica_dot(group->mean, group->mean, dim);
    if (n < 2 || !ica_unit_length(group->mean, dim, group->mean)) {
        return false;
    }
    double cosine = fmin(1, (square / n - 1) / (n - 1));
    members->n_in_whole = (size_t)n;
    members->n_different = 1 + (n - 1) * pow(fmin(1, (1 - cosine) / (1 - DIFFERENT_COSINE)), 2);
    group->doubt = 1 / sqrt(members->n_different);
    group->subtracted =
        ICA_BACKGROUND_WEIGHT * (1 - (double)group->cluster->n_members / (double)self->n_images);
    for (size_t k = 0; k < dim; k++) {
        group->mean[k] -= (float)group->subtracted * self->background[k];
    }
    memcpy(group->context, self->themes, sizeof self->themes);
    count_themes(self, group->cluster, -1, group->context);
    return true;
}

enum ica_confirmation ica_members_check(const struct ica_tested_members *members,
                                        const struct ica_condition *condition)
{
    int votes = 0;
    for (size_t m = 0;
         m < members->n && members->captures[m] && condition->kind != ICA_CONDITION_NONE; m++) {
        votes += ica_condition_check(condition, members->captures[m]);
    }
    return votes > 0 ? ICA_CONFIRMED : votes < 0 ? ICA_CONTRADICTED : ICA_UNCONFIRMED;
}

/* What subtracting the background took from the group's cosine with the name. */
static double lost_cosine(const struct scorer *self, const struct group *group,
                          const struct ica_name *name)
{
    return group->subtracted *
           ica_dot(self->background, name->embedding, self->images.tree->vocabulary->dim);
}

/* No number of images makes people into animals, or guesses at a rite. */
static double logit_of(const struct scorer *self, const struct group *group,
                       const struct ica_name *name, double cosine)
{
    const struct ica_name_tree *tree = self->images.tree;
    enum ica_confirmation verdict = ica_members_check(group->members, &name->condition);
    bool is_place = name->condition.kind == ICA_CONDITION_PLACE;
    bool is_guess = is_place && verdict == ICA_UNCONFIRMED;
    if (!name->embedding || verdict == ICA_CONTRADICTED ||
        (is_guess && cosine + lost_cosine(self, group, name) < LANDMARK_COSINE) ||
        (name->is_animal && 2 * group->people >= 1)) {
        return -HUGE_VAL;
    }
    /* Unlikely are a landmark without a position, a thing if people are the subject, and a deep
     * name, because a few images match one of so many by chance. */
    double unlikely = is_guess;
    unlikely += tree->themes[name->theme].is_things ? group->people : 0;
    unlikely += !is_place && name >= tree->names + tree->n_shallow ? group->doubt : 0;
    double prior = ica_people_prior(tree, name, group->people_odds) - UNLIKELY_PENALTY * unlikely;
    double context = group->context[ica_broadest_theme(tree, name->theme)] / (double)self->n_images;
    return ICA_LOGIT_PER_COSINE * (cosine - (double)name->bias) + prior * group->doubt +
           CONTEXT_WEIGHT * context - (is_place ? 0 : ica_name_penalty(name, verdict));
}

/* A member's own list has no deep names, nor those that a rule has removed. */
static void find_agreeing(const struct scorer *self, struct ica_tested_members *members)
{
    const struct ica_name_tree *tree = self->images.tree;
    size_t dim = tree->vocabulary->dim;
    size_t n = members->whole.n;
    const float *vectors[ICA_MAX_SCORED_NAMES];
    double dots[ICA_MAX_SCORED_NAMES];
    for (size_t i = 0; i < n; i++) {
        vectors[i] = tree->names[members->whole.names[i]].embedding;
    }
    for (size_t m = 0; m < members->n; m++) {
        const float *embedding = embedding_of(self, members->scores[m]);
        if (!embedding) {
            continue;
        }
        const struct ica_name *best = &tree->names[members->scores[m]->names[0]];
        double length = sqrt(ica_dot(embedding, embedding, dim));
        double least = ica_dot(embedding, best->embedding, dim) / length - (double)best->bias -
                       MAX_LAG / ICA_LOGIT_PER_COSINE;
        ica_dot_block_fast(&embedding, 1, vectors, n, dim, dots);
        for (size_t i = 0; i < n; i++) {
            double bias = (double)tree->names[members->whole.names[i]].bias;
            members->agreeing[i] |= (uint32_t)(dots[i] / length - bias >= least) << m;
        }
    }
}

/* The mean of plain, checked and flowered shirts is nearest to "Hawaiian shirt", which few of them
 * are. So such a name hands its share to its basic name. Species mix less than styles do, and their
 * mean tells them better than single images. */
static void broaden_unshared_names(const struct scorer *self, struct ica_tested_members *members)
{
    const struct ica_name_tree *tree = self->images.tree;
    size_t dim = tree->vocabulary->dim;
    struct {
        uint16_t *name;
        uint16_t basic;
        size_t n_better; /* members that it fits better than its basic name does */
    } narrow[ICA_MAX_SCORED_NAMES];
    const float *vectors[2 * ICA_MAX_SCORED_NAMES];
    double dots[2 * ICA_MAX_SCORED_NAMES];
    size_t n = 0;
    for (uint16_t *name = members->whole.names; name < members->whole.names + members->whole.n;
         name++) {
        const struct ica_name *own = &tree->names[*name];
        uint16_t basic = ica_basic_name(tree, *name);
        if (own->subject == ICA_NO_NAME && !own->is_natural && basic != *name &&
            tree->names[basic].embedding) {
            vectors[2 * n] = own->embedding;
            vectors[2 * n + 1] = tree->names[basic].embedding;
            narrow[n++] = (typeof(*narrow)){name, basic, 0};
        }
    }
    for (size_t m = 0; m < members->n && n > 0; m++) {
        const float *embedding = embedding_of(self, members->scores[m]);
        if (!embedding) {
            continue;
        }
        double length = sqrt(ica_dot(embedding, embedding, dim));
        ica_dot_block_fast(&embedding, 1, vectors, 2 * n, dim, dots);
        for (size_t i = 0; i < n; i++) {
            float handicap = tree->names[*narrow[i].name].bias - tree->names[narrow[i].basic].bias;
            narrow[i].n_better += (dots[2 * i] - dots[2 * i + 1]) / length > (double)handicap;
        }
    }
    for (size_t i = 0; i < n; i++) {
        if (2 * narrow[i].n_better <= members->n_in_whole) {
            *narrow[i].name = narrow[i].basic;
        }
    }
}

/* `cosines` has one per shallow name. */
static void score_mean(struct scorer *self, const struct group *group, const float cosines[])
{
    const struct ica_name_tree *tree = self->images.tree;
    struct ica_name_scores *whole = &group->members->whole;
    for (size_t i = 0; i < tree->n_shallow; i++) {
        self->logits[i] = logit_of(self, group, &tree->names[i], (double)cosines[i]);
    }
    ica_list_best_names(tree, self->logits, tree->n_shallow, 1, whole);
    ica_support_of_image(&self->support, tree, whole);
    for (size_t i = tree->n_shallow; i < tree->n_names; i++) {
        const struct ica_name *name = &tree->names[i];
        bool is_tried = self->support.of[name->field] > 0;
        self->logits[i] =
            is_tried ? logit_of(self, group, name,
                                ica_dot(group->mean, name->embedding, tree->vocabulary->dim))
                     : -HUGE_VAL;
    }
    /* The background reorders the names, but must not lower the probability that any fits. */
    double loss = lost_cosine(self, group, &tree->names[whole->names[0]]);
    for (size_t i = 0; i < tree->n_names; i++) {
        self->logits[i] += ICA_LOGIT_PER_COSINE * loss;
    }
    ica_keep_best_breed(&self->columns, self->logits);
    ica_list_best_names(tree, self->logits, tree->n_names, 1, whole);
    broaden_unshared_names(self, group->members);
    find_agreeing(self, group->members);
}

struct job {
    const struct scorer *scorer;
    const struct ica_clustering *clustering;
    struct ica_tested_members *members;
    size_t *groups; /* those with several members */
    size_t n_groups;
    atomic_bool has_failed;
};

/* In blocks, because reading the names' embeddings takes longer than multiplying them. */
static void score_block(void *context, size_t number)
{
    struct job *job = context;
    struct scorer self = *job->scorer;
    const struct ica_name_tree *tree = self.images.tree;
    struct ica_scratch scratch = {0};
    float **means = ica_scratch_matrix(&scratch, ICA_ESTIMATE_BLOCK, tree->vocabulary->dim);
    self.logits = ica_scratch_array(&scratch, tree->n_names, sizeof *self.logits);
    self.support = ica_support_new(tree, &scratch);
    struct group block[ICA_ESTIMATE_BLOCK];
    size_t n = 0;
    size_t end = ica_size_min((number + 1) * ICA_ESTIMATE_BLOCK, job->n_groups);
    for (size_t i = number * ICA_ESTIMATE_BLOCK; i < end && !scratch.failed; i++) {
        size_t c = job->groups[i];
        block[n] =
            (struct group){&job->clustering->clusters[c], &job->members[c], .mean = means[n]};
        n += take_mean(&self, &block[n]);
    }
    const float *cosines = ica_products((const float *const *)means, n, self.columns.embeddings,
                                        tree->n_shallow, tree->vocabulary->dim, &scratch);
    for (size_t k = 0; k < n && cosines; k++) {
        score_mean(&self, &block[k], cosines + k * tree->n_shallow);
    }
    if (scratch.failed) {
        atomic_store(&job->has_failed, true);
    }
    ica_scratch_clear(&scratch);
}

static void score_means(struct scorer *self, const struct ica_clustering *clustering,
                        struct ica_tested_members members[], struct ica_parallel *parallel,
                        struct ica_scratch *scratch)
{
    const struct ica_name_tree *tree = self->images.tree;
    struct job job = {.scorer = self,
                      .clustering = clustering,
                      .members = members,
                      .groups =
                          ica_scratch_array(scratch, clustering->n_clusters, sizeof *job.groups)};
    self->columns = ica_name_columns_new(tree, tree->n_names, scratch);
    self->background = ica_scratch_array(scratch, tree->vocabulary->dim, sizeof *self->background);
    for (size_t c = 0; c < clustering->n_clusters && !scratch->failed; c++) {
        double share = (double)clustering->clusters[c].n_members / (double)self->n_images;
        for (size_t m = 0; m < members[c].n; m++) {
            (void)add_embedding(self, members[c].scores[m], share / (double)members[c].n,
                                self->background);
        }
        if (members[c].n > 1) {
            job.groups[job.n_groups++] = c;
        }
    }
    ica_parallel_run(parallel, (job.n_groups + ICA_ESTIMATE_BLOCK - 1) / ICA_ESTIMATE_BLOCK,
                     score_block, &job);
    scratch->failed |= atomic_load(&job.has_failed);
}

const struct ica_tested_members *ica_groups_score(const struct ica_scoring *images,
                                                  const struct ica_name_scores scores[],
                                                  const struct ica_clustering *clustering,
                                                  struct ica_parallel *parallel,
                                                  struct ica_scratch *scratch)
{
    struct scorer self = {*images, .scores = scores};
    struct ica_tested_members *members =
        ica_scratch_array(scratch, clustering->n_clusters, sizeof *members);
    for (size_t c = 0; c < clustering->n_clusters && members; c++) {
        members[c] = ica_tested_members(scores, &clustering->clusters[c]);
        for (size_t m = 0; m < members[c].n && images->captures; m++) {
            members[c].captures[m] = &images->captures[members[c].scores[m] - scores];
        }
        count_themes(&self, &clustering->clusters[c], 1, self.themes);
        self.n_images += clustering->clusters[c].n_members;
    }
    if (members && images->siglip) {
        score_means(&self, clustering, members, parallel, scratch);
    }
    return scratch->failed ? NULL : members;
}
