/* SPDX-License-Identifier: Apache-2.0 */
/* Compiles an OpenVINO IR graph into a plan: a list of steps for the kernels. The graph is
 * matched from its outputs back to its input; the steps are then built front to back. Every size
 * that a kernel relies on is checked here. */
#include "adapters/inference/int8/plan.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/inference/int8/convolution.h"

#define RGB          3
#define MAX_SIDE     1024
#define MAX_CHANNELS 4096

void *ica_int8_vectors_new(size_t n)
{
    void *vectors = aligned_alloc(ICA_INT8_VECTOR, n * ICA_INT8_VECTOR);
    return vectors ? memset(vectors, 0, n * ICA_INT8_VECTOR) : NULL;
}

/* ---- Weights ---- */

static void *pack_floats(const struct ica_convolution *conv, size_t lanes)
{
    const float *weights = conv->weights;
    size_t area = conv->kernel * conv->kernel;
    size_t taps = area * conv->depth;
    float *packed = ica_int8_vectors_new(ica_int8_vectors(conv->channels) * taps);
    for (size_t c = 0; packed && c < conv->channels; c++) {
        float *lane = packed + c / lanes * taps * lanes + c % lanes;
        for (size_t i = 0; i < taps; i++) {
            lane[(i % area * conv->depth + i / area) * lanes] = weights[c * taps + i];
        }
    }
    return packed;
}

/* Each channel has `n_rows` rows of `length` weights. A lane takes `taps` of them, and a row is
 * padded on the left to whole lanes. */
static void *pack_integers(const struct ica_convolution *conv, size_t n_rows, size_t length,
                           size_t lanes, size_t taps)
{
    const int8_t *weights = conv->weights;
    size_t n_parts = (length + taps - 1) / taps;
    size_t width = ICA_INT8_QUAD / taps; /* bytes of a weight */
    uint8_t *packed = ica_int8_vectors_new(ica_int8_vectors(conv->channels) * n_rows * n_parts);
    for (size_t c = 0; packed && c < conv->channels; c++) {
        uint8_t *lane = packed + (c / lanes * n_rows * n_parts * lanes + c % lanes) * ICA_INT8_QUAD;
        for (size_t row = 0; row < n_rows; row++) {
            size_t tap = n_parts * taps - length;
            for (size_t part = 0; part < n_parts; part++, tap = 0, lane += lanes * ICA_INT8_QUAD) {
                for (; tap < taps; tap++, weights++) {
                    lane[tap * width + width - 1] = *weights < 0 ? UINT8_MAX : 0; /* the sign */
                    lane[tap * width] = (uint8_t)*weights;
                }
            }
        }
    }
    return packed;
}

static int32_t sum_weights(const struct ica_convolution *conv, size_t channel)
{
    const int8_t *weights = (const int8_t *)conv->weights + channel * conv->depth;
    int32_t sum = 0;
    for (size_t i = 0; i < conv->depth; i++) {
        sum += weights[i];
    }
    return sum;
}

/* Fold the quantization of the input, the weights, the residual and the output into one scale and
 * one bias per channel. `input` is NULL for the stem. */
static void fold_scales(struct ica_int8_step *step, const struct ica_convolution *conv,
                        const struct ica_convolution *input)
{
    const struct ica_convolution *residual = step->skip ? conv - step->skip : NULL;
    for (size_t c = 0; c < conv->channels; c++) {
        double scale = 1;
        double bias = (double)conv->biases[c] - conv->low + (residual ? residual->low : 0);
        if (input && conv->weight_scales) {
            scale = conv->weight_scales[c] * input->step;
            bias +=
                input->low != 0 ? input->low * conv->weight_scales[c] * sum_weights(conv, c) : 0;
        }
        step->scales[c] = (float)(scale / conv->step);
        step->biases[c] = (float)(bias / conv->step);
    }
    step->residual_scale = residual ? (float)(residual->step / conv->step) : 0;
}

static bool pack(struct ica_int8_step *step, const struct ica_convolution *conv,
                 const struct ica_convolution *input, struct ica_int8_layout layout)
{
    step->weights = !conv->weight_scales ? pack_floats(conv, layout.lanes)
                    : conv->is_depthwise
                        ? pack_integers(conv, conv->kernel, conv->kernel, layout.lanes, layout.taps)
                        : pack_integers(conv, 1, conv->depth, layout.lanes, ICA_INT8_QUAD);
    step->scales = ica_int8_vectors_new(ica_int8_vectors(conv->channels));
    step->biases = ica_int8_vectors_new(ica_int8_vectors(conv->channels));
    if (!step->weights || !step->scales || !step->biases) {
        return false;
    }
    fold_scales(step, conv, input);
    return true;
}

