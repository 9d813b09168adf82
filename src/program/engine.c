/* SPDX-License-Identifier: Apache-2.0 */
/* The engine of the use cases: every port with the adapter that serves it. */
#include <string.h>

#include "adapters/codecs/jpeg/jpeg_codec.h"
#include "adapters/decoding/ffmpeg/ffmpeg_reader.h"
#include "adapters/metadata/xmp/xmp_sidecar.h"
#include "adapters/model_formats/manifest/manifest_catalogue.h"
#include "adapters/stores/description_memory/description_memory.h"
#include "adapters/system/system_clock/system_clock.h"
#include "adapters/system/threads/thread_executor.h"
#include "application/describing/phrase_vectors.h"
#include "ports/colour.h"
#include "program/program.h"

size_t ica_program_n_threads(const struct ica_settings *settings)
{
    return settings->threads ? (size_t)settings->threads : ica_thread_executor_default_workers();
}

/* Of the installed models with a classifier the one that knows most: the one that sees most pixels.
 */
static struct ica_embedder *find_classifier(struct ica_model_set *models)
{
    struct ica_embedder *best = NULL;
    struct ica_embedder *model;
    for (size_t i = 0; (model = ica_model_set_at(models, i)); i++) {
        if (model->model.n_classes > 0 &&
            (!best || model->model.crop.size > best->model.crop.size)) {
            best = model;
        }
    }
    return best;
}

/* The ports of every engine, as far as they are open. */
static struct ica_engine engine_of(struct program *program)
{
    return (struct ica_engine){
        .decoder = program->decoder,
        .videos = &ica_ffmpeg_reader,
        .sidecar = &ica_xmp_sidecar,
        .embedder = program->embedder,
        .models = program->models,
        .executor = program->executor,
        .clock = &ica_system_clock,
        .encoder = &ica_jpeg_encoder,
        .descriptions = program->descriptions,
        .own_concepts = program->own_concepts,
        .features = program->features,
        .vocabulary = program->vocabulary,
        .analysers = program->analysers,
        .siglip = program->siglip,
    };
}

enum ica_status ica_program_open_engine(struct ica_program *self,
                                        const struct ica_settings *settings, struct ica_engine *out,
                                        struct ica_error *err)
{
    struct program *program = (struct program *)self;
    size_t n_threads = ica_program_n_threads(settings);
    enum ica_status status = ica_thread_executor_open(&program->executor, n_threads, err);
    if (!status) {
        status = ica_program_open_decoder(program, settings, n_threads, err);
    }
    if (!status) {
        status = ica_program_open_inference(program, err);
    }
    bool stays = settings->command == ICA_COMMAND_SERVE || settings->command == ICA_COMMAND_WORKER;
    if (!status && stays) { /* one run has nothing to remember */
        status =
            ica_description_memory_open(&program->descriptions, ICA_DEFAULT_DESCRIPTIONS_KEPT, err);
    }
    if (!status) {
        status = ica_program_open_own_concepts(program, settings, err);
    }
    if (!status) {
        status = ica_program_open_model_set(program, settings, n_threads, err);
    }
    if (!status) {
        status = ica_program_open_analysers(program, settings, n_threads, err);
    }
    if (!status) {
        status = ica_program_open_describers(program, settings, n_threads, err);
    }
    if (!status) {
        ica_program_open_features(program, settings);
        status = ica_program_open_zero_shot(program, settings, err);
    }
    if (!status) {
        status = ica_program_choose_model(program, settings, err);
    }
    if (!status) {
        status = ica_program_open_cascade(program, err);
    }
    if (!status) {
        *out = engine_of(program);
        memcpy(out->describers, program->describers, sizeof out->describers);
        out->taxonomy = &program->taxonomy;
        out->class_names = program->class_vectors;
        out->phrases = program->phrase_vectors;
        out->classifier = find_classifier(program->models);
        out->text_vectors = program->word_vectors;
        out->name_cache = program->cache;
        out->is_server = stays;
    }
    return status;
}

enum ica_status ica_program_open_search(struct ica_program *self,
                                        const struct ica_settings *settings, const char *model,
                                        struct ica_engine *out, struct ica_error *err)
{
    struct program *program = (struct program *)self;
    size_t n_threads = ica_program_n_threads(settings);
    enum ica_status status = ica_thread_executor_open(&program->executor, n_threads, err);
    if (!status) {
        status = ica_program_open_decoder(program, settings, n_threads, err);
    }
    if (!status) {
        status = ica_program_open_model_set(program, settings, n_threads, err);
    }
    if (!status) {
        status = ica_program_open_analysers(program, settings, n_threads, err);
    }
    if (!status) {
        status = ica_program_find_model(program, model, &program->embedder, err);
    }
    if (!status) {
        status = ica_program_open_vocabulary(program, settings, err);
    }
    if (!status) {
        ica_program_open_features(program, settings);
    }
    *out = engine_of(program);
    return status;
}

void ica_program_close_engine(struct program *program)
{
    ica_model_store_destroy(program->store);
    ica_concept_store_destroy(program->own_concepts);
    ica_description_cache_destroy(program->descriptions);
    for (size_t i = 0; i < ICA_MAX_DESCRIBERS; i++) {
        ica_describer_destroy(program->describers[i]);
    }
    ica_captioner_destroy(program->captioner);
    for (size_t i = 0; program->analysers[i]; i++) {
        program->analysers[i]->destroy(program->analysers[i]);
    }
    ica_second_embedder_close(program->siglip);
    if (!program->ends_with_process) {
        ica_model_set_close(program->models);
        ica_inference_destroy(program->inference);
    }
    ica_weight_rows_clear(&program->everyday);
    ica_weight_rows_clear(&program->metric);
    ica_manifest_catalogue_close(program->catalogue);
    ica_vocabulary_source_destroy(program->vocabulary);
    ica_vector_cache_destroy(program->word_vectors);
    ica_feature_cache_destroy(program->cache);
    ica_taxonomy_clear(&program->taxonomy);
    ica_phrase_vectors_close(program->phrase_vectors);
    ica_phrase_vectors_close(program->class_vectors);
    ica_phrases_clear(&program->phrases);
    ica_phrases_clear(&program->class_names);
    ica_decoder_destroy(program->decoder);
    ica_colour_destroy(program->colour);
    ica_executor_destroy(program->executor);
}
