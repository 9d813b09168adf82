/* SPDX-License-Identifier: Apache-2.0 */
/* Florence-2 (Xiao et al. 2023, "Florence-2: Advancing a Unified Representation for a Variety of
 * Vision Tasks", arXiv 2311.06242), using its published graphs. The encoder reads a picture and a
 * prompt (the "question"); its output becomes the decoder's cross-attention keys and values.
 * Pictures are encoded one at a time with all threads; their captions are then decoded as a batch.
 *
 * The vision graph and the text graphs are loaded in turn for each batch. That takes less time than
 * one more picture, nearly halves peak memory, and holds none between batches. */
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/captioning/captioning_model.h"
#include "adapters/describers/captioning/text_decoder.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "domain/caption/caption_decoder.h"

/* One decoding step of Florence-2's published graphs.
 * The published decoder takes the keys and values of exactly the tokens so far and returns them
 * with those of the new token, so its cache has the growing layout. */

struct florence_decoder {
    /* Set by the caller; borrowed */
    struct ica_network *embedding; /* token ids to embeddings */
    struct ica_network *network;   /* an embedding to the logits of the next token */
    size_t n_encoder_tokens;       /* length of the encoder's output */
    /* Owned */
    struct ica_text_decoder text;
    /* cross-attention cache, a slot per encoder token; the caller fills it */
    struct ica_kv_cache memory;
    int64_t *mask;     /* cross-attention mask: all ones */
    float *embeddings; /* one per current token */
    /* tensor names: past, memory, present */
    char names[3][ICA_MAX_CACHE_PARTS][ICA_MAX_CACHE_NAME];
};

enum { PAST, MEMORY, PRESENT };

static struct ica_tensor cache_part(const struct ica_kv_cache *cache, const char *name, float *data,
                                    size_t part, size_t n_slots)
{
    return (struct ica_tensor){
        .name = name,
        .element = ICA_ELEMENT_F32,
        .rank = 4,
        .shape = {cache->n_rows, cache->shape->n_heads, n_slots, cache->shape->head_size},
        .data = data + part * cache->part_size,
    };
}

static enum ica_status forward(void *context, struct ica_text_decoder *text, struct ica_error *err)
{
    struct florence_decoder *decoder = context;
    const struct ica_kv_cache *cache = &text->cache;
    const struct ica_kv_cache *memory = &decoder->memory;
    size_t n_parts = 2 * cache->shape->n_layers;
    size_t width = cache->shape->n_heads * cache->shape->head_size;
    size_t n = text->n_rows;
    const struct ica_tensor ids = {"input_ids", ICA_ELEMENT_I64, 2, {n, 1}, text->tokens};
    struct ica_tensor inputs[2 + 2 * ICA_MAX_CACHE_PARTS] = {
        {"inputs_embeds", ICA_ELEMENT_F32, 3, {n, 1, width}, decoder->embeddings},
        {"encoder_attention_mask",
         ICA_ELEMENT_I64,
         2,
         {n, decoder->n_encoder_tokens},
         decoder->mask},
    };
    struct ica_tensor outputs[1 + ICA_MAX_CACHE_PARTS] = {
        {"logits", ICA_ELEMENT_F32, 3, {n, 1, cache->shape->n_tokens}, text->logits},
    };
    for (size_t i = 0; i < n_parts; i++) {
        inputs[2 + i] = cache_part(cache, decoder->names[PAST][i], cache->data, i, cache->n_slots);
        inputs[2 + n_parts + i] =
            cache_part(memory, decoder->names[MEMORY][i], memory->data, i, memory->n_slots);
        outputs[1 + i] =
            cache_part(cache, decoder->names[PRESENT][i], cache->next, i, cache->n_slots + 1);
    }
    enum ica_status status = ica_network_run(decoder->embedding, 1, &ids, 1, inputs, err);
    return status ? status
                  : ica_network_run(decoder->network, 2 + 2 * n_parts, inputs, 1 + n_parts, outputs,
                                    err);
}

