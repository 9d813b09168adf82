/* SPDX-License-Identifier: Apache-2.0 */
/* Extracts the subgraph that computes given outputs from an ONNX file with several towers. Works on
 * the protobuf wire format; tensors are copied unchanged. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_ONNX_ONNX_CUT_H
#define ICA_ADAPTERS_MODEL_FORMATS_ONNX_ONNX_CUT_H

#include "base/buffer.h"
#include "base/error.h"
#include "ports/graph_files.h"

/* Append to `out` the model in `whole` without the nodes, weights, inputs and outputs that the
 * outputs of `part` do not need. ICA_EMODEL (damaged, or there is no such output), ICA_ETOOLARGE
 * (nested too deep), ICA_ENOMEM. */
enum ica_status ica_onnx_cut(const struct ica_buffer *whole, const struct ica_graph_part *part,
                             struct ica_buffer *out, struct ica_error *err) ICA_MUST_CHECK;

#endif
