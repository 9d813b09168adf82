/* SPDX-License-Identifier: Apache-2.0 */
/* Builds transformer blocks as ONNX nodes: patch embedding, norms, attention, MLPs and encoders. */
#include "adapters/model_formats/checkpoint/transformer.h"

#include <math.h>

#include "adapters/model_formats/checkpoint/rotation.h"

#define MAX_WIDTH  16384
#define MAX_LAYERS 128

struct ica_transformer ica_transformer_read(struct ica_checkpoint *checkpoint,
                                            const json_t *section, struct ica_transformer defaults)
{
    static const struct ica_choice activations[] = {
        {"gelu", ICA_GELU},
        {"gelu_pytorch_tanh", ICA_GELU_TANH},
        {"gelu_new", ICA_GELU_TANH},
        {"silu", ICA_SILU},
        {NULL, 0},
    };
    struct ica_transformer config;
    const char *epsilon =
        json_object_get(section, "rms_norm_eps") ? "rms_norm_eps" : "layer_norm_eps";
    config.width =
        ica_config_integer(checkpoint, section, "hidden_size", defaults.width, MAX_WIDTH);
    config.n_layers =
        ica_config_integer(checkpoint, section, "num_hidden_layers", defaults.n_layers, MAX_LAYERS);
    config.n_heads =
        ica_config_integer(checkpoint, section, "num_attention_heads", defaults.n_heads, MAX_WIDTH);
    config.epsilon = ica_config_real(checkpoint, section, epsilon, defaults.epsilon);
    config.activation = (enum ica_activation)ica_config_choice(
        checkpoint, section, "hidden_act", activations, (int)defaults.activation);
    ica_checkpoint_require(checkpoint, config.epsilon > 0,
                           "the normalisation epsilon must be positive");
    ica_checkpoint_require(checkpoint, config.width % config.n_heads == 0,
                           "\"hidden_size\" must be a multiple of \"num_attention_heads\"");
    return config;
}

static ica_value parameter(struct ica_graph_builder *graph, const char *name, const char *suffix,
                           struct ica_shape shape)
{
    return ica_graph_weight(graph, ica_checkpoint_weight(graph->checkpoint, name, suffix, shape));
}

ica_value ica_patch_embedding(struct ica_graph_builder *graph, const char *name, int64_t width,
                              int64_t side, int64_t patch)
{
    const struct ica_attribute strides = {"strides", .integers = ICA_SHAPE(patch, patch)};
    ica_checkpoint_require(graph->checkpoint, patch <= side,
                           "the image must be at least as large as one patch");
    ica_value x =
        ica_graph_input(graph, ICA_IMAGE_INPUT, ICA_ONNX_FLOAT, ICA_SHAPE(1, 3, side, side));
    x = ICA_NODE_WITH(graph, "Conv", strides, x,
                      parameter(graph, name, ".weight", ICA_SHAPE(width, 3, patch, patch)),
                      parameter(graph, name, ".bias", ICA_SHAPE(width)));
    x = ica_graph_reshape(graph, x, ICA_SHAPE(1, width, -1));
    return ica_graph_transpose(graph, x, ICA_SHAPE(0, 2, 1));
}

/* ---- Norms ---- */

static struct ica_norm find_norm(struct ica_graph_builder *graph,
                                 const struct ica_transformer *config, const char *name)
{
    const struct ica_shape shape = ICA_SHAPE(config->width);
    struct ica_norm norm;
    norm.gain = ica_checkpoint_weight(graph->checkpoint, name, ".weight", shape);
    norm.shift = ica_checkpoint_weight(graph->checkpoint, name, ".bias", shape);
    return norm;
}

/* A layer norm without its gain and shift. */
static ica_value normalise(struct ica_graph_builder *graph, const struct ica_transformer *config,
                           ica_value x)
{
    const struct ica_attribute epsilon = {"epsilon", .real = config->epsilon};
    ica_value one = ica_graph_scalar(graph, 1);
    ica_value ones =
        ICA_NODE(graph, "Expand", one, ica_graph_list(graph, ICA_SHAPE(config->width)));
    return ICA_NODE_WITH(graph, "LayerNormalization", epsilon, x, ones);
}

ica_value ica_layer_norm(struct ica_graph_builder *graph, const struct ica_transformer *config,
                         const char *name, ica_value x)
{
    const struct ica_attribute epsilon = {"epsilon", .real = config->epsilon};
    const struct ica_norm norm = find_norm(graph, config, name);
    return ICA_NODE_WITH(graph, "LayerNormalization", epsilon, x,
                         ica_graph_weight(graph, norm.gain), ica_graph_weight(graph, norm.shift));
}

/* The layer norm `name` of tokens that are rotated in blocks of `block`, or 0 if they are not. */
static struct ica_linear_input prepare_norm(struct ica_graph_builder *graph,
                                            const struct ica_transformer *config, const char *name,
                                            ica_value x, size_t block)
{
    return block ? ica_linear_prepare_normalised(graph, normalise(graph, config, x), block,
                                                 find_norm(graph, config, name))
                 : ica_linear_prepare(graph, ica_layer_norm(graph, config, name, x), config->width);
}

