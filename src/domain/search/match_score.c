/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/search/match_score.h"

#include <math.h>

/* In log-odds. The evidence is calibrated on images that show one thing, by its name. */
#define SHARING_BONUS   1.5 /* one of several terms is only a part of the image */
#define SECOND_BONUS    1.5 /* of two names, only one can be the main subject */
#define EXCLUDED_BONUS  3.5 /* a small part of an image is enough to exclude it */
#define UNSEEN_BONUS    3.0 /* all words that only labels can match are in them */
#define UNKNOWN_PENALTY 3.0 /* a text without a known word may be a name, or nonsense */
#define MAX_ODDS        20.0

/* The share of a single term beside the whole text. It lifts the mean average precision of short
 * queries by 0.02 to 0.04 over the plain cosine, but does nothing for sentences. */
#define TERM_SHARE (2.0 / 3)

/* Scores of a match by labels alone. The program's own names are no proof of what an image shows.
 */
#define GIVEN_LABEL    0.6
#define INFERRED_LABEL 0.15

/* Chosen for a precision of about 0.85 on short queries with SigLIP. */
#define CUTOFF        0.15
#define SHARE_OF_BEST 0.4

static double probability(double odds)
{
    return 1 / (1 + exp(-odds));
}

static double log_odds(double chance)
{
    return fmax(-MAX_ODDS, fmin(MAX_ODDS, log(chance) - log1p(-chance)));
}

static bool has(uint32_t mask, size_t term)
{
    return (mask >> term & 1U) != 0;
}

static int count(uint32_t mask)
{
    return __builtin_popcount(mask);
}

static double term_odds(const struct ica_match_evidence *evidence, size_t i)
{
    return has(evidence->given_labels, i)
               ? log_odds(GIVEN_LABEL + (1 - GIVEN_LABEL) * probability(evidence->odds[i]))
               : evidence->odds[i];
}

/* The mean over the terms of the non-empty `mask`, where alternatives count as their best. A short
 * query means each of its words, so there the weakest term weighs more. */
static double terms_odds(const struct ica_parsed_query *query,
                         const struct ica_match_evidence *evidence, uint32_t mask)
{
    double odds[ICA_MAX_QUERY_WORDS];
    size_t n = 0;
    size_t n_names = 0;
    for (size_t i = 0; i < query->n_terms; i++) {
        if (has(mask, i) && n > 0 && query->terms[i].is_alternative) {
            odds[n - 1] = fmax(odds[n - 1], term_odds(evidence, i));
        } else if (has(mask, i)) {
            odds[n++] = term_odds(evidence, i);
            n_names += !query->terms[i].is_modifier;
        }
    }
    double mean = 0;
    double weakest = MAX_ODDS;
    for (size_t i = 0; i < n; i++) {
        mean += odds[i] / (double)n;
        weakest = fmin(weakest, odds[i]);
    }
    return mean + (weakest - mean) * 2 / (double)(n * n) + SHARING_BONUS * (n > 1) +
           SECOND_BONUS * (n_names > 1);
}

static double image_odds(const struct ica_parsed_query *query,
                         const struct ica_match_evidence *evidence, uint32_t wanted)
{
    uint32_t seen = wanted & evidence->seen;
    if (!evidence->has_sentence) {
        return seen ? terms_odds(query, evidence, seen) : -MAX_ODDS;
    }
    if (!seen) {
        return evidence->sentence_odds - UNKNOWN_PENALTY * evidence->may_be_nonsense;
    }
    double share = TERM_SHARE / count(wanted);
    return share * terms_odds(query, evidence, seen) + (1 - share) * evidence->sentence_odds;
}

static bool has_number(const struct ica_parsed_query *query, uint32_t mask)
{
    for (size_t i = 0; i < query->n_terms; i++) {
        if (has(mask, i) && query->terms[i].folded[0] >= '0' && query->terms[i].folded[0] <= '9') {
            return true;
        }
    }
    return false;
}

/* The log-odds that `labels` add for the words that only labels can match. */
static double label_odds(const struct ica_parsed_query *query, uint32_t wanted, uint32_t unseen,
                         uint32_t labels)
{
    if (!(unseen & labels)) {
        return 0;
    }
    /* "IMG_1038" names a file, and IMG_1046 is another one. */
    bool is_other_name = unseen == wanted && has_number(query, unseen & ~labels);
    return is_other_name ? -UNKNOWN_PENALTY : UNSEEN_BONUS * count(unseen & labels) / count(unseen);
}

static double score(const struct ica_parsed_query *query, const struct ica_match_evidence *evidence)
{
    uint32_t wanted = ica_query_terms(query, false);
    double allowed = query->n_terms > 0;
    for (size_t i = 0; i < query->n_terms; i++) {
        if (has(evidence->seen & ~wanted, i)) {
            allowed *= 1 - probability(evidence->odds[i] + EXCLUDED_BONUS);
        }
    }
    if (!wanted) {
        return allowed;
    }
    uint32_t unknown = 0;
    for (size_t i = 0; i < query->n_terms; i++) {
        unknown |= (uint32_t)(query->terms[i].entry == ICA_NO_TERM) << i;
    }
    uint32_t labels = evidence->given_labels | (evidence->inferred_labels & unknown);
    double chance = probability(image_odds(query, evidence, wanted) +
                                label_odds(query, wanted, wanted & ~evidence->seen, labels));
    if ((wanted & ~labels & ~evidence->inferred_labels) == 0) {
        double least = wanted & ~labels ? INFERRED_LABEL : GIVEN_LABEL;
        chance = fmax(chance, least + chance / 10); /* keeps the order of such images */
    }
    return chance * allowed;
}

/* A corrected word may be a real one that only the text encoder knows, so the better reading
 * counts: the sentence as typed, or the corrected terms. */
double ica_match_score(const struct ica_parsed_query *query,
                       const struct ica_match_evidence *evidence)
{
    uint32_t typos = 0;
    for (size_t i = 0; i < query->n_terms; i++) {
        typos |= (uint32_t)(query->terms[i].is_corrected && !query->terms[i].is_excluded) << i;
    }
    if (!typos || !evidence->has_sentence) {
        return score(query, evidence);
    }
    struct ica_match_evidence typed = *evidence;
    struct ica_match_evidence corrected = *evidence;
    typed.seen &= ~typos;
    corrected.has_sentence = false;
    return fmax(score(query, &typed), score(query, &corrected));
}

double ica_match_cutoff(double best)
{
    return fmax(CUTOFF, SHARE_OF_BEST * best);
}
