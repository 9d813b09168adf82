/* SPDX-License-Identifier: Apache-2.0 */
/* The cache is only read: queries attend to it and to the new tokens separately, and only the
 * scores are joined. The queries that share a key head are stacked, so that keys are not repeated.
 */
#include "adapters/model_formats/checkpoint/transformer.h"

#include <math.h>
#include <stdlib.h>

#include "domain/caption/caption_decoder.h"

/* What all layers share. */
struct decoder {
    struct ica_graph_builder *graph;
    const struct ica_llama *config;
    ica_value cosines; /* [n, 1, head size] */
    ica_value sines;   /* [n, 1, head size], negated in the first half */
    ica_value past;
    ica_value n_slots; /* [1] */
    ica_value mask;    /* repeated for the stacked queries */
    ica_value fresh[2 * ICA_MAX_CAPTION_LAYERS];
};

/* transformers 5 saves in "rope_parameters" what earlier versions had at the top. */
static float read_rope_theta(struct ica_checkpoint *checkpoint, const json_t *section)
{
    static const struct ica_choice types[] = {{"default", 0}, {NULL, 0}};
    const json_t *rope = json_object_get(section, "rope_parameters");
    (void)ica_config_choice(checkpoint, rope, "rope_type", types, 0);
    ica_checkpoint_require(checkpoint, !json_is_object(json_object_get(section, "rope_scaling")),
                           "\"rope_scaling\" is not supported");
    float theta =
        ica_config_real(checkpoint, json_is_object(rope) ? rope : section, "rope_theta", 10000);
    ica_checkpoint_require(checkpoint, theta >= 1, "\"rope_theta\" must be at least 1");
    return theta;
}

struct ica_llama ica_llama_read(struct ica_checkpoint *checkpoint, const json_t *section)
{
    const struct ica_transformer defaults = {4096, 32, 32, 1e-6F, ICA_SILU};
    struct ica_llama config = {.base = ica_transformer_read(checkpoint, section, defaults)};
    int64_t n_heads = config.base.n_heads;
    config.n_key_heads = ica_config_integer(checkpoint, section, "num_key_value_heads", n_heads,
                                            ICA_MAX_CAPTION_HEADS);
    config.head_size = ica_config_integer(checkpoint, section, "head_dim",
                                          config.base.width / n_heads, ICA_MAX_CAPTION_HEAD_SIZE);
    config.rope_theta = read_rope_theta(checkpoint, section);
    ica_checkpoint_require(checkpoint, config.base.activation == ICA_SILU,
                           "the decoder's \"hidden_act\" must be \"silu\"");
    ica_checkpoint_require(checkpoint, n_heads % config.n_key_heads == 0,
                           "\"num_attention_heads\" must be a multiple of \"num_key_value_heads\"");
    ica_checkpoint_require(checkpoint, config.head_size % 2 == 0, "\"head_dim\" must be even");
    ica_checkpoint_require(checkpoint,
                           config.base.n_layers <= ICA_MAX_CAPTION_LAYERS &&
                               config.n_key_heads <= ICA_MAX_CAPTION_HEADS &&
                               config.head_size <= ICA_MAX_CAPTION_HEAD_SIZE,
                           "the decoder may have at most 48 layers and 64 key heads of size 256");
    return config;
}

/* A table, because angles of several hundred are too coarse where an engine uses bfloat16. */
static ica_value rotary_table(const struct decoder *decoder, int64_t n_positions, bool is_sine)
{
    int64_t size = decoder->config->head_size;
    int64_t half = size / 2;
    float *table = ica_checkpoint_array(decoder->graph->checkpoint, (size_t)(n_positions * size),
                                        sizeof *table);
    for (int64_t i = 0; table && i < n_positions * size; i++) {
        double frequency = pow(decoder->config->rope_theta, -(double)(i % half) / (double)half);
        double angle = (double)(i / size) * frequency;
        table[i] = (float)(!is_sine ? cos(angle) : i % size < half ? -sin(angle) : sin(angle));
    }
    ica_value value =
        ica_graph_constant(decoder->graph, ICA_ONNX_FLOAT, ICA_SHAPE(n_positions, 1, size), table);
    free(table);
    return value;
}

