/* SPDX-License-Identifier: Apache-2.0 */
/* A small fitted model that predicts whether two images of a set belong in the same group. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_PAIR_MODEL_H
#define ICA_DOMAIN_CLUSTERING_AUTO_PAIR_MODEL_H

#include <stddef.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/clustering/auto/pair_evidence.h"
#include "domain/clustering/auto/pair_features.h"
#include "domain/clustering/auto/short_walks.h"
#include "domain/vectors/distance_matrix.h"

/* Maximum batch size of ica_pair_model_compare(). */
#define ICA_PAIR_MODEL_BLOCK 16

/* Starts all zero. */
struct ica_pair_model {
    struct ica_pair_calibration calibration;
    struct ica_pair_set set;
    struct ica_short_walks walks;
};

/* Scratch buffers of ica_pair_model_compare(). */
struct ica_pair_room {
    double *rest;    /* ICA_PAIR_MODEL_BLOCK x n */
    double *alike;   /* n */
    float *contexts; /* ICA_PAIR_MODEL_BLOCK x n_landmarks */
};

/* Prepare the model for the `n` rows `images`, 2 <= n <= ICA_MAX_DISTANCE_MATRIX, and set
 * `distances`, of n rows, to the negative log-odds of each pair. Borrows its inputs until cleared,
 * but not `distances`. Fails with ICA_EINVALID or ICA_ENOMEM; `*model` is then empty. */
enum ica_status ica_pair_model_init(struct ica_pair_model *model,
                                    const struct ica_pair_evidence *evidence, const size_t *images,
                                    size_t n, struct ica_parallel *parallel,
                                    struct ica_distance_matrix *distances,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* values[r * n + c] = log-odds of others[r], which is outside the set, and image c of the set, for
 * up to ICA_PAIR_MODEL_BLOCK others. */
void ica_pair_model_compare(const struct ica_pair_model *model, const size_t *others,
                            size_t n_others, double *values, const struct ica_pair_room *room);

/* Accepts an all-zero struct. */
void ica_pair_model_clear(struct ica_pair_model *model);

#endif
