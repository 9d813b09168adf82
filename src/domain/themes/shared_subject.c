/* SPDX-License-Identifier: Apache-2.0 */
/* Finds what all images of a set show, and compares two readings of the user's names. Images vote,
 * so that no sum depends on their order. */
#include "domain/themes/classification.h"

#include <math.h>

#include "domain/description/thresholds.h"
#include "domain/vectors/dot.h"

uint16_t ica_shared_subject(const struct ica_scoring *images, const struct ica_name_scores scores[],
                            struct ica_scratch *scratch)
{
    const struct ica_name_tree *tree = images->tree;
    struct ica_support support = ica_support_new(tree, scratch);
    size_t *votes = ica_scratch_array(scratch, tree->n_names, sizeof *votes);
    if (scratch->failed) {
        return ICA_NO_NAME;
    }
    for (size_t row = 0; row < images->features->n; row++) {
        ica_support_of_image(&support, tree, &scores[row]);
        for (size_t i = 0; i < support.n; i++) {
            votes[support.names[i]] += (double)support.of[support.names[i]] >= ICA_MAIN_SUPPORT;
        }
    }
    uint16_t subject = ICA_NO_NAME;
    for (size_t i = 0; i < tree->vocabulary->n_names; i++) {
        if (tree->names[i].embedding &&
            (double)votes[i] >= ICA_NEARLY_ALL * (double)images->features->n &&
            (subject == ICA_NO_NAME || tree->names[i].size < tree->names[subject].size)) {
            subject = (uint16_t)i;
        }
    }
    return subject;
}

static double logit_of(const float *image, const float *prompt, size_t dim)
{
    return ICA_LOGIT_PER_COSINE * ica_dot(image, prompt, dim) / sqrt(ica_dot(image, image, dim));
}

/* Without the prompts' offsets, which differ between words and phrases. */
static double best_logit(const float *image, const struct ica_categories *categories)
{
    double best = -HUGE_VAL;
    for (size_t c = 0; c < categories->n; c++) {
        const struct ica_category *category = &categories->items[c];
        for (size_t i = 0; i < category->n_prompts; i++) {
            best = fmax(best,
                        logit_of(image, category->prompts[i], categories->tree->vocabulary->dim));
        }
    }
    return best;
}

bool ica_kinds_fit_better(const struct ica_scoring *images, const struct ica_categories *kinds,
                          const struct ica_categories *typed, uint16_t subject)
{
    const struct ica_name_tree *tree = images->tree;
    size_t n_seen = 0;
    size_t n_better = 0;
    for (size_t row = 0; row < images->features->n; row++) {
        const float *image = images->siglip[row];
        if (image) {
            double to_beat = best_logit(image, kinds) - ICA_CLEAR_LEAD;
            n_seen++;
            n_better +=
                to_beat > logit_of(image, tree->names[subject].embedding, tree->vocabulary->dim) &&
                to_beat > best_logit(image, typed);
        }
    }
    return 2 * n_better > n_seen;
}
