/* SPDX-License-Identifier: Apache-2.0 */
/* Builds linear and embedding layers as ONNX nodes, in float or int8.
 *
 * Int8 needs no calibration images, so it works for any fine-tune (docs/adr/0025-checkpoints.md).
 * Activations and weights are rotated alike (rotation.h). The graph divides each token by its
 * largest value before a fixed 8-bit quantization, and multiplies the result by it: dynamic
 * quantization from operators that every engine has. */
#include "adapters/model_formats/checkpoint/transformer.h"

#include <math.h>
#include <stdlib.h>

#include "adapters/model_formats/checkpoint/rotation.h"
#include "domain/vectors/dot.h"

#define RUN_TIME_BLOCK   32 /* channels that the graph mixes; 64 is slower and hardly better */
#define MIDDLE_LEVEL     128
#define NORMALISED_RANGE 4.0F  /* standard deviations; rotated channels are nearly Gaussian */
#define ACTIVATION_DEPTH 0.28F /* GELU and SiLU stay above minus this */
#define NEGATIVE_LEVELS  22    /* few 8-bit levels are needed for values below zero */
#define TABLE_LEVELS     127
/* x86 processors without VNNI add pairs of products in 16 bits: 2 * 255 * 63 still fits. */
#define WEIGHT_LEVELS  63
#define SMALLEST_SCALE 1e-12F

struct ica_linear ica_linear_find(struct ica_graph_builder *graph, const char *name,
                                  int64_t n_inputs, int64_t n_outputs)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    struct ica_linear linear = {.weight = ica_checkpoint_weight(checkpoint, name, ".weight",
                                                                ICA_SHAPE(n_outputs, n_inputs))};
    if (ica_checkpoint_has(checkpoint, name, ".bias")) {
        linear.bias =
            ica_checkpoint_weight(checkpoint, name, ".bias", ICA_SHAPE(linear.weight.shape[0]));
    }
    return linear;
}

struct ica_linear ica_linear_part(struct ica_linear stacked, size_t i, size_t n)
{
    size_t n_rows = (size_t)stacked.weight.shape[0] / n;
    return (struct ica_linear){.weight = ica_weight_rows(&stacked.weight, i * n_rows, n_rows),
                               .bias = ica_weight_rows(&stacked.bias, i * n_rows, n_rows)};
}

/* ---- Quantization ---- */

/* Round a row to the levels -levels..levels, also in place, and return the size of a level. */
static float quantize_row(float *row, size_t n, int levels, int8_t *out)
{
    float largest = SMALLEST_SCALE;
    for (size_t i = 0; i < n; i++) {
        largest = fabsf(row[i]) > largest ? fabsf(row[i]) : largest;
    }
    float step = largest / (float)levels;
    for (size_t i = 0; i < n; i++) {
        out[i] = (int8_t)lrintf(row[i] / step);
        row[i] = step * out[i];
    }
    return step;
}

struct quantized {
    ica_value levels; /* [rows, columns] */
    ica_value steps;  /* [rows, 1] */
};

/* `values` are those of `matrix`, perhaps changed, or NULL after a failure. They are rounded in
 * place. */
static struct quantized quantize(struct ica_graph_builder *graph, const struct ica_weight *matrix,
                                 float *values, int levels)
{
    size_t n_rows = (size_t)matrix->shape[0];
    size_t width = (size_t)matrix->shape[1];
    int8_t *rounded = ica_checkpoint_array(graph->checkpoint, matrix->count, sizeof *rounded);
    float *steps = ica_checkpoint_array(graph->checkpoint, n_rows, sizeof *steps);
    for (size_t i = 0; i < n_rows && values && rounded && steps; i++) {
        steps[i] = quantize_row(values + i * width, width, levels, rounded + i * width);
    }
    struct quantized out;
    out.levels = ica_graph_data(graph, ICA_ONNX_INT8, ICA_SHAPE(matrix->shape[0], matrix->shape[1]),
                                rounded);
    out.steps = ica_graph_data(graph, ICA_ONNX_FLOAT, ICA_SHAPE(matrix->shape[0], 1), steps);
    free(rounded);
    free(steps);
    return out;
}

static ica_value dequantize(struct ica_graph_builder *graph, struct quantized matrix)
{
    return ICA_NODE(graph, "Mul", ica_graph_to_float(graph, matrix.levels), matrix.steps);
}

/* ---- Inputs ---- */

