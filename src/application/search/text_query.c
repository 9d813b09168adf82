/* SPDX-License-Identifier: Apache-2.0 */
/* Parses and embeds a text query, and scores images against it. A direct query uses the model's own
 * text encoder; others use the vocabulary, then the refiner (a re-ranking model), if any. */
#include "application/search/text_query.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "application/models/model_set.h"
#include "application/search/image_search.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/search/label_matcher.h"
#include "domain/search/parsed_query.h"
#include "domain/search/query_evidence.h"
#include "domain/vectors/dot.h"
#include "ports/tokenizer.h"

/* If the refiner's weights are not the vocabulary's, log-odds come from the plain cosine. */
#define PLAIN_SLOPE     80.0
#define PLAIN_EVEN_ODDS 0.11

struct ica_text_scoring {
    size_t dim;         /* embedding dimension of the engine's model */
    size_t refined_dim; /* embedding dimension of the refiner */
    bool refiner_fits;  /* the vocabulary was built for the refiner's weights */
    char *text;         /* owned; the terms point into it */
    struct ica_parsed_query parsed;
    struct ica_label_matcher labels;
    /* The text encoder's embedding of the wanted words, or of each alternative. */
    struct ica_search_query sentences[ICA_MAX_QUERY_WORDS];
    size_t n_sentences;
    struct ica_query_evidence evidence;
};

/* ---- Models ---------------------------------------------------------------------------------- */

static struct ica_text_embedder *encoder_of(const struct ica_engine *engine,
                                            const struct ica_embedder *embedder)
{
    return engine->models && embedder ? ica_model_set_text(engine->models, &embedder->model) : NULL;
}

struct ica_embedder *ica_text_search_refiner(const struct ica_engine *engine)
{
    if (!engine->models || !engine->vocabulary || encoder_of(engine, engine->embedder)) {
        return NULL;
    }
    struct ica_embedder *siglip = ica_model_set_embedder(engine->models, ICA_MULTILINGUAL_MODEL);
    if (!encoder_of(engine, siglip)) {
        siglip = ica_model_set_embedder(engine->models, ICA_SIGLIP_MODEL);
    }
    return encoder_of(engine, siglip) ? siglip : NULL;
}

enum ica_status ica_text_search_require_first_pass(const struct ica_engine *engine,
                                                   struct ica_error *err)
{
    const struct ica_model *model = &engine->embedder->model;
    const struct ica_vocabulary *vocabulary = NULL;
    if (encoder_of(engine, engine->embedder)) {
        return ICA_OK;
    }
    enum ica_status status =
        engine->vocabulary ? ica_vocabulary_get(engine->vocabulary, &vocabulary, err) : ICA_OK;
    if (status || (vocabulary && ica_weight_rows_fit(&vocabulary->projection, model))) {
        return status;
    }
    return ica_error_set(err, ICA_EINVALID,
                         "Model %s does not support text search: use the default model or one "
                         "with a text encoder, or search by image.",
                         model->name);
}

bool ica_text_search_is_supported(const struct ica_engine *engine)
{
    return ica_text_search_refiner(engine) || !ica_text_search_require_first_pass(engine, NULL);
}

/* ---- Parsing the text ------------------------------------------------------------------------ */

/* State while a query is being built. */
struct builder {
    struct ica_text_query *query;
    const struct ica_engine *engine;
    const struct ica_vocabulary *vocabulary;
    const struct ica_search_tables *tables;
};

static enum ica_status parse(struct builder *builder, enum ica_language language,
                             struct ica_error *err)
{
    struct ica_vocabulary_source *source = builder->engine->vocabulary;
    struct ica_text_scoring *scoring = builder->query->scoring;
    enum ica_status status = ica_vocabulary_get(source, &builder->vocabulary, err);
    status = status ? status : ica_vocabulary_get_search_tables(source, &builder->tables, err);
    if (!status) {
        ica_query_parse(&scoring->parsed, &builder->tables->terms, scoring->text, language);
        ica_query_find_settings(&scoring->parsed, &builder->tables->terms, builder->vocabulary);
    }
    return status;
}

static size_t count_known(const struct ica_parsed_query *parsed)
{
    size_t n = 0;
    for (size_t i = 0; i < parsed->n_terms; i++) {
        n += parsed->terms[i].entry != ICA_NO_TERM && !parsed->terms[i].is_corrected;
    }
    return n;
}

