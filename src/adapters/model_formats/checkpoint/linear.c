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
#define NEGATIVE_LEVELS                                                                            \
    22 /* of an activation's output; the other levels are for positive values                      \
        */
#define TABLE_LEVELS 127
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

/* `values` are those of `matrix`, perhaps changed, or NULL after a failure. */
static struct quantized quantize(struct ica_graph_builder *graph, const struct ica_weight *matrix,
                                 const float *values, int levels)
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

/* Round to 8 bits, in which `zero_level` stands for 0, and the highest level for `largest`. */
static ica_value round_to_levels(struct ica_graph_builder *graph, ica_value x, float largest,
                                 uint8_t zero_level)
{
    ica_value step = ica_graph_scalar(graph, largest / (float)(UINT8_MAX - zero_level));
    ica_value zero = ica_graph_constant(graph, ICA_ONNX_UINT8, (struct ica_shape){0}, &zero_level);
    x = ICA_NODE(graph, "QuantizeLinear", x, step, zero);
    return ICA_NODE(graph, "DequantizeLinear", x, step, zero);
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
    x = round_to_levels(graph, ICA_NODE(graph, "Div", x, scale), 1, MIDDLE_LEVEL);
    return (struct ica_linear_input){.value = x, .block = block, .scale = scale};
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
    x = round_to_levels(graph, x, NORMALISED_RANGE, MIDDLE_LEVEL);
    return (struct ica_linear_input){.value = x, .block = block, .norm = norm};
}

struct ica_linear_input ica_linear_prepare_activated(struct ica_graph_builder *graph, ica_value x)
{
    const float least_scale = ACTIVATION_DEPTH * (UINT8_MAX - NEGATIVE_LEVELS) / NEGATIVE_LEVELS;
    ica_value scale = largest_of_each_token(graph, x, least_scale);
    x = round_to_levels(graph, ICA_NODE(graph, "Div", x, scale), 1, NEGATIVE_LEVELS);
    return (struct ica_linear_input){.value = x, .block = 1, .scale = scale};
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

/* The weights of a layer as it is computed: with the input's norm, and both rotations. */
struct folded {
    ica_value kernels; /* [outputs, inputs, 1, 1] */
    ica_value bias;    /* [outputs]; 0 if the layer needs none */
};

static struct folded fold(struct ica_graph_builder *graph, struct ica_linear linear,
                          struct ica_linear_input input)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    const int64_t *shape = linear.weight.shape;
    size_t n_rows = (size_t)shape[0];
    float *matrix = ica_checkpoint_read(checkpoint, &linear.weight);
    float *bias = linear.bias.count ? ica_checkpoint_read(checkpoint, &linear.bias)
                                    : ica_checkpoint_array(checkpoint, n_rows, sizeof *bias);
    if (matrix && bias) {
        if (input.norm.gain.count) {
            fold_norm(checkpoint, input.norm, n_rows, matrix, bias);
        }
        if (linear.output_block) {
            ica_rotate_columns(matrix, n_rows, (size_t)shape[1], linear.output_block);
            ica_rotate(bias, n_rows, linear.output_block);
        }
        ica_rotate(matrix, linear.weight.count, input.block);
    }
    struct folded out;
    out.kernels = dequantize(graph, quantize(graph, &linear.weight, matrix, WEIGHT_LEVELS));
    out.kernels = ica_graph_reshape(graph, out.kernels, ICA_SHAPE(shape[0], shape[1], 1, 1));
    out.bias = linear.bias.count || !input.scale
                   ? ica_graph_data(graph, ICA_ONNX_FLOAT, ICA_SHAPE(shape[0]), bias)
                   : 0;
    free(matrix);
    free(bias);
    return out;
}

/* The product as a 1 x 1 convolution over a row of tokens. Without VNNI, OpenVINO computes that
 * twice as fast as an int8 MatMul, and the transpositions cost nothing. */
static ica_value multiply_int8(struct ica_graph_builder *graph, struct ica_linear linear,
                               struct ica_linear_input input)
{
    const struct folded folded = fold(graph, linear, input);
    ica_value x =
        ica_graph_reshape(graph, input.value, ICA_SHAPE(0, 1, -1, linear.weight.shape[1]));
    x = ica_graph_transpose(graph, x, ICA_SHAPE(0, 3, 1, 2));
    x = input.scale ? ICA_NODE(graph, "Conv", x, folded.kernels)
                    : ICA_NODE(graph, "Conv", x, folded.kernels, folded.bias);
    x = ica_graph_transpose(graph, x, ICA_SHAPE(0, 2, 3, 1));
    x = ica_graph_reshape(graph, x, ICA_SHAPE(0, -1, linear.weight.shape[0]));
    if (!input.scale) {
        return x;
    }
    x = ICA_NODE(graph, "Mul", x, input.scale);
    return folded.bias ? ICA_NODE(graph, "Add", x, folded.bias) : x;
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
