/* SPDX-License-Identifier: Apache-2.0 */
/* Splits a graph that holds both an image and a text tower. */
#include "application/models/install_model.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"

/* ---- Cutting a graph ---- */

/* A file, and the output that its part of the graph computes. */
struct graph_cut {
    const char *name;
    const char *output;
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
    enum ica_status status = path
                                 ? tools->graphs->cut(tools->graphs, graph, part->output, path, err)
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
        {IMAGE_GRAPH, image},
        {TEXT_GRAPH, text},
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
