/* SPDX-License-Identifier: Apache-2.0 */
/* Prepares the inputs of the pair model, which predicts whether two images belong together:
 * distances between embeddings and between class probabilities. */
#include "domain/clustering/auto/pair_evidence.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/cancellation.h"
#include "domain/weight_rows.h"

#define IMAGES_PER_CHECK 4096 /* images between cancellation checks */

struct mapping {
    const struct ica_features *features;
    float *mapped;
    size_t first;
};

static void map_image(void *context, size_t task)
{
    const struct mapping *mapping = context;
    const struct ica_features *features = mapping->features;
    size_t image = mapping->first + task;
    ica_weight_rows_apply(features->metric, features->embeddings + image * features->dim,
                          mapping->mapped + image * features->metric->n);
}

static enum ica_status apply_metric(struct ica_pair_evidence *evidence,
                                    const struct ica_features *features, const size_t *order,
                                    struct ica_work work, struct ica_error *err)
{
    size_t n = features->n;
    evidence->mapped = ica_array_new(n, features->metric->n * sizeof *evidence->mapped);
    if (!evidence->mapped) {
        return ica_error_nomem(err, "comparing images");
    }
    struct mapping mapping = {.features = features, .mapped = evidence->mapped};
    for (; mapping.first < n; mapping.first += IMAGES_PER_CHECK) {
        enum ica_status status = ica_clustering_look(work.monitor, 0, n, err);
        if (status) {
            return status;
        }
        ica_parallel_run(work.parallel, ica_size_min(n - mapping.first, IMAGES_PER_CHECK),
                         map_image, &mapping);
    }
    evidence->embeddings = &evidence->mapped_distance.base;
    return ica_cosine_distance_init(&evidence->mapped_distance, evidence->mapped, n,
                                    features->metric->n, order, err);
}

/* Square roots of the class probabilities: rows whose cosine is the Bhattacharyya coefficient. */
static float *root_probabilities(const struct ica_features *features)
{
    float *roots = ica_array_new(features->n, features->n_classes * sizeof *roots);
    for (size_t i = 0; roots && i < features->n * features->n_classes; i++) {
        roots[i] = sqrtf(fmaxf(0, features->probabilities[i]));
    }
    return roots;
}

static enum ica_status compare_classes(struct ica_pair_evidence *evidence,
                                       const struct ica_features *features, const size_t *order,
                                       struct ica_error *err)
{
    const float *roots = features->class_roots;
    if (!roots) {
        roots = evidence->roots = root_probabilities(features);
    }
    if (!roots) {
        return ica_error_nomem(err, "class probabilities");
    }
    evidence->classes = &evidence->class_distance.base;
    return ica_cosine_distance_init(&evidence->class_distance, roots, features->n,
                                    features->n_classes, order, err);
}

/* Uses the square roots, because they may have overwritten the probabilities. */
static enum ica_status find_confidences(struct ica_pair_evidence *evidence,
                                        const struct ica_features *features, struct ica_error *err)
{
    evidence->confidences = ica_array_new(features->n, sizeof *evidence->confidences);
    if (!evidence->confidences) {
        return ica_error_nomem(err, "class probabilities");
    }
    for (size_t i = 0; i < features->n; i++) {
        const float *roots = evidence->class_distance.rows[i];
        double best = 0;
        for (size_t k = features->n_classes - features->n_everyday; k < features->n_classes; k++) {
            best = fmax(best, (double)roots[k]);
        }
        evidence->confidences[i] = best * best;
    }
    return ICA_OK;
}

enum ica_status ica_pair_evidence_init(struct ica_pair_evidence *evidence,
                                       const struct ica_features *features, const size_t *order,
                                       const struct ica_cosine_distance *rows, struct ica_work work,
                                       struct ica_error *err)
{
    *evidence = (struct ica_pair_evidence){
        .rule = ica_pair_rule_for(features),
        .embeddings = &rows->base,
    };
    enum ica_status status =
        features->metric ? apply_metric(evidence, features, order, work, err) : ICA_OK;
    if (!status && features->n_classes > 0) {
        status = compare_classes(evidence, features, order, err);
    }
    if (!status && evidence->classes && features->n_everyday > 0) {
        status = find_confidences(evidence, features, err);
    }
    return status;
}

double ica_pair_evidence_confidence(const struct ica_pair_evidence *evidence, const size_t *images,
                                    size_t n)
{
    double sum = 0;
    for (size_t i = 0; evidence->confidences && i < n; i++) {
        sum += evidence->confidences[images[i]];
    }
    return sum / (double)n;
}

void ica_pair_evidence_clear(struct ica_pair_evidence *evidence)
{
    ica_cosine_distance_clear(&evidence->mapped_distance);
    ica_cosine_distance_clear(&evidence->class_distance);
    free(evidence->confidences);
    free(evidence->mapped);
    free(evidence->roots);
    *evidence = (struct ica_pair_evidence){0};
}
