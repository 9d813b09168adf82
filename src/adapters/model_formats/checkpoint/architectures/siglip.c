/* SPDX-License-Identifier: Apache-2.0 */
/* SigLIP, and SigLIP 2 of fixed resolution: an image and a text encoder with one embedding space.
 */
#include "adapters/model_formats/checkpoint/architectures/architecture.h"
#include "ports/tokenizer.h"

#define TEXT_INPUT  "input_ids"
#define TEXT_OUTPUT "text_embeds"

static const struct ica_transformer defaults = {768, 12, 12, 1e-6F, ICA_GELU_TANH};

static const struct ica_encoder_names names = {
    .layers = "encoder.layers",
    .norm1 = "layer_norm1",
    .query = "self_attn.q_proj",
    .key = "self_attn.k_proj",
    .value = "self_attn.v_proj",
    .output = "self_attn.out_proj",
    .norm2 = "layer_norm2",
    .up = "mlp.fc1",
    .down = "mlp.fc2",
};

/* The config of a vision model alone has no sections. */
static const json_t *vision_section(const struct ica_checkpoint *checkpoint)
{
    const json_t *section = json_object_get(checkpoint->config, "vision_config");
    return section ? section : checkpoint->config;
}

static ica_value add_positions(struct ica_graph_builder *graph, int64_t n_tokens, int64_t width,
                               ica_value x)
{
    struct ica_weight positions = ica_checkpoint_weight(
        graph->checkpoint, "embeddings.position_embedding", ".weight", ICA_SHAPE(n_tokens, width));
    return ICA_NODE(graph, "Add", x, ica_graph_weight(graph, positions));
}

int64_t ica_siglip_side(struct ica_checkpoint *checkpoint)
{
    return ica_config_integer(checkpoint, vision_section(checkpoint), "image_size", 224,
                              ICA_MAX_MODEL_SIDE);
}

struct ica_tokens ica_siglip_vision(struct ica_graph_builder *graph,
                                    const struct ica_transformer *config, const char *prefix,
                                    int64_t patch, bool merges_tokens)
{
    int64_t side = ica_siglip_side(graph->checkpoint);
    ica_checkpoint_enter(graph->checkpoint, "%s", prefix);
    ica_value x =
        ica_patch_embedding(graph, "embeddings.patch_embedding", config->width, side, patch);
    int64_t n_patches = (side / patch) * (side / patch);
    x = add_positions(graph, n_patches, config->width, x);
    struct ica_tokens tokens =
        ica_encoder(graph, config, prefix, &names, x, merges_tokens ? n_patches : 0);
    tokens.values = ica_layer_norm(graph, config, "post_layernorm", tokens.values);
    return tokens;
}

/* A learnt query attends to all patches: torch.nn.MultiheadAttention, then an MLP. */
static ica_value pool(struct ica_graph_builder *graph, const struct ica_transformer *config,
                      struct ica_tokens patches)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    int64_t width = config->width;
    struct ica_linear stacked;
    stacked.weight = ica_checkpoint_weight(checkpoint, "head.attention.in_proj", "_weight",
                                           ICA_SHAPE(3 * width, width));
    stacked.bias =
        ica_checkpoint_weight(checkpoint, "head.attention.in_proj", "_bias", ICA_SHAPE(3 * width));
    ica_value probe = ica_graph_weight(
        graph, ica_checkpoint_weight(checkpoint, "head.probe", "", ICA_SHAPE(1, 1, width)));
    struct ica_linear_input input = ica_linear_prepare(graph, patches.values, width);
    /* In float, the query becomes a true constant. OpenVINO 2026.4 computes a convolution of
     * constants only once, and then lets its fused attention overwrite the result. */
    ica_value query = ica_linear_apply(graph, ica_linear_part(stacked, 0, 3),
                                       (struct ica_linear_input){.value = probe});
    ica_value key = ica_linear_apply(graph, ica_linear_part(stacked, 1, 3), input);
    ica_value value = ica_linear_apply(graph, ica_linear_part(stacked, 2, 3), input);
    ica_value x = ica_attention(graph, config, query, key, value, patches.sizes).output;
    x = ica_linear(graph, ica_linear_find(graph, "head.attention.out_proj", width, width), x);
    ica_value branch = ica_layer_norm(graph, config, "head.layernorm", x);
    return ICA_NODE(graph, "Add", x,
                    ica_mlp(graph, config, "head.mlp.fc1", "head.mlp.fc2", branch));
}

void ica_siglip_image(struct ica_graph_builder *graph, struct ica_model *model)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    const json_t *section = vision_section(checkpoint);
    const struct ica_transformer config = ica_transformer_read(checkpoint, section, defaults);
    int64_t patch = ica_config_integer(checkpoint, section, "patch_size", 16, ICA_MAX_MODEL_SIDE);
    ica_checkpoint_enter(checkpoint, "vision_model.");
    bool is_nested = ica_checkpoint_has(checkpoint, "post_layernorm", ".weight");

    /* SiglipForImageClassification is trained on the mean of the patches, not on the head. */
    bool is_classifier = ica_safetensors_find(&checkpoint->file, "classifier.weight") != NULL;
    bool has_head = !is_classifier && !json_is_false(json_object_get(section, "vision_use_head"));
    struct ica_tokens patches = ica_siglip_vision(graph, &config, is_nested ? "vision_model." : "",
                                                  patch, has_head && graph->merges_tokens);
    ica_value x = has_head ? pool(graph, &config, patches)
                           : ICA_NODE(graph, "ReduceMean", patches.values,
                                      ica_graph_list(graph, ICA_SHAPE(1)));
    const struct ica_shape shape = ICA_SHAPE(1, config.width);
    ica_graph_output(graph, ICA_IMAGE_OUTPUT, ica_graph_reshape(graph, x, shape), shape);
    model->dim = (size_t)config.width;
}

/* Texts are padded to the full context without a mask, as in training; the last token is used. */
void ica_siglip_text(struct ica_graph_builder *graph, struct ica_model *model)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    const json_t *section = json_object_get(checkpoint->config, "text_config");
    const struct ica_transformer config = ica_transformer_read(checkpoint, section, defaults);
    int64_t context =
        ica_config_integer(checkpoint, section, "max_position_embeddings", 64, ICA_MAX_CONTEXT);
    const struct ica_shape shape = ICA_SHAPE(1, (int64_t)model->dim);
    ica_checkpoint_enter(checkpoint, "text_model.");
    struct ica_weight table = ica_checkpoint_weight(
        checkpoint, "embeddings.token_embedding", ".weight", ICA_SHAPE(ICA_ANY_SIDE, config.width));
    ica_value x = ica_graph_input(graph, TEXT_INPUT, ICA_ONNX_INT64, ICA_SHAPE(1, context));
    x = add_positions(graph, context, config.width, ica_embedding(graph, table, x));
    x = ica_encoder(graph, &config, "text_model.", &names, x, 0).values;
    x = ica_layer_norm(graph, &config, "final_layer_norm",
                       ica_graph_slice(graph, x, 1, -1, context));
    x = ica_linear(graph, ica_linear_find(graph, "head", config.width, shape.sides[1]), x);
    ica_graph_output(graph, TEXT_OUTPUT, ica_graph_reshape(graph, x, shape), shape);
    model->text = (struct ica_text_tower){.input = TEXT_INPUT,
                                          .output = TEXT_OUTPUT,
                                          .context = (size_t)context,
                                          .is_lower_case = true};
}
