/* SPDX-License-Identifier: Apache-2.0 */
/* Scores an image for a whole query by combining the log-odds (evidence) of its terms and of the
 * whole sentence. A term is seen if it was compared with the image's embedding; others can only
 * match labels, such as file names and keywords. */
#include "domain/search/query_evidence.h"

#include <math.h>

#include "domain/vectors/dot.h"

/* ---- Match score ---- */

/* In log-odds. The evidence is calibrated on images that show one thing, by its name. These
 * corrections are heuristics; tools/training/fit_search.py does not fit them. */
#define SHARING_BONUS   1.5 /* one of several terms is only a part of the image */
#define SECOND_BONUS    1.5 /* Only one of two names can be the main subject. */
#define EXCLUDED_BONUS  3.5 /* a small part of an image is enough to exclude it */
#define UNSEEN_BONUS    3.0 /* all words that only labels can match are in them */
#define UNKNOWN_PENALTY 3.0 /* a text without a known word may be a name, or nonsense */
#define MAX_ODDS        20.0

/* The share of a single term beside the whole text. It lifts the mean average precision of short
 * queries by 0.02 to 0.04 over the plain cosine, but does nothing for sentences. */
#define TERM_SHARE (2.0 / 3)

/* The vocabulary may misread a word: "nectarine" is a peach to it, and "pink lady" a woman. So it
 * takes little from the log-odds of the typed words, and what it adds counts in full only up to a
 * likely match. Images that the words themselves surely match stay ahead. */
#define MAX_TERM_PENALTY 1.0
#define LIKELY_ODDS      (-1.0)
#define BEYOND_LIKELY    0.25

/* Scores of a match by labels alone. The program's own names are no proof of what an image shows.
 */
#define GIVEN_LABEL    0.6
#define INFERRED_LABEL 0.15

/* The chance that a word is in an image's text by coincidence. A word of the vocabulary mostly asks
 * for what images show, so a page that mentions a dog ranks below photos of dogs. */
#define VISUAL_COINCIDENCE  0.75
#define LITERAL_COINCIDENCE 0.4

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

/* How many terms the text encoder is given at once. */
static int sentence_length(const struct ica_parsed_query *query)
{
    return ica_query_is_choice(query) ? 1 : count(ica_query_terms(query, false));
}

/* The wanted terms that are likely meant as words: quoted ones, and those outside the vocabulary.
 */
static uint32_t literal_terms(const struct ica_parsed_query *query)
{
    uint32_t terms = 0;
    for (size_t i = 0; i < query->n_terms; i++) {
        const struct ica_query_term *term = &query->terms[i];
        terms |= (uint32_t)(term->is_quoted || term->is_corrected || term->entry == ICA_NO_TERM)
                 << i;
    }
    return terms & ica_query_terms(query, false);
}

double ica_match_written_score(const struct ica_parsed_query *query, uint32_t written)
{
    uint32_t wanted = ica_query_terms(query, false);
    uint32_t literal = literal_terms(query);
    return wanted & ~written ? 0
                             : 1 - pow(LITERAL_COINCIDENCE, count(literal)) *
                                       pow(VISUAL_COINCIDENCE, count(wanted & ~literal));
}

