/* SPDX-License-Identifier: Apache-2.0 */
/* Converts the result of onnxruntime's quantize_dynamic() to weight-only quantization. OpenVINO
 * lacks that 8-bit by 8-bit matrix product: it expands the weights to floats, four times as large,
 * and holds two copies. If only the weights are 8-bit, it leaves them compressed. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_ONNX_ONNX_WIDEN_H
#define ICA_ADAPTERS_MODEL_FORMATS_ONNX_ONNX_WIDEN_H

#include "support/onnx/onnx_wire.h"

/* Append the graph's field `node`, or the nodes that take its place. All nodes of a graph are to be
 * treated alike. ICA_EMODEL (damaged), ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_onnx_widen(const struct ica_onnx_field *node, struct ica_buffer *out,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
