/* SPDX-License-Identifier: Apache-2.0 */
/* Rotates vectors by an orthogonal Hadamard matrix, in blocks of channels, as in QuaRot (Ashkboos
 * et al., 2024). Transformers have a few channels with huge activations, which would leave the
 * others only a few levels of an int8. Rotating both activations and weights keeps their product,
 * and spreads those outliers.
 *
 * A block is a power of two, up to ICA_MAX_BLOCK. Rotating twice restores a vector. A block that is
 * a power of four also keeps the vector's mean, so a layer norm can come before or after it. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_ROTATION_H
#define ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_ROTATION_H

#include "adapters/model_formats/checkpoint/graph_builder.h"

#define ICA_MAX_BLOCK 64

/* `block` divides `count`. */
void ica_rotate(float *values, size_t count, size_t block);

/* Rotate each column of a matrix; `block` divides `n_rows`. */
void ica_rotate_columns(float *matrix, size_t n_rows, size_t n_columns, size_t block);

/* Rotate each token of [batch, tokens, width] in the graph. */
ica_value ica_rotate_tokens(struct ica_graph_builder *graph, ica_value x, int64_t width,
                            size_t block);

#endif
