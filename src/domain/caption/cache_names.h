/* SPDX-License-Identifier: Apache-2.0 */
/* Tensor names of the key-value cache in text decoders exported by Hugging Face's Optimum. */
#ifndef ICA_DOMAIN_CAPTION_CACHE_NAMES_H
#define ICA_DOMAIN_CAPTION_CACHE_NAMES_H

#include <stddef.h>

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
