/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: a folder that transformers has saved becomes a model of the store. */
#ifndef ICA_APPLICATION_MODELS_ADD_CHECKPOINT_H
#define ICA_APPLICATION_MODELS_ADD_CHECKPOINT_H

#include "application/models/add_model.h"

/* As ica_add_model(), with the folder as `request->graph`. A preset replaces the checkpoint's own
 * preprocessing. ICA_ENOTFOUND names a file that is missing. */
enum ica_status ica_add_checkpoint(const struct ica_model_tools *tools,
                                   const struct ica_add_request *request,
                                   const struct ica_monitor *monitor, struct ica_model *model,
                                   struct ica_model_package *package,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