static enum ica_status allocate_inputs(struct florence_decoder *decoder, struct ica_error *err)
{
    const struct ica_caption_decoder *shape = decoder->text.config.shape;
    size_t n = decoder->text.n_rows;
    decoder->mask = ica_array_new(n * decoder->n_encoder_tokens, sizeof *decoder->mask);
    decoder->embeddings = ica_array_new(n * shape->n_heads * shape->head_size, sizeof(float));
    if (!decoder->mask || !decoder->embeddings) {
        return ica_error_nomem(err, "the captions");
    }
    for (size_t i = 0; i < n * decoder->n_encoder_tokens; i++) {
        decoder->mask[i] = 1;
    }
    return ica_kv_cache_init(&decoder->memory, shape, ICA_KV_FIXED, n, decoder->n_encoder_tokens,
                             err);
}

static void florence_decoder_clear(struct florence_decoder *decoder)
{
    ica_text_decoder_clear(&decoder->text);
    ica_kv_cache_clear(&decoder->memory);
    free(decoder->mask);
    free(decoder->embeddings);
    *decoder = (struct florence_decoder){0};
}

/* Prepare `*decoder`, whose first members are set and the others zero; it must not move afterwards.
 * `config` needs no layout or forward function. Clear it even on failure: ICA_ENOMEM. */
static enum ica_status florence_decoder_init(struct florence_decoder *decoder,
                                             struct ica_text_decoder_config config,
                                             struct ica_error *err)
{
    for (size_t i = 0; i < 2 * config.shape->n_layers; i++) {
        ica_cache_name(ICA_CACHE_IN, ICA_CACHE_TOKENS, i, decoder->names[PAST][i]);
        ica_cache_name(ICA_CACHE_IN, ICA_CACHE_MEMORY, i, decoder->names[MEMORY][i]);
        ica_cache_name(ICA_CACHE_OUT, ICA_CACHE_TOKENS, i, decoder->names[PRESENT][i]);
    }
    config.layout = ICA_KV_GROWING;
    config.forward = forward;
    config.context = decoder;
    enum ica_status status = ica_text_decoder_init(&decoder->text, &config, err);
    return status ? status : allocate_inputs(decoder, err);
}

/* The exact prompts that the model was trained with. */
#define QUESTION          "What does the image describe?"
#define DETAILED_QUESTION "Describe in detail what is shown in the image."
#define MAX_QUESTION      64

struct florence_model {
    struct ica_captioning_model base;
    struct ica_tokenizer *tokenizer;
    /* Valid from encode_batch() to clear_batch() */
    struct ica_network *embedding;
    struct ica_network *encoder;
    struct ica_network *memory;
    struct ica_network *decoder;
    int64_t question[MAX_QUESTION];
    size_t n_encoder_tokens; /* encoder sequence length: patches plus prompt tokens */
    size_t width;            /* embedding dimension */
    /* Buffers for the current picture */
    struct ica_scratch arrays;
    float *encoder_input; /* patch embeddings, then the constant prompt */
    float *encoder_output;
    int64_t *mask;
    struct florence_decoder steps; /* decoding state of the current batch */
};

static void clear_batch(struct ica_captioning_model *self)
{
    struct florence_model *model = (struct florence_model *)self;
    florence_decoder_clear(&model->steps);
    ica_network_destroy(model->embedding);
    ica_network_destroy(model->encoder);
    ica_network_destroy(model->memory);
    ica_network_destroy(model->decoder);
    model->embedding = model->encoder = model->memory = model->decoder = NULL;
}

static void close_model(struct ica_captioning_model *self)
{
    struct florence_model *model = (struct florence_model *)self;
    clear_batch(self);
    ica_tokenizer_destroy(model->tokenizer);
    ica_scratch_clear(&model->arrays);
}

/* ---- Opening --------------------------------------------------------------------------------- */

static enum ica_status open_text_graphs(struct florence_model *model, struct ica_error *err)
{
    const struct ica_captioner_config *config = model->base.config;
    const struct ica_model_package *package = config->package;
    const struct {
        const char *name;
        struct ica_network_config how;
        struct ica_network **out;
    } graphs[] = {
        {package->question.embedding, {.n_streams = 1}, &model->embedding},
        {package->question.encoder, {.n_streams = 1}, &model->encoder},
        {package->question.memory, {.n_streams = 1}, &model->memory},
        {package->text_graph, {.n_streams = 1, .is_growing = true}, &model->decoder},
    };
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < ICA_ARRAY_LEN(graphs) && !status; i++) {
        status =
            ica_captioning_open_network(config, graphs[i].name, graphs[i].how, graphs[i].out, err);
    }
    return status;
}

