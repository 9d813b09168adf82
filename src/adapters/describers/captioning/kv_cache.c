/* SPDX-License-Identifier: Apache-2.0 */
/* The KV cache of a text decoder. Each layer has two "parts", keys and values, of shape [rows,
 * heads, slots, head size]; a slot holds one token. */
#include "adapters/describers/captioning/kv_cache.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

enum ica_status ica_kv_cache_init(struct ica_kv_cache *cache,
                                  const struct ica_caption_decoder *shape,
                                  enum ica_kv_layout layout, size_t n_rows, size_t max_slots,
                                  struct ica_error *err)
{
    bool is_growing = layout == ICA_KV_GROWING;
    size_t n_parts = 2 * shape->n_layers;
    size_t part_size = n_rows * shape->n_heads * max_slots * shape->head_size;
    *cache = (struct ica_kv_cache){
        .shape = shape,
        .n_rows = n_rows,
        .n_slots = is_growing ? 0 : max_slots,
        .part_size = part_size,
        .data = ica_array_new(part_size, n_parts * sizeof(float)),
        .next = is_growing ? ica_array_new(part_size, n_parts * sizeof(float)) : NULL,
        .scratch = ica_array_new(part_size, sizeof(float)),
    };
    if (!cache->data || !cache->scratch || (is_growing && !cache->next)) {
        ica_kv_cache_clear(cache);
        return ica_error_nomem(err, "the KV cache");
    }
    return ICA_OK;
}

void ica_kv_cache_clear(struct ica_kv_cache *cache)
{
    free(cache->data);
    free(cache->next);
    free(cache->scratch);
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
        float *to = cache->data + part * cache->part_size +
                    range.first_row * shape->n_heads * head_stride +
                    range.first_slot * shape->head_size;
        for (size_t head = 0; head < range.n_rows * shape->n_heads; head++) {
            memcpy(to + head * head_stride, fresh, n * sizeof *fresh);
            fresh += n;
        }
    }
}

void ica_kv_cache_swap(struct ica_kv_cache *cache)
{
    float *previous = cache->data;
    cache->data = cache->next;
    cache->next = previous;
    cache->n_slots++;
}

void ica_kv_cache_reorder(struct ica_kv_cache *cache, const size_t parents[])
{
    size_t n = cache->shape->n_heads * cache->n_slots * cache->shape->head_size;
    for (size_t part = 0; part < 2 * cache->shape->n_layers; part++) {
        float *rows = cache->data + part * cache->part_size;
        for (size_t i = 0; i < cache->n_rows; i++) {
            if (parents[i] != i) {
                memcpy(cache->scratch + i * n, rows + parents[i] * n, n * sizeof *rows);
            }
        }
        for (size_t i = 0; i < cache->n_rows; i++) {
            if (parents[i] != i) {
                memcpy(rows + i * n, cache->scratch + i * n, n * sizeof *rows);
            }
        }
    }
}

void ica_attention_mask_write(float mask[], size_t n, size_t n_visible)
{
    for (size_t i = 0; i < n; i++) {
        mask[i] = i < n_visible ? 0 : ICA_MASKED;
    }
}
