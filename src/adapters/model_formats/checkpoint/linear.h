/* SPDX-License-Identifier: Apache-2.0 */
/* The layers that hold nearly all weights, and so the only ones that differ between a float and an
 * int8 graph. Activations are [batch, tokens, width]. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_LINEAR_H
#define ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_LINEAR_H

#include "adapters/model_formats/checkpoint/graph_builder.h"

/* torch.nn.Linear. */
struct ica_linear {
    struct ica_weight weight; /* [outputs, inputs] */
    struct ica_weight bias;   /* all zero for none */
};

/* Activations that are ready for linear layers; several layers may share them. */
struct ica_linear_input {
    ica_value value;
    ica_value scale; /* per-token quantization scale, in an int8 graph */
};

/* NAME.weight and, if there is one, NAME.bias. `n_outputs` may be ICA_ANY_SIDE. */
struct ica_linear ica_linear_find(struct ica_graph_builder *graph, const char *name,
                                  int64_t n_inputs, int64_t n_outputs);

/* Part `i` of a layer that stacks `n` layers of the same size. */
struct ica_linear ica_linear_part(struct ica_linear stacked, size_t i, size_t n);

struct ica_linear_input ica_linear_prepare(struct ica_graph_builder *graph, ica_value x,
                                           int64_t width);

ica_value ica_linear_apply(struct ica_graph_builder *graph, struct ica_linear linear,
                           struct ica_linear_input input);

/* Prepare and apply, for activations that only one layer reads. */
ica_value ica_linear(struct ica_graph_builder *graph, struct ica_linear linear, ica_value x);

/* The rows of `table` that `ids` name: torch.nn.Embedding. */
ica_value ica_embedding(struct ica_graph_builder *graph, struct ica_weight table, ica_value ids);

#endif
