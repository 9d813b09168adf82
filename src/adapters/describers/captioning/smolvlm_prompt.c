/* SPDX-License-Identifier: Apache-2.0 */
/* The layout is that of transformers' Idefics3Processor without image splitting. After changing the
 * words, change tools/make_smolvlm_reference.py too and record the reference again. */
#include "adapters/describers/captioning/smolvlm_prompt.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

#define QUESTION     "What is the main subject of this image?"
#define ANSWER_START "The main subject is"

#define BEFORE_IMAGE "<|im_start|>User:<fake_token_around_image><global-img>"
#define AFTER_IMAGE                                                                                \
    "<fake_token_around_image>" QUESTION "<end_of_utterance>\nAssistant: " ANSWER_START
#define MAX_TEXT_IDS ((size_t)256) /* on each side of the image */

static enum ica_status append_text(struct ica_smolvlm_prompt *prompt,
                                   struct ica_tokenizer *tokenizer, const char *text,
                                   struct ica_error *err)
{
    size_t n = 0;
    enum ica_status status = ica_tokenizer_encode(tokenizer, text, strlen(text), MAX_TEXT_IDS,
                                                  prompt->ids + prompt->n, &n, err);
    prompt->n += n;
    return status;
}

static enum ica_status check(const struct ica_smolvlm_prompt *prompt,
                             const struct ica_caption_decoder *shape, struct ica_error *err)
{
    bool fits = prompt->n > prompt->image_start + shape->n_patches;
    for (size_t i = 0; i < prompt->n; i++) {
        fits &= (uint64_t)prompt->ids[i] < shape->n_tokens;
    }
    return fits
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "The tokenizer does not match the model's vocabulary of %zu tokens.",
                               shape->n_tokens);
}

enum ica_status ica_smolvlm_prompt_init(struct ica_smolvlm_prompt *prompt,
                                        struct ica_tokenizer *tokenizer,
                                        const struct ica_caption_decoder *shape,
                                        struct ica_error *err)
{
    *prompt = (struct ica_smolvlm_prompt){
        .ids = ica_array_new(2 * MAX_TEXT_IDS + shape->n_patches, sizeof(int64_t))};
    if (!prompt->ids) {
        return ica_error_nomem(err, "the prompt");
    }
    enum ica_status status = append_text(prompt, tokenizer, BEFORE_IMAGE, err);
    prompt->image_start = prompt->n;
    for (size_t i = 0; i < shape->n_patches; i++) {
        prompt->ids[prompt->n++] = shape->image_token;
    }
    status = status ? status : append_text(prompt, tokenizer, AFTER_IMAGE, err);
    status = status ? status : check(prompt, shape, err);
    if (status) {
        ica_smolvlm_prompt_clear(prompt);
    }
    return status;
}

void ica_smolvlm_prompt_clear(struct ica_smolvlm_prompt *prompt)
{
    free(prompt->ids);
    *prompt = (struct ica_smolvlm_prompt){0};
}
