/* SPDX-License-Identifier: Apache-2.0 */
#include "application/models/install_model.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"

/* A model that is being installed. */
struct installation {
    const struct ica_model_tools *tools;
    const struct ica_model_preset *preset;
    struct ica_model *model;
    struct ica_model_package *package;
    char *graph_path;
    char *text_path;   /* NULL without a text tower */
    bool is_converted; /* from a checkpoint, just now */
    struct ica_error *err;
};

/* Files with external data must belong to the package too: otherwise a change to them would go
 * unnoticed. */
static enum ica_status check_files(const struct installation *installation, const char *path,
                                   struct ica_graph_files *files)
{
    struct ica_graph_reader *graphs = installation->tools->graphs;
    enum ica_status status = graphs->list(graphs, path, files, installation->err);
    for (size_t i = 0; i < files->n_names && !status; i++) {
        if (!ica_model_package_find(installation->package, files->names[i])) {
            status = ica_error_set(installation->err, ICA_EINVALID,
                                   "%.200s needs %.100s, which is not among the model's files.",
                                   path, files->names[i]);
        }
    }
    return status;
}

/* The hash of the file with the weights identifies the model. */
static enum ica_status find_weights(const struct installation *installation)
{
    struct ica_model_package *package = installation->package;
    struct ica_graph_files files = {0};
    enum ica_status status = check_files(installation, installation->graph_path, &files);
    if (status) {
        return status;
    }
    const char *name = files.n_names > 0 ? files.names[0] : package->graph;
    if (!package->weights[0]) {
        (void)snprintf(package->weights, sizeof package->weights, "%s", name);
    }
    const struct ica_model_file *weights = ica_model_package_find(package, package->weights);
    memcpy(installation->model->weights_sha256, weights->sha256, sizeof weights->sha256);
    return installation->text_path ? check_files(installation, installation->text_path, &files)
                                   : ICA_OK;
}

static enum ica_status find_image(const struct installation *installation,
                                  struct ica_graph_info *info)
{
    struct ica_model *model = installation->model;
    size_t promised = model->dim;
    enum ica_status status = ica_inference_inspect(
        installation->tools->engine, installation->graph_path, info, installation->err);
    if (!status) {
        status = ica_graph_find_image(info, installation->preset, model, installation->err);
    }
    if (!status && promised > 0 && model->dim != promised) {
        status = ica_error_set(installation->err, ICA_EMODEL,
                               "The graph's embeddings have %zu dimensions, but the manifest "
                               "expects %zu: it is a different model.",
                               model->dim, promised);
    }
    if (!status && model->n_classes > 0) {
        (void)snprintf(installation->package->class_set, sizeof installation->package->class_set,
                       "imagenet-1k");
    }
    return status;
}

static enum ica_status find_roles(const struct installation *installation)
{
    if (installation->model->input.name[0]) {
        return ICA_OK; /* the manifest is complete */
    }
    struct ica_graph_info *info = malloc(sizeof *info);
    enum ica_status status =
        info ? find_image(installation, info) : ica_error_nomem(installation->err, "a graph");
    if (!status && installation->text_path) {
        status = ica_inference_inspect(installation->tools->engine, installation->text_path, info,
                                       installation->err);
    }
    if (!status && installation->text_path) {
        status =
            ica_graph_find_text(info, installation->preset, installation->model, installation->err);
    }
    free(info);
    return status;
}

static enum ica_status test_captioner(const struct installation *installation, const char *folder)
{
    const struct ica_captioner_config config = {
        .engine = installation->tools->engine,
        .model = installation->model,
        .package = installation->package,
        .folder = folder,
        .open_tokenizer = installation->tools->open_tokenizer,
        .device = "cpu",
        .n_threads = 1,
        .max_pictures = 1,
    };
    return ica_captioner_smoke_test(installation->tools->open_captioner, &config,
                                    installation->err);
}

/* Test the model as it will be used: a text tower with its own tokenizer. */
static enum ica_status test_model(const struct installation *installation, const char *folder)
{
    const struct ica_model_package *package = installation->package;
    if (ica_model_is_captioner(installation->model)) {
        return test_captioner(installation, folder);
    }
    struct ica_tokenizer *tokenizer = NULL;
    enum ica_status status = ICA_OK;
    if (package->text_graph[0] && package->tokenizer[0]) {
        char *path = ica_file_path(folder, package->tokenizer);
        status = path ? installation->tools->open_tokenizer(
                            &tokenizer, path, &installation->model->text, installation->err)
                      : ica_error_nomem(installation->err, "a path");
        free(path);
    }
    return status ? status
                  : ica_model_smoke_test(installation->tools->engine, installation->model,
                                         installation->graph_path, installation->text_path,
                                         tokenizer, installation->err);
}

/* Find out what is missing in the model and its package, try the model, and show it. `whole` is the
 * graph that two of its graphs were cut out of; "" for none. */
static enum ica_status install(const struct installation *installation, struct ica_staging *staging,
                               const char *whole)
{
    struct ica_model_store *store = installation->tools->store;
    enum ica_status status = find_weights(installation);
    if (!status) {
        status = find_roles(installation);
    }
    if (!status) {
        status = test_model(installation, staging->folder);
    }
    if (!status && installation->is_converted && installation->model->has_proof) {
        status = ica_check_int8(installation->tools, staging, installation->model,
                                installation->package, installation->err);
    }
    if (!status && *whole) {
        status = store->ops->drop(store, staging, whole, installation->err);
    }
    if (!status) {
        installation->package->is_complete = true;
        status = store->ops->commit(store, staging, installation->model, installation->package,
                                    installation->err);
    }
    return status;
}

enum ica_status ica_install_model(const struct ica_model_tools *tools, struct ica_staging *staging,
                                  const struct ica_model_preset *preset,
                                  const struct ica_monitor *monitor, struct ica_model *model,
                                  struct ica_model_package *package, struct ica_error *err)
{
    bool is_checkpoint = !package->graph[0];
    char whole[ICA_MAX_MODEL_FILE_NAME] = "";
    bool is_found = model->input.name[0] || ica_model_is_captioner(model);
    enum ica_status status = ICA_OK;
    if (is_checkpoint) {
        const struct ica_conversion conversion = {staging->folder, preset, monitor};
        status = ica_convert_checkpoint(tools, &conversion, model, package, err);
    } else if (!is_found && strcmp(package->graph, package->text_graph) == 0) {
        memcpy(whole, package->graph, sizeof whole);
        status = ica_split_towers(tools, staging, package, err);
    }
    if (status) {
        return status;
    }
    bool has_text = package->text_graph[0] != 0;
    struct installation installation = {
        .tools = tools,
        .preset = preset,
        .model = model,
        .package = package,
        .graph_path = ica_file_path(staging->folder, package->graph),
        .text_path = has_text ? ica_file_path(staging->folder, package->text_graph) : NULL,
        .is_converted = is_checkpoint,
        .err = err,
    };
    status = installation.graph_path && (installation.text_path || !has_text)
                 ? install(&installation, staging, whole)
                 : ica_error_nomem(err, "a path");
    free(installation.graph_path);
    free(installation.text_path);
    return status;
}
