/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a manifest's image preprocessing settings. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_MANIFEST_PIXELS_H
#define ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_MANIFEST_PIXELS_H

#include "domain/model.h"
#include "support/json/json_members.h"

/* Both fail with ICA_EINVALID. */
enum ica_status ica_manifest_read_crop(const struct ica_json_document *manifest,
                                       struct ica_crop *crop) ICA_MUST_CHECK;
enum ica_status ica_manifest_read_input(const struct ica_json_document *manifest,
                                        struct ica_model_input *input) ICA_MUST_CHECK;

#endif
