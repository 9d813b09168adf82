/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/model_formats/checkpoint/checkpoint_converter.h"

#include <stdio.h>

#include "adapters/model_formats/checkpoint/architectures/architecture.h"
#include "adapters/model_formats/checkpoint/preprocessor.h"

#define N_GRAPH_FILES 6 /* at most: for image and text, a float graph, an int8 one and its data */

struct architecture {
    const char *model_type; /* as config.json has it */
    const char *name;
    const char *preset; /* preprocessing if the checkpoint specifies none */
    int64_t (*fixed_side)(struct ica_checkpoint *checkpoint); /* NULL: any image size works */
    ica_build_graph *image;
    ica_build_graph *text; /* NULL for none */
};

static const struct architecture architectures[] = {
    {"dinov2", "dinov2", "dinov2", NULL, ica_dinov2_image, NULL},
    {"siglip", "siglip", "siglip", ica_siglip_side, ica_siglip_image, ica_siglip_text},
    {"siglip_vision_model", "siglip", "siglip", ica_siglip_side, ica_siglip_image, NULL},
    {"idefics3", "smolvlm", "siglip", ica_siglip_side, ica_smolvlm_image, ica_smolvlm_text},
    {"smolvlm", "smolvlm", "siglip", ica_siglip_side, ica_smolvlm_image, ica_smolvlm_text},
};

/* ---- Which architecture ---- */

/* A classifier keeps the config of the whole model, but not its text encoder. */
static bool is_classifier(const json_t *config)
{
    const char *name =
        json_string_value(json_array_get(json_object_get(config, "architectures"), 0));
    return name && strstr(name, "ForImageClassification");
}

static enum ica_status find_architecture(const json_t *config, struct architecture *out,
                                         struct ica_error *err)
{
    const char *type = json_string_value(json_object_get(config, "model_type"));
    for (size_t i = 0; type && i < sizeof architectures / sizeof *architectures; i++) {
        if (strcmp(architectures[i].model_type, type) == 0) {
            *out = architectures[i];
            out->text = is_classifier(config) ? NULL : out->text;
            return ICA_OK;
        }
    }
    return ica_error_set(err, ICA_EMODEL,
                         "Unsupported architecture: " ICA_CHECKPOINT_CONFIG " has the model_type "
                         "\"%.60s\". Supported are DINOv2 (dinov2), SigLIP (siglip, "
                         "siglip_vision_model) and SmolVLM (idefics3, smolvlm). Other image models "
                         "can be added as ONNX files.",
                         type ? type : "");
}

static enum ica_status identify(const char *folder, struct ica_checkpoint_kind *out,
                                struct ica_error *err)
{
    json_t *config = NULL;
    struct architecture architecture = {0};
    enum ica_status status = ica_checkpoint_read_json(folder, ICA_CHECKPOINT_CONFIG, &config, err);
    status = status ? status : find_architecture(config, &architecture, err);
    *out = (struct ica_checkpoint_kind){architecture.name, architecture.text != NULL,
                                        architecture.text == ica_smolvlm_text};
    json_decref(config);
    return status;
}

/* ---- Converting ---- */

struct job {
    const struct ica_conversion *conversion;
    struct architecture architecture;
    struct ica_checkpoint checkpoint;
    struct ica_model *model;
    struct ica_model_package *package;
};

/* A preset that the user chose, else the checkpoint's own settings, else those of its family. */
static enum ica_status choose_preprocessing(struct job *job, struct ica_error *err)
{
    const struct ica_model_preset *chosen = job->conversion->preset;
    const struct ica_model_preset *preset =
        chosen ? chosen : ica_model_preset_find(job->architecture.preset);
    struct ica_model *model = job->model;
    size_t fixed =
        job->architecture.fixed_side ? (size_t)job->architecture.fixed_side(&job->checkpoint) : 0;
    model->input = (struct ica_model_input){ICA_IMAGE_INPUT, ICA_LAYOUT_NCHW, .is_float = true};
    enum ica_status status = job->checkpoint.status;
    if (!status) {
        status = ica_model_preset_apply(preset, fixed ? fixed : preset->crop.size, model, err);
    }
    if (!status) {
        status =
            chosen ? ICA_ENOTFOUND : ica_preprocessor_read(job->conversion->folder, model, err);
    }
    if (status == ICA_ENOTFOUND) {
        (void)snprintf(job->package->preset, sizeof job->package->preset, "%s", preset->name);
        return ICA_OK;
    }
    if (!status && fixed && model->crop.size != fixed) {
        return ica_error_set(err, ICA_EMODEL,
                             "The image processor outputs images of %u pixels, but the model "
                             "expects %zu. Use --preset %s to ignore the processor.",
                             model->crop.size, fixed, preset->name);
    }
    return status;
}

