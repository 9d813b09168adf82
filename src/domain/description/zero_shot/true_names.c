/* SPDX-License-Identifier: Apache-2.0 */
/* Ranks the names of a group. A name's support is its share of the group's evidence, together with
 * that of all narrower names. From this and a few other features comes the chance that it is true.
 * Of the names that are likely enough, the best has the highest
 *
 *     chance x reward x contrast.
 *
 * The reward grows with specificity, so a doubtful name gives way to a broader one (Deng et al.,
 * "Hedging your bets", CVPR 2012). The contrast falls with the name's support in the sibling
 * groups: "footwear" says nothing in a shoe shop.
 *
 * The constants were chosen with bench/scoreboard.py and its contact sheets. */
#include "domain/description/zero_shot/true_names.h"

#include <math.h>
#include <string.h>

#include "base/top_k.h"
#include "domain/description/thresholds.h"

#define MIN_CHANCE     0.3  /* a likelier parent wins unless it says much less */
#define GUESS_REWARD   0.25 /* for a name that is more likely false than true */
#define WHOLE_WEIGHT   6    /* the weight of the mean embedding, per member in it */
#define SMOOTHING      0.01 /* keeps the log-odds of a share finite */
#define CONTRAST_POWER 0.4
#define SCENE_WEIGHT   0.4  /* people would rather name a group's activity than its setting */
#define SPECIES_WEIGHT 1.5  /* a breed, species or model over its parent; not for one photo */
#define MIN_PART       0.25 /* the share of the members that each of two names needs for itself */

/* A logistic regression on ica_name_features(), from tools/training/fit_names.py: for SigLIP's
 * embeddings, and for estimates of them. */
static const double weights[2][ICA_NAME_FEATURES] = {
    {-3.71, 0.85, 2.78, 1.02, -0.19, 1.14},
    {-2.94, 1.17, 2.08, 1.26, 0.00, 0.84},
};

struct ica_name_tester ica_name_tester_new(const struct ica_name_tree *tree,
                                           struct ica_scratch *scratch)
{
    return (struct ica_name_tester){
        .tree = tree,
        .image = ica_support_new(tree, scratch),
        .group = ica_support_new(tree, scratch),
        .agreeing = ica_scratch_array(scratch, tree->n_names, sizeof(uint32_t)),
        .totals = ica_scratch_array(scratch, tree->n_names, sizeof(double)),
    };
}

/* Raising the members' mean shares to a power favours what they have in common over what is
 * incidental to each. */
static void pool_evidence(struct ica_name_tester *tester, const struct ica_tested_members *members)
{
    const struct ica_name *names = tester->tree->names;
    struct ica_support *mean = &tester->image;
    double fit = 0;
    double total = 0;
    ica_support_reset(mean);
    double whole_weight = WHOLE_WEIGHT * (double)members->n_in_whole;
    for (size_t m = 0; m <= members->n; m++) {
        const struct ica_name_scores *member =
            m < members->n ? members->scores[m] : &members->whole;
        for (size_t k = 0; k < member->n; k++) {
            double share = (double)member->shares[k] * (m < members->n ? 1 : whole_weight);
            ica_support_add(mean, member->names[k], (float)share);
            fit += share;
        }
    }
    for (size_t i = 0; i < mean->n; i++) {
        float *share = &mean->of[mean->names[i]];
        const struct ica_name *name = &names[mean->names[i]];
        bool is_breed = name->is_pet && name->level == ICA_CONCEPT_BREED && members->n > 1;
        double weight = is_breed ? SPECIES_WEIGHT : name->subject != ICA_NO_NAME ? SCENE_WEIGHT : 1;
        *share = (float)pow((double)*share / fit * weight, 2 - 1 / members->n_different);
        total += (double)*share;
    }
    ica_support_reset(&tester->group);
    for (size_t i = 0; i < mean->n; i++) {
        const struct ica_name *name = &names[mean->names[i]];
        for (size_t k = 0; k < name->n_broader; k++) {
            ica_support_add(&tester->group, name->broader[k],
                            (float)((double)mean->of[mean->names[i]] / total));
        }
    }
    tester->fit = fit / ((double)members->n + whole_weight);
}

