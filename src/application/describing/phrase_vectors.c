/* SPDX-License-Identifier: Apache-2.0 */
/* A thousand phrases take a text tower minutes on a small machine. Who comes second waits
 * for the first: to compute at the same time would take as long. */
#include "application/describing/phrase_vectors.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "domain/stages.h"
#include "domain/vectors/dot.h"

#define ENCODING_VERSION "2" /* raise it when the same model gives a text another vector */

#define MAX_PROMPTED (sizeof ICA_DEFAULT_PROMPT + ICA_MAX_PHRASE_BYTES)

/* The vectors of one model. */
struct of_model {
    struct ica_model model;
    float *rows; /* owned */
    struct of_model *next;
};

struct ica_phrase_vectors {
    const struct ica_phrases *phrases;
    struct ica_vector_cache *cache;
    pthread_mutex_t mutex;
    struct of_model *first; /* guarded by mutex; what is in the list stays */
};

enum ica_status ica_phrase_vectors_open(struct ica_phrase_vectors **out,
                                        const struct ica_phrases *phrases,
                                        struct ica_vector_cache *cache, struct ica_error *err)
{
    struct ica_phrase_vectors *vectors = calloc(1, sizeof *vectors);
    *out = vectors;
    if (!vectors) {
        return ica_error_nomem(err, "the phrases");
    }
    vectors->phrases = phrases;
    vectors->cache = cache;
    (void)pthread_mutex_init(&vectors->mutex, NULL);
    return ICA_OK;
}

/* The phrase in the prompt's place. */
static void write_prompt(const char *phrase, char text[MAX_PROMPTED])
{
    static const char prompt[] = ICA_DEFAULT_PROMPT;
    const char *place = strstr(prompt, "{}");
    (void)snprintf(text, MAX_PROMPTED, "%.*s%s%s", (int)(place - prompt), prompt, phrase,
                   place + 2);
}

/* All that the vectors depend on. */
static void make_key(const struct ica_phrases *phrases, const struct ica_model *model,
                     char key[ICA_SHA256_TEXT_SIZE])
{
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, model->name, strlen(model->name) + 1);
    ica_sha256_add(&hash, model->version, strlen(model->version) + 1);
    ica_sha256_add(&hash, model->weights_sha256, strlen(model->weights_sha256) + 1);
    ica_sha256_add(&hash, ICA_DEFAULT_PROMPT, sizeof ICA_DEFAULT_PROMPT);
    const bool rules[] = {model->text.is_lower_case, model->text.is_padded_with_0};
    ica_sha256_add(&hash, rules, sizeof rules);
    ica_sha256_add(&hash, ENCODING_VERSION, sizeof ENCODING_VERSION);
    for (size_t i = 0; i < phrases->n; i++) {
        ica_sha256_add(&hash, phrases->texts[i], strlen(phrases->texts[i]) + 1);
    }
    ica_sha256_text(&hash, key);
}

/* Encode the `n_missing` texts that were not found, and give all rows length 1. */
static enum ica_status encode_missing(const struct ica_text_rows *request, size_t n_missing,
                                      struct ica_text_embedder *text,
                                      const struct ica_monitor *monitor, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    size_t n_encoded = 0;
    for (size_t i = 0; i < request->n && !status; i++) {
        float *row = request->rows + i * request->dim;
        if (!request->found[i]) {
            status = ica_monitor_step(monitor, ICA_STAGE_PHRASES, n_encoded++, n_missing)
                         ? ica_text_embedder_embed(text, 1, &request->texts[i], row, err)
                         : ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
        }
        if (!status && !ica_unit_length(row, request->dim, row)) {
            status = ica_error_set(err, ICA_EMODEL,
                                   "The text encoder returned an all-zero embedding for \"%s\".",
                                   request->texts[i]);
        }
    }
    return status;
}

