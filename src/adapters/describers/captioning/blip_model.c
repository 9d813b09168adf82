/* SPDX-License-Identifier: Apache-2.0 */
/* BLIP (Li et al. 2022, "BLIP: Bootstrapping Language-Image Pre-training for Unified
 * Vision-Language Understanding and Generation", arXiv 2201.12086) as tools/export_blip.py writes
 * it. The vision encoder runs once per picture and gives the keys and values of all
 * cross-attention. The text decoder adds one token to all captions of a batch at once.
 *
 * The vision encoder takes nine tenths of the work. Several pictures are computed at once, each by
 * threads of its own, and each is a run of its own: what is seen in a picture does not depend on
 * the others. The engine puts the outputs where the decoder reads them. */
#include <stdio.h>
#include <stdlib.h>

#include "adapters/describers/captioning/captioning_model.h"
#include "adapters/describers/captioning/text_decoder.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "domain/caption/vocabulary.h"

#define MAX_VOCABULARY_FILE ((size_t)16 << 20)

/* One run of the vision encoder. */
struct look {
    struct ica_network_run *run;
    struct ica_tensor image;
    struct ica_tensor cross[ICA_MAX_CACHE_PARTS];
};

struct blip_model {
    struct ica_captioning_model base;
    struct ica_token_list vocabulary;
    struct ica_network *vision;
    struct ica_network *language;
    struct look *looks; /* one per concurrent run */
    size_t n_looks;
    char cross_names[ICA_MAX_CACHE_PARTS][32]; /* vision outputs and decoder inputs */
    /* Valid from encode_batch() to clear_batch() */
    size_t n_pictures;
    float *cross; /* for each layer keys, then values; each pictures x heads x patches x size */
    struct ica_text_decoder decoder;
};

static enum ica_status read_vocabulary(struct blip_model *model, struct ica_error *err)
{
    const struct ica_captioner_config *config = model->base.config;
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
    free(model->cross);
    model->cross = NULL;
}

static void close_model(struct ica_captioning_model *self)
{
    struct blip_model *model = (struct blip_model *)self;
    clear_batch(self);
    ica_network_destroy(model->language);
    ica_network_destroy(model->vision);
    free(model->looks);
    ica_token_list_clear(&model->vocabulary);
}

/* The engine compares all files with their hashes, so the vocabulary comes after the graphs. */
static enum ica_status open_model(struct ica_captioning_model *self, struct ica_error *err)
{
    struct blip_model *model = (struct blip_model *)self;
    const struct ica_captioner_config *config = self->config;
    model->n_looks = ica_size_min(config->max_pictures, config->n_threads);
    model->looks = ica_array_new(model->n_looks, sizeof *model->looks);
    if (!model->looks) {
        return ica_error_nomem(err, "the captioning model");
    }
    for (size_t i = 0; i < 2 * self->shape.n_layers; i++) {
        (void)snprintf(model->cross_names[i], sizeof *model->cross_names, "cross_%zu", i);
    }
    const struct ica_network_config vision = {.n_streams = model->n_looks};
    const struct ica_network_config language = {.n_streams = 1};
    enum ica_status status =
        ica_captioning_open_network(config, config->package->graph, vision, &model->vision, err);
    status = status ? status
                    : ica_captioning_open_network(config, config->package->text_graph, language,
                                                  &model->language, err);
    return status ? status : read_vocabulary(model, err);
}

/* The floats of one picture in each tensor of keys or values. */
static size_t cross_size(const struct ica_caption_decoder *shape)
{
    return shape->n_heads * shape->n_patches * shape->head_size;
}

