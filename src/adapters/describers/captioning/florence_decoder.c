/* SPDX-License-Identifier: Apache-2.0 */
/* The published decoder takes the keys and values of exactly the tokens so far and returns them
 * with those of the new token, so its cache has the growing layout. */
#include "adapters/describers/captioning/florence_decoder.h"

#include <stdlib.h>

#include "base/memory.h"

enum { PAST, MEMORY, PRESENT };

static struct ica_tensor cache_part(const struct ica_kv_cache *cache, const char *name, float *data,
                                    size_t part, size_t n_slots)
{
    return (struct ica_tensor){
        .name = name,
        .element = ICA_ELEMENT_F32,
        .rank = 4,
        .sides = {cache->n_rows, cache->shape->n_heads, n_slots, cache->shape->head_size},
        .data = data + part * cache->part_size,
    };
}

static enum ica_status forward(void *context, struct ica_text_decoder *text, struct ica_error *err)
{
    struct ica_florence_decoder *decoder = context;
    const struct ica_kv_cache *cache = &text->cache;
    const struct ica_kv_cache *memory = &decoder->memory;
    size_t n_parts = 2 * cache->shape->n_layers;
    size_t width = cache->shape->n_heads * cache->shape->head_size;
    size_t n = text->n_rows;
    const struct ica_tensor ids = {"input_ids", ICA_ELEMENT_I64, 2, {n, 1}, text->tokens};
    struct ica_tensor inputs[2 + 2 * ICA_MAX_CACHE_PARTS] = {
        {"inputs_embeds", ICA_ELEMENT_F32, 3, {n, 1, width}, decoder->embeddings},
        {"encoder_attention_mask", ICA_ELEMENT_I64, 2, {n, decoder->n_seen}, decoder->mask},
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

static enum ica_status allocate_inputs(struct ica_florence_decoder *decoder, struct ica_error *err)
{
    const struct ica_caption_decoder *shape = decoder->text.config.shape;
    size_t n = decoder->text.n_rows;
    decoder->mask = ica_array_new(n * decoder->n_seen, sizeof *decoder->mask);
    decoder->embeddings = ica_array_new(n * shape->n_heads * shape->head_size, sizeof(float));
    if (!decoder->mask || !decoder->embeddings) {
        return ica_error_nomem(err, "the captions");
    }
    for (size_t i = 0; i < n * decoder->n_seen; i++) {
        decoder->mask[i] = 1;
    }
    return ica_kv_cache_init(&decoder->memory, shape, ICA_KV_FIXED, n, decoder->n_seen, err);
}

enum ica_status ica_florence_decoder_init(struct ica_florence_decoder *decoder,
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
    status = status ? status : allocate_inputs(decoder, err);
    if (status) {
        ica_florence_decoder_clear(decoder);
    }
    return status;
}

void ica_florence_decoder_clear(struct ica_florence_decoder *decoder)
{
    ica_text_decoder_clear(&decoder->text);
    ica_kv_cache_clear(&decoder->memory);
    free(decoder->mask);
    free(decoder->embeddings);
    *decoder = (struct ica_florence_decoder){0};
}