/* Take the precomputed rows and encode the others; `*n_encoded` says how many those were. */
static enum ica_status compute(const struct ica_phrase_vectors *vectors,
                               struct ica_text_embedder *text, const struct ica_monitor *monitor,
                               float *rows, size_t *n_encoded, struct ica_error *err)
{
    size_t n = vectors->phrases->n;
    struct ica_scratch scratch = {0};
    char *prompts = ica_scratch_array(&scratch, n, MAX_PROMPTED);
    const char **texts = ica_scratch_array(&scratch, n, sizeof *texts);
    const struct ica_text_rows request = {
        .weights_sha256 = text->model.weights_sha256,
        .n = n,
        .dim = text->model.dim,
        .texts = texts,
        .rows = rows,
        .found = ica_scratch_array(&scratch, n, sizeof(bool)),
    };
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the phrases");
    }
    for (size_t i = 0; i < n; i++) {
        write_prompt(vectors->phrases->texts[i], prompts + i * MAX_PROMPTED);
        texts[i] = prompts + i * MAX_PROMPTED;
    }
    *n_encoded =
        n - (vectors->cache ? ica_vector_cache_find_precomputed(vectors->cache, &request) : 0);
    if (*n_encoded > 0) {
        ica_log(ICA_LOG_INFO, "words", "%s: embedding %zu phrases", text->model.name, *n_encoded);
    }
    enum ica_status status = encode_missing(&request, *n_encoded, text, monitor, err);
    ica_scratch_clear(&scratch);
    return status;
}

static enum ica_status load_or_compute(struct ica_phrase_vectors *vectors,
                                       struct ica_text_embedder *text,
                                       const struct ica_monitor *monitor, float *rows,
                                       struct ica_error *err)
{
    char key[ICA_SHA256_TEXT_SIZE];
    size_t n = vectors->phrases->n;
    size_t dim = text->model.dim;
    make_key(vectors->phrases, &text->model, key);
    if (vectors->cache && !ica_vector_cache_load(vectors->cache, key, n, dim, rows, NULL)) {
        return ICA_OK;
    }
    size_t n_encoded = 0;
    enum ica_status status = compute(vectors, text, monitor, rows, &n_encoded, err);
    struct ica_error failure = {0};
    if (!status && n_encoded > 0 && vectors->cache &&
        ica_vector_cache_save(vectors->cache, key, n, dim, rows, &failure)) {
        ica_log(ICA_LOG_WARNING, "words", "cannot cache the phrase embeddings: %s", failure.text);
    }
    return status;
}

static enum ica_status add(struct ica_phrase_vectors *vectors, struct ica_text_embedder *text,
                           const struct ica_monitor *monitor, struct of_model **out,
                           struct ica_error *err)
{
    struct of_model *of = calloc(1, sizeof *of);
    size_t count = 0;
    if (of && ica_size_multiply(vectors->phrases->n, text->model.dim, &count)) {
        of->rows = ica_array_new(count, sizeof *of->rows);
    }
    enum ica_status status = of && of->rows ? load_or_compute(vectors, text, monitor, of->rows, err)
                                            : ica_error_nomem(err, "the phrases");
    if (status) {
        free(of ? of->rows : NULL);
        free(of);
        return status;
    }
    of->model = text->model;
    of->next = vectors->first;
    vectors->first = of;
    *out = of;
    return ICA_OK;
}

enum ica_status ica_phrase_vectors_get(struct ica_phrase_vectors *vectors,
                                       struct ica_text_embedder *text,
                                       const struct ica_monitor *monitor, const float **out,
                                       struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    (void)pthread_mutex_lock(&vectors->mutex);
    struct of_model *of = vectors->first;
    while (of && !ica_model_is_same(&of->model, &text->model)) {
        of = of->next;
    }
    if (!of) {
        status = add(vectors, text, monitor, &of, err);
    }
    *out = of ? of->rows : NULL;
    (void)pthread_mutex_unlock(&vectors->mutex);
    return status;
}

void ica_phrase_vectors_close(struct ica_phrase_vectors *vectors)
{
    if (!vectors) {
        return;
    }
    while (vectors->first) {
        struct of_model *of = vectors->first;
        vectors->first = of->next;
        free(of->rows);
        free(of);
    }
    (void)pthread_mutex_destroy(&vectors->mutex);
    free(vectors);
}
