/* SPDX-License-Identifier: Apache-2.0 */
/* Kernels for the steps (fused convolutions) of a network. Single-threaded; all memory
 * is the caller's, and aligned to a vector except for the picture and the results. */
#ifndef ICA_ADAPTERS_INFERENCE_INT8_KERNELS_H
#define ICA_ADAPTERS_INFERENCE_INT8_KERNELS_H

#include "adapters/inference/int8/plan.h"

#define ICA_INT8_MAX_KERNEL 5

struct ica_int8_kernels {
    struct ica_int8_layout layout;
    /* `residual` is only read if the step has one. `output` needs one spare vector at its end. */
    void (*step)(const struct ica_int8_step *step, const void *input, const void *residual,
                 void *output, void *scratch);
    /* Average the output of the head. */
    void (*pool)(const struct ica_int8_step *head, const float *input, float *embedding);
    void (*classify)(const struct ica_int8_plan *plan, const float *embedding, float *logits);
};

/* Pixels of an input row with its padding and with room for a partial last tile. */
static inline size_t ica_int8_row_pixels(const struct ica_int8_step *step)
{
    return step->in_side + 2 * ICA_INT8_MAX_TILE + ICA_INT8_MAX_KERNEL;
}

static inline size_t ica_int8_scratch_vectors(const struct ica_int8_step *step)
{
    return (step->kernel + 1) * ica_int8_row_pixels(step);
}

/* NULL if this processor lacks the instructions. */
const struct ica_int8_kernels *ica_int8_vnni_kernels(void);
const struct ica_int8_kernels *ica_int8_avx2_kernels(void);

#endif