static bool is_multilingual(const struct ica_text_query *query)
{
    return query->refiner && ica_model_is_called(&query->refiner->model, ICA_MULTILINGUAL_MODEL);
}

/* Translating loses the grammar, so one foreign word in an English sentence is not worth it. */
static bool needs_translation(const struct ica_text_query *query)
{
    const struct ica_parsed_query *parsed = &query->scoring->parsed;
    size_t n_foreign = 0;
    for (size_t i = 0; i < parsed->n_terms; i++) {
        n_foreign += parsed->language != ICA_LANGUAGE_EN ||
                     (parsed->terms[i].is_foreign && !query->is_direct);
    }
    return !is_multilingual(query) && 4 * n_foreign > parsed->n_terms;
}

/* Text encoders overlook "without", so excluded terms are left out with the words before them. */
static enum ica_status append_wanted(const struct ica_text_query *query, struct ica_buffer *out,
                                     struct ica_error *err)
{
    const struct ica_parsed_query *parsed = &query->scoring->parsed;
    const char *rest = query->scoring->text;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < parsed->n_terms && !status && !query->is_direct; i++) {
        const char *end = parsed->terms[i].typed + parsed->terms[i].typed_size;
        rest += out->size ? 0 : strspn(rest, " ");
        status = parsed->terms[i].is_excluded
                     ? ICA_OK
                     : ica_buffer_append(out, rest, (size_t)(end - rest), err);
        rest = end;
    }
    return status ? status : ica_buffer_append_text(out, rest, err);
}

static enum ica_status translate(const struct builder *builder, struct ica_error *err)
{
    struct ica_text_query *query = builder->query;
    struct ica_buffer english = {.max_bytes = 2 * ICA_MAX_TOKEN_TEXT};
    enum ica_status status =
        needs_translation(query)
            ? ica_query_write_english(&query->scoring->parsed, builder->vocabulary, &english, err)
            : append_wanted(query, &english, err);
    query->english = status ? NULL : ica_text_copy_exact(ica_buffer_text(&english), english.size);
    ica_buffer_clear(&english);
    return status || query->english ? status : ica_error_nomem(err, "a search");
}

/* A text encoder understands all English words, but not that one is excluded. */
static enum ica_status list_unknown_words(struct ica_text_query *query, struct ica_error *err)
{
    const struct ica_parsed_query *parsed = &query->scoring->parsed;
    bool is_encoded = (query->is_direct || query->refiner) &&
                      (parsed->language == ICA_LANGUAGE_EN || is_multilingual(query));
    query->unknown_words = (char **)ica_array_new(parsed->n_terms, sizeof(char *));
    bool has_memory = query->unknown_words != NULL;
    for (size_t i = 0; i < parsed->n_terms && has_memory; i++) {
        const struct ica_query_term *term = &parsed->terms[i];
        if ((term->entry == ICA_NO_TERM || term->is_corrected) &&
            (!is_encoded || (term->is_excluded && !query->is_direct))) {
            char *word = ica_text_copy_utf8(term->typed, term->typed_size);
            query->unknown_words[query->n_unknown_words++] = word;
            has_memory = word != NULL;
        }
    }
    return has_memory ? ICA_OK : ica_error_nomem(err, "a search");
}

/* ---- Embedding the text ---------------------------------------------------------------------- */

static enum ica_status encode(const struct builder *builder, const char *text,
                              struct ica_error *err)
{
    struct ica_text_scoring *scoring = builder->query->scoring;
    return ica_search_query_words(&scoring->sentences[scoring->n_sentences++],
                                  encoder_of(builder->engine, builder->query->refiner), text, err);
}

/* Text encoders do not understand "cats or dogs", so each of these is a sentence of its own. */
static enum ica_status encode_alternatives(const struct builder *builder, struct ica_error *err)
{
    const struct ica_parsed_query *parsed = builder->query->parsed;
    bool translates = needs_translation(builder->query);
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < parsed->n_terms && !status; i++) {
        const struct ica_query_term *term = &parsed->terms[i];
        const char *text = translates && term->entry != ICA_NO_TERM
                               ? builder->vocabulary->entries[term->entry].english
                               : term->written;
        status = term->is_excluded ? ICA_OK : encode(builder, text, err);
    }
    return status;
}

/* `*out` stays NULL if the query has no direction in this space. */
static enum ica_status find_direction(const struct ica_text_scoring *scoring,
                                      enum ica_embedding_space space, size_t dim, float **out,
                                      struct ica_error *err)
{
    float *vector = ica_array_new(dim, sizeof *vector);
    if (!vector) {
        return ica_error_nomem(err, "a search");
    }
    if (ica_query_evidence_direction(&scoring->evidence, space, vector)) {
        *out = vector;
    } else {
        free(vector);
    }
    return ICA_OK;
}

