/* SPDX-License-Identifier: Apache-2.0 */
/* Converts a Hugging Face checkpoint during installation, and drops its int8 graphs if they are
 * inaccurate. */
#include "application/models/install_model.h"

#include <stdlib.h>

#include "application/models/network_embedder.h"
#include "base/file_io.h"
#include "base/log.h"

struct ica_checkpoint_files ica_checkpoint_files(struct ica_checkpoint_kind kind)
{
    return (struct ica_checkpoint_files){
        .n = kind.needs_tokenizer ? 5 : 4,
        .files = {
            {ICA_CHECKPOINT_CONFIG, "This file defines the model's architecture."},
            {ICA_CHECKPOINT_PREPROCESSOR, NULL},
            {ICA_CHECKPOINT_PROCESSOR, NULL},
            {ICA_CHECKPOINT_WEIGHTS,
             "PyTorch .bin files and sharded weights are not supported: save the model as one file "
             "with save_pretrained(folder, max_shard_size=\"100GB\")."},
            {ICA_CHECKPOINT_TOKENIZER, "Copy it from the model that this one was fine-tuned from."},
        }};
}

enum ica_status ica_convert_checkpoint(const struct ica_model_tools *tools,
                                       const struct ica_conversion *conversion,
                                       struct ica_model *model, struct ica_model_package *package,
                                       struct ica_error *err)
{
    size_t n_before = package->n_files;
    enum ica_status status = tools->checkpoints->convert(conversion, model, package, err);
    for (size_t i = n_before; i < package->n_files && !status; i++) {
        char *path = ica_file_path(conversion->folder, package->files[i].name);
        status = path ? tools->store->ops->hash(tools->store, path, &package->files[i], NULL, err)
                      : ica_error_nomem(err, "a path");
        free(path);
    }
    return status;
}

/* The int8 files are the package's optional files, and come last. */
static enum ica_status drop_int8(const struct ica_model_tools *tools, struct ica_staging *staging,
                                 struct ica_model_package *package, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    package->int8_graph[0] = 0;
    package->int8_text_graph[0] = 0;
    while (!status && package->files[package->n_files - 1].is_optional) {
        status = tools->store->ops->drop(tools->store, staging,
                                         package->files[--package->n_files].name, err);
    }
    return status;
}

enum ica_status ica_check_int8(const struct ica_model_tools *tools, struct ica_staging *staging,
                               const struct ica_model *model, struct ica_model_package *package,
                               struct ica_error *err)
{
    char *path = ica_file_path(staging->folder, package->int8_graph);
    if (!path) {
        return ica_error_nomem(err, "a path");
    }
    const struct ica_network_config config = {.graph_path = path,
                                              .int8_graph_path = path,
                                              .device = "cpu",
                                              .precision = ICA_PRECISION_INT8,
                                              .allows_bf16 = ica_model_package_allows_bf16(package),
                                              .n_streams = 1,
                                              .n_threads = 1};
    struct ica_embedder *embedder = NULL;
    enum ica_status status =
        ica_network_embedder_open(&embedder, tools->engine, model, &config, err);
    ica_embedder_destroy(embedder);
    free(path);
    if (status != ICA_EMODEL) {
        return status;
    }
    if (staging->kind == ICA_STAGING_REPLACEMENT) {
        return ica_error_set(err, ICA_EMODEL, "They are not accurate on this processor.");
    }
    ica_log(ICA_LOG_WARNING, "models", "%s is not accurate in int8; it will run in floating point",
            model->name);
    return drop_int8(tools, staging, package, err);
}
