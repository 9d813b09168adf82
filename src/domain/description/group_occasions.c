/* SPDX-License-Identifier: Apache-2.0 */
/* Recognises a group's occasion, such as a wedding, from zero-shot scores. An event's photos are
 * mixed (the couple, the cake, the guests), so unlike a name it need not fit most of them. */
#include <math.h>

#include "domain/description/naming.h"
#include "domain/events/occasions.h"

/* A photo shows an occasion for sure if the occasion's signs (names that indicate it) have this
 * share of the evidence; with less it counts in proportion. The values are heuristics, which
 * bench/bench_titles.py checks. */
#define SURE          0.35
#define SURE_ESTIMATE 0.2 /* an estimate spreads its evidence over more names */
#define CEREMONY_GAIN 1.5 /* a wedding is a party too */

/* The tree's index of each sign of one occasion, or ICA_NO_NAME. */
struct signs {
    const struct ica_name_tree *tree;
    uint16_t names[ICA_MAX_OCCASION_SIGNS];
};

/* A scene is a sign if it implies one: "people at a party". */
static bool is_sign(const struct signs *signs, uint16_t index)
{
    const struct ica_name *name = &signs->tree->names[index];
    bool found = false;
    for (size_t s = 0; s < ICA_MAX_OCCASION_SIGNS && !found; s++) {
        uint16_t sign = signs->names[s];
        found = *name->phrases[0] ? ica_name_implies(name, sign) : index == sign;
    }
    return found;
}

static double share_showing(const struct signs *signs, const struct ica_tested_members *members)
{
    double total = 0;
    for (size_t m = 0; m < members->n; m++) {
        const struct ica_name_scores *photo = members->scores[m];
        double share = 0;
        for (size_t i = 0; i < photo->n; i++) {
            share += is_sign(signs, photo->names[i]) ? (double)photo->shares[i] : 0;
        }
        total += fmin(1, share / (photo->is_estimate ? SURE_ESTIMATE : SURE)) / (double)members->n;
    }
    return total;
}

static double rank_of(struct ica_occasion_guess guess)
{
    bool is_ceremony = guess.occasion && guess.occasion->kind != ICA_OCCASION_ACTIVITY;
    return guess.share * (is_ceremony ? CEREMONY_GAIN : 1);
}

void ica_naming_find_occasions(const struct ica_naming *self)
{
    for (size_t o = 0; o < ica_n_occasions; o++) {
        struct signs signs = {.tree = self->input->scored.tree};
        for (size_t s = 0; s < ICA_MAX_OCCASION_SIGNS; s++) {
            const char *sign = ica_occasions[o].signs[s];
            signs.names[s] = sign ? ica_name_find(signs.tree, sign, "") : ICA_NO_NAME;
        }
        for (size_t c = 0; c < self->input->clustering->n_clusters; c++) {
            const struct ica_occasion_guess guess = {
                &ica_occasions[o], share_showing(&signs, self->groups[c].members)};
            if (rank_of(guess) > rank_of(self->out[c].occasion)) {
                self->out[c].occasion = guess;
            }
        }
    }
}
