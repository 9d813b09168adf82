/* SPDX-License-Identifier: Apache-2.0 */
/* A quantized network of inverted residual blocks (EfficientNet-Lite) as a chain of fused steps,
 * with the weights packed for the kernels.
 *
 * A tensor is square and stored as [group][pixel][lane]: its channels form groups of one
 * vector, and each group is a plane of ica_int8_plane_pixels() pixels. Elements are uint8 levels or
 * floats. */
#ifndef ICA_ADAPTERS_INFERENCE_INT8_PLAN_H
#define ICA_ADAPTERS_INFERENCE_INT8_PLAN_H

#include <stdbool.h>
#include <stddef.h>

#include "adapters/inference/int8/ir_graph.h"

#define ICA_INT8_MIN_LANES 8
#define ICA_INT8_MAX_LANES 16
#define ICA_INT8_VECTOR    64 /* bytes of the widest vector, the unit of all memory */
#define ICA_INT8_QUAD      4  /* bytes of a lane */
#define ICA_INT8_MAX_TILE  8  /* pixels that are computed together */
#define ICA_INT8_MAX_STEPS 128
#define ICA_INT8_MAX_SKIP  3 /* steps between a tensor and the residual sum that reads it */

/* How the kernels of an instruction set want their weights. */
struct ica_int8_layout {
    size_t lanes; /* channels in a group */
    size_t taps;  /* depthwise weights in a lane: four of 8 bits, or two of 16 */
};

enum ica_int8_kind {
    /* RGB bytes to floats, 3 x 3, with ReLU6. Weights: float [group][y][x][colour][lane] */
    ICA_INT8_STEM,
    /* Floats to levels, 3 x 3. Weights: float [group][y][x][lane] */
    ICA_INT8_FLOAT_DEPTHWISE,
    /* Levels to levels, 3 x 3 or 5 x 5. Weights: [group][y][part][lane][tap], where a kernel row
     * is padded with zeros on the left to whole parts */
    ICA_INT8_DEPTHWISE,
    /* Levels to levels, 1 x 1. Weights: int8 [group][input channel / 4][lane][4] */
    ICA_INT8_POINTWISE,
    /* Like ICA_INT8_POINTWISE, but with float output and ReLU6 */
    ICA_INT8_HEAD,
};

/* output = sum of products * scale + bias + residual * residual_scale; levels are then rounded and
 * saturated, which includes ReLU6. */
struct ica_int8_step {
    enum ica_int8_kind kind;
    size_t in_side;
    size_t in_channels;
    size_t side;
    size_t channels;
    size_t kernel;
    size_t stride;
    size_t padding; /* left and top */
    size_t skip;    /* the residual is the output of this many steps earlier; 0 for none */
    float residual_scale;
    float mean;    /* subtracted from the stem's input */
    void *weights; /* owned and aligned to a vector, like the next two */
    float *scales; /* per channel, padded to whole groups */
    float *biases;
};

/* The last step's output is averaged to the embedding, from which a dense layer makes logits. */
struct ica_int8_plan {
    struct ica_int8_layout layout;
    struct ica_int8_step steps[ICA_INT8_MAX_STEPS];
    size_t n_steps;
    size_t n_classes;
    float *class_weights; /* owned; [class][channel] */
    float *class_biases;  /* owned */
    char input[64];       /* names of tensors */
    char embedding[64];
    char logits[64];
};

static inline size_t ica_int8_groups(size_t channels, size_t lanes)
{
    return (channels + lanes - 1) / lanes;
}

/* The memory for that many floats, in vectors. */
static inline size_t ica_int8_vectors(size_t n_floats)
{
    return ica_int8_groups(n_floats, ICA_INT8_MAX_LANES);
}

static inline size_t ica_int8_plane_pixels(size_t side)
{
    return (side * side + ICA_INT8_MAX_TILE - 1) / ICA_INT8_MAX_TILE * ICA_INT8_MAX_TILE;
}

/* Zeroed, aligned memory for `n` vectors, to be released with free(); NULL when memory is short. */
void *ica_int8_vectors_new(size_t n);

/* False if the graph is of any other kind, or memory is short. Clear `plan` in either case. */
bool ica_int8_plan_build(struct ica_int8_plan *plan, const struct ica_ir_graph *graph,
                         struct ica_int8_layout layout);
void ica_int8_plan_clear(struct ica_int8_plan *plan);

#endif