/* ---- Steps ---- */

/* False if no kernel computes this convolution. */
static bool choose_kind(struct ica_int8_step *step, const struct ica_convolution *conv,
                        const struct ica_convolution *input)
{
    bool is_int8 = conv->weight_scales != NULL;
    if (!input) {
        step->kind = ICA_INT8_STEM;
        return !is_int8 && conv->depth == RGB && conv->kernel == 3 && conv->has_relu6 &&
               !conv->is_quantized && conv->channels % (2 * ICA_INT8_MAX_LANES) == 0;
    }
    if (is_int8 != input->is_quantized) {
        return false;
    }
    if (conv->is_depthwise) { /* it pads with level 0, which must stand for 0 */
        step->kind = is_int8 ? ICA_INT8_DEPTHWISE : ICA_INT8_FLOAT_DEPTHWISE;
        return conv->channels == input->channels && conv->is_quantized && input->low == 0 &&
               (conv->kernel == 3 || (conv->kernel == 5 && is_int8));
    }
    step->kind = conv->is_quantized ? ICA_INT8_POINTWISE : ICA_INT8_HEAD;
    return is_int8 && conv->kernel == 1 && conv->stride == 1 && conv->depth == input->channels &&
           conv->depth % ICA_INT8_MIN_LANES == 0 && (conv->is_quantized || conv->has_relu6);
}

static bool set_geometry(struct ica_int8_step *step, const struct ica_convolution *conv)
{
    size_t padding = conv->padding_before + conv->padding_after;
    if (conv->stride < 1 || conv->stride > 2 || padding >= conv->kernel ||
        step->in_side + padding < conv->kernel || conv->channels > MAX_CHANNELS) {
        return false;
    }
    step->side = (step->in_side + padding - conv->kernel) / conv->stride + 1;
    step->channels = conv->channels;
    step->kernel = conv->kernel;
    step->stride = conv->stride;
    step->padding = conv->padding_before;
    return true;
}

static bool find_residual(struct ica_int8_step *steps, const struct ica_convolution *convs,
                          size_t i)
{
    for (size_t skip = 1; skip <= ICA_INT8_MAX_SKIP && skip <= i; skip++) {
        if (convs[i - skip].output == convs[i].residual) {
            steps[i].skip = skip;
            return steps[i].kind == ICA_INT8_POINTWISE && steps[i - skip].side == steps[i].side &&
                   steps[i - skip].channels == steps[i].channels;
        }
    }
    return !convs[i].residual;
}

static bool build_steps(struct ica_int8_plan *plan, const struct ica_convolution *convs, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        struct ica_int8_step *step = &plan->steps[plan->n_steps++];
        const struct ica_convolution *input = i ? &convs[i - 1] : NULL;
        if (input) {
            step->in_side = step[-1].side;
            step->in_channels = input->channels;
        }
        if (!choose_kind(step, &convs[i], input) || !set_geometry(step, &convs[i]) ||
            !find_residual(plan->steps, convs, i) || !pack(step, &convs[i], input, plan->layout)) {
            return false;
        }
    }
    return n > 0 && plan->steps[n - 1].kind == ICA_INT8_HEAD;
}

/* ---- Input and outputs ---- */

static bool is_list(const struct ica_ir_graph *graph, const struct ica_ir_layer *layer,
                    const int64_t *numbers, size_t n)
{
    struct ica_ir_constant list;
    return ica_ir_constant(graph, layer, "i64", &list) && list.count == n &&
           memcmp(list.data, numbers, n * sizeof *numbers) == 0;
}