/* List the cross-attention tensors of `n` pictures from `first` on, for either graph. */
static void list_cross(const struct blip_model *model, size_t first, size_t n,
                       struct ica_tensor cross[ICA_MAX_CACHE_PARTS])
{
    const struct ica_caption_decoder *shape = &model->base.shape;
    for (size_t i = 0; i < 2 * shape->n_layers; i++) {
        cross[i] = (struct ica_tensor){
            .name = model->cross_names[i],
            .element = ICA_ELEMENT_F32,
            .rank = 4,
            .shape = {n, shape->n_heads, shape->n_patches, shape->head_size},
            .data = model->cross + (i * model->n_pictures + first) * cross_size(shape),
        };
    }
}

/* Begin to encode picture `index` of the batch. */
static enum ica_status begin_look(const struct blip_model *model, const struct ica_pixels *picture,
                                  size_t index, struct ica_error *err)
{
    const struct ica_model *what = model->base.config->model;
    struct look *look = &model->looks[index % model->n_looks];
    size_t side = what->crop.size;
    look->image = (struct ica_tensor){
        what->input.name, ICA_ELEMENT_U8, 4, {1, side, side, ICA_PIXELS_RGB}, picture->samples};
    list_cross(model, index, 1, look->cross);
    return ica_network_begin(model->vision, 1, &look->image, 2 * what->caption.n_layers,
                             look->cross, &look->run, err);
}

/* All pictures, as many at once as there are looks. What was begun is ended, whatever happens: it
 * has memory of the caller. */
static enum ica_status run_vision(const struct blip_model *model,
                                  const struct ica_pixels pictures[],
                                  const struct ica_monitor *monitor, struct ica_error *err)
{
    size_t n = model->n_pictures;
    size_t n_begun = 0;
    size_t n_done = 0;
    enum ica_status status = ICA_OK;
    while (n_done < n_begun || (n_done < n && !status)) {
        while (!status && n_begun < n && n_begun < n_done + model->n_looks) {
            status = begin_look(model, &pictures[n_begun], n_begun, err);
            n_begun += !status;
        }
        if (n_done == n_begun) {
            break;
        }
        struct ica_network_run *run = model->looks[n_done % model->n_looks].run;
        enum ica_status ended = ica_network_end(model->vision, run, status ? NULL : err);
        n_done++;
        status = status ? status : ended;
        status = status ? status : ica_captioning_report(monitor, n_done, n, err);
    }
    return status;
}

static enum ica_status forward(void *context, struct ica_text_decoder *decoder,
                               struct ica_error *err)
{
    enum { N_OWN = 4 };
    const struct blip_model *model = context;
    const struct ica_caption_decoder *shape = decoder->config.shape;
    size_t n_parts = 2 * shape->n_layers;
    size_t n_rows = decoder->n_rows;
    struct ica_tensor inputs[N_OWN + ICA_MAX_CACHE_PARTS] = {
        {"ids", ICA_ELEMENT_I64, 2, {model->n_pictures, decoder->config.n_beams}, decoder->tokens},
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
    list_cross(model, 0, model->n_pictures, inputs + N_OWN);
    return ica_network_run(model->language, N_OWN + n_parts, inputs, 2, outputs, err);
}

static enum ica_status encode_batch(struct ica_captioning_model *self, size_t n,
                                    const struct ica_pixels pictures[], size_t n_beams,
                                    const struct ica_monitor *monitor, struct ica_token_model **out,
                                    struct ica_error *err)
{
    struct blip_model *model = (struct blip_model *)self;
    const struct ica_text_decoder_config config = {
        .shape = &self->shape,
        .layout = ICA_KV_FIXED,
        .n_pictures = n,
        .n_beams = n_beams,
        .monitor = monitor,
        .forward = forward,
        .context = model,
    };
    model->n_pictures = n;
    model->cross =
        ica_array_new(2 * self->shape.n_layers * n, cross_size(&self->shape) * sizeof(float));
    enum ica_status status = model->cross ? run_vision(model, pictures, monitor, err)
                                          : ica_error_nomem(err, "the image features");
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
    .size = sizeof(struct blip_model),
    .open = open_model,
    .look = encode_batch,
    .forget = clear_batch,
    .read = read_text,
    .close = close_model,
};
