/* SPDX-License-Identifier: Apache-2.0 */
/* SmolVLM (Marafioti et al. 2025, "SmolVLM: Redefining small and efficient multimodal models",
 * arXiv 2504.05299): a decoder-only language model whose prompt contains the image's embeddings.
 *
 * Pictures are encoded and their prompts prefilled one at a time, with all threads, so progress and
 * cancellation wait for one picture at most. The captions of a batch are then decoded together.
 * The prefill leaves out the prompt's last token, which is the input of the first decoding step. */
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/captioning/captioning_model.h"
#include "adapters/describers/captioning/text_decoder.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "domain/caption/caption_decoder.h"
#include "ports/tokenizer.h"

#define MAX_LENGTH 20 /* tokens: enough for the first sentence, after which the model goes on */

/* The token ids that ask SmolVLM for the caption of one image.
 * The layout is that of transformers' Idefics3Processor without image splitting. After changing the
 * words, change tools/fixtures/make_smolvlm_reference.py too and record the reference again. */

struct smolvlm_prompt {
    int64_t *ids; /* owned */
    size_t n;
    size_t image_start; /* index of the first of shape->n_patches image tokens */
};

#define QUESTION     "What is the main subject of this image?"
#define ANSWER_START "The main subject is"

#define BEFORE_IMAGE "<|im_start|>User:<fake_token_around_image><global-img>"
#define AFTER_IMAGE                                                                                \
    "<fake_token_around_image>" QUESTION "<end_of_utterance>\nAssistant: " ANSWER_START
#define MAX_TEXT_IDS ((size_t)256) /* most prompt tokens on each side of the image */

static enum ica_status append_text(struct smolvlm_prompt *prompt, struct ica_tokenizer *tokenizer,
                                   const char *text, struct ica_error *err)
{
    size_t n = 0;
    enum ica_status status = ica_tokenizer_encode(tokenizer, text, strlen(text), MAX_TEXT_IDS,
                                                  prompt->ids + prompt->n, &n, err);
    prompt->n += n;
    return status;
}

static enum ica_status check(const struct smolvlm_prompt *prompt,
                             const struct ica_caption_decoder *shape, struct ica_error *err)
{
    bool fits = prompt->n > prompt->image_start + shape->n_patches;
    for (size_t i = 0; i < prompt->n; i++) {
        fits &= (uint64_t)prompt->ids[i] < shape->n_tokens;
    }
    return fits
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "The tokenizer does not match the model's vocabulary of %zu tokens.",
                               shape->n_tokens);
}

/* Tokenize the chat template around the image tokens. The prompt ends with the first words of the
 * answer, so the model continues with a noun phrase. ICA_EINVALID (the tokenizer does not fit the
 * model), ICA_ENOMEM. */
static enum ica_status smolvlm_prompt_init(struct smolvlm_prompt *prompt,
                                           struct ica_tokenizer *tokenizer,
                                           const struct ica_caption_decoder *shape,
                                           struct ica_error *err)
{
    *prompt = (struct smolvlm_prompt){
        .ids = ica_array_new(2 * MAX_TEXT_IDS + shape->n_patches, sizeof(int64_t))};
    if (!prompt->ids) {
        return ica_error_nomem(err, "the prompt");
    }
    enum ica_status status = append_text(prompt, tokenizer, BEFORE_IMAGE, err);
    prompt->image_start = prompt->n;
    for (size_t i = 0; i < shape->n_patches; i++) {
        prompt->ids[prompt->n++] = shape->image_token;
    }
    status = status ? status : append_text(prompt, tokenizer, AFTER_IMAGE, err);
    return status ? status : check(prompt, shape, err);
}

/* The tensors of one run of the text graph on `n` tokens per row. */
struct text_run {
    size_t n;
    int64_t *ids;
    float *image_embeds;
    int64_t *positions;
    float *mask;
    struct ica_kv_cache *past;
    float *fresh;
    float *logits;
};

struct smolvlm_model {
    struct ica_captioning_model base;
    struct ica_network *vision;
    struct ica_network *language;
    struct ica_tokenizer *tokenizer;
    struct smolvlm_prompt prompt;
    struct text_run prefill;
    struct ica_scratch arrays;   /* those of `prefill` */
    struct ica_kv_cache no_past; /* one masked slot, as the graph needs at least one */
    /* Valid from encode_batch() to clear_batch() */
    struct ica_text_decoder decoder;
    float *no_image; /* image_embeds of a decoding step: zeros */
};