/* Parameter (uint8, NHWC, any batch size), Convert, Transpose, Subtract. */
static bool match_input(struct ica_int8_plan *plan, const struct ica_ir_graph *graph,
                        const struct ica_ir_layer *subtract)
{
    const struct ica_ir_layer *transpose = ica_ir_input(subtract, "Subtract", 0);
    const struct ica_ir_layer *convert = ica_ir_input(transpose, "Transpose", 0);
    const struct ica_ir_layer *input = ica_ir_input(convert, "Convert", 0);
    const char *shape = ica_ir_attribute(input, "shape");
    struct ica_ir_constant mean;
    size_t sides[ICA_IR_MAX_RANK] = {0};
    if (!ica_ir_is(input, "Parameter") ||
        strcmp(ica_ir_attribute(input, "element_type"), "u8") != 0 ||
        strncmp(shape, "?,", 2) != 0 || ica_ir_parse_list(shape + 2, sides) != 3 ||
        sides[0] != sides[1] || sides[0] > MAX_SIDE || sides[2] != RGB ||
        !is_list(graph, transpose->inputs[1], (const int64_t[]){0, 3, 1, 2}, 4) ||
        !ica_ir_constant(graph, subtract->inputs[1], "f32", &mean) || mean.count != 1) {
        return false;
    }
    plan->steps[0].in_side = sides[0];
    plan->steps[0].in_channels = RGB;
    plan->steps[0].mean = *(const float *)mean.data;
    memcpy(plan->input, input->tensor, sizeof plan->input);
    return true;
}

static float *copy_floats(const struct ica_ir_constant *constant)
{
    float *copy = malloc(constant->count * sizeof *copy);
    return copy ? memcpy(copy, constant->data, constant->count * sizeof *copy) : NULL;
}

/* MatMul and Add, which read the embedding. */
static bool match_classifier(struct ica_int8_plan *plan, const struct ica_ir_graph *graph,
                             const struct ica_ir_layer *pooled, const struct ica_ir_layer *logits)
{
    const struct ica_ir_layer *product = ica_ir_input(logits, "Add", 0);
    size_t dim = plan->steps[plan->n_steps - 1].channels;
    struct ica_ir_constant weights;
    struct ica_ir_constant biases;
    if (ica_ir_input(product, "MatMul", 0) != pooled || dim % ICA_INT8_MAX_LANES ||
        strcmp(ica_ir_attribute(product, "transpose_a"), "false") != 0 ||
        strcmp(ica_ir_attribute(product, "transpose_b"), "true") != 0 ||
        !ica_ir_constant(graph, product->inputs[1], "f32", &weights) ||
        !ica_ir_constant(graph, logits->inputs[1], "f32", &biases) || weights.rank != 2 ||
        weights.shape[0] != biases.count || weights.shape[1] != dim ||
        biases.shape[biases.rank - 1] != biases.count) {
        return false;
    }
    plan->n_classes = biases.count;
    plan->class_weights = copy_floats(&weights);
    plan->class_biases = copy_floats(&biases);
    memcpy(plan->embedding, pooled->tensor, sizeof plan->embedding);
    memcpy(plan->logits, logits->tensor, sizeof plan->logits);
    return plan->class_weights && plan->class_biases;
}

/* False unless there are exactly two outputs. */
static bool find_outputs(const struct ica_ir_graph *graph, const struct ica_ir_layer *outputs[2])
{
    size_t n = 0;
    for (size_t i = 0; i < graph->n_layers; i++) {
        if (ica_ir_is(&graph->layers[i], "Result") && n++ < 2) {
            outputs[n - 1] = graph->layers[i].inputs[0];
        }
    }
    return n == 2;
}

bool ica_int8_plan_build(struct ica_int8_plan *plan, const struct ica_ir_graph *graph,
                         struct ica_int8_layout layout)
{
    struct ica_convolution convs[ICA_INT8_MAX_STEPS];
    const struct ica_ir_layer *outputs[2] = {NULL};
    *plan = (struct ica_int8_plan){.layout = layout};
    if (!find_outputs(graph, outputs) ||
        strcmp(ica_ir_attribute(outputs[0], "keep_dims"), "false") != 0 ||
        !is_list(graph, ica_ir_input(outputs[0], "ReduceMean", 1), (const int64_t[]){2, 3}, 2)) {
        return false;
    }
    const struct ica_ir_layer *layer = outputs[0]->inputs[0];
    size_t first = ICA_INT8_MAX_STEPS;
    while (first > 0 && ica_convolution_match(&convs[first - 1], graph, layer)) {
        layer = convs[--first].input;
    }
    return match_input(plan, graph, layer) &&
           build_steps(plan, convs + first, ICA_INT8_MAX_STEPS - first) &&
           match_classifier(plan, graph, outputs[0], outputs[1]);
}

void ica_int8_plan_clear(struct ica_int8_plan *plan)
{
    for (size_t i = 0; i < plan->n_steps; i++) {
        free(plan->steps[i].weights);
        free(plan->steps[i].scales);
        free(plan->steps[i].biases);
    }
    free(plan->class_weights);
    free(plan->class_biases);
    *plan = (struct ica_int8_plan){0};
}
