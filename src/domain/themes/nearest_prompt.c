/* SPDX-License-Identifier: Apache-2.0 */
/* Zero-shot classification with any model that has a text encoder: an image goes to the category of
 * its nearest prompt. Models differ in how large their cosines are, so only differences count here,
 * and the floors of categories do not. */
#include <math.h>

#include "domain/clustering/block_loop.h"
#include "domain/themes/classification.h"
#include "domain/vectors/dot.h"

#define BLOCK 64

struct job {
    const struct ica_categories *categories;
    const struct ica_features *features;
    int32_t *labels;
    float *confidences;
};

static double logit_of(const struct ica_category *category, const float image[], size_t dim)
{
    double logit = -HUGE_VAL;
    for (size_t i = 0; i < category->n_prompts; i++) {
        double cosine = ica_dot(image, category->prompts[i], dim);
        logit = fmax(logit, ICA_LOGIT_PER_COSINE * cosine + category->offsets[i]);
    }
    return logit;
}

/* `image` and `logits` are working memory. */
static void assign(const struct job *job, size_t row, float image[], double logits[])
{
    const struct ica_categories *categories = job->categories;
    size_t dim = job->features->dim;
    size_t best = ICA_OTHER_CATEGORY;
    (void)ica_unit_length(job->features->embeddings + row * dim, dim, image);
    for (size_t c = 0; c < categories->n; c++) {
        logits[c] = logit_of(&categories->items[c], image, dim);
        best = logits[c] > logits[best] ? c : best;
    }
    double total = 0;
    for (size_t c = 0; c < categories->n; c++) {
        total += exp(logits[c] - logits[best]);
    }
    bool is_blank = ica_features_is_blank(job->features, row);
    job->labels[row] =
        !is_blank && *categories->items[best].name ? (int32_t)best : ICA_OTHER_CATEGORY;
    job->confidences[row] = is_blank ? 1 : (float)(1 / total);
}

static void assign_block(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    const struct job *job = context;
    float *image = ica_scratch_array(scratch, job->features->dim, sizeof *image);
    double *logits = ica_scratch_array(scratch, job->categories->n, sizeof *logits);
    for (size_t row = first; row < first + n && image && logits; row++) {
        assign(job, row, image, logits);
    }
}

enum ica_status ica_classify_by_nearest(const struct ica_categories *categories,
                                        const struct ica_features *features, struct ica_work work,
                                        int32_t labels[], float confidences[],
                                        struct ica_error *err)
{
    struct job job = {.categories = categories, .features = features};
    job.labels = labels;
    job.confidences = confidences;
    const struct ica_block_loop loop = {.n_rows = features->n,
                                        .block_rows = BLOCK,
                                        .visit = assign_block,
                                        .context = &job,
                                        .n_steps = features->n,
                                        .total_steps = features->n};
    return ica_block_loop_run(&loop, work, err);
}
