/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/search/query_evidence.h"

#include <math.h>

#include "domain/vectors/unit_length.h"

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

static struct ica_term_evidence *make(struct ica_query_evidence *evidence, uint32_t entry,
                                      const float *sentence)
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
                                        const struct ica_parsed_query *query, const float *sentence,
                                        struct ica_error *err)
{
    *out = (struct ica_query_evidence){.source = *source, .query = query};
    bool needs_terms =
        !sentence || __builtin_popcount(ica_query_terms(query, false)) <= MAX_SHORT_QUERY;
    ica_evidence_source_init(&out->source);
    for (size_t i = 0, n = 0; i < query->n_terms && n < ICA_MAX_SEEN_TERMS; i++) {
        if (query->terms[i].entry != ICA_NO_TERM && (needs_terms || query->terms[i].is_excluded)) {
            out->terms[i] = make(out, query->terms[i].entry, NULL);
            uint32_t setting = query->terms[i].setting;
            out->settings[i] = setting != ICA_NO_TERM ? make(out, setting, NULL) : NULL;
            n++;
        }
    }
    out->sentence = sentence ? make(out, ICA_NO_TERM, sentence) : NULL;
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
    if (evidence->sentence) {
        out->has_sentence = true;
        out->sentence_odds = ica_term_evidence_odds(evidence->sentence, &image);
    }
}

bool ica_query_evidence_direction(const struct ica_query_evidence *evidence,
                                  enum ica_embedding_space space, float *out)
{
    double sentence_weight = 0;
    for (size_t i = 0; i < evidence->query->n_terms; i++) {
        bool is_excluded = evidence->query->terms[i].is_excluded;
        if (evidence->settings[i]) {
            ica_term_evidence_add_direction(evidence->terms[i], space, 0.5, out);
            ica_term_evidence_add_direction(evidence->settings[i], space, 0.5, out);
        } else if (evidence->terms[i]) {
            ica_term_evidence_add_direction(evidence->terms[i], space,
                                            is_excluded ? EXCLUDED_WEIGHT : 1, out);
        }
        sentence_weight += !is_excluded;
    }
    if (evidence->sentence) {
        ica_term_evidence_add_direction(evidence->sentence, space, sentence_weight, out);
    }
    return ica_unit_length(out, ica_evidence_dim(&evidence->source, space), out);
}

void ica_query_evidence_clear(struct ica_query_evidence *evidence)
{
    ica_scratch_clear(&evidence->source.memory);
    *evidence = (struct ica_query_evidence){0};
}
