/* SPDX-License-Identifier: Apache-2.0 */
/* The text decoder of a captioning model, as the model's manifest describes it. */
#ifndef ICA_DOMAIN_CAPTION_CAPTION_DECODER_H
#define ICA_DOMAIN_CAPTION_CAPTION_DECODER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* ---- The manifest's settings ---- */

#define ICA_MAX_CAPTION_LAYERS     48
#define ICA_MAX_CAPTION_HEADS      64
#define ICA_MAX_CAPTION_HEAD_SIZE  256
#define ICA_MAX_CAPTION_PATCHES    16385
#define ICA_MAX_CAPTION_VOCABULARY 262144
#define ICA_MAX_SPECIAL_TOKENS     256

struct ica_caption_decoder {
    char architecture[32]; /* selects the implementation, e.g. "florence"; "" if not a captioner */
    size_t n_patches;      /* encoder output rows per image */
    size_t n_layers;
    size_t n_heads; /* key-value heads */
    size_t head_size;
    size_t width;         /* token embedding size, if the image is passed as tokens; else 0 */
    uint32_t image_token; /* placeholder for an image token in the prompt */
    size_t n_tokens;      /* vocabulary size */
    size_t max_length;    /* tokens per caption, the first and the last included */
    uint32_t begin;
    bool has_first; /* force `first` as the token after `begin` */
    uint32_t first;
    uint32_t end;
    size_t no_repeat; /* size of n-grams that must not repeat; 0 = no restriction */
    uint32_t special[ICA_MAX_SPECIAL_TOKENS]; /* tokens omitted from the text */
    size_t n_special;
};

/* ---- cache_names.c ---- */

/* Tensor names of the key-value cache in text decoders exported by Hugging Face's Optimum. */

#define ICA_CACHE_IN     "past_key_values"
#define ICA_CACHE_OUT    "present"
#define ICA_CACHE_TOKENS "decoder" /* self-attention: the previous tokens */
/* cross-attention: the encoder's output, constant across steps */
#define ICA_CACHE_MEMORY   "encoder"
#define ICA_MAX_CACHE_NAME 48

/* Write the name of cache tensor `part`. Each layer has two: keys, then values. */
void ica_cache_name(const char *direction, const char *kind, size_t part,
                    char out[ICA_MAX_CACHE_NAME]);

#endif
