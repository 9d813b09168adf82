/* SPDX-License-Identifier: Apache-2.0 */
/* The text decoder of a captioning model, as the model's manifest describes it. */
#ifndef ICA_DOMAIN_CAPTION_CAPTION_DECODER_H
#define ICA_DOMAIN_CAPTION_CAPTION_DECODER_H

#include <stddef.h>
#include <stdint.h>

#define ICA_MAX_CAPTION_LAYERS     48
#define ICA_MAX_CAPTION_HEADS      64
#define ICA_MAX_CAPTION_HEAD_SIZE  256
#define ICA_MAX_CAPTION_PATCHES    16385
#define ICA_MIN_CAPTION_VOCABULARY 16
#define ICA_MAX_CAPTION_VOCABULARY 262144
#define ICA_MAX_SPECIAL_TOKENS     256

struct ica_caption_decoder {
    char architecture[32]; /* "smolvlm"; "" if not a captioner */
    size_t n_patches;      /* encoder output rows per image */
    size_t n_layers;
    size_t n_heads; /* key-value heads */
    size_t head_size;
    size_t width;         /* size of a token's embedding */
    uint32_t image_token; /* placeholder for an image token in the prompt */
    size_t n_tokens;      /* vocabulary size */
    size_t max_length;    /* tokens per caption, the first and the last included */
    uint32_t begin;
    uint32_t end;
    uint32_t special[ICA_MAX_SPECIAL_TOKENS]; /* tokens omitted from the text */
    size_t n_special;
};

#endif
