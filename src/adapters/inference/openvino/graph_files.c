/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/inference/openvino/graph_files.h"

#include <stdlib.h>
#include <string.h>

#include "base/buffer.h"
#include "base/file_io.h"
#include "base/hash_cache.h"

#define SMALL_FILE_BYTES ((size_t)16 << 20)

static const char *suffix_of(const char *name)
{
    const char *dot = strrchr(name, '.');
    return dot ? dot : "";
}

/* Whether the graph may read the file `name`. An OpenVINO IR graph NAME.xml reads NAME.bin. An ONNX
 * graph names its external data; `content` is NULL if the graph is too large to search. */
static bool may_read(const char *graph, const struct ica_buffer *content, const char *name)
{
    if (strcmp(graph, name) == 0) {
        return true;
    }
    if (strcmp(suffix_of(graph), ".xml") == 0) {
        return strcmp(suffix_of(name), ".bin") == 0 &&
               strncmp(graph, name, strlen(graph) - strlen("xml")) == 0;
    }
    return content ? memmem(content->data, content->size, name, strlen(name)) != NULL
                   : strcmp(suffix_of(name), ".onnx") != 0;
}

static bool needs_check(const struct ica_network_config *config, const struct ica_buffer *content,
                        const struct ica_model_file *file)
{
    if (file->is_optional && config->precision != ICA_PRECISION_INT8) {
        return false; /* optional files belong to the quantized graphs */
    }
    const char *slash = strrchr(config->graph_path, '/');
    return (!file->is_optional && file->size_bytes <= SMALL_FILE_BYTES) ||
           may_read(slash ? slash + 1 : config->graph_path, content, file->name);
}

static enum ica_status check_file(const struct ica_network_config *config,
                                  const struct ica_model_file *file, struct ica_error *err)
{
    char found[ICA_SHA256_TEXT_SIZE];
    char *path = ica_file_path(config->folder, file->name);
    if (!path) {
        return ica_error_nomem(err, "a path");
    }
    enum ica_status status = ica_hash_cache_get(config->cache_dir, path, found, err);
    if (!status && strcmp(found, file->sha256) != 0) {
        status = ica_error_set(err, ICA_EMODEL,
                               "%.200s is damaged or is the wrong file: its SHA-256 does not match "
                               "the model's manifest. Remove the model and install it again.",
                               path);
    }
    free(path);
    return status;
}

enum ica_status ica_graph_files_check(const struct ica_network_config *config,
                                      struct ica_error *err)
{
    const struct ica_model_package *package = config->package;
    if (!package) {
        return ICA_OK;
    }
    struct ica_buffer content;
    ica_buffer_init(&content, SMALL_FILE_BYTES);
    bool is_read = ica_file_read(config->graph_path, &content, NULL) == ICA_OK;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < package->n_files && !status; i++) {
        if (needs_check(config, is_read ? &content : NULL, &package->files[i])) {
            status = check_file(config, &package->files[i], err);
        }
    }
    ica_buffer_clear(&content);
    return status;
}
