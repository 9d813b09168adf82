/* SPDX-License-Identifier: Apache-2.0 */
/* Whether images are of one kind. Clustering and classifying only compare images with each other,
 * which says little if there are few. So this asks how alike the images of a kind usually are. */
#ifndef ICA_DOMAIN_CLUSTERING_LIKENESS_H
#define ICA_DOMAIN_CLUSTERING_LIKENESS_H

#include "domain/features.h"

/* What the cosine of two images means, for one type of embedding. */
struct ica_cosine_scale {
    double unrelated; /* the usual one of unrelated images */
    double related;   /* images that are less alike are never one group */
    double same_kind; /* few in a thousand unrelated pairs reach it */
};

struct ica_cosine_scale ica_cosine_scale_of(const struct ica_features *features);

/* Some examples are known by the mean of their unit vectors, and `square` is its squared length.
 * This says how much of the likeness within one kind to demand of a new member, from 0 to 1. It is
 * 1 for one example or a few similar ones, and falls as the examples prove their class broad. */
double ica_narrowness(struct ica_cosine_scale scale, double square);

/* Whether an image is alike enough to join the examples that have this mean. */
bool ica_is_like(struct ica_cosine_scale scale, const float image[], const float mean[],
                 size_t dim);

/* Write the mean of the unit vectors of `n` rows. */
void ica_mean_direction(const struct ica_features *features, const size_t rows[], size_t n,
                        float mean[]);

/* Remove from the `n` rows those that are not of one kind with the others, and return how many
 * remain: none, or at least two. They were picked from `n_candidates` >= `n` images, some of which
 * are alike by chance. `mean` is a buffer for one embedding. */
size_t ica_keep_one_kind(const struct ica_features *features, struct ica_cosine_scale scale,
                         size_t rows[], size_t n, size_t n_candidates, float mean[]);

#endif
