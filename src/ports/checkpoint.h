/* SPDX-License-Identifier: Apache-2.0 */
/* Port: checkpoint. Turns a model in the layout of Hugging Face transformers (config.json beside
 * model.safetensors) into graphs that an engine can run. Thread-safe. */
#ifndef ICA_PORTS_CHECKPOINT_H
#define ICA_PORTS_CHECKPOINT_H

#include "base/error.h"
#include "base/parallel.h"
#include "domain/model_package.h"
#include "domain/model_preset.h"

#define ICA_CHECKPOINT_CONFIG       "config.json"
#define ICA_CHECKPOINT_WEIGHTS      "model.safetensors"
#define ICA_CHECKPOINT_TOKENIZER    "tokenizer.json"
#define ICA_CHECKPOINT_PREPROCESSOR "preprocessor_config.json"
/* replaces the file above in transformers 5 */
#define ICA_CHECKPOINT_PROCESSOR "processor_config.json"

struct ica_checkpoint_kind {
    const char *architecture; /* static: "siglip" */
    bool needs_tokenizer;
    bool is_captioner; /* then the architecture is the name of its describer */
};

struct ica_conversion {
    const char *folder;                    /* holds the checkpoint and receives the graphs */
    const struct ica_model_preset *preset; /* replaces the checkpoint's preprocessing; or NULL */
    const struct ica_monitor *monitor;     /* stage ICA_STAGE_CONVERTING; may be NULL */
};

struct ica_checkpoint_converter {
    /* Read the config.json in `folder`. ICA_ENOTFOUND, ICA_EINVALID (invalid JSON), ICA_EMODEL (an
     * unsupported architecture; the message lists the supported ones). */
    enum ica_status (*identify)(const char *folder, struct ica_checkpoint_kind *out,
                                struct ica_error *err);

    /* Write the graphs: float ones that point into the unchanged weights, and optional int8 ones
     * with weights of their own. Completes `model`, and adds the new files and their roles to
     * `package`, without sizes and hashes. Fails as identify does, and with ICA_EMODEL (damaged
     * weights, or weights that do not match the config), ICA_EIO, ICA_EFULL, ICA_ECANCELLED,
     * ICA_ENOMEM. */
    enum ica_status (*convert)(const struct ica_conversion *conversion, struct ica_model *model,
                               struct ica_model_package *package, struct ica_error *err);
};

#endif
