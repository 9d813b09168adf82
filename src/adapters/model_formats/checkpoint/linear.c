/* SPDX-License-Identifier: Apache-2.0 */
/* Builds linear and embedding layers as ONNX nodes, in float or int8.
 *
 * Int8 needs no calibration images, so it works for any fine-tune (docs/adr/0025-checkpoints.md):
 *
 * - Transformers have a few channels with huge activations, which would leave the others only a few
 *   levels. Activations and weights are therefore multiplied by the same orthogonal Hadamard
 *   matrix, in blocks of channels. That keeps their product and spreads the outliers, as in QuaRot
 *   (Ashkboos et al., 2024).
 * - The graph divides each token by its largest value before a fixed 8-bit quantization, and
 *   multiplies the result by it: dynamic quantization from operators that every engine has. */
#include "adapters/model_formats/checkpoint/transformer.h"

#include <math.h>
#include <stdlib.h>

#define MAX_BLOCK         32 /* channels that are mixed; 64 is slower and hardly better */
#define ACTIVATION_LEVELS 127
#define ACTIVATION_ZERO   128
#define TABLE_LEVELS      127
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
    return (struct ica_linear){ica_weight_rows(&stacked.weight, i * n_rows, n_rows),
                               ica_weight_rows(&stacked.bias, i * n_rows, n_rows)};
}

/* ---- Rotation ---- */

/* The largest power of two, up to MAX_BLOCK, that divides the width. */
static size_t block_size(int64_t width)
{
    size_t block = MAX_BLOCK;
    while ((size_t)width % block) {
        block /= 2;
    }
    return block;
}

/* The orthonormal Walsh-Hadamard transform of each block of the values. */
static void rotate(float *values, size_t count, size_t block)
{
    float scale = 1 / sqrtf((float)block);
    for (float *x = values; x < values + count; x += block) {
        for (size_t half = 1; half < block; half *= 2) {
            for (size_t i = 0; i < block; i = (i + half + 1) & ~half) {
                float sum = x[i] + x[i + half];
                x[i + half] = x[i] - x[i + half];
                x[i] = sum;
            }
        }
        for (size_t i = 0; i < block; i++) {
            x[i] *= scale;
        }
    }
}

/* The same transform in the graph. */
static ica_value rotate_activations(struct ica_graph_builder *graph, ica_value x, int64_t width)
{
    float matrix[MAX_BLOCK * MAX_BLOCK] = {0};
    size_t block = block_size(width);
    int64_t side = (int64_t)block;
    for (size_t i = 0; i < block; i++) {
        matrix[i * block + i] = 1;
    }
    rotate(matrix, block * block, block);
    x = ica_graph_reshape(graph, x, ICA_SHAPE(0, -1, side));
    x = ICA_NODE(graph, "MatMul", x,
                 ica_graph_data(graph, ICA_ONNX_FLOAT, ICA_SHAPE(side, side), matrix));
    return ica_graph_reshape(graph, x, ICA_SHAPE(0, -1, width));
}

/* ---- Quantization ---- */

/* Round a row to -levels..levels, and return the size of a level. */
static float quantize_row(const float *row, size_t n, int levels, int8_t *out)
{
    float largest = SMALLEST_SCALE;
    for (size_t i = 0; i < n; i++) {
        largest = fabsf(row[i]) > largest ? fabsf(row[i]) : largest;
    }
    float step = largest / (float)levels;
    for (size_t i = 0; i < n; i++) {
        out[i] = (int8_t)lrintf(row[i] / step);
    }
    return step;
}

struct quantized {
    ica_value levels; /* [rows, columns] */
    ica_value steps;  /* [rows, 1] */
};