ica_value ica_rms_norm(struct ica_graph_builder *graph, const struct ica_transformer *config,
                       const char *name, ica_value x)
{
    ica_value square = ICA_NODE(graph, "Pow", x, ica_graph_scalar(graph, 2));
    square = ICA_NODE(graph, "ReduceMean", square, ica_graph_list(graph, ICA_SHAPE(-1)));
    square = ICA_NODE(graph, "Add", square, ica_graph_scalar(graph, config->epsilon));
    ica_value inverse =
        ICA_NODE(graph, "Div", ica_graph_scalar(graph, 1), ICA_NODE(graph, "Sqrt", square));
    return ICA_NODE(graph, "Mul", parameter(graph, name, ".weight", ICA_SHAPE(config->width)),
                    ICA_NODE(graph, "Mul", x, inverse));
}

/* ---- Attention ---- */

static ica_value split_heads(struct ica_graph_builder *graph, const struct ica_transformer *config,
                             ica_value x, struct ica_shape order)
{
    x = ica_graph_reshape(graph, x, ICA_SHAPE(0, 0, config->n_heads, -1));
    return ica_graph_transpose(graph, x, order);
}

struct ica_attention ica_attention(struct ica_graph_builder *graph,
                                   const struct ica_transformer *config, ica_value query,
                                   ica_value key, ica_value value, ica_value sizes)
{
    float head_size = (float)config->width / (float)config->n_heads;
    ica_value scores =
        ICA_NODE(graph, "MatMul", split_heads(graph, config, query, ICA_SHAPE(0, 2, 1, 3)),
                 split_heads(graph, config, key, ICA_SHAPE(0, 2, 3, 1)));
    scores = ICA_NODE(graph, "Mul", scores, ica_graph_scalar(graph, 1 / sqrtf(head_size)));
    if (sizes) {
        scores = ICA_NODE(graph, "Add", scores, ICA_NODE(graph, "Log", sizes));
    }
    ica_value weights = ICA_NODE(graph, "Softmax", scores);
    ica_value x = ICA_NODE(graph, "MatMul", weights,
                           split_heads(graph, config, value, ICA_SHAPE(0, 2, 1, 3)));
    x = ica_graph_transpose(graph, x, ICA_SHAPE(0, 2, 1, 3));
    return (struct ica_attention){ica_graph_reshape(graph, x, ICA_SHAPE(0, 0, config->width)),
                                  weights};
}

/* With a `block`, the tokens come and go rotated. So do the values: attention only averages them,
 * head by head. */
static struct ica_attention self_attention(struct ica_graph_builder *graph,
                                           const struct ica_transformer *config,
                                           const struct ica_encoder_names *names,
                                           struct ica_tokens tokens, size_t block)
{
    int64_t width = config->width;
    const char *const projections[] = {names->query, names->key, names->value};
    ica_value projected[3];
    struct ica_linear_input input = prepare_norm(graph, config, names->norm1, tokens.values, block);
    for (size_t i = 0; i < 3; i++) {
        struct ica_linear projection = ica_linear_find(graph, projections[i], width, width);
        projection.output_block = projections[i] == names->value ? block : 0;
        projected[i] = ica_linear_apply(graph, projection, input);
    }
    struct ica_attention attention =
        ica_attention(graph, config, projected[0], projected[1], projected[2], tokens.sizes);
    struct ica_linear output = ica_linear_find(graph, names->output, width, width);
    output.output_block = block;
    input = block ? ica_linear_prepare_rotated(graph, attention.output, block)
                  : ica_linear_prepare(graph, attention.output, width);
    attention.output = ica_linear_apply(graph, output, input);
    return attention;
}

/* ---- MLPs ---- */

/* The tanh approximation of GELU, written with a sigmoid, which OpenVINO computes twice as fast. */
static ica_value sigmoid_gelu(struct ica_graph_builder *graph, ica_value x)
{
    const float linear = 1.5957691F; /* the root of 8 / pi */
    const float cubic = 0.044715F * linear;
    ica_value gate = ICA_NODE(graph, "Mul", x, x);
    gate = ICA_NODE(graph, "Mul", gate, ica_graph_scalar(graph, cubic));
    gate = ICA_NODE(graph, "Add", gate, ica_graph_scalar(graph, linear));
    return ICA_NODE(graph, "Mul", x, ICA_NODE(graph, "Sigmoid", ICA_NODE(graph, "Mul", x, gate)));
}

static ica_value activate(struct ica_graph_builder *graph, enum ica_activation activation,
                          ica_value x)
{
    if (activation == ICA_GELU_TANH && graph->is_int8) {
        return sigmoid_gelu(graph, x);
    }
    const struct ica_attribute approximate = {
        "approximate", .text = activation == ICA_GELU_TANH ? "tanh" : "none"};
    return activation == ICA_SILU ? ICA_NODE(graph, "Mul", x, ICA_NODE(graph, "Sigmoid", x))
                                  : ICA_NODE_WITH(graph, "Gelu", approximate, x);
}

