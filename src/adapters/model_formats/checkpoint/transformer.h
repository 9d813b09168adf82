/* SPDX-License-Identifier: Apache-2.0 */
/* The layers from which the architectures build their graphs. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_TRANSFORMER_H
#define ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_TRANSFORMER_H

#include "adapters/model_formats/checkpoint/graph_builder.h"

/* ---- Linear layers (linear.c) ---- */

/* The layers that hold nearly all weights, and so the only ones that differ between a float and an
 * int8 graph. Activations are [batch, tokens, width]. */

/* torch.nn.Linear. */
struct ica_linear {
    struct ica_weight weight; /* [outputs, inputs] */
    struct ica_weight bias;   /* all zero for none */
    size_t output_block;      /* block size of the outputs' rotation in int8; 0 for no rotation */
};

/* What a layer norm does after normalising: it multiplies by `gain`, and adds `shift`. */
struct ica_norm {
    struct ica_weight gain;
    struct ica_weight shift;
};

/* Activations that are ready for linear layers; several layers may share them. */
struct ica_linear_input {
    ica_value value;
    size_t block;         /* block size of the tokens' rotation; 0 keeps the layer in float */
    ica_value scale;      /* per-token quantization scale; 0 if the range is fixed */
    float offset;         /* what was added to the scaled activations, to make them positive */
    struct ica_norm norm; /* left to the layers' weights; all zero for none */
};

/* NAME.weight and, if there is one, NAME.bias. `n_outputs` may be ICA_ANY_SIDE. */
struct ica_linear ica_linear_find(struct ica_graph_builder *graph, const char *name,
                                  int64_t n_inputs, int64_t n_outputs);

/* Part `i` of a layer that stacks `n` layers of the same size. */
struct ica_linear ica_linear_part(struct ica_linear stacked, size_t i, size_t n);

struct ica_linear_input ica_linear_prepare(struct ica_graph_builder *graph, ica_value x,
                                           int64_t width);

/* Quicker ways to prepare for int8, which rotate nothing at run time. The first is for tokens that
 * are rotated already, the second for such tokens of mean 0 and variance 1, and the third for the
 * output of an activation function. */
struct ica_linear_input ica_linear_prepare_rotated(struct ica_graph_builder *graph, ica_value x,
                                                   size_t block);
struct ica_linear_input ica_linear_prepare_normalised(struct ica_graph_builder *graph, ica_value x,
                                                      size_t block, struct ica_norm norm);
struct ica_linear_input ica_linear_prepare_activated(struct ica_graph_builder *graph, ica_value x);

ica_value ica_linear_apply(struct ica_graph_builder *graph, struct ica_linear linear,
                           struct ica_linear_input input);

/* Prepare and apply, for activations that only one layer reads. */
ica_value ica_linear(struct ica_graph_builder *graph, struct ica_linear linear, ica_value x);

/* The rows of `table` that `ids` name: torch.nn.Embedding. */
ica_value ica_embedding(struct ica_graph_builder *graph, struct ica_weight table, ica_value ids);

/* ---- Token merging (token_merging.c) --------------------------------------------------------- */

/* An image encoder averages similar patches as it goes, so that its later layers have less to do
 * (docs/adr/0025-checkpoints.md). This needs no weights, and all shapes stay static. */

struct ica_tokens {
    ica_value values;     /* [1, tokens, width] */
    ica_value sizes;      /* [1, 1, tokens]: the patches in each token; 0 until some are merged */
    ica_value importance; /* [1, 1, tokens]: the attention received in merging layers */
};

struct ica_merge {
    ica_value features;  /* [1, n_before, width]: tokens are compared by the cosine of these */
    ica_value attention; /* [1, heads, n_before, n_before]: the layer's attention weights */
    int64_t n_before;
    int64_t n_after; /* 1 to n_before */
};

/* How many of `n_patches` tokens remain after the first `n_done` of `n_layers` layers. */
int64_t ica_tokens_remaining(int64_t n_patches, int64_t n_done, int64_t n_layers);

/* Keep the tokens that would be missed most, and average each other one into the most similar of
 * them. The result is in no particular order. */
struct ica_tokens ica_tokens_merge(struct ica_graph_builder *graph, struct ica_tokens tokens,
                                   struct ica_merge merge);

/* ---- Blocks (transformer.c) ---- */

/* Activations are [batch, tokens, width]; tensor names are relative to the checkpoint's scope. */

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
 * `n_mergeable`; 0 keeps them all, in order. Merging is for int8 graphs with a plain MLP and no
 * LayerScale, and also takes the quicker ways to prepare. */
struct ica_tokens ica_encoder(struct ica_graph_builder *graph, const struct ica_transformer *config,
                              const char *prefix, const struct ica_encoder_names *names,
                              ica_value x, int64_t n_mergeable);

/* ---- Llama decoder (llama_decoder.c) --------------------------------------------------------- */

/* The layers of a Llama decoder: rotary positions, grouped-query attention and a KV cache that
 * belongs to the caller. A run takes n new tokens for each of its rows; rows, n and slots are open.
 *
 *     in   positions  int64 [n]
 *     in   past       [2 * layers, rows, key heads, slots, head size]: keys and values per layer
 *     in   mask       [n, slots + n], added to the attention scores
 *     out  fresh      as `past`, for the n new tokens */

struct ica_llama {
    struct ica_transformer base; /* at most ICA_MAX_CAPTION_LAYERS layers */
    int64_t n_key_heads;         /* divides base.n_heads */
    int64_t head_size;           /* even */
    float rope_theta;
};

struct ica_llama ica_llama_read(struct ica_checkpoint *checkpoint, const json_t *section);

/* Declare the inputs and the output above, and run the embeddings `x` through the layers below
 * `prefix`. Returns the normalised state of the last token, [rows, 1, width]. Positions must be
 * below `n_positions`. */
ica_value ica_llama_decoder(struct ica_graph_builder *graph, const struct ica_llama *config,
                            const char *prefix, int64_t n_positions, ica_value x);

#endif
