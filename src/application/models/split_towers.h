/* SPDX-License-Identifier: Apache-2.0 */
/* Some exports have both towers of a model in one graph, which needs an image and a text at once.
 * Splitting it lets an image be embedded without running the text tower. */
#ifndef ICA_APPLICATION_MODELS_SPLIT_TOWERS_H
#define ICA_APPLICATION_MODELS_SPLIT_TOWERS_H

#include "application/models/model_tools.h"
#include "base/error.h"

/* Cut the package's graph, which lies in the staging, into vision_model.onnx and text_model.onnx
 * there, and put these into the package instead. The graph itself stays where it is. ICA_EMODEL (it
 * does not have an output for each), ICA_EINVALID (a file has one of these names), ICA_ETOOLARGE,
 * ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_split_towers(const struct ica_model_tools *tools, struct ica_staging *staging,
                                 struct ica_model_package *package,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
