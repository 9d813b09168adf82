/* SPDX-License-Identifier: Apache-2.0 */
/* The models: the store, the catalogue, and the engine that computes them. */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "adapters/describers/captioning/network_captioner.h"
#include "adapters/describers/concepts/weight_table.h"
#include "adapters/inference/openvino/openvino_inference.h"
#include "adapters/model_formats/checkpoint/checkpoint_converter.h"
#include "adapters/model_formats/manifest/file_model_store.h"
#include "adapters/model_formats/manifest/manifest_catalogue.h"
#include "adapters/model_formats/onnx/onnx_graph_files.h"
#include "adapters/model_formats/tokenizer_json/tokenizer_json.h"
#include "adapters/network/download/curl_downloader.h"
#include "adapters/system/system_clock/system_clock.h"
#include "program/program.h"

#define DOWNLOAD_CONNECT_S    20
#define DOWNLOAD_SILENCE_S    60
#define DOWNLOAD_ATTEMPTS     4
#define DOWNLOAD_RETRIES      5
#define DOWNLOAD_FIRST_WAIT_S 1.0
#define FAIL_FAST_PROBE_S     5
#define FAIL_FAST_SILENCE_S   15

/* Who has no home can do without a store, unless it is what the command is about. */
static enum ica_status open_store(struct program *program, const struct ica_settings *settings,
                                  struct ica_error *err)
{
    char folder[ICA_MAX_PATH];
    enum ica_status status = ica_path_of(folder, ICA_DATA_MODELS, settings->models_dir, err);
    if (status == ICA_EINVALID && settings->command != ICA_COMMAND_MODELS &&
        !*settings->models_dir) {
        return ICA_OK;
    }
    return status ? status : ica_file_model_store_open(&program->store, folder, err);
}

/* A model's folder gets its name when it is complete. */
static bool has_siglip_folder(const struct program *program)
{
    char path[ICA_MAX_PATH];
    return program->store && !ica_path_join(path, program->store->folder, ICA_SIGLIP_MODEL, NULL) &&
           access(path, F_OK) == 0;
}

bool ica_program_siglip_has_arrived(const struct program *program)
{
    return !program->had_siglip && has_siglip_folder(program);
}

enum ica_status ica_program_open_catalogue(struct program *program,
                                           const struct ica_settings *settings,
                                           struct ica_error *err)
{
    char data_dir[ICA_MAX_PATH];
    char manifests[ICA_MAX_PATH];
    char weights[ICA_MAX_PATH];
    if (program->catalogue) {
        return ICA_OK;
    }
    enum ica_status status = ica_path_data_dir(data_dir, settings->data_dir, err);
    if (!status) {
        status = ica_path_join(manifests, data_dir, "models", err);
    }
    if (!status) { /* the store's weights come before these */
        status = ica_path_join(weights, data_dir, "weights", err);
    }
    if (!status) {
        status = open_store(program, settings, err);
    }
    program->had_siglip = has_siglip_folder(program);
    const char *store = program->store ? program->store->folder : NULL;
    return status
               ? status
               : ica_manifest_catalogue_open(&program->catalogue, manifests, store, weights, err);
}

enum ica_status ica_program_open_models(struct ica_program *self,
                                        const struct ica_settings *settings, bool with_engine,
                                        struct ica_models *out, struct ica_error *err)
{
    struct program *program = (struct program *)self;
    struct ica_curl_downloader_config download = {
        .agent = "image-cluster-ai/" ICA_VERSION,
        .connect_s = DOWNLOAD_CONNECT_S,
        .silence_s = DOWNLOAD_SILENCE_S,
        .n_attempts = DOWNLOAD_ATTEMPTS,
        .n_retries = DOWNLOAD_RETRIES,
        .first_wait_s = DOWNLOAD_FIRST_WAIT_S,
    };
    if (settings->fail_fast) {
        download.probe_s = FAIL_FAST_PROBE_S;
        download.connect_s = download.silence_s = FAIL_FAST_SILENCE_S;
        download.n_retries = 0;
        download.first_wait_s = 0;
    }
    enum ica_status status = ica_program_open_catalogue(program, settings, err);
    if (!status && with_engine) {
        status = ica_program_open_inference(program, err);
    }
    if (!status && with_engine) {
        if (!program->cache_dir[0]) { /* a server has chosen it already */
            ica_path_cache_dir(program->cache_dir, settings->cache_dir);
        }
        download.cache_dir = program->cache_dir[0] ? program->cache_dir : NULL;
        ica_hub_read_environment(&download.hub);
        status = ica_curl_downloader_open(&program->downloader, &download, err);
    }
    *out = (struct ica_models){
        .catalogue = program->catalogue,
        .tools = {.store = program->store,
                  .engine = program->inference,
                  .graphs = &ica_onnx_graph_reader,
                  .checkpoints = &ica_onnx_checkpoint_converter,
                  .downloader = program->downloader,
                  .open_tokenizer = ica_tokenizer_json_open,
                  .open_captioner = ica_network_captioner_open,
                  .read_folder = ica_manifest_read_folder},
        .clock = &ica_system_clock,
    };
    return status;
}

enum ica_status ica_program_open_inference(struct program *program, struct ica_error *err)
{
    return program->inference ? ICA_OK : ica_openvino_inference_open(&program->inference, err);
}