static enum ica_status find_refined_direction(struct ica_text_query *query, struct ica_error *err)
{
    const struct ica_text_scoring *scoring = query->scoring;
    query->refined = ica_array_new(scoring->refined_dim, sizeof *query->refined);
    if (!query->refined) {
        return ica_error_nomem(err, "a search");
    }
    if (scoring->refiner_fits) {
        (void)ica_query_evidence_direction(&scoring->evidence, ICA_SPACE_SIGLIP, query->refined);
    } else if (scoring->n_sentences > 0) {
        memcpy(query->refined, scoring->sentences[0].vector, scoring->refined_dim * sizeof(float));
    }
    return ICA_OK;
}

static enum ica_status embed(const struct builder *builder, struct ica_error *err)
{
    struct ica_text_query *query = builder->query;
    struct ica_text_scoring *scoring = query->scoring;
    const struct ica_engine *engine = builder->engine;
    const struct ica_model *model = &engine->embedder->model;
    bool has_classes = engine->models && model->n_everyday > 0 &&
                       ica_weight_rows_fit(&builder->tables->imagenet, model);
    const struct ica_evidence_source source = {
        .vocabulary = builder->vocabulary,
        .index = &builder->tables->terms,
        .imagenet = has_classes ? &builder->tables->imagenet : NULL,
        .everyday = has_classes ? ica_model_set_everyday(engine->models) : NULL,
        .projects = ica_weight_rows_fit(&builder->vocabulary->projection, model),
    };
    if (query->refiner) {
        scoring->refined_dim = query->refiner->model.dim;
        scoring->refiner_fits = ica_vocabulary_fits(builder->vocabulary, &query->refiner->model);
    }
    enum ica_status status = ICA_OK;
    if (query->refiner && query->wanted_terms) {
        status = scoring->refiner_fits && ica_query_is_choice(&scoring->parsed)
                     ? encode_alternatives(builder, err)
                     : encode(builder, query->english, err);
    }
    const float *sentences[ICA_MAX_QUERY_WORDS + 1] = {0};
    for (size_t i = 0; i < scoring->n_sentences && scoring->refiner_fits; i++) {
        sentences[i] = scoring->sentences[i].vector;
    }
    if (!status) {
        status =
            ica_query_evidence_init(&scoring->evidence, &source, &scoring->parsed, sentences, err);
    }
    if (!status && source.projects) {
        status =
            find_direction(scoring, ICA_SPACE_DEFAULT_MODEL, model->dim, &query->first_pass, err);
    }
    return status || !query->refiner ? status : find_refined_direction(query, err);
}

static enum ica_status init_two_pass(struct builder *builder, enum ica_language language,
                                     struct ica_error *err)
{
    struct ica_text_query *query = builder->query;
    struct ica_text_scoring *scoring = query->scoring;
    enum ica_status status =
        query->refiner ? ICA_OK : ica_text_search_require_first_pass(builder->engine, err);
    status = status ? status : parse(builder, language, err);
    status = status ? status : translate(builder, err);
    status = status ? status : list_unknown_words(query, err);
    query->wanted_terms = ica_query_terms(&scoring->parsed, false);
    query->excluded_terms = ica_query_terms(&scoring->parsed, true);
    query->is_foreign = is_multilingual(query) && !query->excluded_terms &&
                        2 * count_known(&scoring->parsed) <= scoring->parsed.n_terms;
    if (!status) {
        status = ica_label_matcher_init(&scoring->labels, &scoring->parsed, &builder->tables->terms,
                                        builder->vocabulary->n, err);
    }
    return status ? status : embed(builder, err);
}

/* Only SigLIP's text is translated: another model may know the language itself. */
static enum ica_status init_direct(struct builder *builder, enum ica_language language,
                                   struct ica_error *err)
{
    const struct ica_engine *engine = builder->engine;
    struct ica_text_query *query = builder->query;
    struct ica_search_query encoded = {0};
    bool translates =
        engine->vocabulary && ica_model_is_called(&engine->embedder->model, ICA_SIGLIP_MODEL);
    enum ica_status status = translates ? parse(builder, language, err) : ICA_OK;
    status = status ? status : translate(builder, err);
    status = status ? status : list_unknown_words(query, err);
    if (!status) {
        const char *text = *query->english ? query->english : query->scoring->text;
        status = ica_search_query_words(&encoded, encoder_of(engine, engine->embedder), text, err);
    }
    query->first_pass = encoded.vector;
    /* The terms are still needed to search the text in images. */
    return status || translates || !engine->vocabulary ? status : parse(builder, language, err);
}

