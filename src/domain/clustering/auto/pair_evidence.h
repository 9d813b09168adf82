/* SPDX-License-Identifier: Apache-2.0 */
/* The inputs of the pair model, which predicts whether two images belong together. Used by `auto`
 * and by incremental clustering. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_PAIR_EVIDENCE_H
#define ICA_DOMAIN_CLUSTERING_AUTO_PAIR_EVIDENCE_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/auto/pair_weights.h"
#include "domain/features.h"
#include "domain/vectors/cosine_distance.h"

/* Starts all zero. It points into itself, so it must not be copied. */
struct ica_pair_evidence {
    const struct ica_pair_rule *rule;
    const struct ica_distance
        *embeddings; /* cosine distances, in the model's metric if it has one */
    /* distances of square roots of class probabilities, or NULL */
    const struct ica_distance *classes;
    double *confidences; /* owned, per row: probability of the best everyday class; or NULL */

    float *mapped; /* owned: the embeddings after the metric, or NULL */
    float *roots;  /* owned: those square roots; NULL if the features supply them */
    struct ica_cosine_distance mapped_distance;
    struct ica_cosine_distance class_distance;
};

/* Row i of the evidence, like row i of `rows`, is image order[i] of `features`. Borrows all three
 * until cleared. Fails with ICA_ECANCELLED or ICA_ENOMEM; the caller clears `*evidence` even
 * then. */
enum ica_status ica_pair_evidence_init(struct ica_pair_evidence *evidence,
                                       const struct ica_features *features, const size_t *order,
                                       const struct ica_cosine_distance *rows, struct ica_work work,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* The mean confidence of the n > 0 rows `images`; 0 without everyday classes. */
double ica_pair_evidence_confidence(const struct ica_pair_evidence *evidence, const size_t *images,
                                    size_t n);

/* Accepts an all-zero struct. */
void ica_pair_evidence_clear(struct ica_pair_evidence *evidence);

#endif