/* Tokenize the prompt, and allocate buffers for it and one picture. */
static enum ica_status prepare(struct florence_model *model, struct ica_error *err)
{
    const struct ica_model *what = model->base.config->model;
    const char *question = model->base.config->is_detailed ? DETAILED_QUESTION : QUESTION;
    size_t n_ids;
    enum ica_status status = ica_tokenizer_encode(model->tokenizer, question, strlen(question),
                                                  MAX_QUESTION, model->question, &n_ids, err);
    if (status) {
        return status;
    }
    model->width = what->caption.n_heads * what->caption.head_size;
    model->n_encoder_tokens = what->caption.n_patches + n_ids;
    size_t n_floats = model->n_encoder_tokens * model->width;
    model->encoder_input = ica_scratch_array(&model->arrays, n_floats, sizeof(float));
    model->encoder_output = ica_scratch_array(&model->arrays, n_floats, sizeof(float));
    model->mask = ica_scratch_array(&model->arrays, model->n_encoder_tokens, sizeof(int64_t));
    if (model->arrays.failed) {
        return ica_error_nomem(err, "the captioning model");
    }
    for (size_t i = 0; i < model->n_encoder_tokens; i++) {
        model->mask[i] = 1;
    }
    return ICA_OK;
}

static enum ica_status open_model(struct ica_captioning_model *self, struct ica_error *err)
{
    struct florence_model *model = (struct florence_model *)self;
    enum ica_status status = ica_captioning_open_tokenizer(self->config, &model->tokenizer, err);
    return status ? status : prepare(model, err);
}

/* ---- Encoding -------------------------------------------------------------------------------- */

/* Number of floats in one picture's patch embeddings. */
static size_t patches_size(const struct florence_model *model)
{
    return model->base.shape.n_patches * model->width;
}

/* Run the vision encoder on each picture, storing the embeddings consecutively in `patches`. */
static enum ica_status run_vision_batch(struct florence_model *model, size_t n,
                                        const struct ica_pixels pictures[],
                                        const struct ica_monitor *monitor, float patches[],
                                        struct ica_error *err)
{
    const struct ica_network_config how = {.n_streams = 1};
    size_t n_patches = model->base.shape.n_patches;
    struct ica_network *vision = NULL;
    enum ica_status status = ica_captioning_open_network(
        model->base.config, model->base.config->package->graph, how, &vision, err);
    for (size_t i = 0; i < n && !status; i++) {
        const struct ica_tensor features = {"image_features",
                                            ICA_ELEMENT_F32,
                                            3,
                                            {1, n_patches, model->width},
                                            patches + i * patches_size(model)};
        status =
            ica_captioning_encode_picture(model->base.config, vision, &pictures[i], &features, err);
        status = status ? status : ica_captioning_report(monitor, i + 1, n, err);
    }
    ica_network_destroy(vision);
    return status;
}

/* Embed the prompt into the encoder input, after the space for the patches. */
static enum ica_status embed_prompt(struct florence_model *model, struct ica_error *err)
{
    size_t n = model->n_encoder_tokens - model->base.shape.n_patches;
    const struct ica_tensor ids = {"input_ids", ICA_ELEMENT_I64, 2, {1, n}, model->question};
    const struct ica_tensor rows = {"inputs_embeds",
                                    ICA_ELEMENT_F32,
                                    3,
                                    {1, n, model->width},
                                    model->encoder_input + patches_size(model)};
    return ica_network_run(model->embedding, 1, &ids, 1, &rows, err);
}

/* Run the text encoder on a picture's patches and the prompt; the output goes to `encoder_output`.
 */
