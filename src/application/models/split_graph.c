/* SPDX-License-Identifier: Apache-2.0 */
#include "application/models/split_graph.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"

enum ica_status ica_cut_graph(const struct ica_model_tools *tools, const char *folder,
                              const char *graph, const struct ica_graph_cut *part,
                              struct ica_model_file *file, struct ica_error *err)
{
    char *path = ica_file_path(folder, part->name);
    *file = (struct ica_model_file){0};
    (void)snprintf(file->name, sizeof file->name, "%s", part->name);
    enum ica_status status = path
                                 ? ica_graph_files_cut(tools->graphs, graph, &part->part, path, err)
                                 : ica_error_nomem(err, "a path");
    if (!status) {
        status = ica_model_store_hash(tools->store, path, file, NULL, err);
    }
    free(path);
    return status;
}

static enum ica_status check_names(const char *whole, const struct ica_graph_cut cuts[2],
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

enum ica_status ica_split_graph(const struct ica_model_tools *tools, struct ica_staging *staging,
                                const char *whole, const struct ica_graph_cut cuts[2],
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
        status = ica_cut_graph(tools, staging->folder, graph, &cuts[i], &parts[i], err);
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
