/* SPDX-License-Identifier: Apache-2.0 */
/* The model catalogue: the program's manifests in one folder, NAME.json each, and the user's store,
 * NAME/manifest.json each (models/README.md gives the format). */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_MANIFEST_CATALOGUE_H
#define ICA_ADAPTERS_MODEL_FORMATS_MANIFEST_MANIFEST_CATALOGUE_H

#include "adapters/model_formats/manifest/manifest.h"
#include "base/error.h"
#include "ports/model_catalogue.h"

#define ICA_MAX_MANIFESTS  256
#define ICA_STORE_MANIFEST "manifest.json"

/* Read the built-in manifests in `manifests_dir` and the user's in `store_dir` (which may be NULL
 * or missing), sorted by name; the user's override built-in ones. The files of a built-in model are
 * taken from `store_dir`/NAME if all are there, else from `weights_dir`/NAME, where SigLIP
 * may have its own manifest. An invalid manifest beside its files only sets its entry's problem.
 * Fails with ICA_ENOTFOUND (no built-in manifests), ICA_EINVALID (a built-in one is invalid: the
 * message names file and member), ICA_ETOOLARGE (too many manifests) or ICA_ENOMEM. */
enum ica_status ica_manifest_catalogue_open(struct ica_model_catalogue **out,
                                            const char *manifests_dir, const char *store_dir,
                                            const char *weights_dir,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Read the manifest that lies in `folder` beside the model's files into the all-zero `model` and
 * `package`. ICA_ENOTFOUND, or as ica_manifest_read(). */
enum ica_status ica_manifest_read_folder(const char *folder, struct ica_model *model,
                                         struct ica_model_package *package,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Check that the package's files are in `folder` and have the expected sizes. Fails with
 * ICA_ENOTFOUND, ICA_EINVALID (the message names the file) or ICA_ENOMEM. */
enum ica_status ica_manifest_check_files(const char *folder,
                                         const struct ica_model_package *package,
                                         bool with_optional, struct ica_error *err) ICA_MUST_CHECK;

void ica_manifest_catalogue_close(struct ica_model_catalogue *catalogue);

#endif