static struct quantized quantize(struct ica_graph_builder *graph, const struct ica_weight *matrix,
                                 size_t block, int levels)
{
    size_t n_rows = (size_t)matrix->shape[0];
    size_t width = (size_t)matrix->shape[1];
    float *values = ica_checkpoint_read(graph->checkpoint, matrix);
    int8_t *rounded = ica_checkpoint_array(graph->checkpoint, matrix->count, sizeof *rounded);
    float *steps = ica_checkpoint_array(graph->checkpoint, n_rows, sizeof *steps);
    for (size_t i = 0; i < n_rows && values && rounded && steps; i++) {
        rotate(values + i * width, width, block);
        steps[i] = quantize_row(values + i * width, width, levels, rounded + i * width);
    }
    struct quantized out;
    out.levels = ica_graph_data(graph, ICA_ONNX_INT8, ICA_SHAPE(matrix->shape[0], matrix->shape[1]),
                                rounded);
    out.steps = ica_graph_data(graph, ICA_ONNX_FLOAT, ICA_SHAPE(matrix->shape[0], 1), steps);
    free(values);
    free(rounded);
    free(steps);
    return out;
}

static ica_value dequantize(struct ica_graph_builder *graph, struct quantized matrix)
{
    return ICA_NODE(graph, "Mul", ica_graph_to_float(graph, matrix.levels), matrix.steps);
}

/* ---- Layers ---- */

struct ica_linear_input ica_linear_prepare(struct ica_graph_builder *graph, ica_value x,
                                           int64_t width)
{
    static const uint8_t zero_level = ACTIVATION_ZERO;
    if (!graph->is_int8) {
        return (struct ica_linear_input){.value = x};
    }
    x = rotate_activations(graph, x, width);
    ica_value scale = ICA_NODE(graph, "ReduceMax", ICA_NODE(graph, "Abs", x),
                               ica_graph_list(graph, ICA_SHAPE(-1)));
    scale = ICA_NODE(graph, "Max", scale, ica_graph_scalar(graph, SMALLEST_SCALE));
    ica_value step = ica_graph_scalar(graph, 1.0F / ACTIVATION_LEVELS);
    ica_value zero = ica_graph_constant(graph, ICA_ONNX_UINT8, (struct ica_shape){0}, &zero_level);
    x = ICA_NODE(graph, "QuantizeLinear", ICA_NODE(graph, "Div", x, scale), step, zero);
    return (struct ica_linear_input){ICA_NODE(graph, "DequantizeLinear", x, step, zero), scale};
}

/* The product as a 1 x 1 convolution over a row of tokens. Without VNNI, OpenVINO computes that
 * twice as fast as an int8 MatMul, and the transpositions cost nothing. */
static ica_value multiply_int8(struct ica_graph_builder *graph, const struct ica_weight *weight,
                               struct ica_linear_input input)
{
    int64_t n_outputs = weight->shape[0];
    int64_t width = weight->shape[1];
    ica_value kernels =
        dequantize(graph, quantize(graph, weight, block_size(width), WEIGHT_LEVELS));
    kernels = ica_graph_reshape(graph, kernels, ICA_SHAPE(n_outputs, width, 1, 1));
    ica_value x = ica_graph_reshape(graph, input.value, ICA_SHAPE(0, 1, -1, width));
    x = ICA_NODE(graph, "Conv", ica_graph_transpose(graph, x, ICA_SHAPE(0, 3, 1, 2)), kernels);
    x = ica_graph_transpose(graph, x, ICA_SHAPE(0, 2, 3, 1));
    return ICA_NODE(graph, "Mul", ica_graph_reshape(graph, x, ICA_SHAPE(0, -1, n_outputs)),
                    input.scale);
}

ica_value ica_linear_apply(struct ica_graph_builder *graph, struct ica_linear linear,
                           struct ica_linear_input input)
{
    ica_value y = input.scale
                      ? multiply_int8(graph, &linear.weight, input)
                      : ICA_NODE(graph, "MatMul", input.value,
                                 ica_graph_transpose(graph, ica_graph_weight(graph, linear.weight),
                                                     ICA_SHAPE(1, 0)));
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
    struct quantized rows = quantize(graph, &table, 1, TABLE_LEVELS);
    rows.levels = ICA_NODE(graph, "Gather", rows.levels, ids);
    rows.steps = ICA_NODE(graph, "Gather", rows.steps, ids);
    return dequantize(graph, rows);
}
