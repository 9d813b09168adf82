/* SPDX-License-Identifier: Apache-2.0 */
/* Names are elected, as by a single transferable vote. Each image ranks the names that are true of
 * it, narrow ones first, and goes to the first that is still open. Names with too few votes are
 * closed one by one, so "dogs in a pool" gives way to "dogs in the water".
 *
 * The constants were chosen on half of Flickr8k and on three blogs (bench/quality.md). */
#include "domain/themes/election.h"

#include <math.h>

#include "base/top_k.h"
#include "domain/clustering/auto/visual_groups.h"
#include "domain/description/thresholds.h"
#include "domain/themes/theme_labels.h"

#define MAX_CHOICES 8

struct choice {
    uint16_t name;
    float worth;
};

struct ballot {
    struct choice choices[MAX_CHOICES]; /* the best first */
    size_t n;
};

struct candidate {
    bool is_closed;
    size_t votes;
};

struct election {
    const struct ica_name_tree *tree;
    const struct ica_name_scores *scores;
    size_t n;
    int32_t *out;
    struct ballot *ballots;       /* per image */
    struct candidate *candidates; /* per name */
};

/* Estimated embeddings recognise settings well, and other things less well. */
static double min_support(const struct ica_name *name, bool is_estimate)
{
    return is_estimate && !name->is_obvious ? ICA_LIKELY_SUPPORT : ICA_SOME_SUPPORT;
}

static int best_first(const void *left, const void *right)
{
    const struct choice *a = left;
    const struct choice *b = right;
    return a->worth != b->worth ? (a->worth > b->worth ? -1 : 1) : (int)a->name - (int)b->name;
}

static void fill_ballot(const struct election *self, size_t row, struct ica_support *support)
{
    const struct ica_name_scores *scores = &self->scores[row];
    struct ballot *ballot = &self->ballots[row];
    struct ica_top_k top = {ballot->choices, 0, MAX_CHOICES, sizeof(struct choice), best_first};
    ica_support_of_image(support, self->tree, scores);
    for (size_t i = 0; i < support->n; i++) {
        uint16_t index = support->names[i];
        const struct ica_name *name = &self->tree->names[index];
        bool is_true = (double)support->of[index] >= min_support(name, scores->is_estimate);
        if (is_true && ica_may_name_group(self->tree, index)) {
            const struct choice choice = {index, support->of[index] / sqrtf(name->size)};
            ica_top_k_offer(&top, &choice);
        }
    }
    ica_top_k_sort(&top);
    ballot->n = top.n;
}

/* File the image under the first open name on its ballot. */
static void vote(const struct election *self, size_t row)
{
    const struct ballot *ballot = &self->ballots[row];
    self->out[row] = ICA_NOISE;
    for (size_t k = 0; k < ballot->n; k++) {
        struct candidate *candidate = &self->candidates[ballot->choices[k].name];
        if (!candidate->is_closed) {
            self->out[row] = ballot->choices[k].name;
            candidate->votes++;
            return;
        }
    }
}

/* The next name to close, or ICA_NO_NAME if all have enough votes. Narrow names go before broad
 * ones, which may still get enough from them. */
static uint16_t find_loser(const struct election *self)
{
    const struct ica_name_tree *tree = self->tree;
    size_t least = ica_min_group_size(self->n);
    uint16_t loser = ICA_NO_NAME;
    size_t lowest = SIZE_MAX;
    for (uint16_t i = 0; i < tree->n_everyday; i++) {
        const struct candidate *candidate = &self->candidates[i];
        size_t rank = tree->names[i].size * least + candidate->votes;
        if (!candidate->is_closed && candidate->votes > 0 && candidate->votes < least &&
            rank < lowest) {
            loser = i;
            lowest = rank;
        }
    }
    return loser;
}

void ica_names_elect(const struct ica_name_tree *tree, const struct ica_name_scores scores[],
                     const bool votes[], size_t n, int32_t out[], struct ica_scratch *scratch)
{
    struct ica_support support = ica_support_new(tree, scratch);
    struct election self = {
        tree, scores, n, .ballots = ica_scratch_array(scratch, n, sizeof *self.ballots),
        .candidates = ica_scratch_array(scratch, tree->n_names, sizeof *self.candidates)};
    self.out = out;
    if (scratch->failed) {
        return;
    }
    for (size_t row = 0; row < n; row++) {
        if (votes[row]) {
            fill_ballot(&self, row, &support);
        }
        vote(&self, row);
    }
    for (uint16_t loser; (loser = find_loser(&self)) != ICA_NO_NAME;) {
        self.candidates[loser].is_closed = true;
        for (size_t row = 0; row < n; row++) {
            if (out[row] == loser) {
                vote(&self, row);
            }
        }
    }
}
