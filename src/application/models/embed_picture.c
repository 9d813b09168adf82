/* SPDX-License-Identifier: Apache-2.0 */
/* Embeds a decoded image: one square crop, or the mean of several for an elongated image. */
#include "application/models/embed_picture.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/image/multi_crop.h"
#include "domain/model.h"

/* A model may overflow on a single strange image, which must not spoil the distances of all. */
static bool all_finite(const float *values, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (!isfinite(values[i])) {
            return false;
        }
    }
    return true;
}

/* The mean of `n_rows` rows; a single row is copied exactly. */
static void average(const float *rows, size_t n_rows, size_t n_columns, float *out)
{
    for (size_t column = 0; column < n_columns; column++) {
        double sum = 0;
        for (size_t row = 0; row < n_rows; row++) {
            sum += (double)rows[row * n_columns + column];
        }
        out[column] = (float)(sum / (double)n_rows);
    }
}

enum ica_status ica_embed_picture(struct ica_embedder *embedder, const struct ica_pixels *picture,
                                  float *vector, float *probabilities, struct ica_error *err)
{
    const struct ica_model *model = &embedder->model;
    size_t dim = model->dim;
    size_t n_classes = model->n_classes;
    struct ica_pixels squares[ICA_MAX_PICTURE_SQUARES];
    uint32_t n = 0;
    for (; n < ica_column_count(picture) && n < ICA_MAX_PICTURE_SQUARES; n++) {
        squares[n] = ica_column_at(picture, n);
    }
    float *vectors = ica_array_new(n * (dim + n_classes), sizeof *vectors);
    if (!vectors) {
        return ica_error_nomem(err, "an embedding");
    }
    float *logits = vectors + n * dim;
    enum ica_status status =
        ica_embedder_embed(embedder, n, squares, vectors, n_classes ? logits : NULL, err);
    if (!status && !all_finite(vectors, n * (dim + n_classes))) {
        status =
            ica_error_set(err, ICA_EMODEL, "The model returned NaN or infinity for this image.");
    }
    for (uint32_t i = 0; i < n && n_classes && !status; i++) {
        ica_probabilities_from_logits(logits + i * n_classes, n_classes);
    }
    if (!status) {
        average(vectors, n, dim, vector);
        average(logits, n, n_classes, probabilities);
    }
    free(vectors);
    return status;
}
