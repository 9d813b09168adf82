/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/describers/captioning/kv_cache.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

/* Floats in the keys, or in the values, of one layer. */
static size_t part_size(const struct ica_kv_cache *cache)
{
    return cache->n_rows * cache->shape->n_heads * cache->n_slots * cache->shape->head_size;
}

enum ica_status ica_kv_cache_init(struct ica_kv_cache *cache,
                                  const struct ica_caption_decoder *shape, size_t n_rows,
                                  size_t n_slots, struct ica_error *err)
{
    *cache = (struct ica_kv_cache){.shape = shape, .n_rows = n_rows, .n_slots = n_slots};
    cache->data = ica_array_new(part_size(cache), 2 * shape->n_layers * sizeof(float));
    return cache->data ? ICA_OK : ica_error_nomem(err, "the KV cache");
}

void ica_kv_cache_clear(struct ica_kv_cache *cache)
{
    free(cache->data);
    *cache = (struct ica_kv_cache){0};
}

struct ica_tensor ica_kv_cache_tensor(const struct ica_kv_cache *cache, const char *name)
{
    const struct ica_caption_decoder *shape = cache->shape;
    return (struct ica_tensor){
        .name = name,
        .element = ICA_ELEMENT_F32,
        .rank = 5,
        .shape = {2 * shape->n_layers, cache->n_rows, shape->n_heads, cache->n_slots,
                  shape->head_size},
        .data = cache->data,
    };
}

void ica_kv_cache_store(struct ica_kv_cache *cache, struct ica_kv_range range, const float *fresh)
{
    const struct ica_caption_decoder *shape = cache->shape;
    size_t head_stride = cache->n_slots * shape->head_size;
    size_t n = range.n_slots * shape->head_size;
    assert(range.first_row + range.n_rows <= cache->n_rows);
    assert(range.first_slot + range.n_slots <= cache->n_slots);
    for (size_t part = 0; part < 2 * shape->n_layers; part++) {
        float *to = cache->data + part * part_size(cache) +
                    range.first_row * shape->n_heads * head_stride +
                    range.first_slot * shape->head_size;
        for (size_t head = 0; head < range.n_rows * shape->n_heads; head++) {
            memcpy(to + head * head_stride, fresh, n * sizeof *fresh);
            fresh += n;
        }
    }
}

void ica_attention_mask_write(float mask[], size_t n, size_t n_visible)
{
    for (size_t i = 0; i < n; i++) {
        mask[i] = i < n_visible ? 0 : ICA_MASKED;
    }
}
