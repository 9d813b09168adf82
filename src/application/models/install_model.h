/* SPDX-License-Identifier: Apache-2.0 */
/* The last steps of adding or pulling a model: inspect its graphs, run a smoke test, and commit it
 * to the store. Until then the model is not listed. */
#ifndef ICA_APPLICATION_MODELS_INSTALL_MODEL_H
#define ICA_APPLICATION_MODELS_INSTALL_MODEL_H

#include "application/models/model_tools.h"
#include "base/error.h"
#include "domain/model_preset.h"

/* The files of `package`, with sizes and hashes, are in the staging folder. Fill in what `model`
 * and `package` lack, test the model, write its manifest and commit. If `model` gives a dimension,
 * the graph must have the same. `preset` is needed if the model has a graph but does not name its
 * input. A package without a graph is a checkpoint: `monitor` follows its conversion. Fails with
 * ICA_EMODEL, ICA_EINVALID (the graph needs a file that the package does not have), and the
 * statuses of ica_model_store_commit(). */
enum ica_status ica_install_model(const struct ica_model_tools *tools, struct ica_staging *staging,
                                  const struct ica_model_preset *preset,
                                  const struct ica_monitor *monitor, struct ica_model *model,
                                  struct ica_model_package *package,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Copy a text that a manifest is to hold. ICA_EINVALID (too long, or with control characters): the
 * message names the option that it came from. */
enum ica_status ica_model_copy_text(const char *option, const char *text, char *out, size_t size,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
