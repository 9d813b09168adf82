/* SPDX-License-Identifier: Apache-2.0 */
/* A thousand phrases take a text tower minutes on a small machine. Who comes second waits
 * for the first: to compute at the same time would take as long. */
#include "application/describing/phrase_vectors.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/models/cached_embeddings.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "domain/vectors/dot.h"

#define MAX_PROMPTED (sizeof ICA_DEFAULT_PROMPT + ICA_MAX_NAME)

#define TEXTS_PER_WORKER 8 /* between two looks at the monitor */

/* The vectors of one model. */
struct of_model {
    struct ica_model model;
    float *rows; /* owned */
    struct of_model *next;
};

struct ica_phrase_vectors {
    const struct ica_phrases *phrases;
    pthread_mutex_t mutex;
    struct of_model *first; /* guarded by mutex; what is in the list stays */
};

enum ica_status ica_phrase_vectors_open(struct ica_phrase_vectors **out,
                                        const struct ica_phrases *phrases, struct ica_error *err)
{
    struct ica_phrase_vectors *vectors = calloc(1, sizeof *vectors);
    *out = vectors;
    if (!vectors) {
        return ica_error_nomem(err, "the phrases");
    }
    vectors->phrases = phrases;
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

struct round {
    const struct ica_phrase_encoder *encoder;
    const struct ica_text_rows *all;
    const size_t *rows;
    struct ica_error *failures;
};

static void encode_one(void *context, size_t i)
{
    const struct round *round = context;
    const struct ica_text_rows *all = round->all;
    size_t row = round->rows[i];
    round->failures[i].status =
        ica_cached_text_embed(round->encoder->text, round->encoder->cache, all->texts[row],
                              all->rows + row * all->dim, &round->failures[i]);
}

/* Fill the rows that are not precomputed, from the cache or with the encoder. */
static enum ica_status encode_missing(const struct ica_text_rows *all,
                                      const struct ica_phrase_encoder *encoder,
                                      struct ica_scratch *scratch, struct ica_error *err)
{
    const struct ica_work work = encoder->work;
    size_t per_round = work.parallel ? TEXTS_PER_WORKER * work.parallel->n_workers : 1;
    size_t *missing = ica_scratch_array(scratch, all->n, sizeof *missing);
    struct ica_error *failures = ica_scratch_array(scratch, per_round, sizeof *failures);
    if (scratch->failed) {
        return ica_error_nomem(err, "the phrases");
    }
    size_t n_missing = 0;
    for (size_t row = 0; row < all->n; row++) {
        if (!all->found[row] &&
            !ica_cached_text_find(encoder->text, encoder->cache, all->texts[row],
                                  all->rows + row * all->dim)) {
            missing[n_missing++] = row;
        }
    }
    if (n_missing > 0) {
        ica_log(ICA_LOG_INFO, "words", "%s: embedding %zu phrases", encoder->text->model.name,
                n_missing);
    }
    for (size_t done = 0; done < n_missing; done += per_round) {
        if (!ica_monitor_step(work.monitor, encoder->stage, done, n_missing)) {
            return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
        size_t n = ica_size_min(per_round, n_missing - done);
        ica_parallel_run(work.parallel, n, encode_one,
                         &(struct round){encoder, all, missing + done, failures});
        for (size_t i = 0; i < n; i++) {
            if (failures[i].status) {
                return ica_error_set(err, failures[i].status, "%s", failures[i].text);
            }
        }
    }
    return ICA_OK;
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
    if (encoder->precomputed) {
        (void)ica_vector_cache_find_precomputed(encoder->precomputed, &all);
    }
    enum ica_status status = encode_missing(&all, encoder, &scratch, err);
    ica_feature_cache_flush(encoder->cache);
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

static enum ica_status add(struct ica_phrase_vectors *vectors,
                           const struct ica_phrase_encoder *encoder, struct of_model **out,
                           struct ica_error *err)
{
    struct of_model *of = calloc(1, sizeof *of);
    size_t count = 0;
    if (of && ica_size_multiply(vectors->phrases->n, encoder->text->model.dim, &count)) {
        of->rows = ica_array_new(count, sizeof *of->rows);
    }
    enum ica_status status = of && of->rows
                                 ? ica_phrases_embed(vectors->phrases, encoder, of->rows, err)
                                 : ica_error_nomem(err, "the phrases");
    if (status) {
        free(of ? of->rows : NULL);
        free(of);
        return status;
    }
    of->model = encoder->text->model;
    of->next = vectors->first;
    vectors->first = of;
    *out = of;
    return ICA_OK;
}

enum ica_status ica_phrase_vectors_get(struct ica_phrase_vectors *vectors,
                                       const struct ica_phrase_encoder *encoder, const float **out,
                                       struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    (void)pthread_mutex_lock(&vectors->mutex);
    struct of_model *of = vectors->first;
    while (of && !ica_model_is_same(&of->model, &encoder->text->model)) {
        of = of->next;
    }
    if (!of) {
        status = add(vectors, encoder, &of, err);
    }
    *out = of ? of->rows : NULL;
    (void)pthread_mutex_unlock(&vectors->mutex);
    return status;
}

const struct ica_phrases *ica_phrase_vectors_texts(const struct ica_phrase_vectors *vectors)
{
    return vectors->phrases;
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
