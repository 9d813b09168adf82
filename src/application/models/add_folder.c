/* SPDX-License-Identifier: Apache-2.0 */
/* Installs a model from a folder that holds a manifest or a Hugging Face checkpoint. Files are
 * first copied to a staging folder, so that the installation is atomic. */
#include "application/models/add_model.h"

#include <stdio.h>
#include <stdlib.h>

#include "application/models/install_model.h"
#include "base/file_io.h"

/* ---- Folders with a manifest ---- */

static enum ica_status read_manifest(const struct ica_model_tools *tools,
                                     const struct ica_add_request *request, struct ica_model *model,
                                     struct ica_model_package *package, struct ica_error *err)
{
    if (*request->preset || *request->text_graph || *request->tokenizer || *request->output) {
        return ica_error_set(err, ICA_EINVALID,
                             "--preset, --text, --tokenizer and --output apply to a graph file, "
                             "not to a folder with a manifest.");
    }
    if (request->known) {
        *model = request->known->model;
        *package = request->known->package;
        return ica_add_request_apply(request, model, package, err);
    }
    enum ica_status status = tools->read_folder(request->graph, model, package, err);
    if (!status && !model->input.name[0]) {
        return ica_error_set(err, ICA_EINVALID,
                             "The manifest in %.200s does not describe the model's input: add the "
                             "graph file instead.",
                             request->graph);
    }
    return status ? status : ica_add_request_apply(request, model, package, err);
}

/* Copy a file, and verify it against the manifest. */
static enum ica_status put_file(const struct ica_model_tools *tools, struct ica_staging *staging,
                                const char *folder, struct ica_model_file *file,
                                const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_model_file expected = *file;
    char *path = ica_file_path(folder, file->name);
    enum ica_status status =
        path ? tools->store->ops->put(tools->store, staging, path, file, monitor, err)
             : ica_error_nomem(err, "a path");
    if (status == ICA_ENOTFOUND && file->is_optional) {
        status = ICA_OK;
    } else if (!status && !ica_model_file_is_as_promised(&expected, file)) {
        status = ica_error_set(
            err, ICA_EINVALID,
            "%.200s is damaged or is the wrong file: its SHA-256 does not match the manifest.",
            path);
    }
    free(path);
    return status;
}

enum ica_status ica_add_folder(const struct ica_model_tools *tools,
                               const struct ica_add_request *request,
                               const struct ica_monitor *monitor, struct ica_model *model,
                               struct ica_model_package *package, struct ica_error *err)
{
    struct ica_staging *staging = NULL;
    enum ica_status status = read_manifest(tools, request, model, package, err);
    if (!status) {
        status =
            tools->store->ops->begin(tools->store, model->name, ICA_STAGING_NEW, &staging, err);
    }
    if (status) {
        return status;
    }
    for (size_t i = 0; i < package->n_files && !status; i++) {
        status = put_file(tools, staging, request->graph, &package->files[i], monitor, err);
    }
    if (!status) {
        status = ica_install_model(tools, staging, NULL, monitor, model, package, err);
    }
    tools->store->ops->end(tools->store, staging);
    return status;
}

/* ---- Checkpoints ---- */

static enum ica_status put_files(const struct ica_model_tools *tools, struct ica_staging *staging,
                                 const char *folder, struct ica_checkpoint_files wanted,
                                 const struct ica_monitor *monitor,
                                 struct ica_model_package *package, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < wanted.n && !status; i++) {
        struct ica_model_file *file = &package->files[package->n_files];
        const char *advice = wanted.files[i].advice;
        (void)snprintf(file->name, sizeof file->name, "%s", wanted.files[i].name);
        char *path = ica_file_path(folder, file->name);
        status = path ? tools->store->ops->put(tools->store, staging, path, file, monitor, err)
                      : ica_error_nomem(err, "a path");
        free(path);
        package->n_files += !status;
        if (status == ICA_ENOTFOUND) {
            status = advice ? ica_error_set(err, status, "%.200s has no %s. %s", folder, file->name,
                                            advice)
                            : ICA_OK;
        }
    }
    return status;
}

enum ica_status ica_add_checkpoint(const struct ica_model_tools *tools,
                                   const struct ica_add_request *request,
                                   const struct ica_monitor *monitor, struct ica_model *model,
                                   struct ica_model_package *package, struct ica_error *err)
{
    const char *folder = request->graph;
    const struct ica_model_preset *preset = NULL;
    struct ica_checkpoint_kind kind;
    struct ica_staging *staging = NULL;
    enum ica_status status = tools->checkpoints->identify(folder, &kind, err);
    status = status ? status : ica_name_checkpoint(request, model, package, &preset, err);
    if (!status) {
        status =
            tools->store->ops->begin(tools->store, model->name, ICA_STAGING_NEW, &staging, err);
    }
    if (status) {
        return status;
    }
    status = put_files(tools, staging, folder, ica_checkpoint_files(kind), monitor, package, err);
    if (!status) {
        status = ica_install_model(tools, staging, preset, monitor, model, package, err);
    }
    tools->store->ops->end(tools->store, staging);
    return status;
}
