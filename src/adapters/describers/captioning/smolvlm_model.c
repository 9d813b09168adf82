/* SPDX-License-Identifier: Apache-2.0 */
/* SmolVLM (Marafioti et al. 2025, "SmolVLM: Redefining small and efficient multimodal models",
 * arXiv 2504.05299): a decoder-only language model whose prompt contains the image's embeddings.
 *
 * Pictures are encoded and their prompts prefilled one at a time, with all threads, so progress and
 * cancellation wait for one picture at most. The captions of a batch are then decoded together.
 * The prefill leaves out the prompt's last token, which is the input of the first decoding step. */
#include "adapters/describers/captioning/smolvlm_model.h"

#include <stdlib.h>
#include <string.h>

#include "adapters/describers/captioning/kv_cache.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "domain/stages.h"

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
    struct ica_kv_cache past;
    float *fresh; /* the keys and values of the `n` tokens */
    float *logits;
    struct ica_scratch arrays;
};

struct ica_smolvlm {
    const struct ica_captioner_config *config;
    const struct ica_caption_decoder *shape;
    struct ica_network *vision;
    struct ica_network *language;
    struct ica_tokenizer *tokenizer;
    struct smolvlm_prompt prompt;
    struct text_run prefill;
};

/* The captions that are decoded together. */
struct batch {
    struct ica_token_model base;
    const struct ica_smolvlm *model;
    const struct ica_monitor *monitor;
    struct text_run run; /* one token per caption */
};

/* All tensors are zero. Clear `run` even after a failure. */
static enum ica_status text_run_init(struct text_run *run, const struct ica_caption_decoder *shape,
                                     size_t n_rows, size_t n, size_t n_past, struct ica_error *err)
{
    size_t fresh_per_token = 2 * shape->n_layers * shape->n_heads * shape->head_size;
    *run = (struct text_run){.n = n};
    run->ids = ica_scratch_array(&run->arrays, n_rows * n, sizeof(int64_t));
    run->image_embeds = ica_scratch_array(&run->arrays, n_rows * n, shape->width * sizeof(float));
    run->positions = ica_scratch_array(&run->arrays, n, sizeof(int64_t));
    run->mask = ica_scratch_array(&run->arrays, n, (n_past + n) * sizeof(float));
    run->fresh = ica_scratch_array(&run->arrays, n_rows * n, fresh_per_token * sizeof(float));
    run->logits = ica_scratch_array(&run->arrays, n_rows, shape->n_tokens * sizeof(float));
    return run->arrays.failed ? ica_error_nomem(err, "the captions")
                              : ica_kv_cache_init(&run->past, shape, n_rows, n_past, err);
}

static void text_run_clear(struct text_run *run)
{
    ica_kv_cache_clear(&run->past);
    ica_scratch_clear(&run->arrays);
}