void ica_name_tester_add_sibling(struct ica_name_tester *tester,
                                 const struct ica_tested_members *members)
{
    pool_evidence(tester, members);
    for (size_t i = 0; i < tester->group.n; i++) {
        tester->totals[tester->group.names[i]] += (double)tester->group.of[tester->group.names[i]];
    }
}

static void find_agreeing(struct ica_name_tester *tester, const struct ica_tested_members *members)
{
    for (size_t i = 0; i < tester->group.n; i++) {
        tester->agreeing[tester->group.names[i]] = 0;
    }
    for (size_t m = 0; m < members->n; m++) {
        double least = ICA_PLAUSIBLE_FIT * (double)ica_best_share(members->scores[m]);
        ica_support_of_image(&tester->image, tester->tree, members->scores[m]);
        for (size_t i = 0; i < tester->image.n; i++) {
            uint16_t name = tester->image.names[i];
            tester->agreeing[name] |= (uint32_t)((double)tester->image.of[name] >= least) << m;
        }
    }
    for (size_t i = 0; i < members->whole.n; i++) {
        const struct ica_name *name = &tester->tree->names[members->whole.names[i]];
        for (size_t k = 0; k < name->n_broader; k++) {
            tester->agreeing[name->broader[k]] |= members->agreeing[i];
        }
    }
}

int ica_candidates_by_worth(const void *left, const void *right)
{
    const struct ica_candidate *a = left;
    const struct ica_candidate *b = right;
    if (a->worth != b->worth) {
        return a->worth > b->worth ? -1 : 1;
    }
    return a->phrase && b->phrase ? strcmp(a->phrase, b->phrase) : (int)a->name - (int)b->name;
}

int ica_candidates_best_first(const void *left, const void *right)
{
    const struct ica_candidate *a = left;
    const struct ica_candidate *b = right;
    if (a->is_true != b->is_true) {
        return b->is_true - a->is_true;
    }
    return a->proposer != b->proposer ? (int)b->proposer - (int)a->proposer
                                      : ica_candidates_by_worth(a, b);
}

void ica_name_features(const struct ica_name_tester *tester,
                       const struct ica_tested_members *members,
                       const struct ica_candidate *candidate, double out[ICA_NAME_FEATURES])
{
    uint16_t second = candidate->second == ICA_NO_NAME ? candidate->name : candidate->second;
    uint32_t agreeing = tester->agreeing[candidate->name] | tester->agreeing[second];
    double lead = log((candidate->support + SMOOTHING) / (1 - candidate->support + SMOOTHING));
    const double features[ICA_NAME_FEATURES] = {
        1,
        lead,
        __builtin_popcount(agreeing) / (double)members->n,
        1 / members->n_different,
        tester->tree->names[candidate->name].rarity,
        tester->fit,
    };
    memcpy(out, features, sizeof features);
}

/* Complete a candidate that has its names and support, and is worth `value` if it is true. */
static struct ica_candidate judge(const struct ica_name_tester *tester,
                                  const struct ica_tested_members *members,
                                  struct ica_candidate candidate, double value)
{
    double features[ICA_NAME_FEATURES];
    double odds = 0;
    ica_name_features(tester, members, &candidate, features);
    for (size_t i = 0; i < ICA_NAME_FEATURES; i++) {
        odds += weights[members->scores[0]->is_estimate][i] * features[i];
    }
    candidate.chance = 1 / (1 + exp(-odds));
    /* The mean always has a nearest word, even for a species that the vocabulary lacks. */
    bool is_guess = members->n_in_whole > 0 && 2 * candidate.chance < 1;
    candidate.worth = candidate.chance * value * (is_guess ? GUESS_REWARD : 1);
    candidate.is_true &= candidate.chance >= MIN_CHANCE;
    return candidate;
}

static struct ica_candidate weigh(const struct ica_name_tester *tester,
                                  const struct ica_tested_members *members, uint16_t name)
{
    const struct ica_name *entry = &tester->tree->names[name];
    double support = fmin(1, (double)tester->group.of[name]);
    double contrast = pow(1 + fmax(0, tester->totals[name] - support), -CONTRAST_POWER);
    bool earns_more =
        entry->rarity == ICA_MAX_RARITY && entry->level != ICA_CONCEPT_BREED && members->n > 1;
    bool fits_most = 2 * (size_t)__builtin_popcount(tester->agreeing[name]) > members->n;
    return judge(tester, members,
                 (struct ica_candidate){name, ICA_NO_NAME, fits_most, .support = support},
                 (double)entry->reward * (earns_more ? SPECIES_WEIGHT : 1) * contrast);
}