static struct ica_model_file *add_file(struct ica_model_package *package, const char *stem,
                                       const char *suffix, bool is_optional)
{
    struct ica_model_file *file = &package->files[package->n_files++];
    *file = (struct ica_model_file){.is_optional = is_optional};
    (void)snprintf(file->name, sizeof file->name, "%s%s", stem, suffix);
    return file;
}

/* Write STEM.onnx, or STEM.int8.onnx with STEM.int8.bin; `role` gets the graph's name. */
static void write_graph(struct job *job, ica_build_graph *build, const char *stem, bool is_int8,
                        char role[ICA_MAX_MODEL_FILE_NAME])
{
    struct ica_graph_builder graph;
    const char *folder = job->conversion->folder;
    struct ica_model_file *file =
        add_file(job->package, stem, is_int8 ? ".int8.onnx" : ".onnx", is_int8);
    const char *data = is_int8 ? add_file(job->package, stem, ".int8.bin", true)->name : NULL;
    ica_graph_begin(&graph, &job->checkpoint, folder, data);
    graph.merges_tokens = is_int8 && job->package->merges_tokens;
    build(&graph, job->model);
    ica_graph_finish(&graph, folder, file->name);
    file->memory_bytes = graph.weight_bytes;
    memcpy(role, file->name, sizeof file->name);
}

/* The float graphs come first: they take no time, and find what does not match the config. */
static enum ica_status write_graphs(struct job *job)
{
    struct ica_model_package *package = job->package;
    const struct architecture *architecture = &job->architecture;
    for (int is_int8 = 0; is_int8 < 2; is_int8++) {
        write_graph(job, architecture->image, "image", is_int8,
                    is_int8 ? package->int8_graph : package->graph);
        if (architecture->text) {
            write_graph(job, architecture->text, "text", is_int8,
                        is_int8 ? package->int8_text_graph : package->text_graph);
        }
    }
    return job->checkpoint.status;
}

static enum ica_status prepare_package(struct job *job, struct ica_error *err)
{
    struct ica_model_package *package = job->package;
    bool needs_tokenizer = job->architecture.text != NULL;
    if (package->n_files + N_GRAPH_FILES > ICA_MAX_MODEL_FILES) {
        return ica_error_set(err, ICA_ETOOLARGE, "A checkpoint may have at most %d files.",
                             ICA_MAX_MODEL_FILES - N_GRAPH_FILES);
    }
    if (!ica_model_package_find(package, ICA_CHECKPOINT_WEIGHTS) ||
        (needs_tokenizer && !ica_model_package_find(package, ICA_CHECKPOINT_TOKENIZER))) {
        return ica_error_set(err, ICA_EINVALID, "The model's files must include %s%s.",
                             ICA_CHECKPOINT_WEIGHTS,
                             needs_tokenizer ? " and " ICA_CHECKPOINT_TOKENIZER : "");
    }
    (void)snprintf(package->architecture, sizeof package->architecture, "%s",
                   job->architecture.name);
    (void)snprintf(package->weights, sizeof package->weights, ICA_CHECKPOINT_WEIGHTS);
    (void)snprintf(package->tokenizer, sizeof package->tokenizer, "%s",
                   needs_tokenizer ? ICA_CHECKPOINT_TOKENIZER : "");
    (void)snprintf(job->model->embedding_output, sizeof job->model->embedding_output,
                   ICA_IMAGE_OUTPUT);
    return ICA_OK;
}

static enum ica_status convert(const struct ica_conversion *conversion, struct ica_model *model,
                               struct ica_model_package *package, struct ica_error *err)
{
    struct job job = {.conversion = conversion, .model = model, .package = package};
    ica_checkpoint_open(&job.checkpoint, conversion->folder, conversion->monitor, err);
    enum ica_status status = job.checkpoint.status;
    status = status ? status : find_architecture(job.checkpoint.config, &job.architecture, err);
    status = status ? status : prepare_package(&job, err);
    status = status ? status : choose_preprocessing(&job, err);
    status = status ? status : write_graphs(&job);
    ica_checkpoint_close(&job.checkpoint);
    return status;
}

const struct ica_checkpoint_converter ica_onnx_checkpoint_converter = {
    .identify = identify,
    .convert = convert,
};
