/* SPDX-License-Identifier: Apache-2.0 */
/* An immutable, reference-counted matrix of embeddings. One that only appends rows to an older
 * matrix shares its memory. */
#include "domain/vectors/vector_matrix.h"

#include <stdlib.h>
#include <string.h>

#include "base/large_array.h"
#include "base/memory.h"
#include "base/order.h"
#include "domain/vectors/dot.h"

#define MIN_SPARE_ROWS 256

/* Spare rows are never touched, so they take address space but no memory. */
struct ica_vector_block {
    atomic_size_t n_users;
    size_t n_used; /* rows in use by a matrix, which must not be overwritten */
    size_t capacity;
    struct ica_large_array values;
};

static struct ica_vector_block *block_new(size_t n, size_t dim)
{
    struct ica_vector_block *block = calloc(1, sizeof *block);
    if (!block) {
        return NULL;
    }
    block->capacity = n + n / 4 + MIN_SPARE_ROWS;
    block->values = ica_large_array_new(block->capacity, dim);
    if (!block->values.numbers) {
        free(block);
        return NULL;
    }
    return block;
}

static bool only_appends(const struct ica_vector_source *source,
                         const struct ica_vector_matrix *older)
{
    return older && older->n <= source->n && source->n <= older->block->capacity &&
           older->n == older->block->n_used &&
           (older->n == 0 ||
            memcmp(older->keys, source->keys, older->n * sizeof *older->keys) == 0);
}

static enum ica_status fill_row(struct ica_vector_matrix *matrix, size_t i,
                                const struct ica_vector_source *source,
                                const struct ica_vector_matrix *older, struct ica_error *err)
{
    struct ica_vector_key key = source->keys[i];
    float *row = matrix->rows + i * matrix->dim;
    matrix->keys[i] = key;
    if (!older || !ica_vector_matrix_has(older, key)) {
        enum ica_status status = source->read(source->context, key, row, err);
        if (!status) {
            (void)ica_unit_length(row, matrix->dim, row);
        }
        return status;
    }
    if (matrix->block != older->block) {
        size_t known = ica_vector_matrix_find(older, key.image);
        memcpy(row, older->rows + known * matrix->dim, matrix->dim * sizeof *row);
    }
    return ICA_OK;
}

enum ica_status ica_vector_matrix_make(struct ica_vector_matrix **out,
                                       const struct ica_vector_source *source,
                                       const struct ica_vector_matrix *older, struct ica_error *err)
{
    struct ica_vector_matrix *matrix = calloc(1, sizeof *matrix);
    *out = NULL;
    if (!matrix) {
        return ica_error_nomem(err, "the embeddings");
    }
    matrix->n_users = 1;
    matrix->n = source->n;
    matrix->dim = source->dim;
    matrix->keys = ica_array_new(source->n, sizeof *matrix->keys);
    matrix->block = only_appends(source, older) ? older->block : block_new(source->n, source->dim);
    if (matrix->block) {
        atomic_fetch_add(&matrix->block->n_users, 1);
        matrix->rows = matrix->block->values.numbers;
    }
    if (!matrix->keys || !matrix->block) {
        ica_vector_matrix_release(matrix);
        return ica_error_nomem(err, "the embeddings");
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < source->n && !status; i++) {
        status = fill_row(matrix, i, source, older, err);
    }
    if (status) {
        ica_vector_matrix_release(matrix);
        return status;
    }
    matrix->block->n_used = matrix->n;
    *out = matrix;
    return ICA_OK;
}

size_t ica_vector_matrix_find(const struct ica_vector_matrix *matrix, int64_t image)
{
    size_t low = 0;
    ICA_LOWER_BOUND(low, matrix->n, k, matrix->keys[k].image < image);
    return low < matrix->n && matrix->keys[low].image == image ? low : SIZE_MAX;
}

bool ica_vector_matrix_has(const struct ica_vector_matrix *matrix, struct ica_vector_key key)
{
    size_t row = matrix ? ica_vector_matrix_find(matrix, key.image) : SIZE_MAX;
    return row != SIZE_MAX && matrix->keys[row].version == key.version;
}

struct ica_vector_matrix *ica_vector_matrix_keep(struct ica_vector_matrix *matrix)
{
    atomic_fetch_add(&matrix->n_users, 1);
    return matrix;
}

void ica_vector_matrix_release(struct ica_vector_matrix *matrix)
{
    if (!matrix || atomic_fetch_sub(&matrix->n_users, 1) != 1) {
        return;
    }
    if (matrix->block && atomic_fetch_sub(&matrix->block->n_users, 1) == 1) {
        ica_large_array_clear(&matrix->block->values);
        free(matrix->block);
    }
    free(matrix->keys);
    free(matrix);
}
