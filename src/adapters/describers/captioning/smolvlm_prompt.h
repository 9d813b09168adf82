/* SPDX-License-Identifier: Apache-2.0 */
/* The token ids that ask SmolVLM for the caption of one image. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CAPTIONING_SMOLVLM_PROMPT_H
#define ICA_ADAPTERS_DESCRIBERS_CAPTIONING_SMOLVLM_PROMPT_H

#include "domain/caption/caption_decoder.h"
#include "ports/tokenizer.h"

struct ica_smolvlm_prompt {
    int64_t *ids; /* owned */
    size_t n;
    size_t image_start; /* index of the first of shape->n_patches image tokens */
};

/* Tokenize the chat template around the image tokens. The prompt ends with the first words of the
 * answer, so the model continues with a noun phrase. ICA_EINVALID (the tokenizer does not fit the
 * model), ICA_ENOMEM. */
enum ica_status ica_smolvlm_prompt_init(struct ica_smolvlm_prompt *prompt,
                                        struct ica_tokenizer *tokenizer,
                                        const struct ica_caption_decoder *shape,
                                        struct ica_error *err) ICA_MUST_CHECK;

void ica_smolvlm_prompt_clear(struct ica_smolvlm_prompt *prompt);

#endif
