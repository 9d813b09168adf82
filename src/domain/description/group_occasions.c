/* SPDX-License-Identifier: Apache-2.0 */
/* Recognises a group's occasion, such as a wedding, from zero-shot scores. An event's photos are
 * mixed (the couple, the cake, the guests), so unlike a name it need not fit most of them. */
#include <assert.h>
#include <math.h>

#include "domain/description/naming.h"
#include "domain/events/occasions.h"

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

void ica_naming_find_occasions(const struct ica_naming *self)
{
    struct occasion_finder finder;
    occasion_finder_init(&finder, self->input->scored.tree);
    for (size_t c = 0; c < self->input->clustering->n_clusters; c++) {
        self->out[c].occasion = find_occasion(&finder, self->groups[c].members);
    }
}
