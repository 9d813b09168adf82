/* SPDX-License-Identifier: Apache-2.0 */
#include "application/models/add_checkpoint.h"

#include <stdio.h>
#include <stdlib.h>

#include "application/models/convert_checkpoint.h"
#include "application/models/install_model.h"
#include "base/file_io.h"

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
        status = path ? ica_model_store_put(tools->store, staging, path, file, monitor, err)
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
        status = ica_model_store_begin(tools->store, model->name, ICA_STAGING_NEW, &staging, err);
    }
    if (status) {
        return status;
    }
    status = put_files(tools, staging, folder, ica_checkpoint_files(kind), monitor, package, err);
    if (!status) {
        status = ica_install_model(tools, staging, preset, monitor, model, package, err);
    }
    ica_model_store_end(tools->store, staging);
    return status;
}