/* Apply rotary position embeddings to [rows, n, heads, head size]. */
static ica_value rotate(const struct decoder *decoder, ica_value x)
{
    struct ica_graph_builder *graph = decoder->graph;
    int64_t size = decoder->config->head_size;
    ica_value swapped =
        ICA_NODE_WITH(graph, "Concat", ICA_AXIS(3), ica_graph_slice(graph, x, 3, size / 2, size),
                      ica_graph_slice(graph, x, 3, 0, size / 2));
    return ICA_NODE(graph, "Add", ICA_NODE(graph, "Mul", x, decoder->cosines),
                    ICA_NODE(graph, "Mul", swapped, decoder->sines));
}

/* Project the input to [rows, heads, n, head size]. */
static ica_value project(const struct decoder *decoder, const char *name, int64_t n_heads,
                         bool is_rotated, struct ica_linear_input input)
{
    struct ica_graph_builder *graph = decoder->graph;
    int64_t size = decoder->config->head_size;
    struct ica_linear linear =
        ica_linear_find(graph, name, decoder->config->base.width, n_heads * size);
    ica_value x = ica_linear_apply(graph, linear, input);
    x = ica_graph_reshape(graph, x, ICA_SHAPE(0, 0, n_heads, size));
    return ica_graph_transpose(graph, is_rotated ? rotate(decoder, x) : x, ICA_SHAPE(0, 2, 1, 3));
}

static ica_value score(struct ica_graph_builder *graph, ica_value query, ica_value key)
{
    return ICA_NODE(graph, "MatMul", query, ica_graph_transpose(graph, key, ICA_SHAPE(0, 1, 3, 2)));
}

static ica_value cached(const struct decoder *decoder, int part)
{
    return ICA_NODE(decoder->graph, "Gather", decoder->past, ica_graph_index(decoder->graph, part));
}

static ica_value attend(const struct decoder *decoder, int layer, ica_value query, ica_value key,
                        ica_value value)
{
    struct ica_graph_builder *graph = decoder->graph;
    ica_value scale = ica_graph_scalar(graph, 1 / sqrtf((float)decoder->config->head_size));
    ica_value scores =
        ICA_NODE_WITH(graph, "Concat", ICA_AXIS(3), score(graph, query, cached(decoder, 2 * layer)),
                      score(graph, query, key));
    scores = ICA_NODE(graph, "Add", ICA_NODE(graph, "Mul", scores, scale), decoder->mask);
    ica_value weights = ICA_NODE(graph, "Softmax", scores);
    ica_value axis = ica_graph_list(graph, ICA_SHAPE(3));
    ica_value of_past = ICA_NODE(graph, "Slice", weights, ica_graph_list(graph, ICA_SHAPE(0)),
                                 decoder->n_slots, axis);
    ica_value of_new = ICA_NODE(graph, "Slice", weights, decoder->n_slots,
                                ica_graph_list(graph, ICA_SHAPE(INT32_MAX)), axis);
    return ICA_NODE(graph, "Add",
                    ICA_NODE(graph, "MatMul", of_past, cached(decoder, 2 * layer + 1)),
                    ICA_NODE(graph, "MatMul", of_new, value));
}

