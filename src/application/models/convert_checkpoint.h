/* SPDX-License-Identifier: Apache-2.0 */
/* The steps of an installation that only a checkpoint has (ports/checkpoint.h). */
#ifndef ICA_APPLICATION_MODELS_CONVERT_CHECKPOINT_H
#define ICA_APPLICATION_MODELS_CONVERT_CHECKPOINT_H

#include "application/models/model_tools.h"

/* The files that make a checkpoint of some kind. The config is the first. */
struct ica_checkpoint_files {
    size_t n;
    struct {
        const char *name;
        const char *advice; /* for a required file that is missing; NULL if it is optional */
    } files[5];
};

struct ica_checkpoint_files ica_checkpoint_files(struct ica_checkpoint_kind kind);

/* Build the graphs in the staging folder, and add them to the package with sizes and hashes. Fails
 * as the converter does. */
enum ica_status ica_convert_checkpoint(const struct ica_model_tools *tools,
                                       const struct ica_conversion *conversion,
                                       struct ica_model *model, struct ica_model_package *package,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Remove the int8 graphs of an image model that has passed its smoke test if they do not reproduce
 * its proof (the fingerprint of its outputs), as it could not be loaded then. Fails with ICA_EIO,
 * ICA_ENOMEM. */
enum ica_status ica_check_int8(const struct ica_model_tools *tools, struct ica_staging *staging,
                               const struct ica_model *model, struct ica_model_package *package,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
