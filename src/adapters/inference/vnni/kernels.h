/* SPDX-License-Identifier: Apache-2.0 */
/* AVX-512 VNNI kernels for the steps (fused convolutions) of a network. Single-threaded; all memory
 * is the caller's, and aligned to a vector except for the picture and the results. */
#ifndef ICA_ADAPTERS_INFERENCE_VNNI_KERNELS_H
#define ICA_ADAPTERS_INFERENCE_VNNI_KERNELS_H

#include "adapters/inference/vnni/plan.h"

#define ICA_VNNI_MAX_KERNEL 5

struct ica_vnni_kernels {
    /* `residual` is only read if the step has one. `output` needs one spare vector at its end. */
    void (*step)(const struct ica_vnni_step *step, const void *input, const void *residual,
                 void *output, void *scratch);
    /* Average the output of the head. */
    void (*pool)(const struct ica_vnni_step *head, const float *input, float *embedding);
    void (*classify)(const struct ica_vnni_plan *plan, const float *embedding, float *logits);
};

/* Pixels of an input row with its padding and with room for a partial last tile. */
static inline size_t ica_vnni_row_pixels(const struct ica_vnni_step *step)
{
    return step->in_side + 2 * ICA_VNNI_TILE + ICA_VNNI_MAX_KERNEL;
}

static inline size_t ica_vnni_scratch_vectors(const struct ica_vnni_step *step)
{
    return (step->kernel + 1) * ica_vnni_row_pixels(step);
}

/* NULL if this processor lacks AVX-512 VNNI. */
const struct ica_vnni_kernels *ica_vnni_kernels(void);

#endif
