/* SPDX-License-Identifier: Apache-2.0 */
/* A linear layer on top of one particular model's embeddings. */
#include "domain/weight_rows.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/row_packs.h"

bool ica_weight_rows_fit(const struct ica_weight_rows *rows, const struct ica_model *model)
{
    return rows->dim == model->dim && strcmp(rows->model_name, model->name) == 0 &&
           strcmp(rows->weights_sha256, model->weights_sha256) == 0;
}

void ica_weight_rows_apply(const struct ica_weight_rows *rows, const float *vector, float *out)
{
    double length = sqrt(ica_dot(vector, vector, rows->dim));
    for (size_t i = 0; i < rows->n; i++) {
        double sum = ica_dot(rows->weights + i * rows->dim, vector, rows->dim);
        out[i] = (float)((double)rows->biases[i] + (length > 0 ? sum / length : 0));
    }
}

void ica_weight_rows_apply_block(const struct ica_weight_rows *rows, const float *const vectors[],
                                 size_t n, float *const out[], struct ica_scratch *scratch)
{
    const float **weights = ica_scratch_array(scratch, rows->n, sizeof *weights);
    for (size_t k = 0; k < rows->n && weights; k++) {
        weights[k] = rows->weights + k * rows->dim;
    }
    const float *sums = ica_products(vectors, n, weights, rows->n, rows->dim, scratch);
    for (size_t i = 0; i < n && sums; i++) {
        double length = sqrt(ica_dot(vectors[i], vectors[i], rows->dim));
        float scale = length > 0 ? (float)(1 / length) : 0;
        for (size_t k = 0; k < rows->n; k++) {
            out[i][k] = rows->biases[k] + scale * sums[i * rows->n + k];
        }
    }
}

void ica_weight_rows_clear(struct ica_weight_rows *rows)
{
    ica_texts_free(rows->names, rows->n);
    free(rows->weights);
    free(rows->biases);
    *rows = (struct ica_weight_rows){0};
}
