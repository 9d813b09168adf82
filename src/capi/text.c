/* SPDX-License-Identifier: Apache-2.0 */
/* Texts in the C API: their embeddings, and search over embeddings that the caller holds. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "application/search/text_query.h"
#include "base/memory.h"
#include "base/text.h"
#include "capi/capi.h"

#define MAX_UNKNOWN_BYTES ((size_t)1 << 20)

static enum ica_status read_language(const char *code, enum ica_language *out,
                                     struct ica_error *err)
{
    for (*out = 0; *out < ICA_LANGUAGE_COUNT; ++*out) {
        if (!code || strcmp(code, ica_language_code(*out)) == 0) {
            return ICA_OK;
        }
    }
    return ica_error_set(err, ICA_EINVALID,
                         "Unsupported language \"%.20s\"; expected en, pt or es.", code);
}

static enum ica_status list_unknown(const struct ica_text_query *query, char **out,
                                    struct ica_error *err)
{
    struct ica_buffer list = {.max_bytes = MAX_UNKNOWN_BYTES};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < query->n_unknown_words && !status; i++) {
        status = ica_buffer_printf(&list, err, "%s%s", i > 0 ? " " : "", query->unknown_words[i]);
    }
    *out = status ? NULL : ica_text_copy(ica_buffer_text(&list));
    ica_buffer_clear(&list);
    return status || *out ? status : ica_error_nomem(err, "the unknown words");
}

/* Returns the cut-off. */
static double score_rows(const struct ica_text_query *query, const float vectors[], size_t n,
                         size_t dim, double scores[])
{
    double best = 0;
    for (size_t i = 0; i < n; i++) {
        const struct ica_text_candidate candidate = {.embedding = vectors + i * dim};
        scores[i] = isnan(vectors[i * dim]) ? NAN : ica_text_query_score(query, &candidate);
        best = fmax(best, scores[i]);
    }
    return ica_text_query_cutoff(query, best);
}

int icai_match_text(struct icai_engine *engine, const char *text, const char *language,
                    const float vectors[], size_t n, size_t dim, double scores[], double *cutoff,
                    char **unknown_words, struct icai_error *err)
{
    const struct ica_model *model = &engine->ports.embedder->model;
    struct ica_error reason = {0};
    struct ica_text_query query = {0};
    enum ica_language preferred = ICA_LANGUAGE_EN;
    enum ica_status status = read_language(language, &preferred, &reason);
    if (!status && dim != model->dim) {
        status = ica_error_set(&reason, ICA_EINVALID,
                               "Model %s produces embeddings with %zu dimensions, not %zu.",
                               model->name, model->dim, dim);
    }
    status = status ? status : ica_text_search_require_first_pass(&engine->ports, &reason);
    status =
        status ? status : ica_text_query_init(&query, &engine->ports, text, preferred, &reason);
    if (!status) {
        double least = score_rows(&query, vectors, n, dim, scores);
        if (cutoff) {
            *cutoff = least;
        }
    }
    if (unknown_words) {
        *unknown_words = NULL;
        status = status ? status : list_unknown(&query, unknown_words, &reason);
    }
    ica_text_query_clear(&query);
    return ica_capi_finish(status, &reason, err);
}

static enum ica_status find_text_encoder(struct icai_engine *engine, const char *name,
                                         struct ica_text_embedder **out, struct ica_error *err)
{
    struct ica_embedder *embedder = engine->ports.embedder;
    name = name || *embedder->model.text.input ? name : ICA_SIGLIP_MODEL;
    enum ica_status status =
        name ? ica_program_find_model(&engine->program, name, &embedder, err) : ICA_OK;
    *out = status ? NULL : ica_model_set_text(engine->ports.models, &embedder->model);
    return status || *out ? status
                          : ica_error_set(err, ICA_EINVALID, "The model %s has no text encoder.",
                                          embedder->model.name);
}

int icai_embed_texts(struct icai_engine *engine, const char *model, const char *const texts[],
                     size_t n, char **vectors, size_t *dim, struct icai_error *err)
{
    struct ica_error reason = {0};
    struct ica_text_embedder *encoder = NULL;
    enum ica_status status = find_text_encoder(engine, model, &encoder, &reason);
    *dim = encoder ? encoder->model.dim : 0;
    float *rows = encoder ? ica_array_new(n, *dim * sizeof *rows) : NULL;
    if (!status) {
        status = rows ? ica_text_embedder_embed(encoder, n, texts, rows, &reason)
                      : ica_error_nomem(&reason, "the embeddings");
    }
    if (status) {
        free(rows);
    }
    *vectors = status ? NULL : (char *)rows;
    return ica_capi_finish(status, &reason, err);
}
