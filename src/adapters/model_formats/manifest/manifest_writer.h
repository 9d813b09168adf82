/* SPDX-License-Identifier: Apache-2.0 */
/* A model and its package as a JSON manifest. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_MANIFEST_WRITER_H
#define ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_MANIFEST_WRITER_H

#include "base/buffer.h"
#include "base/error.h"
#include "domain/model.h"
#include "domain/model_package.h"

/* Append the manifest; the inverse of ica_manifest_read(). Fails with ICA_ENOMEM or
 * ICA_ETOOLARGE. */
enum ica_status ica_manifest_write(const struct ica_model *model,
                                   const struct ica_model_package *package, struct ica_buffer *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
