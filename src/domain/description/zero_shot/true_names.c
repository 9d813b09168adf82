/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses names for a group from its members' zero-shot scores. A name's support is its probability
 * plus that of all narrower names.
 *
 * A name is true of a group if it fits most members, each judged on its own. Of the true names, the
 * one with the greatest support x reward wins, where the reward falls with the number of names
 * below it (Deng et al., "Hedging your bets", CVPR 2012). So a name that fails gives way to a
 * broader one.
 *
 * The constants were chosen with bench_everyday.py and scoreboard.py. */
#include "domain/description/zero_shot/true_names.h"

#include <math.h>
#include <string.h>

#include "base/memory.h"
#include "base/top_k.h"

#define MIN_EMBEDDED     5   /* real SigLIP embeddings needed to ignore the estimated ones */
#define MIN_FIT          0.1 /* a member's support, relative to that of its best name */
#define MIN_ESTIMATE_FIT 0.03
/* For a whole group, people would rather name the activity than its setting. */
#define SCENE_WEIGHT         0.4
#define MIN_VARIETY_FIT      0.5
#define MIN_AGREEING         0.7 /* share of the members that a name must fit */
#define MIN_VARIETY_AGREEING 0.85
#define MIN_SUPPORT          0.12
#define MIN_THING_SUPPORT    0.45
#define MIN_BROAD_SUPPORT    0.2
#define SIZE_PENALTY         0.45 /* exponent by which the reward falls */
#define MAX_SPECIFIC_SIZE    160  /* "pets" or "sports" can stand for two names, "people" cannot */
#define MIN_HALF             0.3  /* share of the members that each of two names must fit */
#define MIN_HALVES           0.85 /* share that the two must fit together */
#define ADJECTIVE_AGREEING   0.8
#define PEOPLE_AGREEING      0.3

struct ranked {
    struct ica_true_name name;
    double usefulness;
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
    };
}

/* Raising the members' mean shares to a power favours what they have in common over what is
 * incidental to each. The total stays the same. */
static void pool_evidence(struct ica_name_tester *tester, const struct ica_tested_members *members)
{
    const struct ica_name *names = tester->tree->names;
    struct ica_support *mean = &tester->image;
    double power = 2 - 1 / (double)members->n;
    double before = 0;
    double after = 0;
    ica_support_reset(mean);
    for (size_t m = 0; m < members->n; m++) {
        for (size_t k = 0; k < members->scores[m]->n; k++) {
            ica_support_add(mean, members->scores[m]->names[k],
                            members->scores[m]->shares[k] / (float)members->n);
        }
    }
    for (size_t i = 0; i < mean->n; i++) {
        float *share = &mean->of[mean->names[i]];
        before += (double)*share;
        *share = (float)pow((double)*share * (*names[mean->names[i]].phrases[0] ? SCENE_WEIGHT : 1),
                            power);
        after += (double)*share;
    }
    ica_support_reset(&tester->group);
    for (size_t i = 0; i < mean->n && after > 0; i++) {
        const struct ica_name *name = &names[mean->names[i]];
        for (size_t k = 0; k < name->n_broader; k++) {
            ica_support_add(&tester->group, name->broader[k],
                            (float)((double)mean->of[mean->names[i]] * before / after));
        }
    }
}

static void find_agreeing(struct ica_name_tester *tester, const struct ica_tested_members *members)
{
    for (size_t i = 0; i < tester->group.n; i++) {
        tester->agreeing[tester->group.names[i]] = 0;
    }
    for (size_t m = 0; m < members->n; m++) {
        const struct ica_name_scores *member = members->scores[m];
        ica_support_of_image(&tester->image, tester->tree, member);
        for (size_t i = 0; i < tester->image.n; i++) {
            uint16_t name = tester->image.names[i];
            double least = tester->tree->names[name].is_variety ? MIN_VARIETY_FIT
                           : member->is_estimate                ? MIN_ESTIMATE_FIT
                                                                : MIN_FIT;
            if ((double)tester->image.of[name] >= least * (double)ica_best_share(member)) {
                tester->agreeing[name] |= UINT32_C(1) << m;
            }
        }
    }
}

static double share_of(uint32_t set, size_t n)
{
    return (double)__builtin_popcount(set) / (double)n;
}

static int most_useful_first(const void *left, const void *right)
{
    const struct ranked *a = left;
    const struct ranked *b = right;
    if (a->usefulness != b->usefulness) {
        return a->usefulness > b->usefulness ? -1 : 1;
    }
    return (int)a->name.name - (int)b->name.name;
}

static struct ranked rank(const struct ica_name_tester *tester, uint16_t name)
{
    float support = fminf(1, tester->group.of[name]);
    double reward = pow(tester->tree->names[name].size, -SIZE_PENALTY);
    return (struct ranked){{name, support}, (double)support * reward};
}

/* A photo of people has many true names, which share its evidence. A work of art has its medium and
 * its subject. A thing has one name, which must be about as likely as all others together. */
