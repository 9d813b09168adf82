/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and embeds the names that a user prefers for groups. */
#include "application/describing/user_vocabulary.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "application/describing/phrase_vectors.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/collection/settings_text.h"
#include "domain/dataset/class_list.h"
#include "domain/stages.h"

#define MAX_SHOWN 40 /* bytes of a name in a message */

/* Of two spellings of a name, the earlier one in the list comes first. */
static int compare_names(const void *left, const void *right)
{
    const char *a = *(const char *const *)left;
    const char *b = *(const char *const *)right;
    int order = strcasecmp(a, b);
    return order ? order : (a > b) - (a < b);
}

static enum ica_status split_list(const char *list, struct ica_scratch *scratch,
                                  struct ica_phrases *out, struct ica_error *err)
{
    size_t n = 0;
    char *copy = ica_scratch_array(scratch, strlen(list) + 1, 1);
    const char **names = ica_scratch_array(scratch, strlen(list) / 2 + 1, sizeof *names);
    if (scratch->failed) {
        return ica_error_nomem(err, "the vocabulary");
    }
    const struct ica_class_style style = ica_class_style_of(list);
    for (size_t at = 0, length; (length = ica_option_list_next(list, &at)); at += length) {
        const char *name = list + at;
        size_t size = ica_class_name(style, &name, length, ICA_MAX_NAME - 1);
        for (size_t i = 0; i < size; i++) {
            copy[at + i] = (char)((unsigned char)name[i] < ' ' ? ' ' : name[i]);
        }
        names[n] = copy + at;
        n += size > 0;
    }
    qsort(names, n, sizeof *names, compare_names);
    for (size_t i = 0; i < n; i++) {
        bool is_repeat = i > 0 && strcasecmp(names[i - 1], names[i]) == 0;
        enum ica_status status =
            is_repeat ? ICA_OK : ica_phrases_add(out, names[i], strlen(names[i]), err);
        if (status == ICA_ETOOLARGE) {
            return ica_error_set(err, ICA_EINVALID,
                                 "The vocabulary has %zu names: the limit is %d.", n,
                                 ICA_MAX_PHRASES);
        }
        if (status) {
            return ica_error_prefix(err, status, "The name \"%.*s...\": ",
                                    (int)ica_text_cut(names[i], MAX_SHOWN), names[i]);
        }
    }
    return ICA_OK;
}

enum ica_status ica_user_vocabulary_read(const struct ica_grouping_options *options,
                                         struct ica_phrases *out, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    const char *list = options->vocabulary ? options->vocabulary : "";
    size_t size = options->stored_settings ? strlen(options->stored_settings) : 0;
    char *stored = size > 0 ? ica_scratch_array(&scratch, size, 1) : NULL;
    if (stored) {
        ica_settings_text_get(options->stored_settings, ICA_VOCABULARY_OPTION, stored, size);
        list = stored;
    }
    /* A single item is most likely the path of a file on the client. */
    enum ica_status status =
        !*list || strpbrk(list, ",\n")
            ? split_list(list, &scratch, out, err)
            : ica_error_set(err, ICA_EINVALID,
                            "The vocabulary \"%.*s\" is not a list: send the names themselves, "
                            "separated by commas or by line breaks.",
                            (int)ica_text_cut(list, MAX_SHOWN), list);
    ica_scratch_clear(&scratch);
    return status;
}

static struct ica_text_embedder *find_encoder(const struct ica_engine *engine)
{
    return engine->models && ica_engine_has_siglip(engine)
               ? ica_model_set_text(engine->models, ica_second_embedder_model(engine->siglip))
               : NULL;
}

enum ica_status ica_user_vocabulary_check(const struct ica_engine *engine,
                                          const struct ica_grouping_options *options,
                                          struct ica_error *err)
{
    struct ica_phrases names = {0};
    enum ica_status status = ica_user_vocabulary_read(options, &names, err);
    if (!status && names.n > 0 && !find_encoder(engine)) {
        status = ica_error_set(err, ICA_EINVALID,
                               "A vocabulary needs SigLIP: run `image-cluster-ai models pull %s`.",
                               ICA_SIGLIP_MODEL);
    }
    ica_phrases_clear(&names);
    return status;
}

static struct ica_phrase_encoder encoder_of(const struct ica_engine *engine,
                                            const struct ica_monitor *monitor)
{
    return (struct ica_phrase_encoder){find_encoder(engine),
                                       engine->text_vectors,
                                       engine->name_cache,
                                       {&engine->executor->parallel, monitor},
                                       engine->has_siglip_stage ? ICA_STAGE_VOCABULARY
                                                                : ICA_STAGE_CLUSTERING};
}