static enum ica_status encode(struct florence_model *model, const float patches[],
                              struct ica_error *err)
{
    size_t n = model->n_encoder_tokens;
    const struct ica_tensor both[] = {
        {"attention_mask", ICA_ELEMENT_I64, 2, {1, n}, model->mask},
        {"inputs_embeds", ICA_ELEMENT_F32, 3, {1, n, model->width}, model->encoder_input},
    };
    const struct ica_tensor encoder_output = {
        "last_hidden_state", ICA_ELEMENT_F32, 3, {1, n, model->width}, model->encoder_output};
    memcpy(model->encoder_input, patches, patches_size(model) * sizeof *patches);
    return ica_network_run(model->encoder, 2, both, 1, &encoder_output, err);
}

/* Cache the cross-attention keys and values of the encoder output in `n_beams` rows from `row`
 * on. */
static enum ica_status fill_cross_cache(struct florence_model *model, size_t row, size_t n_beams,
                                        struct ica_error *err)
{
    const struct ica_kv_cache *memory = &model->steps.memory;
    const struct ica_caption_decoder *shape = memory->shape;
    size_t n = memory->part_size / memory->n_rows;
    size_t n_parts = 2 * shape->n_layers;
    char names[ICA_MAX_CACHE_PARTS][ICA_MAX_CACHE_NAME];
    struct ica_tensor parts[ICA_MAX_CACHE_PARTS] = {0};
    const struct ica_tensor encoder_output = {"encoder_hidden_states",
                                              ICA_ELEMENT_F32,
                                              3,
                                              {1, model->n_encoder_tokens, model->width},
                                              model->encoder_output};
    for (size_t i = 0; i < n_parts; i++) {
        ica_cache_name(ICA_CACHE_OUT, ICA_CACHE_MEMORY, i, names[i]);
        parts[i] = (struct ica_tensor){
            names[i],
            ICA_ELEMENT_F32,
            4,
            {1, shape->n_heads, model->n_encoder_tokens, shape->head_size},
            memory->data + i * memory->part_size + row * n,
        };
    }
    enum ica_status status =
        ica_network_run(model->memory, 1, &encoder_output, n_parts, parts, err);
    for (size_t i = 0; i < n_parts && !status; i++) {
        float *first = parts[i].data;
        for (size_t beam = 1; beam < n_beams; beam++) {
            memcpy(first + beam * n, first, n * sizeof *first);
        }
    }
    return status;
}

static enum ica_status encode_batch(struct ica_captioning_model *self, size_t n,
                                    const struct ica_pixels pictures[], size_t n_beams,
                                    const struct ica_monitor *monitor, struct ica_token_model **out,
                                    struct ica_error *err)
{
    struct florence_model *model = (struct florence_model *)self;
    float *patches = ica_array_new(n, patches_size(model) * sizeof *patches);
    enum ica_status status = patches ? run_vision_batch(model, n, pictures, monitor, patches, err)
                                     : ica_error_nomem(err, "the captions");
    status = status ? status : open_text_graphs(model, err);
    status = status ? status : embed_prompt(model, err);
    model->steps = (struct florence_decoder){.embedding = model->embedding,
                                             .network = model->decoder,
                                             .n_encoder_tokens = model->n_encoder_tokens};
    const struct ica_text_decoder_config batch = {
        .shape = &model->base.shape,
        .n_pictures = n,
        .n_beams = n_beams,
        .monitor = monitor,
    };
    *out = &model->steps.text.base;
    status = status ? status : florence_decoder_init(&model->steps, batch, err);
    for (size_t i = 0; i < n && !status; i++) {
        status = encode(model, patches + i * patches_size(model), err);
        status = status ? status : fill_cross_cache(model, i * n_beams, n_beams, err);
        status = status ? status : ica_captioning_report(monitor, n, n, err);
    }
    free(patches);
    return status;
}

static enum ica_status read_text(struct ica_captioning_model *self,
                                 const struct ica_token_row *tokens, char text[ICA_MAX_CAPTION],
                                 struct ica_error *err)
{
    const struct florence_model *model = (const struct florence_model *)self;
    return ica_captioning_decode(model->base.config, model->tokenizer, tokens, text, err);
}

const struct ica_captioning_ops ica_florence_model = {
    .architecture = "florence",
    .takes_floats = true,
    .size = sizeof(struct florence_model),
    .open = open_model,
    .look = encode_batch,
    .forget = clear_batch,
    .read = read_text,
    .close = close_model,
};
