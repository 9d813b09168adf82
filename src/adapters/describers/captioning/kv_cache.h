/* SPDX-License-Identifier: Apache-2.0 */
/* The KV cache of a text decoder: attention keys and values of the tokens so far, in memory that
 * the graph reads in place. It has two parts per layer (keys, then values), each a dense tensor of
 * rows x heads x slots x head size. One caller at a time. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CAPTIONING_KV_CACHE_H
#define ICA_ADAPTERS_DESCRIBERS_CAPTIONING_KV_CACHE_H

#include "domain/caption/caption_decoder.h"
#include "ports/inference.h"

#define ICA_MAX_CACHE_PARTS (2 * ICA_MAX_CAPTION_LAYERS)
#define ICA_MASKED          (-1.0e9F) /* added to an attention score, it hides the slot */

enum ica_kv_layout {
    /* All slots exist from the start and a mask hides the empty ones. The graph returns only the
     * entries of new tokens, which ica_kv_cache_store() adds. */
    ICA_KV_FIXED,
    /* Only filled slots exist. The graph returns the whole cache, one slot longer, into `next`,
     * and ica_kv_cache_swap() makes that the cache. */
    ICA_KV_GROWING,
};

struct ica_kv_cache {
    const struct ica_caption_decoder *shape; /* borrowed */
    size_t n_rows;
    size_t n_slots;   /* slots per head in the current layout */
    size_t part_size; /* floats from one part to the next */
    float *data;      /* owned */
    float *next;      /* owned; ICA_KV_GROWING only */
    float *scratch;   /* owned: one part, for reordering rows */
};

/* Allocate a zeroed cache for up to `max_slots` tokens per row. ICA_ENOMEM. */
enum ica_status ica_kv_cache_init(struct ica_kv_cache *cache,
                                  const struct ica_caption_decoder *shape,
                                  enum ica_kv_layout layout, size_t n_rows, size_t max_slots,
                                  struct ica_error *err) ICA_MUST_CHECK;

void ica_kv_cache_clear(struct ica_kv_cache *cache);

/* A fixed cache as one tensor of parts x rows x heads x slots x head size. */
struct ica_tensor ica_kv_cache_tensor(const struct ica_kv_cache *cache, const char *name);

/* Where new entries go in a fixed cache. */
struct ica_kv_range {
    size_t first_row;
    size_t n_rows;
    size_t first_slot;
    size_t n_slots;
};

/* Copy `fresh`, parts x range.n_rows x heads x range.n_slots x head size, into the cache. */
void ica_kv_cache_store(struct ica_kv_cache *cache, struct ica_kv_range range, const float *fresh);

/* Make `next`, which has one slot more, the content of a growing cache. Copies nothing. */
void ica_kv_cache_swap(struct ica_kv_cache *cache);

/* Replace each row i by row parents[i]. Copies only rows that change: none in greedy search. */
void ica_kv_cache_reorder(struct ica_kv_cache *cache, const size_t parents[]);

/* Write the additive mask of `n` slots, of which the first `n_visible` can be attended to. */
void ica_attention_mask_write(float mask[], size_t n, size_t n_visible);

#endif
