/* SPDX-License-Identifier: Apache-2.0 */
/* Whoever can say what a group shows. */
#include <string.h>

#include "adapters/codecs/jpeg/jpeg_codec.h"
#include "adapters/describers/concepts/concept_tables.h"
#include "adapters/describers/concepts/vocabulary_tables.h"
#include "adapters/describers/openai/openai_model.h"
#include "adapters/stores/concept_file/concept_file.h"
#include "adapters/stores/vector_files/precomputed_vectors.h"
#include "adapters/system/system_clock/system_clock.h"
#include "application/describing/cached_descriptions.h"
#include "application/describing/caption_describer.h"
#include "application/describing/phrase_vectors.h"
#include "application/describing/sheet_describer.h"
#include "base/text_file.h"
#include "cli/secret.h"
#include "program/program.h"

#define OPENAI_FIRST_WAIT_MS 500
#define MAX_PROMPT_BYTES     ((size_t)16 << 10)
#define MAX_PHRASE_FILE      ((size_t)4 << 20)

/* Error messages do not quote the prompt. */
static enum ica_status read_prompt(const char *path, struct ica_buffer *prompt,
                                   struct ica_error *err)
{
    enum ica_status status = ica_text_file_read(path, prompt, err);
    while (!status && prompt->size > 0 && strchr(" \t\r\n", prompt->data[prompt->size - 1])) {
        prompt->data[--prompt->size] = 0;
    }
    if (!status && prompt->size == 0) {
        status = ica_error_set(err, ICA_EINVALID, "The file is empty.");
    }
    return status ? ica_error_prefix(err, status, "--openai-prompt %.200s: ", path) : ICA_OK;
}

static enum ica_status open_openai(struct ica_describer **out, const struct ica_settings *settings,
                                   struct ica_error *err)
{
    const struct ica_secret_source source = {.option = "--openai-key-file",
                                             .file = settings->openai_key_file,
                                             .variable = "OPENAI_API_KEY"};
    struct ica_buffer key;
    struct ica_buffer prompt = {.max_bytes = MAX_PROMPT_BYTES};
    enum ica_status status = ica_secret_read(&source, &key, err);
    if (!status && *settings->openai_prompt) {
        status = read_prompt(settings->openai_prompt, &prompt, err);
    }
    if (!status) {
        const struct ica_openai_config config = {
            .url = settings->openai_url,
            .model = settings->openai_model,
            .key = ica_buffer_text(&key),
            .encoder = &ica_jpeg_encoder,
            .clock = &ica_system_clock,
            .n_parallel = (size_t)settings->openai_parallel,
            .timeout_ms = (uint32_t)(settings->openai_timeout_s * 1000),
            .n_retries = (size_t)settings->openai_retries,
            .first_wait_ms = OPENAI_FIRST_WAIT_MS,
            .budget = (size_t)settings->openai_budget,
        };
        const struct ica_sheet_options options = {
            .prompt = ica_buffer_text(&prompt),
            .n_images = (size_t)settings->openai_images,
            .image_side = (uint32_t)settings->openai_image_side,
        };
        struct ica_vision_model *model = NULL;
        status = ica_openai_model_open(&model, &config, err);
        status = status ? ica_error_prefix(err, status, "--openai-url: ")
                        : ica_sheet_describer_open(out, model, &options, err);
    }
    ica_secret_clear(&key);
    ica_buffer_clear(&prompt);
    return status;
}

enum ica_status ica_program_open_vocabulary(struct program *program,
                                            const struct ica_settings *settings,
                                            struct ica_error *err)
{
    char concepts[ICA_MAX_PATH];
    enum ica_status status = ica_path_concepts(concepts, settings->data_dir, err);
    if (!status) {
        status = ica_precomputed_vectors_open(&program->word_vectors, concepts, err);
    }
    return status ? status
                  : ica_vocabulary_tables_open(&program->vocabulary, concepts,
                                               program->word_vectors, err);
}

