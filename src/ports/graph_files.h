/* SPDX-License-Identifier: Apache-2.0 */
/* Port: graph files. Lists the external weight files of a model graph, and extracts subgraphs into
 * separate files. Thread-safe. */
#ifndef ICA_PORTS_GRAPH_FILES_H
#define ICA_PORTS_GRAPH_FILES_H

#include <stddef.h>

#include "base/error.h"
#include "domain/model_package.h"

#define ICA_MAX_GRAPH_FILES 24

/* File names within the graph's folder. */
struct ica_graph_files {
    size_t n_names;
    char names[ICA_MAX_GRAPH_FILES][ICA_MAX_MODEL_FILE_NAME];
};

struct ica_graph_reader {
    /* List the external files of the graph at `path`, and check that each exists and is large
     * enough. Fails with ICA_ENOTFOUND (the message names the missing file), ICA_EMODEL (unknown
     * format or damaged graph), ICA_EINVALID (a file is outside the folder, or too short),
     * ICA_ETOOLARGE (more than ICA_MAX_GRAPH_FILES). */
    enum ica_status (*list)(struct ica_graph_reader *self, const char *path,
                            struct ica_graph_files *out, struct ica_error *err);

    /* Write the part of the graph at `path` that computes `output` to `out`, with only the inputs
     * that it needs.
     * External weight files are shared. Fails with ICA_ENOTFOUND, ICA_EMODEL (not ONNX,
     * damaged, or no such output), ICA_ETOOLARGE (2 GiB), ICA_EIO, ICA_ENOMEM. */
    enum ica_status (*cut)(struct ica_graph_reader *self, const char *path, const char *output,
                           const char *out, struct ica_error *err);
};

#endif
