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

#define CHUNK_SIZE 31 /* phrases per cache entry, on average; a prime uses all bits of a hash */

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
    while ((text = strchr(text, '_'))) { /* datasets call their classes "sea_lion" */
        *text = ' ';
    }
}

/* All that the vectors depend on. */
static void make_key(const struct ica_text_rows *phrases, const struct ica_model *model,
                     char key[ICA_SHA256_TEXT_SIZE])
{
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, model->name, strlen(model->name) + 1);
    ica_sha256_add(&hash, model->version, strlen(model->version) + 1);
    ica_sha256_add(&hash, model->weights_sha256, strlen(model->weights_sha256) + 1);
    const bool rules[] = {model->text.is_lower_case, model->text.is_padded_with_0};
    ica_sha256_add(&hash, rules, sizeof rules);
    ica_sha256_add(&hash, ENCODING_VERSION, sizeof ENCODING_VERSION);
    for (size_t i = 0; i < phrases->n; i++) {
        ica_sha256_add(&hash, phrases->texts[i], strlen(phrases->texts[i]) + 1);
    }
    ica_sha256_text(&hash, key);
}

/* The chunk that begins at row `first`. The hash (FNV-1a) of a text decides whether a chunk ends
 * with it, so adding or removing a phrase leaves the other chunks as they were. */
static struct ica_text_rows chunk_at(const struct ica_text_rows *all, size_t first)
{
    struct ica_text_rows chunk = {.dim = all->dim,
                                  .texts = all->texts + first,
                                  .rows = all->rows + first * all->dim,
                                  .found = all->found + first};
    for (uint32_t hash = 1; hash % CHUNK_SIZE != 0 && first + chunk.n < all->n;) {
        hash = 2166136261U;
        for (const char *at = chunk.texts[chunk.n++]; *at; at++) {
            hash = (hash ^ (unsigned char)*at) * 16777619U;
        }
    }
    return chunk;
}

/* Encode the texts that were not found, and cache the chunk. Only the last one warns. */
static enum ica_status encode_chunk(const struct ica_text_rows *chunk,
                                    const struct ica_phrase_encoder *encoder, size_t *n_encoded,
                                    size_t n_missing, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < chunk->n && !status; i++) {
        if (!chunk->found[i]) {
            status = ica_monitor_step(encoder->monitor, encoder->stage, (*n_encoded)++, n_missing)
                         ? ica_text_embedder_embed(encoder->text, 1, &chunk->texts[i],
                                                   chunk->rows + i * chunk->dim, err)
                         : ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
    }
    char key[ICA_SHA256_TEXT_SIZE];
    struct ica_error failure = {0};
    make_key(chunk, &encoder->text->model, key);
    if (!status && encoder->cache && memchr(chunk->found, false, chunk->n) &&
        ica_vector_cache_save(encoder->cache, key, chunk->n, chunk->dim, chunk->rows, &failure) &&
        *n_encoded == n_missing) {
        ica_log(ICA_LOG_WARNING, "words", "cannot cache the phrase embeddings: %s", failure.text);
    }
    return status;
}

/* Take the precomputed rows and the cached chunks, and return how many rows are still missing. */
static size_t find_known(const struct ica_text_rows *all, const struct ica_phrase_encoder *encoder)
{
    size_t n_missing = all->n - ica_vector_cache_find_precomputed(encoder->cache, all);
    for (size_t first = 0; first < all->n && n_missing > 0;) {
        const struct ica_text_rows chunk = chunk_at(all, first);
        char key[ICA_SHA256_TEXT_SIZE];
        make_key(&chunk, &encoder->text->model, key);
        bool is_cached =
            !ica_vector_cache_load(encoder->cache, key, chunk.n, chunk.dim, chunk.rows, NULL);
        for (size_t i = 0; i < chunk.n && is_cached; i++) {
            n_missing -= !chunk.found[i];
            chunk.found[i] = true;
        }
        first += chunk.n;
    }
    return n_missing;
}

enum ica_status ica_phrases_embed(const struct ica_phrases *phrases,
                                  const struct ica_phrase_encoder *encoder, float rows[],
                                  struct ica_error *err)
{
    const struct ica_model *model = &encoder->text->model;
    size_t n = phrases->n;
    struct ica_scratch scratch = {0};
    char *prompts = ica_scratch_array(&scratch, n, MAX_PROMPTED);
    const char **texts = ica_scratch_array(&scratch, n, sizeof *texts);
    const struct ica_text_rows all = {
        .weights_sha256 = model->weights_sha256,
        .n = n,
        .dim = model->dim,
        .texts = texts,
        .rows = rows,
        .found = ica_scratch_array(&scratch, n, sizeof(bool)),
    };
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the phrases");
    }
    for (size_t i = 0; i < n; i++) {
        write_prompt(phrases->texts[i], prompts + i * MAX_PROMPTED);
        texts[i] = prompts + i * MAX_PROMPTED;
    }
    size_t n_missing = encoder->cache ? find_known(&all, encoder) : n;
    if (n_missing > 0) {
        ica_log(ICA_LOG_INFO, "words", "%s: embedding %zu phrases", model->name, n_missing);
    }
    enum ica_status status = ICA_OK;
    for (size_t first = 0, n_encoded = 0; first < n && n_encoded < n_missing && !status;) {
        const struct ica_text_rows chunk = chunk_at(&all, first);
        status = encode_chunk(&chunk, encoder, &n_encoded, n_missing, err);
        first += chunk.n;
    }
    for (size_t i = 0; i < n && !status; i++) {
        if (!ica_unit_length(rows + i * all.dim, all.dim, rows + i * all.dim)) {
            status = ica_error_set(err, ICA_EMODEL,
                                   "The text encoder returned an all-zero embedding for \"%s\".",
                                   texts[i]);
        }
    }
    ica_scratch_clear(&scratch);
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
    const struct ica_phrase_encoder encoder = {text, vectors->cache, monitor, ICA_STAGE_PHRASES};
    enum ica_status status = of && of->rows
                                 ? ica_phrases_embed(vectors->phrases, &encoder, of->rows, err)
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