enum ica_status ica_program_open_describers(struct program *program,
                                            const struct ica_settings *settings, size_t n_threads,
                                            struct ica_error *err)
{
    char concepts[ICA_MAX_PATH];
    enum ica_status status = ica_path_concepts(concepts, settings->data_dir, err);
    if (!status) {
        status = ica_program_open_vocabulary(program, settings, err);
    }
    if (!status) {
        status = ica_concept_tables_read(&program->taxonomy, concepts, err);
    }
    if (!status) {
        status = ica_program_open_captioner(program, settings, n_threads, err);
    }
    size_t n = 0;
    if (!status && program->captioner) {
        status = ica_caption_describer_open(&program->describers[n++], program->captioner, err);
    }
    if (!status && *settings->openai_url) {
        status = open_openai(&program->describers[n++], settings, err);
    }
    for (size_t i = 0; i < n && program->descriptions && !status; i++) {
        status = ica_describer_add_cache(&program->describers[i], program->descriptions, err);
    }
    return status;
}

static enum ica_status read_phrases(const char *path, struct ica_phrases *phrases,
                                    struct ica_error *err)
{
    struct ica_buffer text = {.max_bytes = MAX_PHRASE_FILE};
    enum ica_status status = ica_text_file_read(path, &text, err);
    if (!status) {
        char none[] = "";
        status = ica_phrases_parse(phrases, text.data ? (char *)text.data : none, err);
    }
    ica_buffer_clear(&text);
    return status ? ica_error_prefix(err, status, "--phrases %s: ", path) : ICA_OK;
}

/* What a model with a text encoder compares images with. */
enum ica_status ica_program_open_zero_shot(struct program *program,
                                           const struct ica_settings *settings,
                                           struct ica_error *err)
{
    char concepts[ICA_MAX_PATH];
    enum ica_status status = ICA_OK;
    if (*settings->phrases) {
        status = read_phrases(settings->phrases, &program->phrases, err);
    }
    if (status || !ica_model_set_has_text(program->models)) {
        return status || !*settings->phrases
                   ? status
                   : ica_error_set(
                         err, ICA_EINVALID,
                         "--phrases needs a model with a text encoder, and none is installed. "
                         "`image-cluster-ai models` lists those you can pull.");
    }
    status = ica_path_concepts(concepts, settings->data_dir, err);
    if (!status) {
        status = ica_class_names_read(concepts, &program->class_names, err);
    }
    if (!status) {
        status = ica_phrase_vectors_open(&program->class_vectors, &program->class_names, err);
    }
    if (!status && program->phrases.n > 0) {
        status = ica_phrase_vectors_open(&program->phrase_vectors, &program->phrases, err);
    }
    return status;
}

enum ica_status ica_program_open_cascade(struct program *program, struct ica_error *err)
{
    struct ica_embedder *siglip = ica_model_set_embedder(program->models, ICA_SIGLIP_MODEL);
    return siglip ? ica_second_embedder_open(&program->siglip, siglip, err) : ICA_OK;
}

enum ica_status ica_program_open_concepts(struct ica_program *self,
                                          const struct ica_settings *settings,
                                          struct ica_concept_store **out, struct ica_error *err)
{
    struct program *program = (struct program *)self;
    char path[ICA_MAX_PATH];
    enum ica_status status = ica_path_of(path, ICA_DATA_CONCEPTS, settings->own_concepts, err);
    if (!status) {
        status = ica_concept_file_open(&program->own_concepts, path, err);
    }
    *out = program->own_concepts;
    return status;
}

/* Who has no home can do without own concepts, unless they are what the command is about. */
enum ica_status ica_program_open_own_concepts(struct program *program,
                                              const struct ica_settings *settings,
                                              struct ica_error *err)
{
    struct ica_concept_store *store;
    enum ica_status status = ica_program_open_concepts(&program->base, settings, &store, err);
    bool is_needed = settings->command == ICA_COMMAND_CONCEPTS || *settings->own_concepts;
    return status == ICA_EINVALID && !is_needed ? ICA_OK : status;
}
