/* SPDX-License-Identifier: Apache-2.0 */
/* One score from the evidence for each term of a query, for its whole sentence, and from labels. */
#ifndef ICA_DOMAIN_SEARCH_MATCH_SCORE_H
#define ICA_DOMAIN_SEARCH_MATCH_SCORE_H

#include "domain/search/parsed_query.h"

/* Masks have a bit per term of the query. */
struct ica_match_evidence {
    uint32_t seen;                    /* terms that the image was compared with: */
    double odds[ICA_MAX_QUERY_WORDS]; /* their log-odds */
    bool has_sentence;                /* the image was compared with the whole query's embedding */
    double sentence_odds;
    bool may_be_nonsense; /* the encoder knows only English, and the vocabulary none of the words */
    uint32_t given_labels;    /* terms in labels that people gave */
    uint32_t inferred_labels; /* terms in labels that the program gave */
};

/* 0 to 1. The more terms hold, the higher; one of alternatives is enough, and excluded ones must
 * not hold. An image whose given labels have every term matches whatever it shows. */
double ica_match_score(const struct ica_parsed_query *query,
                       const struct ica_match_evidence *evidence);

/* The lowest score of a confident match, in a search whose best score is `best`. */
double ica_match_cutoff(double best);

#endif