static enum ica_status run_text(const struct smolvlm_model *model, const struct text_run *run,
                                struct ica_error *err)
{
    const struct ica_caption_decoder *shape = &model->base.shape;
    size_t n_rows = run->past->n_rows;
    size_t n = run->n;
    const struct ica_tensor inputs[] = {
        {"ids", ICA_ELEMENT_I64, 2, {n_rows, n}, run->ids},
        {"image_embeds", ICA_ELEMENT_F32, 3, {n_rows, n, shape->width}, run->image_embeds},
        {"positions", ICA_ELEMENT_I64, 1, {n}, run->positions},
        {"mask", ICA_ELEMENT_F32, 2, {n, run->past->n_slots + n}, run->mask},
        ica_kv_cache_tensor(run->past, "past"),
    };
    const struct ica_tensor outputs[] = {
        {"logits", ICA_ELEMENT_F32, 2, {n_rows, shape->n_tokens}, run->logits},
        {"fresh",
         ICA_ELEMENT_F32,
         5,
         {2 * shape->n_layers, n_rows, shape->n_heads, n, shape->head_size},
         run->fresh},
    };
    return ica_network_run(model->language, ICA_ARRAY_LEN(inputs), inputs, 2, outputs, err);
}

static enum ica_status forward(void *context, struct ica_text_decoder *decoder,
                               struct ica_error *err)
{
    const struct smolvlm_model *model = context;
    const struct text_run run = {
        .n = 1,
        .ids = decoder->tokens,
        .image_embeds = model->no_image,
        .positions = &decoder->position,
        .mask = decoder->mask,
        .past = &decoder->cache,
        .fresh = decoder->fresh,
        .logits = decoder->logits,
    };
    return run_text(model, &run, err);
}

/* Fill the prompt's slots in the cache rows of picture `index`. */
static enum ica_status prefill(struct smolvlm_model *model, const struct ica_pixels *picture,
                               size_t index, struct ica_error *err)
{
    const struct ica_caption_decoder *shape = &model->base.shape;
    const struct ica_text_decoder_config *batch = &model->decoder.config;
    const struct text_run *run = &model->prefill;
    const struct ica_tensor embeds = {"image_embeds",
                                      ICA_ELEMENT_F32,
                                      3,
                                      {1, shape->n_patches, shape->width},
                                      run->image_embeds + model->prompt.image_start * shape->width};
    enum ica_status status =
        ica_captioning_encode_picture(model->base.config, model->vision, picture, &embeds, err);
    status = status ? status : ica_captioning_report(batch->monitor, index, batch->n_pictures, err);
    status = status ? status : run_text(model, run, err);
    for (size_t beam = 0; beam < batch->n_beams && !status; beam++) {
        const struct ica_kv_range range = {
            .first_row = index * batch->n_beams + beam, .n_rows = 1, .n_slots = run->n};
        ica_kv_cache_store(&model->decoder.cache, range, run->fresh);
    }
    return status;
}

static enum ica_status encode_batch(struct ica_captioning_model *self, size_t n,
                                    const struct ica_pixels pictures[], size_t n_beams,
                                    const struct ica_monitor *monitor, struct ica_token_model **out,
                                    struct ica_error *err)
{
    struct smolvlm_model *model = (struct smolvlm_model *)self;
    const struct ica_text_decoder_config config = {
        .shape = &model->base.shape,
        .layout = ICA_KV_FIXED,
        .n_pictures = n,
        .n_beams = n_beams,
        .n_prompt = model->prefill.n,
        .monitor = monitor,
        .forward = forward,
        .context = model,
    };
    *out = &model->decoder.base;
    model->no_image = ica_array_new(n * n_beams, config.shape->width * sizeof(float));
    enum ica_status status = model->no_image ? ica_text_decoder_init(&model->decoder, &config, err)
                                             : ica_error_nomem(err, "the captions");
    status = status ? status : ica_captioning_report(monitor, 0, n, err);
    for (size_t i = 0; i < n && !status; i++) {
        status = prefill(model, &pictures[i], i, err);
        status = status ? status : ica_captioning_report(monitor, i + 1, n, err);
    }
    return status;
}

