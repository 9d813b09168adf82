/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/model_formats/checkpoint/rotation.h"

#include <math.h>

#define EVEN_BITS 0x55U

/* Doing this before and after the Walsh-Hadamard transform makes each row of its matrix sum to 1,
 * which is possible only for a power of four. */
static void flip_signs(float *x, size_t block)
{
    for (unsigned i = 0; i < block && (block & EVEN_BITS); i++) {
        x[i] = __builtin_parity(i & (i >> 1) & EVEN_BITS) ? -x[i] : x[i];
    }
}

void ica_rotate(float *values, size_t count, size_t block)
{
    float scale = 1 / sqrtf((float)block);
    for (float *x = values; x < values + count; x += block) {
        flip_signs(x, block);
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
        flip_signs(x, block);
    }
}

void ica_rotate_columns(float *matrix, size_t n_rows, size_t n_columns, size_t block)
{
    float part[ICA_MAX_BLOCK];
    for (float *rows = matrix; rows < matrix + n_rows * n_columns; rows += block * n_columns) {
        for (size_t column = 0; column < n_columns; column++) {
            for (size_t i = 0; i < block; i++) {
                part[i] = rows[i * n_columns + column];
            }
            ica_rotate(part, block, block);
            for (size_t i = 0; i < block; i++) {
                rows[i * n_columns + column] = part[i];
            }
        }
    }
}

ica_value ica_rotate_tokens(struct ica_graph_builder *graph, ica_value x, int64_t width,
                            size_t block)
{
    float matrix[ICA_MAX_BLOCK * ICA_MAX_BLOCK] = {0};
    int64_t side = (int64_t)block;
    for (size_t i = 0; i < block; i++) {
        matrix[i * block + i] = 1;
    }
    ica_rotate(matrix, block * block, block);
    x = ica_graph_reshape(graph, x, ICA_SHAPE(0, -1, side));
    x = ICA_NODE(graph, "MatMul", x,
                 ica_graph_data(graph, ICA_ONNX_FLOAT, ICA_SHAPE(side, side), matrix));
    return ica_graph_reshape(graph, x, ICA_SHAPE(0, -1, width));
}