/* What was learnt on top of models: the default model's everyday classes, and SigLIP's metric. */
static enum ica_status read_learnt_tables(struct program *program,
                                          const struct ica_settings *settings,
                                          struct ica_error *err)
{
    char concepts[ICA_MAX_PATH];
    enum ica_status status = ica_path_concepts(concepts, settings->data_dir, err);
    if (!status) {
        status = ica_weight_table_read(&program->everyday, concepts,
                                       ICA_DEFAULT_MODEL ".weights.tsv", err);
    }
    if (!status) {
        status =
            ica_weight_table_read(&program->metric, concepts, ICA_SIGLIP_MODEL ".metric.tsv", err);
    }
    return status;
}

enum ica_status ica_program_open_model_set(struct program *program,
                                           const struct ica_settings *settings, size_t n_threads,
                                           struct ica_error *err)
{
    enum ica_status status = ica_program_open_catalogue(program, settings, err);
    if (!status) {
        status = ica_program_open_inference(program, err);
    }
    if (!status) {
        status = read_learnt_tables(program, settings, err);
    }
    if (status) {
        return status;
    }
    ica_path_cache_dir(program->cache_dir, settings->cache_dir);
    const struct ica_model_set_config config = {
        .catalogue = program->catalogue,
        .engine = program->inference,
        .open_tokenizer = ica_tokenizer_json_open,
        .clock = &ica_system_clock,
        .cache_dir = program->cache_dir[0] ? program->cache_dir : NULL,
        .device = settings->device,
        .precision = (enum ica_precision)settings->precision,
        .n_streams = n_threads,
        .max_bytes = settings->model_memory_bytes,
        .idle_s = (double)settings->model_idle_s,
        .everyday = &program->everyday,
        .metric = &program->metric,
    };
    status = ica_model_set_open(&program->models, &config, err);
    struct ica_embedder *siglip =
        status ? NULL : ica_model_set_embedder(program->models, ICA_SIGLIP_MODEL);
    if (siglip) {
        const struct ica_embedder *usual =
            ica_model_set_embedder(program->models, ICA_DEFAULT_MODEL);
        siglip->model.crop.shared_side = usual ? usual->model.crop.short_side : 0;
    }
    return status;
}

/* The name of the model to use: the one that is given, else the store's default, else the
 * program's. */
static enum ica_status name_model(const struct program *program,
                                  const struct ica_settings *settings,
                                  char name[ICA_MAX_MODEL_NAME], struct ica_error *err)
{
    name[0] = 0;
    if (*settings->model) {
        int length = snprintf(name, ICA_MAX_MODEL_NAME, "%s", settings->model);
        return length < ICA_MAX_MODEL_NAME
                   ? ICA_OK
                   : ica_error_set(err, ICA_EINVALID, "The model name \"%.80s\" is too long.",
                                   settings->model);
    }
    if (program->store) {
        enum ica_status status = program->store->ops->load_default(program->store, name, err);
        if (status) {
            return status;
        }
    }
    if (!name[0]) {
        (void)snprintf(name, ICA_MAX_MODEL_NAME, "%s", ICA_DEFAULT_MODEL);
    }
    return ICA_OK;
}

/* Why there is no installed model of that name, and what to do about it. */
static enum ica_status refuse_model(const struct ica_model_catalogue *catalogue, const char *name,
                                    struct ica_error *err)
{
    const struct ica_catalogue_entry *entry = ica_catalogue_find(catalogue, name);
    if (!entry) {
        return ica_error_set(err, ICA_EINVALID,
                             "Model \"%s\" not found. `image-cluster-ai models` lists them.", name);
    }
    if (entry->problem) {
        return ica_error_set(err, ICA_EINVALID, "%s", entry->problem);
    }
    if (ica_model_is_captioner(&entry->model)) {
        return ica_error_set(err, ICA_EINVALID,
                             "The model %s writes captions and cannot group images: use it with "
                             "--describer %s.",
                             name, entry->model.caption.architecture);
    }
    if (entry->package.face_detector[0]) {
        return ica_error_set(err, ICA_EINVALID,
                             "The model %s is only for faces: use it with `cluster --by person`.",
                             name);
    }
    bool is_pullable = ica_model_package_is_pullable(&entry->package);
    return ica_error_set(err, ICA_ENOTFOUND,
                         "Model %s is not installed here (no complete weights in %.250s): run "
                         "%s %s.",
                         name, entry->folder,
                         is_pullable ? "image-cluster-ai models pull" : "tools/setup.sh models",
                         name);
}

enum ica_status ica_program_find_model(struct program *program, const char *name,
                                       struct ica_embedder **out, struct ica_error *err)
{
    *out = ica_model_set_embedder(program->models, name);
    return *out ? ICA_OK : refuse_model(program->catalogue, name, err);
}

/* The default model is loaded before anybody waits for it. Commands that may have nothing to embed
 * load it at the first image that is neither cached nor stored (ica_run_load_model()). */
enum ica_status ica_program_choose_model(struct program *program,
                                         const struct ica_settings *settings, struct ica_error *err)
{
    char name[ICA_MAX_MODEL_NAME];
    enum ica_status status = name_model(program, settings, name, err);
    if (!status) {
        status = ica_program_find_model(program, name, &program->embedder, err);
    }
    enum ica_command command = settings->command;
    bool is_deferred = command == ICA_COMMAND_CLUSTER || command == ICA_COMMAND_EMBED ||
                       command == ICA_COMMAND_ISSUES || command == ICA_COMMAND_SEARCH ||
                       command == ICA_COMMAND_COLLECTIONS;
    return status || is_deferred ? status
                                 : ica_model_set_load(program->models, program->embedder, err);
}
