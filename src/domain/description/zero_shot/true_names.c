/* SPDX-License-Identifier: Apache-2.0 */
/* Ranks the names of a group. A name's support is its share of the members' evidence, together with
 * that of all narrower names. Its worth is
 *
 *     support x reward x contrast.
 *
 * The reward grows with specificity, so a doubtful name gives way to a broader one (Deng et al.,
 * "Hedging your bets", CVPR 2012). The contrast falls with the name's support in the sibling
 * groups: "footwear" says nothing in a shoe shop.
 *
 * The constants were chosen with bench/scoreboard.py and its contact sheets. */
#include "domain/description/zero_shot/true_names.h"

#include <math.h>
#include <string.h>

#include "base/memory.h"
#include "base/top_k.h"

#define MIN_EMBEDDED          5   /* real SigLIP embeddings needed to ignore the estimated ones */
#define MIN_FIT               0.2 /* a member agrees with this support, relative to its best name's */
#define MIN_SUPPORT           0.2
#define MIN_ESTIMATE_SUPPORT  0.3
#define MIN_PREFERRED_SUPPORT 0.3
#define DOUBT_POWER           0.3 /* low, since SigLIP puts catalogue shots far from every text */
#define CONTRAST_POWER        0.3
#define SCENE_WEIGHT          0.4 /* people would rather name a group's activity than its setting */
#define BREED_WEIGHT          2.0 /* an image's scores limit the lead of its breed */
#define PREFERRED_REWARD      10.0
#define MIN_PART              0.25 /* the share of the members that each of two names needs for itself */
#define PAIR_REWARD           0.8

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
    size_t n_wanted = ica_size_min(n, ICA_MAX_TESTED_MEMBERS);
    for (size_t m = 0, rank = 0; out.n < n_wanted; m++) {
        const struct ica_name_scores *member = &scores[cluster->members[m]];
        if ((takes_all || !member->is_estimate) && rank++ == (2 * out.n + 1) * n / (2 * n_wanted)) {
            out.scores[out.n++] = member;
        }
    }
    return out;
}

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
 * incidental to each. Returns the mean probability that any name fits. */
static double pool_evidence(struct ica_name_tester *tester,
                            const struct ica_tested_members *members)
{
    const struct ica_name *names = tester->tree->names;
    struct ica_support *mean = &tester->image;
    double fit = 0;
    double total = 0;
    ica_support_reset(mean);
    for (size_t m = 0; m < members->n; m++) {
        const struct ica_name_scores *member = members->scores[m];
        for (size_t k = 0; k < member->n; k++) {
            ica_support_add(mean, member->names[k], member->shares[k]);
            fit += (double)member->shares[k];
        }
    }
    for (size_t i = 0; i < mean->n; i++) {
        float *share = &mean->of[mean->names[i]];
        const struct ica_name *name = &names[mean->names[i]];
        bool is_breed = name->is_pet && name->level == ICA_CONCEPT_BREED && members->n > 1;
        double weight = is_breed ? BREED_WEIGHT : name->subject != ICA_NO_NAME ? SCENE_WEIGHT : 1;
        *share = (float)pow((double)*share / fit * weight, 2 - 1 / (double)members->n);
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
    return fit / (double)members->n;
}

void ica_name_tester_add_sibling(struct ica_name_tester *tester,
                                 const struct ica_tested_members *members)
{
    (void)pool_evidence(tester, members);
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
        double least = MIN_FIT * (double)ica_best_share(members->scores[m]);
        ica_support_of_image(&tester->image, tester->tree, members->scores[m]);
        for (size_t i = 0; i < tester->image.n; i++) {
            uint16_t name = tester->image.names[i];
            tester->agreeing[name] |= (uint32_t)((double)tester->image.of[name] >= least) << m;
        }
    }
}

int ica_candidates_by_worth(const void *left, const void *right)
{
    const struct ica_candidate *a = left;
    const struct ica_candidate *b = right;
    return a->worth != b->worth ? (a->worth > b->worth ? -1 : 1) : (int)a->name - (int)b->name;
}

static int best_first(const void *left, const void *right)
{
    const struct ica_candidate *a = left;
    const struct ica_candidate *b = right;
    return a->is_true != b->is_true ? b->is_true - a->is_true : ica_candidates_by_worth(a, b);
}

