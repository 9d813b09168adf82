/* SPDX-License-Identifier: Apache-2.0 */
/* The attributes of one kind compete, and the winner holds if its lead is clear. SigLIP knows the
 * subject from the background, and the pixels know the exact colour, so both count. */
#include <math.h>

#include "domain/description/zero_shot/name_scores.h"
#include "domain/vectors/dot.h"

/* All in logits. A colour that fills the picture gets PIXEL_WEIGHT, or twice that without SigLIP.
 */
#define PIXEL_WEIGHT 2.0
#define MIN_LEAD     0.3
#define CLOSE_COLOUR 1.5

struct ica_attributes ica_attributes_find(const struct ica_name_tree *tree, const float *siglip,
                                          const struct ica_colour_shares *colours)
{
    size_t dim = tree->vocabulary->dim;
    double logits[ICA_MAX_ATTRIBUTES] = {0};
    double length = siglip ? sqrt(ica_dot(siglip, siglip, dim)) : 0;
    for (size_t i = 0; i < tree->n_attributes && length > 0; i++) {
        logits[i] = ICA_LOGIT_PER_COSINE *
                    ica_dot(siglip, tree->attribute_embeddings + i * dim, dim) / length;
    }
    for (size_t i = 0; i < ICA_COLOUR_COUNT; i++) {
        logits[i] += (siglip ? 1 : 2) * PIXEL_WEIGHT * sqrt((double)colours->share[i]);
    }
    double best[ICA_ATTRIBUTE_KINDS];
    double second[ICA_ATTRIBUTE_KINDS];
    for (size_t kind = 0; kind < ICA_ATTRIBUTE_KINDS; kind++) {
        best[kind] = second[kind] = -HUGE_VAL;
    }
    for (size_t i = 0; i < tree->n_attributes; i++) {
        size_t kind = tree->attributes[i].kind;
        second[kind] = fmax(second[kind], fmin(best[kind], logits[i]));
        best[kind] = fmax(best[kind], logits[i]);
    }
    struct ica_attributes found = {0};
    for (size_t i = 0; i < tree->n_attributes; i++) {
        size_t kind = tree->attributes[i].kind;
        double rival = logits[i] == best[kind] ? second[kind] : best[kind];
        double lead =
            *tree->attributes[i].words[ICA_LANGUAGE_EN] == '-' ? -HUGE_VAL : logits[i] - rival;
        found.clear |= (uint64_t)(lead > (i < ICA_COLOUR_COUNT ? 0 : MIN_LEAD)) << i;
        found.plausible |= (uint64_t)(lead > (i < ICA_COLOUR_COUNT ? -CLOSE_COLOUR : MIN_LEAD))
                           << i;
    }
    return found;
}
