/* SPDX-License-Identifier: Apache-2.0 */
/* Builds ONNX graphs for the checkpoints of DINOv2, SigLIP and SmolVLM. */
#include "adapters/model_formats/checkpoint/checkpoint_converter.h"

#include <stdio.h>

#include "adapters/model_formats/checkpoint/architectures/architecture.h"
#include "adapters/model_formats/checkpoint/checkpoint.h"
#include "base/error.h"
#include "base/memory.h"
#include "domain/model.h"
#include "ports/checkpoint.h"
#include "support/json/json_members.h"

/* ---- Settings of transformers' image processors ---------------------------------------------- */

#define PILLOW_BILINEAR 2 /* the other filters in use, bicubic and Lanczos, become bicubic */
#define MAX_FACTOR      1e3

static bool is_off(const struct ica_json_document *config, const char *member)
{
    return json_is_false(json_object_get(config->root, member));
}

/* One number, or one for each channel; `out` stays where the member is missing. */
static enum ica_status read_channels(const struct ica_json_document *config, const char *member,
                                     double min, double out[3])
{
    const json_t *value = json_object_get(config->root, member);
    for (size_t c = 0; value && c < 3; c++) {
        const json_t *number = json_array_size(value) == 3 ? json_array_get(value, c) : value;
        out[c] = json_number_value(number);
        if (!json_is_number(number) || out[c] < min || out[c] > MAX_FACTOR) {
            return ica_member_wrong(config, member,
                                    "a number or a list of three numbers within the valid range");
        }
    }
    return ICA_OK;
}

/* The processor computes (sample * rescale - mean) / deviation. */
static enum ica_status read_normalisation(const struct ica_json_document *config,
                                          struct ica_model_input *input)
{
    double rescale[3];
    double mean[3];
    double deviation[3];
    bool is_normalised = !is_off(config, "do_normalize");
    for (size_t c = 0; c < 3; c++) {
        rescale[c] = is_off(config, "do_rescale") ? 1 : 1.0 / 255;
        mean[c] = is_normalised ? (double)input->mean[c] / 255 : 0;
        deviation[c] = is_normalised ? 1 / ((double)input->scale[c] * 255) : 1;
    }
    enum ica_status status = is_off(config, "do_rescale")
                                 ? ICA_OK
                                 : read_channels(config, "rescale_factor", 1 / MAX_FACTOR, rescale);
    if (!status && is_normalised) {
        status = read_channels(config, "image_mean", -MAX_FACTOR, mean);
        status = status ? status : read_channels(config, "image_std", 1 / MAX_FACTOR, deviation);
    }
    for (size_t c = 0; c < 3 && !status; c++) {
        input->mean[c] = (float)(mean[c] / rescale[c]);
        input->scale[c] = (float)(rescale[c] / deviation[c]);
    }
    return status;
}

/* A number, {"shortest_edge": n} or {"height": n, "width": n}; 0 for anything else. */
static json_int_t side_of(const json_t *size)
{
    const json_t *height = json_object_get(size, "height");
    if (height) {
        return json_equal(height, json_object_get(size, "width")) ? json_integer_value(height) : 0;
    }
    return json_integer_value(json_is_object(size) ? json_object_get(size, "shortest_edge") : size);
}

static enum ica_status read_sides(const struct ica_json_document *config, struct ica_crop *crop)
{
    const json_t *size = json_object_get(config->root, "size");
    const json_t *crop_size = json_object_get(config->root, "crop_size");
    if (!size || json_object_get(size, "longest_edge")) {
        return ICA_OK; /* the latter is for splitting an image into tiles, which is not done */
    }
    bool is_cropped = crop_size && !json_is_null(crop_size) && !is_off(config, "do_center_crop");
    bool is_stretched = json_object_get(size, "height") || (json_is_integer(size) && !is_cropped);
    json_int_t resized = side_of(size);
    json_int_t side = is_cropped ? side_of(crop_size) : resized;
    if (side < ICA_MIN_MODEL_SIDE || side > resized || resized > ICA_MAX_MODEL_SIDE ||
        (is_stretched && side != resized)) {
        return ica_error_set(config->err, ICA_EINVALID,
                             "%s: unsupported \"size\" and \"crop_size\". Expected a square of %d "
                             "to %d pixels, or a shortest edge and a square crop within it; or use "
                             "--preset.",
                             config->path, ICA_MIN_MODEL_SIDE, ICA_MAX_MODEL_SIDE);
    }
    crop->rule = is_stretched ? ICA_RESIZE_STRETCH : ICA_RESIZE_CROP;
    crop->short_side = (uint32_t)resized;
    crop->size = (uint32_t)side;
    return ICA_OK;
}

static enum ica_status read_settings(const struct ica_json_document *config,
                                     struct ica_model *model)
{
    const json_t *filter = json_object_get(config->root, "resample");
    if (filter) {
        model->crop.filter = json_integer_value(filter) == PILLOW_BILINEAR ? ICA_FILTER_BILINEAR
                                                                           : ICA_FILTER_BICUBIC;
    }
    model->crop.rounding = ICA_ROUND_ALL_DOWN;
    enum ica_status status = read_sides(config, &model->crop);
    return status ? status : read_normalisation(config, &model->input);
}

/* The settings are the whole file, or its member `section`. */
static enum ica_status read_file(const char *folder, const char *name, const char *section,
                                 struct ica_model *model, struct ica_error *err)
{
    json_t *root = NULL;
    enum ica_status status = ica_checkpoint_read_json(folder, name, &root, err);
    const struct ica_json_document config = {
        .path = name, .root = section ? json_object_get(root, section) : root, .err = err};
    if (!status) {
        status = json_is_object(config.root) ? read_settings(&config, model) : ICA_ENOTFOUND;
    }
    json_decref(root);
    return status;
}

/* Override the preprocessing of `model` with what the processor's config in `folder` says.
 * ICA_ENOTFOUND (there is none; nothing is changed), ICA_EINVALID, ICA_ENOMEM. */
static enum ica_status read_preprocessor(const char *folder, struct ica_model *model,
                                         struct ica_error *err)
{
    enum ica_status status =
        read_file(folder, ICA_CHECKPOINT_PROCESSOR, "image_processor", model, err);
    return status == ICA_ENOTFOUND
               ? read_file(folder, ICA_CHECKPOINT_PREPROCESSOR, NULL, model, err)
               : status;
}

/* ---- Architectures --------------------------------------------------------------------------- */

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
    for (size_t i = 0; type && i < ICA_ARRAY_LEN(architectures); i++) {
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
        status = chosen ? ICA_ENOTFOUND : read_preprocessor(job->conversion->folder, model, err);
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
    package->graph_version = ICA_GRAPH_VERSION;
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
