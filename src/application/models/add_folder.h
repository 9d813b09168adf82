/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: a folder that has a manifest already, as tools/export_*.py write it, becomes a model of
 * the store. */
#ifndef ICA_APPLICATION_MODELS_ADD_FOLDER_H
#define ICA_APPLICATION_MODELS_ADD_FOLDER_H

#include "application/models/add_model.h"

/* As ica_add_model(), with a folder as `request->graph`. Name, version, title and licence are the
 * manifest's where the request gives none; other request options are refused. ICA_EINVALID also for
 * a file that does not match the manifest. */
enum ica_status ica_add_folder(const struct ica_model_tools *tools,
                               const struct ica_add_request *request,
                               const struct ica_monitor *monitor, struct ica_model *model,
                               struct ica_model_package *package,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
