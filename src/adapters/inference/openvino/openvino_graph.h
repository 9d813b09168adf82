/* SPDX-License-Identifier: Apache-2.0 */
/* Describes a graph's inputs and outputs in the types of the inference port. */
#ifndef ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_GRAPH_H
#define ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_GRAPH_H

#include <openvino/c/openvino.h>

#include "ports/inference.h"

/* Fill `*out`. ICA_EMODEL (more inputs or outputs than the port carries). */
enum ica_status ica_openvino_graph_read(const ov_model_t *model, struct ica_graph_info *out,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Report why the file could not be read, with the first relevant line of OpenVINO's message.
 * Returns ICA_EMODEL. */
enum ica_status ica_openvino_graph_error(const char *path, struct ica_error *err);

#endif