static bool is_part(uint32_t members, size_t n)
{
    return __builtin_popcount(members) >= MIN_PART * (double)n;
}

/* People are never listed beside animals or objects. */
static bool may_join(const struct ica_name_tree *tree, uint16_t a, uint16_t b)
{
    return tree->themes[tree->names[a].theme].is_people ==
           tree->themes[tree->names[b].theme].is_people;
}

static bool is_plain_noun(const struct ica_name *name)
{
    return name->subject == ICA_NO_NAME && name->level <= ICA_CONCEPT_BASIC &&
           !strstr(name->nouns[ICA_LANGUAGE_EN].plural, " and ");
}

/* A mixed group has members for which only one name is true, and others for which only another is.
 * Doubt within each image, as between a cannon and a tractor, makes no pair. */
static struct ica_candidate find_pair(const struct ica_name_tester *tester,
                                      const struct ica_candidate names[], size_t n,
                                      const struct ica_tested_members *members)
{
    size_t n_members = members->n;
    struct ica_candidate best = {0};
    for (size_t i = 0; i < n * n; i++) {
        const struct ica_candidate *a = &names[i / n];
        const struct ica_candidate *b = &names[i % n];
        uint32_t of_a = tester->agreeing[a->name];
        uint32_t of_b = tester->agreeing[b->name];
        if (may_join(tester->tree, a->name, b->name) && a->support >= b->support &&
            is_part(of_a & ~of_b, n_members) && is_part(of_b & ~of_a, n_members) &&
            !is_part(of_a & of_b, n_members) &&
            __builtin_popcount(of_a | of_b) >= (1 - MIN_PART) * (double)n_members) {
            double support = fmin(1, a->support + b->support);
            double value = a->support * a->worth / a->chance + b->support * b->worth / b->chance;
            const struct ica_candidate pair =
                judge(tester, members,
                      (struct ica_candidate){a->name, b->name, true, .support = support}, value);
            best = ica_candidates_best_first(&pair, &best) < 0 ? pair : best;
        }
    }
    return best;
}

static size_t rank(struct ica_name_tester *tester, const struct ica_tested_members *members,
                   struct ica_candidate out[ICA_MAX_CANDIDATES])
{
    struct ica_candidate nouns[ICA_MAX_CANDIDATES];
    struct ica_top_k top_nouns = {nouns, 0, ICA_MAX_CANDIDATES, sizeof *nouns,
                                  ica_candidates_best_first};
    struct ica_top_k top = {out, 0, ICA_MAX_CANDIDATES, sizeof *out, ica_candidates_best_first};
    pool_evidence(tester, members);
    find_agreeing(tester, members);
    for (size_t i = 0; i < tester->group.n; i++) {
        const struct ica_name *name = &tester->tree->names[tester->group.names[i]];
        if (!name->is_sayable ||
            (name->condition.kind == ICA_CONDITION_PLACE &&
             ica_members_check(members, &name->condition) == ICA_CONTRADICTED)) {
            continue;
        }
        const struct ica_candidate candidate = weigh(tester, members, tester->group.names[i]);
        /* Pooling squares the share of a part. */
        if (is_plain_noun(name) && candidate.support >= MIN_PART * MIN_PART) {
            ica_top_k_offer(&top_nouns, &candidate);
        }
        ica_top_k_offer(&top, &candidate);
    }
    ica_top_k_sort(&top_nouns);
    const struct ica_candidate pair = find_pair(tester, nouns, top_nouns.n, members);
    if (pair.is_true) {
        ica_top_k_offer(&top, &pair);
    }
    ica_top_k_sort(&top);
    return top.n;
}

/* The mean of a group of two kinds speaks only for one of them, so the members are asked first. */
size_t ica_names_rank(struct ica_name_tester *tester, const struct ica_tested_members *members,
                      struct ica_candidate out[ICA_MAX_CANDIDATES])
{
    struct ica_tested_members alone = *members;
    alone.n_in_whole = 0; /* it still tells which members a name fits */
    size_t n = rank(tester, &alone, out);
    bool is_mixed = n > 0 && out[0].second != ICA_NO_NAME;
    return is_mixed || members->n_in_whole == 0 ? n : rank(tester, members, out);
}