static struct ica_candidate weigh(const struct ica_name_tester *tester, uint16_t name)
{
    double support = fmin(1, (double)tester->group.of[name]);
    double contrast = pow(1 + fmax(0, tester->totals[name] - support), -CONTRAST_POWER);
    return (struct ica_candidate){name, ICA_NO_NAME, .support = support,
                                  .worth = support * (double)tester->tree->names[name].reward *
                                           contrast};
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
                                      size_t n_members)
{
    struct ica_candidate best = {0};
    for (size_t i = 0; i < n * n; i++) {
        const struct ica_candidate *a = &names[i / n];
        const struct ica_candidate *b = &names[i % n];
        uint32_t of_a = tester->agreeing[a->name];
        uint32_t of_b = tester->agreeing[b->name];
        double worth = PAIR_REWARD * (a->worth + b->worth);
        if (worth > best.worth && may_join(tester->tree, a->name, b->name) &&
            a->support >= b->support && is_part(of_a & ~of_b, n_members) &&
            is_part(of_b & ~of_a, n_members) && !is_part(of_a & of_b, n_members) &&
            __builtin_popcount(of_a | of_b) >= (1 - MIN_PART) * (double)n_members) {
            best = (struct ica_candidate){a->name, b->name, true, fmin(1, a->support + b->support),
                                          worth};
        }
    }
    return best;
}

/* Offer each of the user's names once, with its mean share over the members. */
static void offer_preferred(const struct ica_name_tree *tree,
                            const struct ica_tested_members *members, struct ica_top_k *top)
{
    size_t n = members->n * ICA_MAX_PREFERRED;
    for (size_t i = 0; i < n; i++) {
        const struct ica_preferred_share *own =
            &members->scores[i % members->n]->preferred[i / members->n];
        double support = 0;
        bool is_first = own->share > 0;
        for (size_t k = 0; k < n && is_first; k++) {
            const struct ica_preferred_share *other =
                &members->scores[k % members->n]->preferred[k / members->n];
            if (other->name == own->name && other->share > 0) {
                support += (double)other->share / (double)members->n;
                is_first = k >= i;
            }
        }
        if (is_first) {
            ica_top_k_offer(top,
                            &(struct ica_candidate){(uint16_t)(tree->n_names + own->name),
                                                    ICA_NO_NAME, support >= MIN_PREFERRED_SUPPORT,
                                                    support, PREFERRED_REWARD * support});
        }
    }
}

/* Doubt between two flowers matters less than doubt between a lamp and a ghost, so a name needs
 * more support where its broader names have little. A photo of people has many true names, which
 * share its evidence. The small model is often sure of a wrong thing. */
static double min_support(const struct ica_name_tester *tester, const struct ica_name *name,
                          const struct ica_tested_members *members)
{
    if (members->n == 1) { /* pooling does not sharpen the evidence of one image */
        return MIN_SUPPORT / 4;
    }
    bool is_estimate = members->scores[0]->is_estimate;
    float field = 0;
    for (size_t k = 0; k < name->n_broader; k++) {
        field = fmaxf(field, tester->group.of[name->broader[k]]);
    }
    double least =
        is_estimate && name->level != ICA_CONCEPT_BROAD ? MIN_ESTIMATE_SUPPORT : MIN_SUPPORT;
    return (name->is_person || name->subject != ICA_NO_NAME ? least / 2 : least) / (double)field;
}

size_t ica_names_rank(struct ica_name_tester *tester, const struct ica_tested_members *members,
                      struct ica_candidate out[ICA_MAX_CANDIDATES])
{
    struct ica_candidate nouns[ICA_MAX_CANDIDATES];
    struct ica_top_k top_nouns = {nouns, 0, ICA_MAX_CANDIDATES, sizeof *nouns, best_first};
    struct ica_top_k top = {out, 0, ICA_MAX_CANDIDATES, sizeof *out, best_first};
    bool are_estimates = members->scores[0]->is_estimate && members->n > 1;
    double trust = pow(pool_evidence(tester, members), are_estimates ? 1 : DOUBT_POWER);
    find_agreeing(tester, members);
    for (size_t i = 0; i < tester->group.n; i++) {
        struct ica_candidate candidate = weigh(tester, tester->group.names[i]);
        const struct ica_name *name = &tester->tree->names[candidate.name];
        double least = min_support(tester, name, members);
        if (!name->is_sayable) {
            continue;
        }
        /* In a mixed group, both a name and its broader ones have half the support. */
        if (is_plain_noun(name) && 4 * candidate.support * trust >= least) {
            ica_top_k_offer(&top_nouns, &candidate);
        }
        candidate.is_true =
            candidate.support * trust >= least &&
            2 * (size_t)__builtin_popcount(tester->agreeing[candidate.name]) > members->n;
        ica_top_k_offer(&top, &candidate);
    }
    ica_top_k_sort(&top_nouns);
    const struct ica_candidate pair = find_pair(tester, nouns, top_nouns.n, members->n);
    if (pair.is_true) {
        ica_top_k_offer(&top, &pair);
    }
    offer_preferred(tester->tree, members, &top);
    ica_top_k_sort(&top);
    return top.n;
}