ica_value ica_mlp(struct ica_graph_builder *graph, const struct ica_transformer *config,
                  const char *up, const char *down, ica_value x)
{
    struct ica_linear first = ica_linear_find(graph, up, config->width, ICA_ANY_SIDE);
    x = activate(graph, config->activation, ica_linear(graph, first, x));
    return ica_linear(graph, ica_linear_find(graph, down, first.weight.shape[0], config->width), x);
}

ica_value ica_gated_mlp(struct ica_graph_builder *graph, struct ica_linear gate,
                        struct ica_linear up, const char *down, ica_value x)
{
    int64_t width = up.weight.shape[1];
    struct ica_linear_input input = ica_linear_prepare(graph, x, width);
    x = activate(graph, ICA_SILU, ica_linear_apply(graph, gate, input));
    x = ICA_NODE(graph, "Mul", x, ica_linear_apply(graph, up, input));
    return ica_linear(graph, ica_linear_find(graph, down, up.weight.shape[0], width), x);
}

/* The norm and the MLP for tokens that come and go rotated. */
static ica_value rotated_feed_forward(struct ica_graph_builder *graph,
                                      const struct ica_transformer *config,
                                      const struct ica_encoder_names *names, ica_value x,
                                      size_t block)
{
    struct ica_linear up = ica_linear_find(graph, names->up, config->width, ICA_ANY_SIDE);
    struct ica_linear down = ica_linear_find(graph, names->down, up.weight.shape[0], config->width);
    down.output_block = block;
    x = ica_linear_apply(graph, up, prepare_norm(graph, config, names->norm2, x, block));
    x = activate(graph, config->activation, x);
    return ica_linear_apply(graph, down, ica_linear_prepare_activated(graph, x));
}

static ica_value feed_forward(struct ica_graph_builder *graph, const struct ica_transformer *config,
                              const struct ica_encoder_names *names, ica_value x)
{
    x = ica_layer_norm(graph, config, names->norm2, x);
    if (!names->stacked_up ||
        !ica_checkpoint_has(graph->checkpoint, names->stacked_up, ".weight")) {
        return ica_mlp(graph, config, names->up, names->down, x);
    }
    struct ica_linear both = ica_linear_find(graph, names->stacked_up, config->width, ICA_ANY_SIDE);
    return ica_gated_mlp(graph, ica_linear_part(both, 0, 2), ica_linear_part(both, 1, 2),
                         names->stacked_down, x);
}

/* ---- Encoders ---- */

static ica_value add_residual(struct ica_graph_builder *graph, const struct ica_transformer *config,
                              ica_value x, ica_value branch, const char *scale)
{
    if (scale) {
        branch =
            ICA_NODE(graph, "Mul", branch, parameter(graph, scale, "", ICA_SHAPE(config->width)));
    }
    return ICA_NODE(graph, "Add", x, branch);
}

/* A power of four, so that the norms are not affected, which stays within a head. */
static size_t block_within_head(const struct ica_transformer *config)
{
    size_t block = ICA_MAX_BLOCK;
    while ((size_t)(config->width / config->n_heads) % block) {
        block /= 4;
    }
    return block;
}

/* An encoder that merges also keeps its tokens rotated from layer to layer, so that the rotations
 * and the norms' gains become part of the weights. The first layer is spared: its gains hide a few
 * huge channels, which would drown the others. */
struct ica_tokens ica_encoder(struct ica_graph_builder *graph, const struct ica_transformer *config,
                              const char *prefix, const struct ica_encoder_names *names,
                              ica_value x, int64_t n_mergeable)
{
    struct ica_tokens tokens = {.values = x};
    size_t block = 0;
    for (int i = 0; i < config->n_layers; i++) {
        ica_checkpoint_enter(graph->checkpoint, "%s%s.%d.", prefix, names->layers, i);
        if (i == 1 && n_mergeable > 0) {
            block = block_within_head(config);
            tokens.values = ica_rotate_tokens(graph, tokens.values, config->width, block);
        }
        struct ica_attention attention = self_attention(graph, config, names, tokens, block);
        tokens.values = add_residual(graph, config, tokens.values, attention.output, names->scale1);
        struct ica_merge merge = {
            .attention = attention.weights,
            .n_before = ica_tokens_remaining(n_mergeable, i, config->n_layers),
            .n_after = ica_tokens_remaining(n_mergeable, i + 1, config->n_layers),
        };
        if (merge.n_after < merge.n_before) {
            merge.features = normalise(graph, config, tokens.values);
            tokens = ica_tokens_merge(graph, tokens, merge);
        }
        ica_value branch = block ? rotated_feed_forward(graph, config, names, tokens.values, block)
                                 : feed_forward(graph, config, names, tokens.values);
        tokens.values = add_residual(graph, config, tokens.values, branch, names->scale2);
    }
    if (block) {
        tokens.values = ica_rotate_tokens(graph, tokens.values, config->width, block);
    }
    ica_checkpoint_enter(graph->checkpoint, "%s", prefix);
    return tokens;
}