static enum ica_status run_text(const struct ica_smolvlm *model, const struct text_run *run,
                                struct ica_error *err)
{
    const struct ica_caption_decoder *shape = model->shape;
    size_t n_rows = run->past.n_rows;
    size_t n = run->n;
    const struct ica_tensor inputs[] = {
        {"ids", ICA_ELEMENT_I64, 2, {n_rows, n}, run->ids},
        {"image_embeds", ICA_ELEMENT_F32, 3, {n_rows, n, shape->width}, run->image_embeds},
        {"positions", ICA_ELEMENT_I64, 1, {n}, run->positions},
        {"mask", ICA_ELEMENT_F32, 2, {n, run->past.n_slots + n}, run->mask},
        ica_kv_cache_tensor(&run->past, "past"),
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

enum ica_status ica_captioning_report(const struct ica_monitor *monitor, size_t n_done, size_t n,
                                      struct ica_error *err)
{
    return ica_monitor_step(monitor, ICA_STAGE_DESCRIBING, n_done, n)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
}

/* Put the picture's embeddings into the prompt. */
static enum ica_status encode_picture(const struct ica_smolvlm *model,
                                      const struct ica_pixels *picture, struct ica_error *err)
{
    const struct ica_caption_decoder *shape = model->shape;
    const struct ica_model_input *input = &model->config->model->input;
    size_t side = picture->width;
    float *values = ica_array_new(side * side * ICA_PIXELS_RGB, sizeof *values);
    if (!values) {
        return ica_error_nomem(err, "an image");
    }
    struct ica_tensor pixels = {
        input->name, ICA_ELEMENT_F32, 4, {1, side, side, ICA_PIXELS_RGB}, values};
    if (input->layout == ICA_LAYOUT_NCHW) {
        pixels.shape[1] = ICA_PIXELS_RGB;
        pixels.shape[3] = side;
    }
    float *place = model->prefill.image_embeds + model->prompt.image_start * shape->width;
    const struct ica_tensor embeds = {
        "image_embeds", ICA_ELEMENT_F32, 3, {1, shape->n_patches, shape->width}, place};
    ica_model_pixels_write(input, picture, values);
    enum ica_status status = ica_network_run(model->vision, 1, &pixels, 1, &embeds, err);
    free(values);
    return status;
}

/* Fill the prompt's slots in the batch's cache for the picture of `row`. */
static enum ica_status prefill(struct batch *batch, const struct ica_pixels *picture, size_t row,
                               struct ica_error *err)
{
    const struct text_run *run = &batch->model->prefill;
    size_t n_rows = batch->run.past.n_rows;
    enum ica_status status = encode_picture(batch->model, picture, err);
    status = status ? status : ica_captioning_report(batch->monitor, row, n_rows, err);
    status = status ? status : run_text(batch->model, run, err);
    if (status) {
        return status;
    }
    const struct ica_kv_range range = {.first_row = row, .n_rows = 1, .n_slots = run->n};
    ica_kv_cache_store(&batch->run.past, range, run->fresh);
    return ica_captioning_report(batch->monitor, row + 1, n_rows, err);
}

static enum ica_status step(struct ica_token_model *self, size_t position, const uint32_t *tokens,
                            const float **logits, struct ica_error *err)
{
    struct batch *batch = (struct batch *)self;
    struct text_run *run = &batch->run;
    size_t n_rows = run->past.n_rows;
    size_t slot = batch->model->prefill.n + position;
    for (size_t i = 0; i < n_rows; i++) {
        run->ids[i] = tokens[i];
    }
    run->positions[0] = (int64_t)slot;
    ica_attention_mask_write(run->mask, run->past.n_slots, slot);
    enum ica_status status = ica_captioning_report(batch->monitor, n_rows, n_rows, err);
    status = status ? status : run_text(batch->model, run, err);
    if (!status) {
        const struct ica_kv_range range = {.n_rows = n_rows, .first_slot = slot, .n_slots = 1};
        ica_kv_cache_store(&run->past, range, run->fresh);
        *logits = run->logits;
    }
    return status;
}

static bool is_special(const struct ica_caption_decoder *shape, uint32_t token)
{
    size_t i = 0;
    while (i < shape->n_special && shape->special[i] != token) {
        i++;
    }
    return i < shape->n_special || token == shape->end;
}

/* The first token is the prompt's, and so is no part of the text. */
static enum ica_status write_text(const struct ica_smolvlm *model, struct ica_caption *caption,
                                  struct ica_error *err)
{
    struct ica_token_row words = {0};
    for (size_t i = 1; i < caption->tokens.n; i++) {
        if (!is_special(model->shape, caption->tokens.ids[i])) {
            words.ids[words.n++] = caption->tokens.ids[i];
        }
    }
    char *text = caption->text;
    enum ica_status status =
        ica_tokenizer_decode(model->tokenizer, words.ids, words.n, text, ICA_MAX_CAPTION, err);
    if (!status && text[0] == ' ') { /* between the prompt and the caption */
        memmove(text, text + 1, strlen(text));
    }
    return status;
}

enum ica_status ica_smolvlm_caption(struct ica_smolvlm *model, size_t n,
                                    const struct ica_pixels pictures[],
                                    const struct ica_monitor *monitor, struct ica_caption out[],
                                    struct ica_error *err)
{
    const struct ica_caption_decoder *shape = model->shape;
    const struct ica_generation_options options = {
        .max_length = ica_size_min(shape->max_length, MAX_LENGTH),
        .begin = (uint32_t)model->prompt.ids[model->prefill.n],
        .end = shape->end,
    };
    struct batch batch = {
        .base = {.step = step, .n_tokens = shape->n_tokens}, .model = model, .monitor = monitor};
    /* The last token of a caption is never an input. */
    size_t n_slots = model->prefill.n + options.max_length - 1;
    struct ica_token_row *rows = ica_array_new(n, sizeof *rows);
    if (!rows) {
        return ica_error_nomem(err, "the captions");
    }
    enum ica_status status = text_run_init(&batch.run, shape, n, 1, n_slots, err);
    status = status ? status : ica_captioning_report(monitor, 0, n, err);
    for (size_t i = 0; i < n && !status; i++) {
        status = prefill(&batch, &pictures[i], i, err);
    }
    status = status ? status : ica_generate(&batch.base, &options, n, rows, err);
    for (size_t i = 0; i < n && !status; i++) {
        out[i].tokens = rows[i];
        status = write_text(model, &out[i], err);
    }
    text_run_clear(&batch.run);
    free(rows);
    return status;
}

/* Everything but the image's embeddings is the same for all pictures. The graph needs a past, so it
 * gets one masked slot. */
static enum ica_status prepare_prefill(struct ica_smolvlm *model, struct ica_error *err)
{
    struct text_run *run = &model->prefill;
    size_t n = model->prompt.n - 1;
    enum ica_status status = text_run_init(run, model->shape, 1, n, 1, err);
    for (size_t i = 0; i < n && !status; i++) {
        float *row = run->mask + i * (1 + n);
        row[0] = ICA_MASKED;
        ica_attention_mask_write(row + 1, n, i + 1);
        run->ids[i] = model->prompt.ids[i];
        run->positions[i] = (int64_t)i;
    }
    return status;
}

static enum ica_status open_network(const struct ica_captioner_config *config, const char *name,
                                    struct ica_network **out, struct ica_error *err)
{
    const char *int8_name = ica_captioner_int8_graph(config, name);
    char *path = ica_file_path(config->folder, name);
    char *int8_path = int8_name ? ica_file_path(config->folder, int8_name) : NULL;
    const struct ica_network_config how = {
        .graph_path = path,
        .int8_graph_path = int8_path,
        .cache_dir = config->cache_dir,
        .package = config->package,
        .folder = config->folder,
        .device = config->device,
        .precision = config->precision,
        .n_streams = 1,
        .n_threads = config->n_threads,
        .is_growing = strcmp(name, config->package->text_graph) == 0,
    };
    bool has_paths = path && (int8_path || !int8_name);
    enum ica_status status = has_paths ? ica_inference_open(config->engine, &how, out, err)
                                       : ica_error_nomem(err, "the captioning model");
    free(int8_path);
    free(path);
    return status;
}

static enum ica_status open_tokenizer(const struct ica_captioner_config *config,
                                      struct ica_tokenizer **out, struct ica_error *err)
{
    char *path = ica_file_path(config->folder, config->package->tokenizer);
    enum ica_status status = path ? config->open_tokenizer(out, path, &config->model->text, err)
                                  : ica_error_nomem(err, "the tokenizer");
    free(path);
    return status;
}

enum ica_status ica_smolvlm_open(struct ica_smolvlm **out,
                                 const struct ica_captioner_config *config, struct ica_error *err)
{
    const struct ica_model_package *package = config->package;
    struct ica_smolvlm *model = calloc(1, sizeof *model);
    *out = NULL;
    if (!model) {
        return ica_error_nomem(err, "the captioning model");
    }
    model->config = config;
    model->shape = &config->model->caption;
    enum ica_status status = open_tokenizer(config, &model->tokenizer, err);
    status =
        status ? status : smolvlm_prompt_init(&model->prompt, model->tokenizer, model->shape, err);
    status = status ? status : prepare_prefill(model, err);
    status = status ? status : open_network(config, package->graph, &model->vision, err);
    status = status ? status : open_network(config, package->text_graph, &model->language, err);
    if (status) {
        ica_smolvlm_close(model);
        return status;
    }
    *out = model;
    return ICA_OK;
}

void ica_smolvlm_close(struct ica_smolvlm *model)
{
    if (model) {
        text_run_clear(&model->prefill);
        free(model->prompt.ids);
        ica_tokenizer_destroy(model->tokenizer);
        ica_network_destroy(model->language);
        ica_network_destroy(model->vision);
        free(model);
    }
}
