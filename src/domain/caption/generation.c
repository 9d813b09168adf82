/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/caption/generation.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"

/* The first of the tokens with the highest score. */
static enum ica_status best_token(const float *logits, size_t n, uint32_t *best,
                                  struct ica_error *err)
{
    *best = 0;
    for (size_t i = 0; i < n; i++) {
        if (!isfinite(logits[i])) {
            return ica_error_set(err, ICA_EMODEL, "The captioning model returned NaN or infinity.");
        }
        if (logits[i] > logits[*best]) {
            *best = (uint32_t)i;
        }
    }
    return ICA_OK;
}

enum ica_status ica_generate(struct ica_token_model *model,
                             const struct ica_generation_options *options, size_t n_captions,
                             struct ica_token_row *out, struct ica_error *err)
{
    if (options->max_length < 2 || options->max_length > ICA_MAX_CAPTION_TOKENS) {
        return ica_error_set(err, ICA_EINVALID, "A caption has 2 to %d tokens.",
                             ICA_MAX_CAPTION_TOKENS);
    }
    uint32_t *last = ica_array_new(n_captions, sizeof *last);
    if (!last) {
        return ica_error_nomem(err, "the captions");
    }
    for (size_t i = 0; i < n_captions; i++) {
        out[i] = (struct ica_token_row){.ids = {options->begin}, .n = 1};
        last[i] = options->begin;
    }
    enum ica_status status = ICA_OK;
    size_t n_open = n_captions;
    for (size_t length = 1; length < options->max_length && n_open > 0 && !status; length++) {
        const float *logits = NULL;
        status = model->step(model, length - 1, last, &logits, err);
        for (size_t i = 0; i < n_captions && !status; i++) {
            bool has_ended = length > 1 && last[i] == options->end;
            if (!has_ended) {
                status = best_token(logits + i * model->n_tokens, model->n_tokens, &last[i], err);
                out[i].ids[out[i].n++] = last[i];
                n_open -= last[i] == options->end;
            }
        }
    }
    free(last);
    return status;
}