static double min_support(const struct ica_name_tree *tree, const struct ica_name *name,
                          size_t n_members)
{
    if (name->level == ICA_CONCEPT_BROAD || name->is_artwork) {
        return MIN_BROAD_SUPPORT;
    }
    if (name->subject != ICA_NO_NAME || tree->themes[name->theme].is_people) {
        return MIN_SUPPORT;
    }
    /* Pooling sharpens the evidence of many members, and not at all that of one. */
    return MIN_THING_SUPPORT - (MIN_THING_SUPPORT - MIN_SUPPORT) / (double)n_members;
}

static void list_true_names(const struct ica_name_tester *tester,
                            const struct ica_tested_members *members, struct ica_true_names *out)
{
    struct ranked best[ICA_MAX_TRUE_NAMES];
    struct ica_top_k top = {best, 0, ICA_MAX_TRUE_NAMES, sizeof *best, most_useful_first};

    for (size_t i = 0; i < tester->group.n; i++) {
        const struct ranked ranked = rank(tester, tester->group.names[i]);
        const struct ica_name *name = &tester->tree->names[ranked.name.name];
        double least = min_support(tester->tree, name, members->n);
        if (name->is_sayable && (double)ranked.name.support >= least &&
            share_of(tester->agreeing[ranked.name.name], members->n) >=
                (name->is_variety ? MIN_VARIETY_AGREEING : MIN_AGREEING)) {
            ica_top_k_offer(&top, &ranked);
        }
    }
    ica_top_k_sort(&top);
    for (; out->n < top.n; out->n++) {
        out->items[out->n] = best[out->n].name;
    }
}

/* The most useful plain name for a good part of the members, none of whom are `taken`. */
static struct ica_true_name find_half(const struct ica_name_tester *tester, size_t n,
                                      uint32_t taken)
{
    struct ranked best = {.name.name = ICA_NO_NAME};
    for (size_t i = 0; i < tester->group.n; i++) {
        const struct ranked ranked = rank(tester, tester->group.names[i]);
        const struct ica_name *name = &tester->tree->names[ranked.name.name];
        uint32_t agreeing = tester->agreeing[ranked.name.name];
        if (name->is_sayable && !name->is_variety && !*name->phrases[0] && !(agreeing & taken) &&
            __builtin_popcount(agreeing) > 1 && share_of(agreeing, n) >= MIN_HALF &&
            (double)ranked.name.support >= MIN_SUPPORT && most_useful_first(&ranked, &best) < 0) {
            best = ranked;
        }
    }
    return best.name;
}

static void find_halves(const struct ica_name_tester *tester, size_t n, struct ica_true_names *out)
{
    const struct ica_true_name first = find_half(tester, n, 0);
    uint32_t taken = first.name == ICA_NO_NAME ? UINT32_MAX : tester->agreeing[first.name];
    const struct ica_true_name second = find_half(tester, n, taken);
    if (second.name != ICA_NO_NAME &&
        share_of(taken | tester->agreeing[second.name], n) >= MIN_HALVES) {
        out->halves[0] = first;
        out->halves[1] = second;
    }
}

void ica_true_names_find(struct ica_name_tester *tester, const struct ica_tested_members *members,
                         struct ica_true_names *out)
{
    *out = (struct ica_true_names){.halves[0].name = ICA_NO_NAME, .adjective = ICA_NO_ADJECTIVE};
    pool_evidence(tester, members);
    find_agreeing(tester, members);
    list_true_names(tester, members, out);
    if (out->n == 0 || tester->tree->names[out->items[0].name].size > MAX_SPECIFIC_SIZE) {
        find_halves(tester, members->n, out);
    }
    uint32_t people = 0;
    for (size_t m = 0; m < members->n; m++) {
        uint32_t alike = 0;
        for (size_t other = 0; other < members->n; other++) {
            alike |= (uint32_t)(members->scores[other]->adjective == members->scores[m]->adjective)
                     << other;
        }
        if (share_of(alike, members->n) >= ADJECTIVE_AGREEING) {
            out->adjective = members->scores[m]->adjective;
        }
        people |= (uint32_t)members->scores[m]->shows_person << m;
    }
    out->shows_people = share_of(people, members->n) >= PEOPLE_AGREEING;
}

uint16_t ica_depicted_name(struct ica_name_tester *tester, const struct ica_tested_members *members)
{
    const struct ica_name_tree *tree = tester->tree;
    struct ica_name_scores scores[ICA_MAX_TESTED_MEMBERS] = {0};
    struct ica_tested_members rest = {.n = members->n};
    for (size_t m = 0; m < members->n; m++) {
        const struct ica_name_scores *all = members->scores[m];
        float total = 0;
        for (size_t k = 0; k < all->n && !all->is_estimate; k++) {
            if (!tree->names[all->names[k]].is_artwork) {
                scores[m].names[scores[m].n] = all->names[k];
                total += scores[m].shares[scores[m].n++] = all->shares[k];
            }
        }
        for (size_t k = 0; k < scores[m].n && total > 0; k++) {
            scores[m].shares[k] /= total;
        }
        rest.scores[m] = &scores[m];
    }
    struct ica_true_names found;
    ica_true_names_find(tester, &rest, &found);
    return found.n > 0 && (double)found.items[0].support >= MIN_THING_SUPPORT ? found.items[0].name
                                                                              : ICA_NO_NAME;
}
