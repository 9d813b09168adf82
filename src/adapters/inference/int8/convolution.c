/* SPDX-License-Identifier: Apache-2.0 */
/* Matches a convolution in an OpenVINO IR graph, with the layers that are fused into it: bias,
 * residual, ReLU6 and quantization. */
#include "adapters/inference/int8/convolution.h"

#include <math.h>
#include <stdint.h>
#include <string.h>

static bool has_attribute(const struct ica_ir_layer *layer, const char *attribute,
                          const char *value)
{
    return strcmp(ica_ir_attribute(layer, attribute), value) == 0;
}

/* An attribute with the same number for height and width. */
static bool read_pair(const struct ica_ir_layer *layer, const char *attribute, size_t *out)
{
    size_t numbers[ICA_IR_MAX_RANK] = {0};
    size_t n = ica_ir_parse_list(ica_ir_attribute(layer, attribute), numbers);
    *out = numbers[0];
    return n == 2 && numbers[0] == numbers[1];
}

static bool match_quantization(struct ica_convolution *out, const struct ica_ir_graph *graph,
                               const struct ica_ir_layer *layer)
{
    struct ica_ir_constant low;
    struct ica_ir_constant high;
    if (!has_attribute(layer, "levels", "256") || layer->inputs[1] != layer->inputs[3] ||
        layer->inputs[2] != layer->inputs[4] ||
        !ica_ir_constant(graph, layer->inputs[1], "f32", &low) || low.count != 1 ||
        !ica_ir_constant(graph, layer->inputs[2], "f32", &high) || high.count != 1) {
        return false;
    }
    double top = *(const float *)high.data;
    out->is_quantized = true;
    out->low = *(const float *)low.data;
    out->step = (top - out->low) / UINT8_MAX;
    /* Saturation can only stand in for ReLU6 if the levels lie within its range. */
    bool is_clamped = ica_ir_is(layer->inputs[0], "Clamp");
    return isfinite(out->step) && out->step > 0 &&
           (!is_clamped || (out->low >= 0 && top <= ICA_RELU6_MAX));
}

/* Floats, or int8 that are converted and multiplied by a scale per channel. */
static bool match_weights(struct ica_convolution *out, const struct ica_ir_graph *graph,
                          const struct ica_ir_layer *layer)
{
    struct ica_ir_constant weights;
    struct ica_ir_constant scales = {0};
    size_t rank = out->is_depthwise ? 5 : 4;
    if (!ica_ir_constant(graph, layer, "f32", &weights)) {
        const struct ica_ir_layer *converted = ica_ir_input(layer, "Multiply", 0);
        if (!has_attribute(converted, "destination_type", "f32") ||
            !ica_ir_constant(graph, ica_ir_input(converted, "Convert", 0), "i8", &weights) ||
            !ica_ir_constant(graph, layer->inputs[1], "f32", &scales) || scales.rank != rank ||
            scales.count != weights.shape[0] || scales.count != scales.shape[0]) {
            return false;
        }
    }
    out->weights = weights.data;
    out->weight_scales = scales.data;
    out->channels = weights.shape[0];
    out->depth = out->is_depthwise ? 1 : weights.shape[1];
    out->kernel = weights.shape[rank - 1];
    return weights.rank == rank && weights.shape[rank - 2] == out->kernel &&
           weights.count == out->channels * out->depth * out->kernel * out->kernel;
}

static bool match_kernel(struct ica_convolution *out, const struct ica_ir_graph *graph,
                         const struct ica_ir_layer *layer)
{
    size_t dilation = 0;
    out->is_depthwise = ica_ir_is(layer, "GroupConvolution");
    if (!out->is_depthwise && !ica_ir_is(layer, "Convolution")) {
        return false;
    }
    out->input = layer->inputs[0];
    return has_attribute(layer, "auto_pad", "explicit") &&
           read_pair(layer, "dilations", &dilation) && dilation == 1 &&
           read_pair(layer, "strides", &out->stride) &&
           read_pair(layer, "pads_begin", &out->padding_before) &&
           read_pair(layer, "pads_end", &out->padding_after) &&
           match_weights(out, graph, layer->inputs[1]);
}

bool ica_convolution_match(struct ica_convolution *out, const struct ica_ir_graph *graph,
                           const struct ica_ir_layer *output)
{
    const struct ica_ir_layer *layer = output;
    struct ica_ir_constant biases;
    *out = (struct ica_convolution){.output = output, .step = 1};
    if (ica_ir_is(layer, "FakeQuantize")) {
        if (!match_quantization(out, graph, layer)) {
            return false;
        }
        layer = layer->inputs[0];
    }
    if (ica_ir_is(layer, "Clamp") && has_attribute(layer, "min", "0") &&
        has_attribute(layer, "max", "6")) {
        out->has_relu6 = true;
        layer = layer->inputs[0];
    }
    if (ica_ir_is(ica_ir_input(layer, "Add", 1), "FakeQuantize")) {
        out->residual = layer->inputs[1];
        layer = layer->inputs[0];
    }
    if (!ica_ir_constant(graph, ica_ir_input(layer, "Add", 1), "f32", &biases) ||
        !match_kernel(out, graph, layer->inputs[0])) {
        return false;
    }
    out->biases = biases.data;
    return biases.rank == 4 && biases.shape[1] == out->channels && biases.count == out->channels;
}
