/* SPDX-License-Identifier: Apache-2.0 */
/* SigLIP knows the subject from the background, and the pixels know the exact colour, so both
 * count. */
#include <math.h>

#include "domain/description/thresholds.h"
#include "domain/description/zero_shot/name_scores.h"
#include "domain/vectors/dot.h"

/* In logits. A colour that fills the picture gets PIXEL_WEIGHT, or twice that without SigLIP. */
#define PIXEL_WEIGHT 2.0
#define CLOSE_COLOUR 1.5

struct ica_subject_colours ica_subject_colours_find(const struct ica_name_tree *tree,
                                                    const float *siglip,
                                                    const struct ica_colour_shares *pixels)
{
    size_t dim = tree->vocabulary->dim;
    double logits[ICA_MAX_COLOURS] = {0};
    double length = siglip ? sqrt(ica_dot(siglip, siglip, dim)) : 0;
    for (size_t i = 0; i < tree->n_colours && length > 0; i++) {
        logits[i] =
            ICA_LOGIT_PER_COSINE * ica_dot(siglip, tree->colour_embeddings + i * dim, dim) / length;
    }
    for (size_t i = 0; i < ICA_COLOUR_COUNT; i++) {
        logits[i] += (siglip ? 1 : 2) * PIXEL_WEIGHT * sqrt((double)pixels->share[i]);
    }
    double best = -HUGE_VAL;
    double second = -HUGE_VAL;
    for (size_t i = 0; i < tree->n_colours; i++) {
        second = fmax(second, fmin(best, logits[i]));
        best = fmax(best, logits[i]);
    }
    struct ica_subject_colours found = {.is_doubtful = best - second < ICA_CLEAR_LEAD};
    for (size_t i = 0; i < ICA_COLOUR_COUNT; i++) {
        found.clear |= (uint16_t)((logits[i] > second) << i);
        found.plausible |= (uint16_t)((logits[i] > best - CLOSE_COLOUR) << i);
    }
    return found;
}
