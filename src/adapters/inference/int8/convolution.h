/* SPDX-License-Identifier: Apache-2.0 */
/* Matches one convolution of an IR graph together with the layers that are fused into it:
 * Convolution, Add (bias), then optionally Add (residual), Clamp (ReLU6) and FakeQuantize. */
#ifndef ICA_ADAPTERS_INFERENCE_INT8_CONVOLUTION_H
#define ICA_ADAPTERS_INFERENCE_INT8_CONVOLUTION_H

#include "adapters/inference/int8/ir_graph.h"

#define ICA_RELU6_MAX 6.0F

struct ica_convolution {
    const struct ica_ir_layer *input;
    const struct ica_ir_layer *output;
    const struct ica_ir_layer *residual; /* or NULL */
    bool is_depthwise;
    bool has_relu6;
    bool is_quantized; /* if set, an output is low + level * step; otherwise low is 0 and step 1 */
    double low;
    double step;
    size_t channels;
    size_t depth; /* input channels per output channel */
    size_t kernel;
    size_t stride;
    size_t padding_before;
    size_t padding_after;
    const void *weights;        /* [channel][depth][y][x] */
    const float *weight_scales; /* per channel if the weights are int8; NULL if they are floats */
    const float *biases;
};

/* False unless `output` is the last layer of such a convolution. */
bool ica_convolution_match(struct ica_convolution *out, const struct ica_ir_graph *graph,
                           const struct ica_ir_layer *output);

#endif
