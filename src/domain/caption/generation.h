/* SPDX-License-Identifier: Apache-2.0 */
/* Greedy decoding of captions, over any model that scores the next token. */
#ifndef ICA_DOMAIN_CAPTION_GENERATION_H
#define ICA_DOMAIN_CAPTION_GENERATION_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

/* ---- generation.c ---- */

#define ICA_MAX_CAPTION_TOKENS 64

struct ica_generation_options {
    size_t max_length; /* 2 to ICA_MAX_CAPTION_TOKENS tokens, the first and the last included */
    uint32_t begin;    /* the token that all captions begin with */
    uint32_t end;      /* end-of-sequence token */
};

/* The tokens of one caption, from `begin` to `end` or the maximum length. */
struct ica_token_row {
    uint32_t ids[ICA_MAX_CAPTION_TOKENS];
    size_t n;
};

/* The language model. Its batch has a row per caption. */
struct ica_token_model {
    /* One decoding step: row i goes on with tokens[i] at `position`. `*logits` gets the scores of
     * the next token, rows x n_tokens, owned by the model and valid until the next call. */
    enum ica_status (*step)(struct ica_token_model *self, size_t position, const uint32_t *tokens,
                            const float **logits, struct ica_error *err);

    size_t n_tokens; /* vocabulary size */
};

/* Generate `n_captions` independent captions. Fails with ICA_EINVALID (`max_length` is out of
 * range), ICA_EMODEL (a score is not finite), ICA_ENOMEM or the model's error. */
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
