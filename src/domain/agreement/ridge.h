/* SPDX-License-Identifier: Apache-2.0 */
/* A linear classifier of embeddings: ridge regression on one-hot labels. Its leave-one-out
 * predictions have a closed form, so one fit gives an exact cross-validation. */
#ifndef ICA_DOMAIN_AGREEMENT_RIDGE_H
#define ICA_DOMAIN_AGREEMENT_RIDGE_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "base/scratch.h"

#define ICA_RIDGE_BATCH 32 /* rows that are scored at a time */

struct ica_ridge {
    /* Set by the caller, and borrowed. */
    const float **rows;    /* n >= 1 embeddings of any length */
    const size_t *classes; /* per row, below n_classes */
    size_t n;
    size_t dim;
    size_t n_classes;
    double penalty;  /* the L2 penalty, relative to the total variance of the rows */
    bool is_centred; /* the rows come from a centred set, so the fit needs no intercept */

    /* Set by the fit. */
    double *mean;  /* the mean of the normalised rows */
    float *factor; /* dim x dim: the Cholesky factor of their scatter matrix plus the penalty */
    float **sums;  /* per class: the sum of its whitened rows */
    size_t *sizes; /* per class */
};

/* O(n dim^2 + dim^3). The arrays belong to `memory`. Reports progress as ICA_STAGE_CLUSTERING.
 * Fails with ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_ridge_fit(struct ica_ridge *ridge, struct ica_work work,
                              struct ica_scratch *memory, struct ica_error *err) ICA_MUST_CHECK;

/* scores[i * n_classes + c] = what a fit without row `first` + i predicts for it: near 1 if it is
 * typical of class c, and near 0 if not. `n` is at most ICA_RIDGE_BATCH, and `buffer` has room for
 * `n` rows. Thread-safe. */
void ica_ridge_score(const struct ica_ridge *ridge, size_t first, size_t n, float *buffer,
                     double *scores);

/* Fill the `dim` weights of class `c` and return its bias, to score new rows of unit length. */
double ica_ridge_weights(const struct ica_ridge *ridge, size_t c, float weights[]);

#endif
