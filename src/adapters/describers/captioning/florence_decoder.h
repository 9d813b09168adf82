/* SPDX-License-Identifier: Apache-2.0 */
/* One decoding step of Florence-2's published graphs. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CAPTIONING_FLORENCE_DECODER_H
#define ICA_ADAPTERS_DESCRIBERS_CAPTIONING_FLORENCE_DECODER_H

#include "adapters/describers/captioning/text_decoder.h"
#include "domain/caption/cache_names.h"

struct ica_florence_decoder {
    /* Set by the caller; borrowed */
    struct ica_network *embedding; /* token ids to embeddings */
    struct ica_network *network;   /* an embedding to the logits of the next token */
    size_t n_seen;                 /* length of the encoder's output */
    /* Owned */
    struct ica_text_decoder text;
    struct ica_kv_cache memory; /* of cross-attention, n_seen slots; the caller fills it */
    int64_t *mask;              /* of the memory: all ones */
    float *embeddings;          /* of the current tokens */
    char names[3][ICA_MAX_CACHE_PARTS][ICA_MAX_CACHE_NAME]; /* of past, memory, present */
};

/* Prepare `*decoder`, whose first members are set and the others zero; it must not move afterwards.
 * `config` needs no layout or forward function. ICA_ENOMEM. */
enum ica_status ica_florence_decoder_init(struct ica_florence_decoder *decoder,
                                          struct ica_text_decoder_config config,
                                          struct ica_error *err) ICA_MUST_CHECK;

void ica_florence_decoder_clear(struct ica_florence_decoder *decoder);

#endif
