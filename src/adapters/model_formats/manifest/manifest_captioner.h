/* SPDX-License-Identifier: Apache-2.0 */
/* The member "captioner" of a manifest: a model that writes captions instead of giving vectors. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_MANIFEST_CAPTIONER_H
#define ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_MANIFEST_CAPTIONER_H

#include "domain/model.h"
#include "domain/model_package.h"
#include "support/json/json_members.h"

/* The legacy manifest of earlier versions of tools/export_blip.py. */
#define ICA_OLDER_CAPTIONER_MANIFEST "blip.json"

/* Read the member, if it is there, into `model->caption` and the roles of the package's files.
 * ICA_EINVALID. */
enum ica_status ica_manifest_read_captioner(const struct ica_json_document *manifest,
                                            struct ica_model *model,
                                            struct ica_model_package *package) ICA_MUST_CHECK;

/* Add "captioner" to `root`. Returns non-zero if out of memory. */
int ica_manifest_put_captioner(json_t *root, const struct ica_model *model,
                               const struct ica_model_package *package);

/* Upgrade a legacy captioner manifest; others are unchanged. Returns non-zero if out of memory. */
int ica_manifest_renew_captioner(json_t *root);

#endif
