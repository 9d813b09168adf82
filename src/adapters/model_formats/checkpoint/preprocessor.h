/* SPDX-License-Identifier: Apache-2.0 */
/* How a checkpoint wants its images prepared: the settings of transformers' image processors. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_PREPROCESSOR_H
#define ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_PREPROCESSOR_H

#include "base/error.h"
#include "domain/model.h"

/* Override the preprocessing of `model` with what the processor's config in `folder` says.
 * ICA_ENOTFOUND (there is none; nothing is changed), ICA_EINVALID, ICA_ENOMEM. */
enum ica_status ica_preprocessor_read(const char *folder, struct ica_model *model,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
