/* SPDX-License-Identifier: Apache-2.0 */
/* Preprocessing presets for known model families. A graph declares its input shape, but not the
 * resizing and normalisation that it was trained with. */
#ifndef ICA_DOMAIN_MODEL_PRESET_H
#define ICA_DOMAIN_MODEL_PRESET_H

#include <stddef.h>

#include "base/error.h"
#include "domain/model.h"

struct ica_model_preset {
    const char *name;
    struct ica_crop crop; /* at the size the family is trained with */
    float mean[3];        /* as struct ica_model_input: RGB, samples of 0 to 255 */
    float scale[3];
    /* Settings that tokenizer files lack, as in struct ica_text_tower; 0 without a text encoder. */
    size_t context;
    bool is_lower_case;
    bool is_padded_with_0;
    bool has_classes;  /* an output of 1000 numbers holds ImageNet's classes */
    const char *hints; /* lower-case substrings that identify the family, separated by '|' */
};

extern const struct ica_model_preset ica_model_presets[];
extern const size_t ica_n_model_presets;

/* The preset of that name; NULL if there is none. */
const struct ica_model_preset *ica_model_preset_find(const char *name);

/* Guess the preset from a file or model name; NULL if no hint matches. The longest hint wins:
 * "mobileclip" beats "clip". */
const struct ica_model_preset *ica_model_preset_guess(const char *name);

/* All names with ", " between them, cut at `size`. */
void ica_model_preset_list(char *text, size_t size);

/* Apply the preset's text and padding settings to `tower`. `preset` may be NULL. */
void ica_model_preset_apply_text(const struct ica_model_preset *preset,
                                 struct ica_text_tower *tower);

/* Apply the preset's preprocessing to `model` for an input of `size` pixels, keeping the family's
 * ratio of resized side to crop. Fails with ICA_EINVALID (the size is out of bounds). */
enum ica_status ica_model_preset_apply(const struct ica_model_preset *preset, size_t size,
                                       struct ica_model *model,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
