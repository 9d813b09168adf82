/* SPDX-License-Identifier: Apache-2.0 */
/* A linear layer on top of a model's embeddings. It is learnt for one model and invalid for any
 * other. */
#ifndef ICA_DOMAIN_WEIGHT_ROWS_H
#define ICA_DOMAIN_WEIGHT_ROWS_H

#include <stddef.h>

#include "base/scratch.h"
#include "domain/model.h"

/* Starts all zero. */
struct ica_weight_rows {
    char model_name[ICA_MAX_MODEL_NAME];
    char weights_sha256[ICA_SHA256_HEX_SIZE]; /* hash of the model's weights */
    size_t n;
    size_t dim;
    char **names;   /* owned, as each of the n names is */
    float *weights; /* owned; n x dim */
    float *biases;  /* owned; n */
};

/* Whether the rows were learnt for `model`. */
bool ica_weight_rows_fit(const struct ica_weight_rows *rows, const struct ica_model *model);

/* out[i] = biases[i] + weights[i] * vector / |vector|, for all n rows; the same bits on every
 * processor. `vector` has rows->dim numbers; one of length 0 gives the biases. */
void ica_weight_rows_apply(const struct ica_weight_rows *rows, const float *vector, float *out);

/* The same in float for `n` vectors, which is many times faster. Does nothing if `scratch` fails.
 */
void ica_weight_rows_apply_block(const struct ica_weight_rows *rows, const float *const vectors[],
                                 size_t n, float *const out[], struct ica_scratch *scratch);

/* Free everything and return to all zero. */
void ica_weight_rows_clear(struct ica_weight_rows *rows);

#endif
