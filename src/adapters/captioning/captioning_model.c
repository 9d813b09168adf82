/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/captioning/captioning_model.h"

#include <stdlib.h>

#include "base/file_io.h"

enum ica_status ica_captioning_open_network(const struct ica_captioner_config *config,
                                            const char *name, struct ica_network_config how,
                                            struct ica_network **out, struct ica_error *err)
{
    char *path = ica_file_path(config->folder, name);
    if (!path) {
        return ica_error_nomem(err, "the captioning model");
    }
    how.graph_path = path;
    how.package = config->package;
    how.folder = config->folder;
    how.cache_dir = config->cache_dir;
    how.device = config->device;
    how.precision = config->exact ? ICA_PRECISION_F32 : ICA_PRECISION_AUTO;
    how.n_threads = config->n_threads;
    enum ica_status status = ica_inference_open(config->engine, &how, out, err);
    free(path);
    return status;
}
