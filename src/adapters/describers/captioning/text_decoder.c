/* SPDX-License-Identifier: Apache-2.0 */
/* The decoding step shared by the captioning models: reorders the KV cache to follow the beams,
 * runs the model's graph, and caches the new token. */
#include "adapters/describers/captioning/text_decoder.h"

#include "adapters/describers/captioning/captioning_model.h"

static void set_inputs(struct ica_text_decoder *decoder, size_t slot, const uint32_t tokens[])
{
    for (size_t i = 0; i < decoder->n_rows; i++) {
        decoder->tokens[i] = tokens[i];
    }
    decoder->position = (int64_t)slot;
    if (decoder->config.layout == ICA_KV_FIXED) {
        ica_attention_mask_write(decoder->mask, decoder->cache.n_slots, slot);
    }
}

static void extend_cache(struct ica_text_decoder *decoder, size_t slot)
{
    if (decoder->config.layout == ICA_KV_GROWING) {
        ica_kv_cache_swap(&decoder->cache);
    } else if (slot < decoder->cache.n_slots) {
        const struct ica_kv_range range = {
            .n_rows = decoder->n_rows, .first_slot = slot, .n_slots = 1};
        ica_kv_cache_store(&decoder->cache, range, decoder->fresh);
    }
}

static enum ica_status step(struct ica_token_model *self, size_t position, const uint32_t *tokens,
                            const size_t *parents, const float **logits, struct ica_error *err)
{
    struct ica_text_decoder *decoder = (struct ica_text_decoder *)self;
    const struct ica_text_decoder_config *config = &decoder->config;
    size_t slot = config->n_prompt + position;
    enum ica_status status =
        ica_captioning_report(config->monitor, config->n_pictures, config->n_pictures, err);
    if (status) {
        return status;
    }
    if (position > 0) {
        ica_kv_cache_reorder(&decoder->cache, parents);
    }
    set_inputs(decoder, slot, tokens);
    status = config->forward(config->context, decoder, err);
    if (!status) {
        extend_cache(decoder, slot);
        *logits = decoder->logits;
    }
    return status;
}

enum ica_status ica_text_decoder_init(struct ica_text_decoder *decoder,
                                      const struct ica_text_decoder_config *config,
                                      struct ica_error *err)
{
    const struct ica_caption_decoder *shape = config->shape;
    size_t n_rows = config->n_pictures * config->n_beams;
    /* The last token of a caption is never an input, unless it is a forced first token. */
    size_t n_slots = config->n_prompt + shape->max_length - 1;
    size_t fresh_per_row = 2 * shape->n_layers * shape->n_heads * shape->head_size;
    *decoder = (struct ica_text_decoder){
        .base = {.step = step, .n_tokens = shape->n_tokens},
        .config = *config,
        .n_rows = n_rows,
    };
    struct ica_scratch *arrays = &decoder->arrays;
    decoder->tokens = ica_scratch_array(arrays, n_rows, sizeof(int64_t));
    decoder->mask = ica_scratch_array(arrays, n_slots + 1, sizeof(float));
    decoder->fresh = ica_scratch_array(arrays, n_rows, fresh_per_row * sizeof(float));
    decoder->logits = ica_scratch_array(arrays, n_rows, shape->n_tokens * sizeof(float));
    size_t max_slots = n_slots + (config->layout == ICA_KV_GROWING);
    return arrays->failed
               ? ica_error_nomem(err, "the captions")
               : ica_kv_cache_init(&decoder->cache, shape, config->layout, n_rows, max_slots, err);
}

void ica_text_decoder_clear(struct ica_text_decoder *decoder)
{
    ica_kv_cache_clear(&decoder->cache);
    ica_scratch_clear(&decoder->arrays);
    *decoder = (struct ica_text_decoder){0};
}