/* Round `input.value` to 8 bits, in which `zero_level` stands for 0 and the highest level for
 * `largest`. The graph adds an offset itself, and the layers' biases take it off again: with ONNX's
 * zero point, OpenVINO would work that out on every load, which doubles its time. */
static struct ica_linear_input round_to_levels(struct ica_graph_builder *graph,
                                               struct ica_linear_input input, float largest,
                                               int zero_level)
{
    float level = largest / (float)(UINT8_MAX - zero_level);
    input.offset = level * (float)zero_level;
    ica_value x = ICA_NODE(graph, "Add", input.value, ica_graph_scalar(graph, input.offset));
    ica_value step = ica_graph_scalar(graph, level);
    ica_value zero =
        ica_graph_constant(graph, ICA_ONNX_UINT8, (struct ica_shape){0}, &(uint8_t){0});
    x = ICA_NODE(graph, "QuantizeLinear", x, step, zero);
    input.value = ICA_NODE(graph, "DequantizeLinear", x, step, zero);
    return input;
}

static ica_value largest_of_each_token(struct ica_graph_builder *graph, ica_value x, float at_least)
{
    x = ICA_NODE(graph, "ReduceMax", x, ica_graph_list(graph, ICA_SHAPE(-1)));
    return ICA_NODE(graph, "Max", x, ica_graph_scalar(graph, at_least));
}

struct ica_linear_input ica_linear_prepare_rotated(struct ica_graph_builder *graph, ica_value x,
                                                   size_t block)
{
    ica_value scale = largest_of_each_token(graph, ICA_NODE(graph, "Abs", x), SMALLEST_SCALE);
    const struct ica_linear_input input = {
        .value = ICA_NODE(graph, "Div", x, scale), .block = block, .scale = scale};
    return round_to_levels(graph, input, 1, MIDDLE_LEVEL);
}

struct ica_linear_input ica_linear_prepare(struct ica_graph_builder *graph, ica_value x,
                                           int64_t width)
{
    if (!graph->is_int8) {
        return (struct ica_linear_input){.value = x};
    }
    size_t block = RUN_TIME_BLOCK;
    while ((size_t)width % block) {
        block /= 2;
    }
    return ica_linear_prepare_rotated(graph, ica_rotate_tokens(graph, x, width, block), block);
}

struct ica_linear_input ica_linear_prepare_normalised(struct ica_graph_builder *graph, ica_value x,
                                                      size_t block, struct ica_norm norm)
{
    const struct ica_linear_input input = {.value = x, .block = block, .norm = norm};
    return round_to_levels(graph, input, NORMALISED_RANGE, MIDDLE_LEVEL);
}

struct ica_linear_input ica_linear_prepare_activated(struct ica_graph_builder *graph, ica_value x)
{
    const float least_scale = ACTIVATION_DEPTH * (UINT8_MAX - NEGATIVE_LEVELS) / NEGATIVE_LEVELS;
    ica_value scale = largest_of_each_token(graph, x, least_scale);
    const struct ica_linear_input input = {
        .value = ICA_NODE(graph, "Div", x, scale), .block = 1, .scale = scale};
    return round_to_levels(graph, input, 1, NEGATIVE_LEVELS);
}

/* ---- Layers ---- */

/* W(g x + s) + b = (W g) x + (W s + b) */
static void fold_norm(struct ica_checkpoint *checkpoint, struct ica_norm norm, size_t n_rows,
                      float *matrix, float *bias)
{
    size_t width = norm.gain.count;
    float *gain = ica_checkpoint_read(checkpoint, &norm.gain);
    float *shift = ica_checkpoint_read(checkpoint, &norm.shift);
    for (size_t i = 0; i < n_rows && gain && shift; i++) {
        float *row = matrix + i * width;
        bias[i] += (float)ica_dot(row, shift, width);
        for (size_t k = 0; k < width; k++) {
            row[k] *= gain[k];
        }
    }
    free(gain);
    free(shift);
}

/* Make the weights do what the graph leaves out: the input's norm, and both rotations. */
static void fold(struct ica_checkpoint *checkpoint, struct ica_linear linear,
                 struct ica_linear_input input, float *matrix, float *bias)
{
    size_t n_rows = (size_t)linear.weight.shape[0];
    if (input.norm.gain.count) {
        fold_norm(checkpoint, input.norm, n_rows, matrix, bias);
    }
    if (linear.output_block) {
        ica_rotate_columns(matrix, n_rows, (size_t)linear.weight.shape[1], linear.output_block);
        ica_rotate(bias, n_rows, linear.output_block);
    }
    ica_rotate(matrix, linear.weight.count, input.block);
}