/* The precision is left out: a server and its workers may differ in it. */
static void hash_inputs(const struct ica_phrases *names, const struct ica_model *model,
                        char out[ICA_SHA256_TEXT_SIZE])
{
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, model->weights_sha256, strlen(model->weights_sha256));
    ica_sha256_add(&hash, ICA_DEFAULT_PROMPT, sizeof ICA_DEFAULT_PROMPT);
    for (size_t i = 0; i < names->n; i++) {
        ica_sha256_add(&hash, names->texts[i], strlen(names->texts[i]) + 1);
    }
    ica_sha256_text(&hash, out);
}

/* Fails with ICA_ENOTFOUND, without a message, and like the store. */
static enum ica_status load_rows(struct ica_derived_store *store, const struct ica_derived_key *key,
                                 float rows[], size_t size, struct ica_error *err)
{
    struct ica_buffer bytes = {.max_bytes = SIZE_MAX};
    enum ica_status status = store->ops->get(store, key, &bytes, err);
    bool found = !status && bytes.data && bytes.size == size;
    if (found) {
        memcpy(rows, bytes.data, size);
    }
    ica_buffer_clear(&bytes);
    return status || found ? status : ICA_ENOTFOUND;
}

enum ica_status ica_user_vocabulary_store(const struct ica_engine *engine,
                                          const struct ica_grouping_options *options,
                                          struct ica_stored_vocabularies stored, int64_t grouping,
                                          const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_phrases names = {0};
    bool is_used = strcmp(options->describer, ICA_NO_DESCRIBER) != 0;
    enum ica_status status = is_used ? ica_user_vocabulary_read(options, &names, err) : ICA_OK;
    const struct ica_phrase_encoder encoder =
        names.n > 0 ? encoder_of(engine, monitor) : (struct ica_phrase_encoder){0};
    if (!status && encoder.text) {
        char name[48];
        char inputs[ICA_SHA256_TEXT_SIZE];
        const struct ica_derived_key key = {stored.collection, name, inputs};
        (void)snprintf(name, sizeof name, "vocabulary/%lld", (long long)grouping);
        hash_inputs(&names, &encoder.text->model, inputs);
        size_t size = names.n * encoder.text->model.dim * sizeof(float);
        float *rows = ica_array_new(size, 1);
        status = rows ? load_rows(stored.store, &key, rows, size, err)
                      : ica_error_nomem(err, "the vocabulary");
        if (status == ICA_ENOTFOUND) {
            status = ica_phrases_embed(&names, &encoder, rows, err);
            status = status ? status : stored.store->ops->put(stored.store, &key, rows, size, err);
        }
        free(rows);
    }
    ica_phrases_clear(&names);
    return status;
}

enum ica_status ica_user_vocabulary_embed(const struct ica_grouping_options *options,
                                          struct ica_stored_vocabularies *stored,
                                          struct ica_phrases *names, struct ica_run_scores *scores,
                                          struct ica_error *err)
{
    const struct ica_engine *engine = scores->engine;
    bool is_used = scores->rows.tree && !ica_grouping_has_categories(options) &&
                   strcmp(options->describer, ICA_NO_DESCRIBER) != 0;
    enum ica_status status = is_used ? ica_user_vocabulary_read(options, names, err) : ICA_OK;
    if (status || names->n == 0) {
        return status;
    }
    const struct ica_phrase_encoder encoder = encoder_of(engine, scores->work.monitor);
    if (!encoder.text) {
        ica_log(ICA_LOG_WARNING, "words", "The vocabulary is ignored: SigLIP is not installed.");
        return ICA_OK;
    }
    size_t size = names->n * encoder.text->model.dim * sizeof(float);
    float *rows = ica_scratch_array(&scores->scratch, size, 1);
    if (!rows) {
        return ica_error_nomem(err, "the vocabulary");
    }
    if (stored) {
        char inputs[ICA_SHA256_TEXT_SIZE];
        hash_inputs(names, &encoder.text->model, inputs);
        status = load_rows(stored->store, &(struct ica_derived_key){stored->collection, "", inputs},
                           rows, size, err);
        if (status == ICA_ENOTFOUND && engine->is_server) {
            stored->was_missing = true;
            return ICA_OK;
        }
    }
    scores->rows.preferred =
        (struct ica_preferred_names){names->n, (const char *const *)names->texts, rows};
    return !stored || status == ICA_ENOTFOUND ? ica_phrases_embed(names, &encoder, rows, err)
                                              : status;
}
