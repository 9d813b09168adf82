/* SPDX-License-Identifier: Apache-2.0 */
/* BLIP (Li et al. 2022, "BLIP: Bootstrapping Language-Image Pre-training for Unified
 * Vision-Language Understanding and Generation", arXiv 2201.12086) as tools/export_blip.py writes
 * it. */
#include <stdlib.h>

#include "adapters/describers/captioning/blip_graphs.h"
#include "adapters/describers/captioning/captioning_model.h"
#include "adapters/describers/captioning/text_decoder.h"
#include "base/file_io.h"
#include "domain/caption/vocabulary.h"

#define MAX_VOCABULARY_FILE ((size_t)16 << 20)

struct blip_model {
    struct ica_captioning_model base;
    const struct ica_captioner_config *config;
    struct ica_token_list vocabulary;
    struct ica_blip_graphs graphs;
    struct ica_blip_sight vision_output; /* vision encoder output for the current batch */
    struct ica_text_decoder decoder;
};

static enum ica_status read_vocabulary(struct blip_model *model, struct ica_error *err)
{
    const struct ica_captioner_config *config = model->config;
    const struct ica_caption_decoder *shape = &config->model->caption;
    struct ica_buffer content = {.max_bytes = MAX_VOCABULARY_FILE};
    char *path = ica_file_path(config->folder, config->package->tokenizer);
    if (!path) {
        return ica_error_nomem(err, "the vocabulary");
    }
    enum ica_status status = ica_file_read(path, &content, err);
    if (!status) {
        status = ica_token_list_init(&model->vocabulary, ica_buffer_text(&content), content.size,
                                     shape->n_tokens, err);
    }
    if (status) {
        status = ica_error_prefix(err, status, "%s: ", path);
    }
    for (size_t i = 0; i < shape->n_special && !status; i++) {
        model->vocabulary.special[shape->special[i]] = true;
    }
    ica_buffer_clear(&content);
    free(path);
    return status;
}

static void clear_batch(struct ica_captioning_model *self)
{
    struct blip_model *model = (struct blip_model *)self;
    ica_text_decoder_clear(&model->decoder);
    ica_blip_sight_clear(&model->vision_output);
}

static void close_model(struct ica_captioning_model *self)
{
    struct blip_model *model = (struct blip_model *)self;
    clear_batch(self);
    ica_blip_graphs_close(&model->graphs);
    ica_token_list_clear(&model->vocabulary);
    free(model);
}

/* The engine compares all files with their hashes, so the vocabulary comes after the graphs. */
static enum ica_status open_model(struct ica_captioning_model **out,
                                  const struct ica_captioner_config *config, struct ica_error *err)
{
    struct blip_model *model = calloc(1, sizeof *model);
    if (!model) {
        return ica_error_nomem(err, "the captioning model");
    }
    model->base.ops = &ica_blip_model;
    model->base.shape = &config->model->caption;
    model->config = config;
    enum ica_status status = ica_blip_graphs_open(&model->graphs, config, err);
    status = status ? status : read_vocabulary(model, err);
    if (status) {
        close_model(&model->base);
        return status;
    }
    *out = &model->base;
    return ICA_OK;
}

static enum ica_status forward(void *context, struct ica_text_decoder *decoder,
                               struct ica_error *err)
{
    enum { N_OWN = 4 };
    const struct blip_model *model = context;
    const struct ica_caption_decoder *shape = decoder->config.shape;
    size_t n_parts = 2 * shape->n_layers;
    size_t n_rows = decoder->n_rows;
    struct ica_tensor inputs[N_OWN + ICA_MAX_BLIP_CROSS] = {
        {"ids",
         ICA_ELEMENT_I64,
         2,
         {model->vision_output.n, decoder->config.n_beams},
         decoder->tokens},
        {"position", ICA_ELEMENT_I64, 1, {1}, &decoder->position},
        {"mask", ICA_ELEMENT_F32, 1, {decoder->cache.n_slots}, decoder->mask},
        ica_kv_cache_tensor(&decoder->cache, "past"),
    };
    const struct ica_tensor outputs[] = {
        {"fresh",
         ICA_ELEMENT_F32,
         4,
         {n_parts, n_rows, shape->n_heads, shape->head_size},
         decoder->fresh},
        {"logits", ICA_ELEMENT_F32, 2, {n_rows, shape->n_tokens}, decoder->logits},
    };
    ica_blip_graphs_list_cross(&model->graphs, &model->vision_output, 0, model->vision_output.n,
                               inputs + N_OWN);
    return ica_network_run(model->graphs.decoder, N_OWN + n_parts, inputs, 2, outputs, err);
}

static enum ica_status encode_batch(struct ica_captioning_model *self, size_t n,
                                    const struct ica_pixels pictures[], size_t n_beams,
                                    const struct ica_monitor *monitor, struct ica_token_model **out,
                                    struct ica_error *err)
{
    struct blip_model *model = (struct blip_model *)self;
    const struct ica_text_decoder_config config = {
        .shape = &model->config->model->caption,
        .layout = ICA_KV_FIXED,
        .n_pictures = n,
        .n_beams = n_beams,
        .monitor = monitor,
        .forward = forward,
        .context = model,
    };
    enum ica_status status =
        ica_blip_graphs_look(&model->graphs, n, pictures, monitor, &model->vision_output, err);
    *out = &model->decoder.base;
    return status ? status : ica_text_decoder_init(&model->decoder, &config, err);
}

static enum ica_status read_text(struct ica_captioning_model *self,
                                 const struct ica_token_row *tokens, char text[ICA_MAX_CAPTION],
                                 struct ica_error *err)
{
    const struct blip_model *model = (const struct blip_model *)self;
    (void)err;
    ica_token_list_decode(&model->vocabulary, tokens->ids, tokens->n, text, ICA_MAX_CAPTION);
    return ICA_OK;
}

const struct ica_captioning_ops ica_blip_model = {
    .architecture = "blip",
    .open = open_model,
    .look = encode_batch,
    .forget = clear_batch,
    .read = read_text,
    .close = close_model,
};
