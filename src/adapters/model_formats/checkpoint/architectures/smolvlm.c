/* SPDX-License-Identifier: Apache-2.0 */
/* SmolVLM (Idefics3): SigLIP's vision encoder turns an image into a few tokens of the prompt of a
 * Llama decoder. Besides what transformer.h lists, the text graph has:
 *
 *     in   ids           int64 [rows, n]
 *     in   image_embeds  [rows, n, width], used wherever the id is the image token
 *     out  logits        [rows, vocabulary], of the last token */
#include "adapters/model_formats/checkpoint/architectures/architecture.h"
#include "adapters/model_formats/checkpoint/transformer.h"
#include "domain/caption/generation.h"
#include "ports/checkpoint.h"
#include "ports/tokenizer.h"

#define MAX_SHUFFLE 16
#define END_TOKEN   "<end_of_utterance>"

/* Each square of `factor` patches a side becomes one token. */
static ica_value pixel_shuffle(struct ica_graph_builder *graph, int64_t grid, int64_t factor,
                               ica_value x)
{
    int64_t side = grid / factor;
    x = ica_graph_reshape(graph, x, ICA_SHAPE(side, factor, side, -1));
    x = ica_graph_transpose(graph, x, ICA_SHAPE(0, 2, 1, 3));
    return ica_graph_reshape(graph, x, ICA_SHAPE(1, side * side, -1));
}

void ica_smolvlm_image(struct ica_graph_builder *graph, struct ica_model *model)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    const json_t *section = json_object_get(checkpoint->config, "vision_config");
    const struct ica_transformer config = ica_transformer_read(
        checkpoint, section, (struct ica_transformer){1152, 12, 16, 1e-6F, ICA_GELU_TANH});
    int64_t patch = ica_config_integer(checkpoint, section, "patch_size", 32, ICA_MAX_MODEL_SIDE);
    int64_t factor =
        ica_config_integer(checkpoint, checkpoint->config, "scale_factor", 2, MAX_SHUFFLE);
    int64_t grid = ica_siglip_side(checkpoint) / patch;
    int64_t n_tokens = (grid / factor) * (grid / factor);
    ica_checkpoint_require(checkpoint, grid % factor == 0 && n_tokens <= ICA_MAX_CONTEXT / 2,
                           "\"scale_factor\" must divide the number of patches per side and leave "
                           "at most 256 image tokens");
    ica_value x = ica_siglip_vision(graph, &config, "model.vision_model.", patch, false).values;
    ica_checkpoint_enter(checkpoint, "model.connector.");
    struct ica_linear projection = ica_linear_find(graph, "modality_projection.proj",
                                                   config.width * factor * factor, ICA_ANY_SIDE);
    int64_t width = projection.weight.shape[0];
    x = ica_linear(graph, projection, pixel_shuffle(graph, grid, factor, x));
    ica_graph_output(graph, ICA_IMAGE_OUTPUT, x, ICA_SHAPE(1, n_tokens, width));
    model->caption = (struct ica_caption_decoder){
        .architecture = "smolvlm", .n_patches = (size_t)n_tokens, .width = (size_t)width};
}

static ica_value embed(struct ica_graph_builder *graph, struct ica_weight table,
                       int64_t image_token)
{
    const struct ica_shape tokens = ICA_SHAPE(ICA_DYNAMIC, ICA_DYNAMIC);
    ica_value ids = ica_graph_input(graph, "ids", ICA_ONNX_INT64, tokens);
    ica_value image = ica_graph_input(graph, ICA_IMAGE_OUTPUT, ICA_ONNX_FLOAT,
                                      ICA_SHAPE(ICA_DYNAMIC, ICA_DYNAMIC, table.shape[1]));
    ica_value is_image = ICA_NODE(graph, "Equal", ica_graph_reshape(graph, ids, ICA_SHAPE(0, 0, 1)),
                                  ica_graph_index(graph, image_token));
    return ICA_NODE(graph, "Where", is_image, image, ica_embedding(graph, table, ids));
}

