/* SPDX-License-Identifier: Apache-2.0 */
/* Scores an image for a whole query. */
#ifndef ICA_DOMAIN_SEARCH_QUERY_EVIDENCE_H
#define ICA_DOMAIN_SEARCH_QUERY_EVIDENCE_H

#include "domain/search/parsed_query.h"
#include "domain/search/term_evidence.h"

/* ---- Match score ----
 * One score from the evidence for each term of a query, for its whole sentence, and from labels. */

/* Masks have a bit per term of the query. */
struct ica_match_evidence {
    uint32_t seen;                    /* terms that the image was compared with: */
    double odds[ICA_MAX_QUERY_WORDS]; /* their log-odds */
    bool has_sentence;                /* the image was compared with the whole query's embedding */
    double sentence_odds;
    bool is_projected;    /* the odds are estimated from the default model's embedding */
    bool may_be_nonsense; /* the encoder knows only English, and the vocabulary none of the words */
    uint32_t given_labels;    /* terms in labels that people gave */
    uint32_t inferred_labels; /* terms in labels that the program gave */
    uint32_t written;         /* terms whose phrases are in the text in the image */
};

/* 0 to 1. The more terms hold, the higher; one of alternatives is enough, and excluded ones must
 * not hold. An image whose given labels have every term matches whatever it shows. */
double ica_match_score(const struct ica_parsed_query *query,
                       const struct ica_match_evidence *evidence);

/* How likely an image is to be meant because its text has the `written` terms: 0 unless these are
 * all the wanted ones. */
double ica_match_written_score(const struct ica_parsed_query *query, uint32_t written);

/* Whether the `written` terms add to an image's score. */
bool ica_match_is_written(const struct ica_parsed_query *query, uint32_t written);

/* The lowest score of a confident match, in a search whose best score is `best`. */
double ica_match_cutoff(double best);

/* ---- Evidence for terms and sentence ---- */

#define ICA_MAX_SEEN_TERMS 12 /* further ones count only in the sentence and in labels */

/* Starts all zero, and must not move. Read-only once initialised. */
struct ica_query_evidence {
    struct ica_evidence_source source;
    const struct ica_parsed_query *query;
    struct ica_term_evidence *terms[ICA_MAX_QUERY_WORDS]; /* NULL for a term that is not compared */
    /* for terms that can also be read as a setting */
    struct ica_term_evidence *settings[ICA_MAX_QUERY_WORDS];
    struct ica_term_evidence *sentences[ICA_MAX_QUERY_WORDS]; /* the best one counts */
    size_t n_sentences;
};

/* `source` is copied and initialised. `sentences` ends with NULL, and has SigLIP's unit embedding
 * of the text, or of each of its alternatives, or none. These and `query` are borrowed until the
 * caller clears `out`, which it must do even after a failure. Fails with ICA_ENOMEM. */
enum ica_status ica_query_evidence_init(struct ica_query_evidence *out,
                                        const struct ica_evidence_source *source,
                                        const struct ica_parsed_query *query,
                                        const float *const sentences[],
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Fill in all of `out` but its labels. An embedding of length 0 gives no evidence. */
void ica_query_evidence_weigh(const struct ica_query_evidence *evidence,
                              enum ica_embedding_space space, const float *embedding,
                              struct ica_match_evidence *out);

/* Fill the all-zero `out` with the unit vector whose nearest embeddings are the best candidates.
 * False if the query has nothing to compare images with. */
bool ica_query_evidence_direction(const struct ica_query_evidence *evidence,
                                  enum ica_embedding_space space, float *out);

void ica_query_evidence_clear(struct ica_query_evidence *evidence);

#endif
