/* SPDX-License-Identifier: Apache-2.0 */
/* Undoes half of what onnxruntime's quantize_dynamic() does to a graph. That rounds both sides of a
 * matrix product to 8 bits. OpenVINO has no such product: it makes floats of the weights, four
 * times as large, and keeps them twice. Where only the weights are of 8 bits it leaves them so. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_ONNX_ONNX_WIDEN_H
#define ICA_ADAPTERS_MODEL_FORMATS_ONNX_ONNX_WIDEN_H

#include "support/onnx/onnx_wire.h"

/* Append the graph's field `node`, or the nodes that take its place. All nodes of a graph are to be
 * treated alike. ICA_EMODEL (damaged), ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_onnx_widen(const struct ica_onnx_field *node, struct ica_buffer *out,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