bool ica_match_is_written(const struct ica_parsed_query *query, uint32_t written)
{
    return written &&
           (written & literal_terms(query) || ica_match_written_score(query, written) > 0);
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
    double share = TERM_SHARE / sentence_length(query);
    double helped =
        share * terms_odds(query, evidence, seen) + (1 - share) * evidence->sentence_odds;
    helped = fmin(helped, LIKELY_ODDS + BEYOND_LIKELY * (helped - LIKELY_ODDS));
    /* The projection blurs the typed words too much for them to pick candidates on their own. */
    return evidence->is_projected ? helped
                                  : fmax(helped, evidence->sentence_odds - MAX_TERM_PENALTY);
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

/* The chance that the image shows nothing that is excluded. It shows a phrase if it shows all its
 * terms, so never one with a word that only labels can match. */
static double chance_allowed(const struct ica_parsed_query *query,
                             const struct ica_match_evidence *evidence)
{
    double allowed = query->n_terms > 0;
    double shown = 1;
    for (size_t i = query->n_terms; i-- > 0;) {
        bool counts = query->terms[i].is_excluded && has(evidence->seen, i);
        shown *= counts ? probability(evidence->odds[i] + EXCLUDED_BONUS) : 0;
        if (!query->terms[i].extends_exclusion) {
            allowed *= 1 - shown;
            shown = 1;
        }
    }
    return allowed;
}

static double score(const struct ica_parsed_query *query, const struct ica_match_evidence *evidence)
{
    uint32_t wanted = ica_query_terms(query, false);
    double allowed = chance_allowed(query, evidence);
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
    chance += (1 - chance) * ica_match_written_score(query, evidence->written);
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
    /* In "Lidl receipt", the text has one word and the image shows the other. */
    struct ica_match_evidence typed = *evidence;
    typed.given_labels |= evidence->written & literal_terms(query);
    if (!typos || !evidence->has_sentence) {
        return score(query, &typed);
    }
    struct ica_match_evidence corrected = typed;
    typed.seen &= ~typos;
    corrected.has_sentence = false;
    return fmax(score(query, &typed), score(query, &corrected));
}

double ica_match_cutoff(double best)
{
    return fmax(CUTOFF, SHARE_OF_BEST * best);
}

/* ---- Evidence for terms and sentence --------------------------------------------------------- */

#define EXCLUDED_WEIGHT (-0.3) /* at full weight, candidates would be the term's opposite */
#define MAX_SHORT_QUERY 3      /* terms; the embedding of a longer text needs no help from them */

/* Flag the entries that an image may show if it matches: those of `entry` and of the wanted terms,
 * and everything narrower or broader. They must not count as rivals. NULL when out of memory. */
static const bool *find_related(struct ica_query_evidence *evidence, uint32_t entry)
{
    struct ica_evidence_source *source = &evidence->source;
    size_t n = source->vocabulary->n;
    bool *narrower = ica_scratch_array(&source->memory, n, sizeof *narrower);
    bool *broader = ica_scratch_array(&source->memory, n, sizeof *broader);
    if (source->memory.failed) {
        return NULL;
    }
    for (size_t i = 0; i < evidence->query->n_terms; i++) {
        const struct ica_query_term *term = &evidence->query->terms[i];
        if (term->entry != ICA_NO_TERM && (!term->is_excluded || term->entry == entry)) {
            narrower[term->entry] = broader[term->entry] = true;
        }
        if (term->setting != ICA_NO_TERM) {
            narrower[term->setting] = true;
        }
    }
    ica_term_index_mark_narrower(source->index, narrower);
    ica_term_index_mark_broader(source->index, broader);
    for (size_t i = 0; i < n; i++) {
        narrower[i] |= broader[i];
    }
    return narrower;
}

static struct ica_term_evidence *new_term_evidence(struct ica_query_evidence *evidence,
                                                   uint32_t entry, const float *sentence)
{
    const bool *related = find_related(evidence, entry);
    struct ica_term_evidence *made = ica_scratch_array(&evidence->source.memory, 1, sizeof *made);
    if (made) {
        ica_term_evidence_init(made, &evidence->source, entry, sentence, related);
    }
    return made;
}

enum ica_status ica_query_evidence_init(struct ica_query_evidence *out,
                                        const struct ica_evidence_source *source,
                                        const struct ica_parsed_query *query,
                                        const float *const sentences[], struct ica_error *err)
{
    *out = (struct ica_query_evidence){.source = *source, .query = query};
    bool needs_terms = !sentences[0] || sentence_length(query) <= MAX_SHORT_QUERY;
    ica_evidence_source_init(&out->source);
    for (size_t i = 0, n = 0; i < query->n_terms && n < ICA_MAX_SEEN_TERMS; i++) {
        if (query->terms[i].entry != ICA_NO_TERM && (needs_terms || query->terms[i].is_excluded)) {
            out->terms[i] = new_term_evidence(out, query->terms[i].entry, NULL);
            uint32_t setting = query->terms[i].setting;
            out->settings[i] =
                setting != ICA_NO_TERM ? new_term_evidence(out, setting, NULL) : NULL;
            n++;
        }
    }
    for (size_t i = 0; sentences[i]; i++) {
        out->sentences[out->n_sentences++] = new_term_evidence(out, ICA_NO_TERM, sentences[i]);
    }
    return out->source.memory.failed ? ica_error_nomem(err, "a search") : ICA_OK;
}

void ica_query_evidence_weigh(const struct ica_query_evidence *evidence,
                              enum ica_embedding_space space, const float *embedding,
                              struct ica_match_evidence *out)
{
    const struct ica_weighed_image image = ica_evidence_image(&evidence->source, space, embedding);
    if (!(image.length > 0)) {
        return;
    }
    out->is_projected = space == ICA_SPACE_DEFAULT_MODEL;
    for (size_t i = 0; i < evidence->query->n_terms; i++) {
        if (evidence->terms[i]) {
            out->seen |= UINT32_C(1) << i;
            out->odds[i] = ica_term_evidence_odds(evidence->terms[i], &image);
        }
        if (evidence->settings[i]) {
            out->odds[i] =
                fmax(out->odds[i], ica_term_evidence_odds(evidence->settings[i], &image));
        }
    }
    for (size_t i = 0; i < evidence->n_sentences; i++) {
        double odds = ica_term_evidence_odds(evidence->sentences[i], &image);
        out->sentence_odds = i > 0 ? fmax(out->sentence_odds, odds) : odds;
        out->has_sentence = true;
    }
}

bool ica_query_evidence_direction(const struct ica_query_evidence *evidence,
                                  enum ica_embedding_space space, float *out)
{
    for (size_t i = 0; i < evidence->query->n_terms; i++) {
        bool is_excluded = evidence->query->terms[i].is_excluded;
        if (evidence->settings[i]) {
            ica_term_evidence_add_direction(evidence->terms[i], space, 0.5, out);
            ica_term_evidence_add_direction(evidence->settings[i], space, 0.5, out);
        } else if (evidence->terms[i]) {
            ica_term_evidence_add_direction(evidence->terms[i], space,
                                            is_excluded ? EXCLUDED_WEIGHT : 1, out);
        }
    }
    for (size_t i = 0; i < evidence->n_sentences; i++) {
        ica_term_evidence_add_direction(evidence->sentences[i], space,
                                        sentence_length(evidence->query), out);
    }
    return ica_unit_length(out, ica_evidence_dim(&evidence->source, space), out);
}

void ica_query_evidence_clear(struct ica_query_evidence *evidence)
{
    ica_scratch_clear(&evidence->source.memory);
    *evidence = (struct ica_query_evidence){0};
}
