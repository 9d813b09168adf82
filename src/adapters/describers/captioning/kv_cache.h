/* SPDX-License-Identifier: Apache-2.0 */
/* The KV cache of a text decoder: attention keys and values of the tokens so far, in memory that
 * the graph reads in place. It has two parts per layer (keys, then values), each a dense tensor of
 * rows x heads x slots x head size. One caller at a time. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CAPTIONING_KV_CACHE_H
#define ICA_ADAPTERS_DESCRIBERS_CAPTIONING_KV_CACHE_H

#include "domain/caption/caption_decoder.h"
#include "ports/inference.h"

#define ICA_MASKED (-1.0e9F) /* added to an attention score, it hides the slot */

/* All slots exist from the start, and a mask hides the empty ones. */
struct ica_kv_cache {
    const struct ica_caption_decoder *shape; /* borrowed */
    size_t n_rows;
    size_t n_slots; /* per head; a slot holds one token */
    float *data;    /* owned */
};

/* Allocate a zeroed cache. ICA_ENOMEM. */
enum ica_status ica_kv_cache_init(struct ica_kv_cache *cache,
                                  const struct ica_caption_decoder *shape, size_t n_rows,
                                  size_t n_slots, struct ica_error *err) ICA_MUST_CHECK;

void ica_kv_cache_clear(struct ica_kv_cache *cache);

/* The cache as one tensor of parts x rows x heads x slots x head size. */
struct ica_tensor ica_kv_cache_tensor(const struct ica_kv_cache *cache, const char *name);

/* Where new entries go. */
struct ica_kv_range {
    size_t first_row;
    size_t n_rows;
    size_t first_slot;
    size_t n_slots;
};

/* Copy `fresh`, parts x range.n_rows x heads x range.n_slots x head size, into the cache. */
void ica_kv_cache_store(struct ica_kv_cache *cache, struct ica_kv_range range, const float *fresh);

/* Write the additive mask of `n` slots, of which the first `n_visible` can be attended to. */
void ica_attention_mask_write(float mask[], size_t n, size_t n_visible);

#endif