static ica_value self_attention(struct decoder *decoder, int layer, ica_value x)
{
    struct ica_graph_builder *graph = decoder->graph;
    const struct ica_llama *config = decoder->config;
    int64_t n_heads = config->base.n_heads;
    int64_t size = config->head_size;
    struct ica_linear_input input = ica_linear_prepare(graph, x, config->base.width);
    ica_value query = project(decoder, "self_attn.q_proj", n_heads, true, input);
    ica_value key = project(decoder, "self_attn.k_proj", config->n_key_heads, true, input);
    ica_value value = project(decoder, "self_attn.v_proj", config->n_key_heads, false, input);
    ica_value first_axis = ica_graph_list(graph, ICA_SHAPE(0));
    decoder->fresh[2 * layer] = ICA_NODE(graph, "Unsqueeze", key, first_axis);
    decoder->fresh[2 * layer + 1] = ICA_NODE(graph, "Unsqueeze", value, first_axis);

    query = ica_graph_reshape(graph, query, ICA_SHAPE(0, config->n_key_heads, -1, size));
    x = attend(decoder, layer, query, key, value);
    x = ica_graph_reshape(graph, x, ICA_SHAPE(0, n_heads, -1, size));
    x = ica_graph_transpose(graph, x, ICA_SHAPE(0, 2, 1, 3));
    x = ica_graph_reshape(graph, x, ICA_SHAPE(0, 0, n_heads * size));
    return ica_linear(
        graph, ica_linear_find(graph, "self_attn.o_proj", n_heads * size, config->base.width), x);
}

static ica_value decoder_layer(struct decoder *decoder, int layer, ica_value x)
{
    struct ica_graph_builder *graph = decoder->graph;
    const struct ica_transformer *base = &decoder->config->base;
    ica_value branch = ica_rms_norm(graph, base, "input_layernorm", x);
    x = ICA_NODE(graph, "Add", x, self_attention(decoder, layer, branch));
    struct ica_linear gate = ica_linear_find(graph, "mlp.gate_proj", base->width, ICA_ANY_SIDE);
    struct ica_linear up = ica_linear_find(graph, "mlp.up_proj", base->width, gate.weight.shape[0]);
    branch = ica_rms_norm(graph, base, "post_attention_layernorm", x);
    return ICA_NODE(graph, "Add", x, ica_gated_mlp(graph, gate, up, "mlp.down_proj", branch));
}

static void declare_inputs(struct decoder *decoder, struct ica_shape cache, int64_t n_positions)
{
    struct ica_graph_builder *graph = decoder->graph;
    int64_t n_stacked = decoder->config->base.n_heads / decoder->config->n_key_heads;
    ica_value positions =
        ica_graph_input(graph, "positions", ICA_ONNX_INT64, ICA_SHAPE(ICA_DYNAMIC));
    decoder->cosines =
        ICA_NODE(graph, "Gather", rotary_table(decoder, n_positions, false), positions);
    decoder->sines = ICA_NODE(graph, "Gather", rotary_table(decoder, n_positions, true), positions);
    decoder->past = ica_graph_input(graph, "past", ICA_ONNX_FLOAT, cache);
    decoder->n_slots = ica_graph_slice(graph, ICA_NODE(graph, "Shape", decoder->past), 0, 3, 4);
    ica_value mask =
        ica_graph_input(graph, "mask", ICA_ONNX_FLOAT, ICA_SHAPE(ICA_DYNAMIC, ICA_DYNAMIC));
    decoder->mask = ICA_NODE(graph, "Tile", mask, ica_graph_list(graph, ICA_SHAPE(n_stacked, 1)));
}

ica_value ica_llama_decoder(struct ica_graph_builder *graph, const struct ica_llama *config,
                            const char *prefix, int64_t n_positions, ica_value x)
{
    int64_t n_parts = 2 * config->base.n_layers;
    const struct ica_shape cache =
        ICA_SHAPE(n_parts, ICA_DYNAMIC, config->n_key_heads, ICA_DYNAMIC, config->head_size);
    struct decoder decoder = {.graph = graph, .config = config};
    if (graph->checkpoint->status) {
        return 0; /* `config` may be out of bounds */
    }
    declare_inputs(&decoder, cache, n_positions);
    for (int i = 0; i < config->base.n_layers; i++) {
        ica_checkpoint_enter(graph->checkpoint, "%slayers.%d.", prefix, i);
        x = decoder_layer(&decoder, i, x);
    }
    ica_graph_output(graph, "fresh",
                     ica_graph_node(graph, "Concat", ICA_AXIS(0), (size_t)n_parts, decoder.fresh),
                     cache);
    ica_checkpoint_enter(graph->checkpoint, "%s", prefix);
    return ica_rms_norm(graph, &config->base, "norm", ica_graph_slice(graph, x, 1, -1, INT32_MAX));
}