struct int8_layer {
    ica_value kernels;   /* [outputs, inputs, 1, 1] */
    ica_value bias;      /* [outputs], of the convolution */
    ica_value last_bias; /* added after the input's scale; 0 for none */
};

static struct int8_layer convert(struct ica_graph_builder *graph, struct ica_linear linear,
                                 struct ica_linear_input input)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    const int64_t *shape = linear.weight.shape;
    size_t n_rows = (size_t)shape[0];
    size_t width = (size_t)shape[1];
    float *matrix = ica_checkpoint_read(checkpoint, &linear.weight);
    float *bias = linear.bias.count ? ica_checkpoint_read(checkpoint, &linear.bias)
                                    : ica_checkpoint_array(checkpoint, n_rows, sizeof *bias);
    if (matrix && bias) {
        fold(checkpoint, linear, input, matrix, bias);
    }
    struct int8_layer out = {0};
    out.kernels = dequantize(graph, quantize(graph, &linear.weight, matrix, WEIGHT_LEVELS));
    out.kernels = ica_graph_reshape(graph, out.kernels, ICA_SHAPE(shape[0], shape[1], 1, 1));
    if (input.scale && linear.bias.count) {
        out.last_bias = ica_graph_data(graph, ICA_ONNX_FLOAT, ICA_SHAPE(shape[0]), bias);
    }
    for (size_t i = 0; i < n_rows && matrix && bias; i++) {
        double sum = 0;
        for (size_t k = 0; k < width; k++) {
            sum += (double)matrix[i * width + k];
        }
        bias[i] = (input.scale ? 0 : bias[i]) - input.offset * (float)sum;
    }
    out.bias = ica_graph_data(graph, ICA_ONNX_FLOAT, ICA_SHAPE(shape[0]), bias);
    free(matrix);
    free(bias);
    return out;
}

/* The product as a 1 x 1 convolution over a row of tokens. Without VNNI, OpenVINO computes that
 * twice as fast as an int8 MatMul, and the transpositions cost nothing. */
static ica_value multiply_int8(struct ica_graph_builder *graph, struct ica_linear linear,
                               struct ica_linear_input input)
{
    const struct int8_layer layer = convert(graph, linear, input);
    ica_value x =
        ica_graph_reshape(graph, input.value, ICA_SHAPE(0, 1, -1, linear.weight.shape[1]));
    x = ICA_NODE(graph, "Conv", ica_graph_transpose(graph, x, ICA_SHAPE(0, 3, 1, 2)), layer.kernels,
                 layer.bias);
    x = ica_graph_transpose(graph, x, ICA_SHAPE(0, 2, 3, 1));
    x = ica_graph_reshape(graph, x, ICA_SHAPE(0, -1, linear.weight.shape[0]));
    x = input.scale ? ICA_NODE(graph, "Mul", x, input.scale) : x;
    return layer.last_bias ? ICA_NODE(graph, "Add", x, layer.last_bias) : x;
}

ica_value ica_linear_apply(struct ica_graph_builder *graph, struct ica_linear linear,
                           struct ica_linear_input input)
{
    if (input.block) {
        return multiply_int8(graph, linear, input);
    }
    ica_value y = ICA_NODE(
        graph, "MatMul", input.value,
        ica_graph_transpose(graph, ica_graph_weight(graph, linear.weight), ICA_SHAPE(1, 0)));
    return linear.bias.count ? ICA_NODE(graph, "Add", y, ica_graph_weight(graph, linear.bias)) : y;
}

ica_value ica_linear(struct ica_graph_builder *graph, struct ica_linear linear, ica_value x)
{
    return ica_linear_apply(graph, linear, ica_linear_prepare(graph, x, linear.weight.shape[1]));
}

ica_value ica_embedding(struct ica_graph_builder *graph, struct ica_weight table, ica_value ids)
{
    if (!graph->is_int8) {
        return ICA_NODE(graph, "Gather", ica_graph_weight(graph, table), ids);
    }
    float *values = ica_checkpoint_read(graph->checkpoint, &table);
    struct quantized rows = quantize(graph, &table, values, TABLE_LEVELS);
    free(values);
    rows.levels = ICA_NODE(graph, "Gather", rows.levels, ids);
    rows.steps = ICA_NODE(graph, "Gather", rows.steps, ids);
    return dequantize(graph, rows);
}