/* The end token, and those that are not text. The config's "eos_token_id" is not the chat's. */
static void read_special_tokens(struct ica_checkpoint *checkpoint,
                                struct ica_caption_decoder *caption)
{
    json_t *tokenizer = NULL;
    if (!checkpoint->status) {
        checkpoint->status = ica_checkpoint_read_json(checkpoint->folder, ICA_CHECKPOINT_TOKENIZER,
                                                      &tokenizer, checkpoint->err);
    }
    const json_t *added = json_object_get(tokenizer, "added_tokens");
    bool has_end = false;
    for (size_t i = 0; i < json_array_size(added); i++) {
        const json_t *token = json_array_get(added, i);
        const char *content = json_string_value(json_object_get(token, "content"));
        uint64_t id = (uint64_t)json_integer_value(json_object_get(token, "id"));
        if (!content || id >= caption->n_tokens) {
            continue;
        }
        if (strcmp(content, END_TOKEN) == 0) {
            caption->end = (uint32_t)id;
            has_end = true;
        }
        if (json_is_true(json_object_get(token, "special")) &&
            caption->n_special < ICA_MAX_SPECIAL_TOKENS) {
            caption->special[caption->n_special++] = (uint32_t)id;
        }
    }
    json_decref(tokenizer);
    if (!has_end && !checkpoint->status) {
        checkpoint->status = ica_error_set(checkpoint->err, ICA_EMODEL,
                                           ICA_CHECKPOINT_TOKENIZER " has no " END_TOKEN " token.");
    }
}

void ica_smolvlm_text(struct ica_graph_builder *graph, struct ica_model *model)
{
    struct ica_checkpoint *checkpoint = graph->checkpoint;
    struct ica_caption_decoder *caption = &model->caption;
    const struct ica_llama config =
        ica_llama_read(checkpoint, json_object_get(checkpoint->config, "text_config"));
    int64_t width = config.base.width;
    int64_t image_token = ica_config_integer(checkpoint, checkpoint->config, "image_token_id",
                                             128257, ICA_MAX_CAPTION_VOCABULARY);
    ica_checkpoint_require(checkpoint, (size_t)width == caption->width,
                           "the decoder's \"hidden_size\" must match that of the image tokens");
    ica_checkpoint_enter(checkpoint, "model.text_model.");
    struct ica_weight table = ica_checkpoint_weight(checkpoint, "embed_tokens", ".weight",
                                                    ICA_SHAPE(ICA_ANY_SIDE, width));
    int64_t n_tokens = table.shape[0];
    ica_checkpoint_require(checkpoint,
                           image_token < n_tokens && n_tokens >= ICA_MIN_CAPTION_VOCABULARY &&
                               n_tokens <= ICA_MAX_CAPTION_VOCABULARY,
                           "the vocabulary must have 16 to 262144 tokens, \"image_token_id\" among "
                           "them");
    ica_value x = ica_llama_decoder(graph, &config, "model.text_model.",
                                    ICA_MAX_CONTEXT + ICA_MAX_CAPTION_TOKENS,
                                    embed(graph, table, image_token));
    ica_checkpoint_enter(checkpoint, "%s", "");
    struct ica_linear head = ica_checkpoint_has(checkpoint, "lm_head", ".weight")
                                 ? ica_linear_find(graph, "lm_head", width, n_tokens)
                                 : (struct ica_linear){.weight = table}; /* tied embeddings */
    x = ica_graph_reshape(graph, ica_linear(graph, head, x), ICA_SHAPE(0, n_tokens));
    ica_graph_output(graph, "logits", x, ICA_SHAPE(ICA_DYNAMIC, n_tokens));

    caption->n_layers = (size_t)config.base.n_layers;
    caption->n_heads = (size_t)config.n_key_heads;
    caption->head_size = (size_t)config.head_size;
    caption->n_tokens = (size_t)n_tokens;
    caption->max_length = ICA_MAX_CAPTION_TOKENS;
    caption->image_token = (uint32_t)image_token;
    read_special_tokens(checkpoint, caption);
}