enum ica_status ica_text_query_init(struct ica_text_query *out, const struct ica_engine *engine,
                                    const char *text, enum ica_language language,
                                    struct ica_error *err)
{
    struct builder builder = {.query = out, .engine = engine};
    if (text[strspn(text, " \t\r\n")] == '\0') {
        return ica_error_set(err, ICA_EINVALID,
                             "The query is empty: describe what the images should show.");
    }
    if (strlen(text) > ICA_MAX_TOKEN_TEXT) {
        return ica_error_set(err, ICA_ETOOLARGE, "The query is longer than %zu bytes.",
                             (size_t)ICA_MAX_TOKEN_TEXT);
    }
    out->scoring = calloc(1, sizeof *out->scoring);
    if (out->scoring) {
        out->scoring->text = ica_text_copy(text);
    }
    if (!out->scoring || !out->scoring->text) {
        return ica_error_nomem(err, "a search");
    }
    out->parsed = &out->scoring->parsed;
    out->scoring->dim = engine->embedder->model.dim;
    out->is_direct = encoder_of(engine, engine->embedder) != NULL;
    out->refiner = ica_text_search_refiner(engine);
    return (out->is_direct ? init_direct : init_two_pass)(&builder, language, err);
}

void ica_text_query_clear(struct ica_text_query *query)
{
    if (query->scoring) {
        ica_query_evidence_clear(&query->scoring->evidence);
        for (size_t i = 0; i < query->scoring->n_sentences; i++) {
            ica_search_query_clear(&query->scoring->sentences[i]);
        }
        ica_label_matcher_clear(&query->scoring->labels);
        free(query->scoring->text);
    }
    ica_texts_free(query->unknown_words, query->n_unknown_words);
    free(query->english);
    free(query->first_pass);
    free(query->refined);
    free(query->scoring);
    *query = (struct ica_text_query){0};
}

/* ---- Scoring --------------------------------------------------------------------------------- */

uint32_t ica_text_query_match_label(const struct ica_text_query *query, const char *label)
{
    return ica_label_matcher_find(&query->scoring->labels, label);
}

static double cosine(const float *unit, const float *embedding, size_t dim)
{
    double length = embedding ? sqrt(ica_dot(embedding, embedding, dim)) : 0;
    return length > 0 ? fmax(-1, fmin(1, ica_dot(unit, embedding, dim) / length)) : 0;
}

double ica_text_query_score(const struct ica_text_query *query,
                            const struct ica_text_candidate *candidate)
{
    const struct ica_text_scoring *scoring = query->scoring;
    struct ica_match_evidence found = {.given_labels = candidate->given_labels,
                                       .inferred_labels = candidate->inferred_labels,
                                       .written = candidate->written};
    if (query->is_direct) {
        /* Cosines are small, so text that is more likely a coincidence would outrank them all. */
        double written = ica_match_written_score(query->parsed, candidate->written);
        return written > 0.5 ? written
                             : cosine(query->first_pass, candidate->embedding, scoring->dim);
    }
    if (candidate->refined && scoring->refiner_fits) {
        ica_query_evidence_weigh(&scoring->evidence, ICA_SPACE_SIGLIP, candidate->refined, &found);
    } else if (candidate->embedding && query->first_pass) {
        ica_query_evidence_weigh(&scoring->evidence, ICA_SPACE_DEFAULT_MODEL, candidate->embedding,
                                 &found);
    }
    if (candidate->refined && !scoring->refiner_fits && scoring->n_sentences > 0) {
        found.seen &= query->excluded_terms;
        found.has_sentence = true;
        found.sentence_odds =
            PLAIN_SLOPE *
            (cosine(query->refined, candidate->refined, scoring->refined_dim) - PLAIN_EVEN_ODDS);
    }
    found.may_be_nonsense = !is_multilingual(query) && count_known(&scoring->parsed) == 0;
    return ica_match_score(&scoring->parsed, &found);
}

double ica_text_query_cutoff(const struct ica_text_query *query, double best_score)
{
    return query->is_direct ? -1 : ica_match_cutoff(best_score);
}
