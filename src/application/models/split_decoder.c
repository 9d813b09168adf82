/* SPDX-License-Identifier: Apache-2.0 */
#include "application/models/split_decoder.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/models/split_graph.h"
#include "base/file_io.h"
#include "domain/caption/cache_names.h"

#define STEP_GRAPH   "decoder.onnx"
#define MEMORY_GRAPH "decoder_memory.onnx"
#define MAX_PARTS    ((size_t)2 * ICA_MAX_CAPTION_LAYERS)

/* The encoder is not split, only rewritten so that the engine keeps its weights in 8 bits. */
static enum ica_status widen_encoder(const struct ica_model_tools *tools, const char *folder,
                                     struct ica_model_package *package, struct ica_error *err)
{
    static const char *const output = "last_hidden_state";
    const struct ica_graph_cut all = {package->question.encoder, {NULL, 1, &output, true}};
    char *graph = ica_file_path(folder, all.name);
    struct ica_model_file file;
    enum ica_status status = graph ? ica_cut_graph(tools, folder, graph, &all, &file, err)
                                   : ica_error_nomem(err, "a path");
    for (size_t i = 0; i < package->n_files && !status; i++) {
        if (strcmp(package->files[i].name, all.name) == 0) {
            package->files[i] = file;
        }
    }
    free(graph);
    return status;
}

enum ica_status ica_split_decoder(const struct ica_model_tools *tools, struct ica_staging *staging,
                                  const struct ica_caption_decoder *shape,
                                  struct ica_model_package *package, struct ica_error *err)
{
    char names[2][MAX_PARTS][ICA_MAX_CACHE_NAME];
    const char *of_step[MAX_PARTS + 1] = {"logits"};
    const char *of_memory[MAX_PARTS];
    size_t n_parts = 2 * shape->n_layers;
    for (size_t i = 0; i < n_parts; i++) {
        ica_cache_name(ICA_CACHE_OUT, ICA_CACHE_TOKENS, i, names[0][i]);
        ica_cache_name(ICA_CACHE_OUT, ICA_CACHE_MEMORY, i, names[1][i]);
        of_step[i + 1] = names[0][i];
        of_memory[i] = names[1][i];
    }
    const struct ica_graph_cut cuts[2] = {
        {STEP_GRAPH, {"then_branch", n_parts + 1, of_step, true}},
        {MEMORY_GRAPH, {"else_branch", n_parts, of_memory, true}},
    };
    enum ica_status status =
        ica_split_graph(tools, staging, package->text_graph, cuts, package, err);
    status = status ? status : widen_encoder(tools, staging->folder, package, err);
    if (!status) {
        (void)snprintf(package->text_graph, sizeof package->text_graph, "%s", STEP_GRAPH);
        (void)snprintf(package->question.memory, sizeof package->question.memory, "%s",
                       MEMORY_GRAPH);
    }
    return status;
}
