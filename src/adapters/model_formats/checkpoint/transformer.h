/* SPDX-License-Identifier: Apache-2.0 */
/* The blocks that transformers share. Activations are [batch, tokens, width]; tensor names are
 * relative to the checkpoint's scope. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_TRANSFORMER_H
#define ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_TRANSFORMER_H

#include "adapters/model_formats/checkpoint/linear.h"
#include "adapters/model_formats/checkpoint/token_merging.h"

#define ICA_IMAGE_INPUT  "pixel_values"
#define ICA_IMAGE_OUTPUT "image_embeds"

enum ica_activation { ICA_GELU, ICA_GELU_TANH, ICA_SILU };

struct ica_transformer {
    int64_t width;
    int64_t n_layers;
    int64_t n_heads; /* divides the width */
    float epsilon;   /* used by the normalisation layers */
    enum ica_activation activation;
};

/* What an architecture calls the parts of a pre-norm encoder layer. */
struct ica_encoder_names {
    const char *layers; /* followed by the layer's number */
    const char *norm1, *query, *key, *value, *output, *scale1;
    const char *norm2, *up, *down, *scale2; /* the scales are NULL without LayerScale */
    const char *stacked_up, *stacked_down;  /* the gated MLP that some checkpoints have instead */
};

/* Read a section of the config; missing members come from `defaults`. */
struct ica_transformer ica_transformer_read(struct ica_checkpoint *checkpoint,
                                            const json_t *section, struct ica_transformer defaults);

/* Declare the image input, [1, 3, side, side], and embed its patches by the convolution `name`. */
ica_value ica_patch_embedding(struct ica_graph_builder *graph, const char *name, int64_t width,
                              int64_t side, int64_t patch);

ica_value ica_layer_norm(struct ica_graph_builder *graph, const struct ica_transformer *config,
                         const char *name, ica_value x);

ica_value ica_rms_norm(struct ica_graph_builder *graph, const struct ica_transformer *config,
                       const char *name, ica_value x);

struct ica_attention {
    ica_value output;
    ica_value weights; /* [batch, heads, queries, keys] */
};

/* Multi-head attention without a mask, between projected queries, keys and values. `sizes` are
 * those of merged keys (struct ica_tokens), or 0. */
struct ica_attention ica_attention(struct ica_graph_builder *graph,
                                   const struct ica_transformer *config, ica_value query,
                                   ica_value key, ica_value value, ica_value sizes);

/* down(activation(up(x))) */
ica_value ica_mlp(struct ica_graph_builder *graph, const struct ica_transformer *config,
                  const char *up, const char *down, ica_value x);

/* down(silu(gate(x)) * up(x)) */
ica_value ica_gated_mlp(struct ica_graph_builder *graph, struct ica_linear gate,
                        struct ica_linear up, const char *down, ica_value x);

/* All layers below `prefix`. Leaves the scope at `prefix`. To merge tokens, give their number as
 * `n_mergeable`; 0 keeps them all, in order. */
struct ica_tokens ica_encoder(struct ica_graph_builder *graph, const struct ica_transformer *config,
                              const char *prefix, const struct ica_encoder_names *names,
                              ica_value x, int64_t n_mergeable);

#endif
