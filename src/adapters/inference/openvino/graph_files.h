/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the files of a graph against the hashes in its package. */
#ifndef ICA_ADAPTERS_INFERENCE_OPENVINO_GRAPH_FILES_H
#define ICA_ADAPTERS_INFERENCE_OPENVINO_GRAPH_FILES_H

#include "ports/inference.h"

/* Check the graph, its weights, and the package's small files, such as the tokenizer. Large files
 * of other graphs are skipped. ICA_EMODEL names the first file that differs. */
enum ica_status ica_graph_files_check(const struct ica_network_config *config,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
