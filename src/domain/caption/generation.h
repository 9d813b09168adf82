/* SPDX-License-Identifier: Apache-2.0 */
/* Greedy decoding and beam search of captions, over any model that scores the next token. */
#ifndef ICA_DOMAIN_CAPTION_GENERATION_H
#define ICA_DOMAIN_CAPTION_GENERATION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

/* ---- generation.c ---- */

#define ICA_MAX_CAPTION_TOKENS 64
#define ICA_MAX_BEAMS          8

struct ica_generation_options {
    size_t n_beams;    /* 1 = greedy, up to ICA_MAX_BEAMS */
    size_t max_length; /* 2 to ICA_MAX_CAPTION_TOKENS tokens, the first and the last included */
    uint32_t begin;    /* the token that all captions begin with */
    bool has_first;    /* force `first` as the token after `begin` */
    uint32_t first;
    uint32_t end;     /* end-of-sequence token */
    size_t no_repeat; /* size of n-grams that must not repeat; 0 = no restriction */
};

/* The tokens of one caption, from `begin` to `end` or the maximum length. */
struct ica_token_row {
    uint32_t ids[ICA_MAX_CAPTION_TOKENS];
    size_t n;
};

/* The language model. Its batch has a row per caption and beam: `caption * n_beams + beam`. */
struct ica_token_model {
    /* One decoding step: row i continues row parents[i] of the previous call with tokens[i] at
     * `position`. `parents` is ignored at position 0. `*logits` gets the next-token scores
     * (log-probabilities up to a constant), rows x n_tokens, owned by the model and valid until the
     * next call. */
    enum ica_status (*step)(struct ica_token_model *self, size_t position, const uint32_t *tokens,
                            const size_t *parents, const float **logits, struct ica_error *err);

    size_t n_tokens; /* vocabulary size, > n_beams */
};

/* Generate `n_captions` independent captions. Fails with ICA_EINVALID (an option is out of range),
 * ICA_EMODEL (a score is not finite), ICA_ENOMEM or the model's error. */
enum ica_status ica_generate(struct ica_token_model *model,
                             const struct ica_generation_options *options, size_t n_captions,
                             struct ica_token_row *out, struct ica_error *err) ICA_MUST_CHECK;

/* ---- A captioning model's output for one picture ---- */

#define ICA_MAX_CAPTION 256

struct ica_caption {
    struct ica_token_row tokens;
    char text[ICA_MAX_CAPTION]; /* "a dog running on the beach" */
};

#endif
