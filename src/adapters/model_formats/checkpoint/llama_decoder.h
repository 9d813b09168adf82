/* SPDX-License-Identifier: Apache-2.0 */
/* The layers of a Llama decoder: rotary positions, grouped-query attention and a KV cache that
 * belongs to the caller. A run takes n new tokens for each of its rows; rows, n and slots are open.
 *
 *     in   positions  int64 [n]
 *     in   past       [2 * layers, rows, key heads, slots, head size]: keys and values per layer
 *     in   mask       [n, slots + n], added to the attention scores
 *     out  fresh      as `past`, for the n new tokens */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_LLAMA_DECODER_H
#define ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_LLAMA_DECODER_H

#include "adapters/model_formats/checkpoint/transformer.h"

struct ica_llama {
    struct ica_transformer base; /* at most ICA_MAX_CAPTION_LAYERS layers */
    int64_t n_key_heads;         /* divides base.n_heads */
    int64_t head_size;           /* even */
    float rope_theta;
};

struct ica_llama ica_llama_read(struct ica_checkpoint *checkpoint, const json_t *section);

/* Declare the inputs and the output above, and run the embeddings `x` through the layers below
 * `prefix`. Returns the normalised state of the last token, [rows, 1, width]. Positions must be
 * below `n_positions`. */
ica_value ica_llama_decoder(struct ica_graph_builder *graph, const struct ica_llama *config,
                            const char *prefix, int64_t n_positions, ica_value x);

#endif
