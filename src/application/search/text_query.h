/* SPDX-License-Identifier: Apache-2.0 */
/* The words of a text search: understanding them, and scoring an image by them.
 *
 * A score depends on the query and on that image alone. An initialised query is read-only, so
 * several threads may use it. */
#ifndef ICA_APPLICATION_SEARCH_TEXT_QUERY_H
#define ICA_APPLICATION_SEARCH_TEXT_QUERY_H

#include <stddef.h>
#include <stdint.h>

#include "application/runs/cluster_images.h"
#include "domain/search/parsed_query.h"

struct ica_text_scoring;

/* Starts all zero. Everything but `refiner` is owned. */
struct ica_text_query {
    char *english;        /* what the text encoder is given */
    char **unknown_words; /* as typed, valid UTF-8; they match labels only, unless they are typos */
    size_t n_unknown_words;
    const struct ica_parsed_query *parsed; /* has no terms without a vocabulary */
    uint32_t wanted_terms;                 /* one bit per term */
    uint32_t excluded_terms;

    /* Unit vector in the space of the engine's model. NULL if that model cannot be searched for
     * this text. */
    float *first_pass;
    /* The engine's model has a text encoder of its own: scores are plain cosines with
     * `first_pass`, labels add nothing, and there is no refiner and no cut-off. */
    bool is_direct;

    struct ica_embedder *refiner; /* the re-ranking model, SigLIP; NULL if it is not installed */
    float *refined;               /* unit vector in the refiner's space; NULL without one */
    bool is_foreign; /* only the refiner understands the text, so it has to embed every image */

    struct ica_text_scoring *scoring; /* private */
};

/* The evidence for scoring one image. Embeddings need not be normalised. */
struct ica_text_candidate {
    const float *embedding; /* from the engine's model; may be NULL */
    const float *refined;   /* from the refiner; may be NULL */
    /* Results of ica_text_query_match_label(), combined with `|`: */
    uint32_t given_labels;    /* users' labels: path, keywords, names of groups */
    uint32_t inferred_labels; /* generated labels: names of groups, themes, events */
    uint32_t written;         /* the terms whose phrases are in the text in the image */
};

/* The model that re-ranks the results of the engine's model: SigLIP 2 or else SigLIP, if it is
 * among the engine's models and the engine's own model has no text encoder. Otherwise NULL. */
struct ica_embedder *ica_text_search_refiner(const struct ica_engine *engine);

/* Whether images embedded by the engine's model can be searched by text. */
bool ica_text_search_is_supported(const struct ica_engine *engine);

/* Fails with ICA_EINVALID unless text search works without the refiner's embeddings; also with
 * ICA_EMODEL (the vocabulary is damaged), ICA_ENOMEM. */
enum ica_status ica_text_search_require_first_pass(const struct ica_engine *engine,
                                                   struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `out`, which the caller clears whatever is returned. `language` decides only
 * where the words fit several languages. Words that are not understood are no error. ICA_EINVALID
 * (no words; none of the engine's models supports text search), ICA_EMODEL, ICA_ETOOLARGE,
 * ICA_ENOMEM. */
enum ica_status ica_text_query_init(struct ica_text_query *out, const struct ica_engine *engine,
                                    const char *text, enum ica_language language,
                                    struct ica_error *err) ICA_MUST_CHECK;

void ica_text_query_clear(struct ica_text_query *query);

/* The terms of the query that occur in a folded label, one bit each. Synonyms count. */
uint32_t ica_text_query_match_label(const struct ica_text_query *query, const char *label);

/* How likely the image is to match, 0 to 1, on one scale with and without a refined embedding; for
 * a direct query the cosine. */
double ica_text_query_score(const struct ica_text_query *query,
                            const struct ica_text_candidate *candidate);

/* The lowest score that counts as a confident match, given the best score of the search. A
 * threshold that the user gave replaces it. */
double ica_text_query_cutoff(const struct ica_text_query *query, double best_score);

#endif
