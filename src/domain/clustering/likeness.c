/* SPDX-License-Identifier: Apache-2.0 */
/* An image's likeness to a mean is their cosine apart from what all images share. For an unrelated
 * image it stays near 0, however many examples the mean has, while it rises for one of their kind.
 *
 * The constants were chosen on the embeddings in tests/data/main-job. */
#include "domain/clustering/likeness.h"

#include <math.h>
#include <stdint.h>
#include <string.h>

#include "domain/vectors/dot.h"

/* The squared length of the mean of two images of a kind, apart from what all images share. */
#define NARROW_SHARE 0.65
#define LEAST_SQUARE 0.01 /* the mean of many unrelated images has no direction of its own */
#define CHANCE       0.05 /* the likeness that a pair gains as its candidates grow e-fold */

/* The expected cosine of two vectors whose numbers are unrelated. It is 0 if those scatter around
 * 0, as DINOv2's do, and about a quarter after a ReLU. The sum is of integers, so that the order of
 * the rows does not matter. */
static double chance_cosine(const struct ica_features *features)
{
    uint64_t total = 0;
    for (size_t row = 0; row < features->n; row++) {
        const float *image = features->embeddings + row * features->dim;
        double square = ica_dot(image, image, features->dim);
        double sum = 0;
        for (size_t k = 0; k < features->dim; k++) {
            sum += (double)image[k];
        }
        double share = square > 0 ? sum * sum / (square * (double)features->dim) : 0;
        total += (uint64_t)(UINT16_MAX * share);
    }
    return total > 0 ? (double)total / UINT16_MAX / (double)features->n : 0;
}

struct ica_cosine_scale ica_cosine_scale_of(const struct ica_features *features)
{
    static const struct ica_cosine_scale mapped = {0.07, 0.3, 0.45};
    static const struct ica_cosine_scale image_text = {0.5, 0.6, 0.72}; /* CLIP and SigLIP */
    static const struct ica_cosine_scale default_model = {0.26, 0.38, 0.52};
    static const struct ica_cosine_scale centred = {0, 0.15, 0.35};
    if (features->is_mapped) {
        return mapped;
    }
    if (features->is_image_text) {
        return image_text;
    }
    if (features->n_everyday > 0) {
        return default_model;
    }
    /* Vectors in a narrow cone may have kinds that differ very little, so no model is held to more
     * than the default one. */
    double chance = fmin(chance_cosine(features), default_model.unrelated);
    return (struct ica_cosine_scale){chance, chance + (1 - chance) * centred.related,
                                     chance + (1 - chance) * centred.same_kind};
}

/* A product of unit vectors or their means, on a scale where unrelated images have 0. */
static double beyond_unrelated(struct ica_cosine_scale scale, double product)
{
    return (product - scale.unrelated) / (1 - scale.unrelated);
}

static double likeness(struct ica_cosine_scale scale, double product, double square)
{
    return beyond_unrelated(scale, product) /
           sqrt(fmax(LEAST_SQUARE, beyond_unrelated(scale, square)));
}

/* The product of the image's unit vector with `mean`. */
static double product_with(const float image[], const float mean[], size_t dim)
{
    double length = sqrt(ica_dot(image, image, dim));
    return length > 0 ? ica_dot(image, mean, dim) / length : 0;
}

double ica_narrowness(struct ica_cosine_scale scale, double square)
{
    double share = fmax(0, fmin(1, beyond_unrelated(scale, square) / NARROW_SHARE));
    return share * share;
}

bool ica_is_like(struct ica_cosine_scale scale, const float image[], const float mean[], size_t dim)
{
    double square = ica_dot(mean, mean, dim);
    return likeness(scale, product_with(image, mean, dim), square) >=
           ica_narrowness(scale, square) * beyond_unrelated(scale, scale.same_kind);
}

void ica_mean_direction(const struct ica_features *features, const size_t rows[], size_t n,
                        float mean[])
{
    size_t dim = features->dim;
    memset(mean, 0, dim * sizeof *mean);
    for (size_t i = 0; i < n; i++) {
        const float *image = features->embeddings + rows[i] * dim;
        double length = sqrt(ica_dot(image, image, dim));
        float weight = length > 0 ? (float)(1 / (length * (double)n)) : 0;
        for (size_t k = 0; k < dim; k++) {
            mean[k] += weight * image[k];
        }
    }
}

/* The likeness of one of `n` images to the others, given the mean of all. */
static double likeness_to_others(struct ica_cosine_scale scale, double product, double square,
                                 double n)
{
    return likeness(scale, (n * product - 1) / (n - 1),
                    (n * n * square - 2 * n * product + 1) / ((n - 1) * (n - 1)));
}

/* Strangers also blur the mean of a kind among them, so each round removes only those that are less
 * alike than the average. */
size_t ica_keep_one_kind(const struct ica_features *features, struct ica_cosine_scale scale,
                         size_t rows[], size_t n, size_t n_candidates, float mean[])
{
    size_t dim = features->dim;
    while (n > 1) {
        ica_mean_direction(features, rows, n, mean);
        double square = ica_dot(mean, mean, dim);
        double demand = beyond_unrelated(scale, scale.same_kind) +
                        CHANCE * log((double)n_candidates / (double)n) / (double)(n - 1);
        double average = likeness_to_others(scale, square, square, (double)n);
        size_t n_kept = 0;
        for (size_t i = 0; i < n; i++) {
            double product = product_with(features->embeddings + rows[i] * dim, mean, dim);
            if (likeness_to_others(scale, product, square, (double)n) >= fmin(demand, average)) {
                rows[n_kept++] = rows[i];
            }
        }
        if (n_kept == n) {
            return average >= demand ? n : 0;
        }
        n = n_kept;
    }
    return 0;
}
