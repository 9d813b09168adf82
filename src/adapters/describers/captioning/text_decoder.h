/* SPDX-License-Identifier: Apache-2.0 */
/* The decoding step that all captioning architectures share, as the token model of ica_generate():
 * it checks for cancellation, follows the beams in the KV cache, runs the architecture's graph and
 * adds the new token to the cache. One caller at a time. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CAPTIONING_TEXT_DECODER_H
#define ICA_ADAPTERS_DESCRIBERS_CAPTIONING_TEXT_DECODER_H

#include "adapters/describers/captioning/kv_cache.h"
#include "base/parallel.h"
#include "base/scratch.h"
#include "domain/caption/generation.h"

struct ica_text_decoder;

struct ica_text_decoder_config {
    const struct ica_caption_decoder *shape; /* borrowed */
    enum ica_kv_layout layout;
    size_t n_pictures;
    size_t n_beams;
    size_t n_prompt;                   /* slots that the caller fills before the first step */
    const struct ica_monitor *monitor; /* borrowed; may be NULL */

    /* Run the graph on `tokens` at `position`. Write `logits`, and `fresh` (fixed layout) or
     * `cache.next` (growing layout). */
    enum ica_status (*forward)(void *context, struct ica_text_decoder *decoder,
                               struct ica_error *err);
    void *context;
};

struct ica_text_decoder {
    struct ica_token_model base;
    struct ica_text_decoder_config config;
    size_t n_rows; /* pictures x beams */
    struct ica_kv_cache cache;
    struct ica_scratch arrays; /* owns those below */

    /* Inputs of forward */
    int64_t *tokens;  /* one per row */
    int64_t position; /* sequence position of `tokens`, counting the prompt */
    float *mask;      /* fixed layout: one per slot, then 0 for the new token */
    /* Outputs of forward */
    float *fresh;  /* fixed layout: parts x rows x heads x head size */
    float *logits; /* rows x vocabulary */
};

/* Fails with ICA_ENOMEM. Clear `decoder` even then. */
enum ica_status ica_text_decoder_init(struct ica_text_decoder *decoder,
                                      const struct ica_text_decoder_config *config,
                                      struct ica_error *err) ICA_MUST_CHECK;

void ica_text_decoder_clear(struct ica_text_decoder *decoder);

#endif
