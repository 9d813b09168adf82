/* SPDX-License-Identifier: Apache-2.0 */
/* The text decoder of a captioning model, as the model's manifest describes it. */
#ifndef ICA_DOMAIN_CAPTION_CAPTION_DECODER_H
#define ICA_DOMAIN_CAPTION_CAPTION_DECODER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define ICA_MAX_CAPTION_LAYERS     48
#define ICA_MAX_CAPTION_HEADS      64
#define ICA_MAX_CAPTION_HEAD_SIZE  256
#define ICA_MAX_CAPTION_PATCHES    16385
#define ICA_MAX_CAPTION_VOCABULARY 262144
#define ICA_MAX_SPECIAL_TOKENS     256

struct ica_caption_decoder {
    char architecture[32]; /* "florence": who can run it; "" for a model that writes no captions */
    size_t n_patches;      /* rows that the decoder sees of an image */
    size_t n_layers;
    size_t n_heads; /* of keys and values */
    size_t head_size;
    size_t width;         /* of a token's embedding, where the image comes as tokens; else 0 */
    uint32_t image_token; /* the placeholder of such a token in the prompt */
    size_t n_tokens;      /* of the vocabulary */
    size_t max_length;    /* tokens per caption, the first and the last included */
    uint32_t begin;
    bool has_first; /* `first` follows in all captions */
    uint32_t first;
    uint32_t end;
    size_t no_repeat; /* tokens in a row that no caption says twice; 0 = any may come again */
    uint32_t special[ICA_MAX_SPECIAL_TOKENS]; /* tokens that are no text */
    size_t n_special;
};

#endif
