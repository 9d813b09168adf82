/* SPDX-License-Identifier: Apache-2.0 */
/* Splits a graph whose parts run at different times: two towers, or two decoder branches. */
#include "application/models/install_model.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"
#include "domain/caption/caption_decoder.h"

/* ---- Cutting a graph ---- */

/* A part, and the file that it becomes. */
struct graph_cut {
    const char *name;
    struct ica_graph_part part;
};

/* Write one part of the graph at path `graph` into the folder, and describe the new file in `file`.
 * It may overwrite the source graph. Fails with ICA_EMODEL (it does not have such outputs),
 * ICA_ETOOLARGE, ICA_EIO, ICA_ENOMEM. */
static enum ica_status cut_graph(const struct ica_model_tools *tools, const char *folder,
                                 const char *graph, const struct graph_cut *part,
                                 struct ica_model_file *file, struct ica_error *err)
{
    char *path = ica_file_path(folder, part->name);
    *file = (struct ica_model_file){0};
    (void)snprintf(file->name, sizeof file->name, "%s", part->name);
    enum ica_status status = path ? tools->graphs->cut(tools->graphs, graph, &part->part, path, err)
                                  : ica_error_nomem(err, "a path");
    if (!status) {
        status = tools->store->ops->hash(tools->store, path, file, NULL, err);
    }
    free(path);
    return status;
}

static enum ica_status check_names(const char *whole, const struct graph_cut cuts[2],
                                   const struct ica_model_package *package, struct ica_error *err)
{
    if (ica_model_package_find(package, cuts[0].name) ||
        ica_model_package_find(package, cuts[1].name)) {
        return ica_error_set(
            err, ICA_EINVALID,
            "%s is split into %s and %s: the model's other files must have different names.", whole,
            cuts[0].name, cuts[1].name);
    }
    return package->n_files < ICA_MAX_MODEL_FILES
               ? ICA_OK
               : ica_error_set(err, ICA_ETOOLARGE, "A model can have at most %d files.",
                               ICA_MAX_MODEL_FILES);
}

/* Cut the package's file `whole` in the staging folder into two files there, and put these into the
 * package instead. The original file is not removed. Fails with ICA_EMODEL (it does not have such
 * outputs), ICA_EINVALID (a file has one of these names), ICA_ETOOLARGE, ICA_EIO, ICA_ENOMEM. */
static enum ica_status split_graph(const struct ica_model_tools *tools, struct ica_staging *staging,
                                   const char *whole, const struct graph_cut cuts[2],
                                   struct ica_model_package *package, struct ica_error *err)
{
    struct ica_model_file parts[2];
    enum ica_status status = check_names(whole, cuts, package, err);
    if (status) {
        return status;
    }
    char *graph = ica_file_path(staging->folder, whole);
    status = graph ? ICA_OK : ica_error_nomem(err, "a path");
    for (size_t i = 0; i < 2 && !status; i++) {
        status = cut_graph(tools, staging->folder, graph, &cuts[i], &parts[i], err);
    }
    free(graph);
    if (status) {
        return status;
    }
    for (size_t i = 0; i < package->n_files; i++) {
        if (strcmp(package->files[i].name, whole) == 0) {
            package->files[i] = parts[0];
        }
    }
    package->files[package->n_files++] = parts[1];
    return ICA_OK;
}

/* ---- Image and text towers ---- */

#define IMAGE_GRAPH "vision_model.onnx"
#define TEXT_GRAPH  "text_model.onnx"

enum ica_status ica_split_towers(const struct ica_model_tools *tools, struct ica_staging *staging,
                                 struct ica_model_package *package, struct ica_error *err)
{
    const char *image = NULL;
    const char *text = NULL;
    char *graph = ica_file_path(staging->folder, package->graph);
    struct ica_graph_info *info = malloc(sizeof *info);
    enum ica_status status = graph && info ? ICA_OK : ica_error_nomem(err, "a graph");
    status = status ? status : ica_inference_inspect(tools->engine, graph, info, err);
    status = status ? status : ica_graph_find_towers(info, &image, &text, err);
    const struct graph_cut cuts[2] = {
        {IMAGE_GRAPH, {.n_outputs = 1, .outputs = &image}},
        {TEXT_GRAPH, {.n_outputs = 1, .outputs = &text}},
    };
    status = status ? status : split_graph(tools, staging, package->graph, cuts, package, err);
    if (!status) {
        if (strcmp(package->weights, package->graph) == 0) {
            package->weights[0] = 0;
        }
        (void)snprintf(package->graph, sizeof package->graph, "%s", IMAGE_GRAPH);
        (void)snprintf(package->text_graph, sizeof package->text_graph, "%s", TEXT_GRAPH);
    }
    free(info);
    free(graph);
    return status;
}

/* ---- Decoder branches ---- */

#define STEP_GRAPH   "decoder.onnx"
#define MEMORY_GRAPH "decoder_memory.onnx"
#define MAX_PARTS    ((size_t)2 * ICA_MAX_CAPTION_LAYERS)

/* The encoder is not split, only rewritten so that the engine keeps its weights in 8 bits. */
static enum ica_status widen_encoder(const struct ica_model_tools *tools, const char *folder,
                                     struct ica_model_package *package, struct ica_error *err)
{
    static const char *const output = "last_hidden_state";
    const struct graph_cut all = {package->question.encoder, {NULL, 1, &output, true}};
    char *graph = ica_file_path(folder, all.name);
    struct ica_model_file file;
    enum ica_status status =
        graph ? cut_graph(tools, folder, graph, &all, &file, err) : ica_error_nomem(err, "a path");
    for (size_t i = 0; i < package->n_files && !status; i++) {
        if (strcmp(package->files[i].name, all.name) == 0) {
            package->files[i] = file;
        }
    }
    free(graph);
    return status;
}

enum ica_status ica_split_decoder(const struct ica_model_tools *tools, struct ica_staging *staging,
                                  const struct ica_caption_decoder *shape,
                                  struct ica_model_package *package, struct ica_error *err)
{
    char names[2][MAX_PARTS][ICA_MAX_CACHE_NAME];
    const char *step_outputs[MAX_PARTS + 1] = {"logits"};
    const char *memory_outputs[MAX_PARTS];
    size_t n_parts = 2 * shape->n_layers;
    for (size_t i = 0; i < n_parts; i++) {
        ica_cache_name(ICA_CACHE_OUT, ICA_CACHE_TOKENS, i, names[0][i]);
        ica_cache_name(ICA_CACHE_OUT, ICA_CACHE_MEMORY, i, names[1][i]);
        step_outputs[i + 1] = names[0][i];
        memory_outputs[i] = names[1][i];
    }
    const struct graph_cut cuts[2] = {
        {STEP_GRAPH, {"then_branch", n_parts + 1, step_outputs, true}},
        {MEMORY_GRAPH, {"else_branch", n_parts, memory_outputs, true}},
    };
    enum ica_status status = split_graph(tools, staging, package->text_graph, cuts, package, err);
    status = status ? status : widen_encoder(tools, staging->folder, package, err);
    if (!status) {
        (void)snprintf(package->text_graph, sizeof package->text_graph, "%s", STEP_GRAPH);
        (void)snprintf(package->question.memory, sizeof package->question.memory, "%s",
                       MEMORY_GRAPH);
    }
    return status;
}
