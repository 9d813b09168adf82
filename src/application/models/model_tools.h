/* SPDX-License-Identifier: Apache-2.0 */
/* The ports needed to install a model. */
#ifndef ICA_APPLICATION_MODELS_MODEL_TOOLS_H
#define ICA_APPLICATION_MODELS_MODEL_TOOLS_H

#include "ports/captioner.h"
#include "ports/checkpoint.h"
#include "ports/download.h"
#include "ports/graph_files.h"
#include "ports/inference.h"
#include "ports/model_store.h"
#include "ports/tokenizer.h"

struct ica_model_tools {
    struct ica_model_store *store;
    struct ica_inference *engine;
    struct ica_graph_reader *graphs;
    const struct ica_checkpoint_converter *checkpoints;
    struct ica_downloader *downloader;
    ica_open_tokenizer *open_tokenizer;
    ica_open_captioner *open_captioner;

    /* Read the manifest that lies in `folder` beside the model's files. ICA_ENOTFOUND, ICA_EINVALID
     * (the message names file and member), ICA_ENOMEM. */
    enum ica_status (*read_folder)(const char *folder, struct ica_model *model,
                                   struct ica_model_package *package, struct ica_error *err);
};

#endif