static void clear_batch(struct ica_captioning_model *self)
{
    struct smolvlm_model *model = (struct smolvlm_model *)self;
    ica_text_decoder_clear(&model->decoder);
    free(model->no_image);
    model->no_image = NULL;
}

static enum ica_status read_text(struct ica_captioning_model *self,
                                 const struct ica_token_row *tokens, char text[ICA_MAX_CAPTION],
                                 struct ica_error *err)
{
    const struct smolvlm_model *model = (const struct smolvlm_model *)self;
    enum ica_status status =
        ica_captioning_decode(model->base.config, model->tokenizer, tokens, text, err);
    if (!status && text[0] == ' ') { /* between the prompt and the caption */
        memmove(text, text + 1, strlen(text));
    }
    return status;
}

static void close_model(struct ica_captioning_model *self)
{
    struct smolvlm_model *model = (struct smolvlm_model *)self;
    clear_batch(self);
    ica_scratch_clear(&model->arrays);
    ica_kv_cache_clear(&model->no_past);
    free(model->prompt.ids);
    ica_tokenizer_destroy(model->tokenizer);
    ica_network_destroy(model->language);
    ica_network_destroy(model->vision);
}

/* Everything but the image's embeddings is the same for all pictures. */
static enum ica_status prepare_prefill(struct smolvlm_model *model, struct ica_error *err)
{
    const struct ica_caption_decoder *shape = &model->base.shape;
    size_t n = model->prompt.n - 1;
    size_t fresh_per_token = 2 * shape->n_layers * shape->n_heads * shape->head_size;
    struct text_run *run = &model->prefill;
    *run = (struct text_run){
        .n = n,
        .ids = model->prompt.ids,
        .image_embeds = ica_scratch_array(&model->arrays, n, shape->width * sizeof(float)),
        .positions = ica_scratch_array(&model->arrays, n, sizeof(int64_t)),
        .mask = ica_scratch_array(&model->arrays, n, (1 + n) * sizeof(float)),
        .past = &model->no_past,
        .fresh = ica_scratch_array(&model->arrays, n, fresh_per_token * sizeof(float)),
        .logits = ica_scratch_array(&model->arrays, shape->n_tokens, sizeof(float)),
    };
    if (model->arrays.failed) {
        return ica_error_nomem(err, "the captioning model");
    }
    for (size_t i = 0; i < n; i++) {
        float *row = run->mask + i * (1 + n);
        row[0] = ICA_MASKED;
        ica_attention_mask_write(row + 1, n, i + 1);
        run->positions[i] = (int64_t)i;
    }
    model->base.shape.begin = (uint32_t)model->prompt.ids[n];
    return ica_kv_cache_init(&model->no_past, shape, ICA_KV_FIXED, 1, 1, err);
}

static enum ica_status open_model(struct ica_captioning_model *self, struct ica_error *err)
{
    struct smolvlm_model *model = (struct smolvlm_model *)self;
    const struct ica_captioner_config *config = self->config;
    const struct ica_network_config vision = {.n_streams = 1};
    const struct ica_network_config language = {.n_streams = 1, .is_growing = true};
    self->shape.max_length = ica_size_min(self->shape.max_length, MAX_LENGTH);
    enum ica_status status = ica_captioning_open_tokenizer(config, &model->tokenizer, err);
    status =
        status ? status : smolvlm_prompt_init(&model->prompt, model->tokenizer, &self->shape, err);
    status = status ? status : prepare_prefill(model, err);
    status = status ? status
                    : ica_captioning_open_network(config, config->package->graph, vision,
                                                  &model->vision, err);
    return status ? status
                  : ica_captioning_open_network(config, config->package->text_graph, language,
                                                &model->language, err);
}

const struct ica_captioning_ops ica_smolvlm_model = {
    .architecture = "smolvlm",
    .takes_floats = true,
    .size = sizeof(struct smolvlm_model),
    .open = open_model,
    .look = encode_batch,
    .forget = clear_batch,
    .read = read_text,
    .close = close_model,
};
