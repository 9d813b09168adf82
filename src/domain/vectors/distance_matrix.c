/* SPDX-License-Identifier: Apache-2.0 */
/* All distances of a small set, kept in memory. */
#include "domain/vectors/distance_matrix.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/block_loop.h"

#define FILL_ROWS    16
#define FILL_COLUMNS 64

static void matrix_block(const struct ica_distance *base, const size_t *rows, size_t n_rows,
                         const size_t *columns, size_t n_columns, double *out)
{
    const struct ica_distance_matrix *self = (const struct ica_distance_matrix *)base;
    for (size_t r = 0; r < n_rows; r++) {
        for (size_t c = 0; c < n_columns; c++) {
            out[r * n_columns + c] =
                rows[r] == columns[c] ? 0 : *ica_distance_matrix_at(self, rows[r], columns[c]);
        }
    }
}

enum ica_status ica_distance_matrix_init(struct ica_distance_matrix *self, size_t n,
                                         struct ica_error *err)
{
    if (n > ICA_MAX_DISTANCE_MATRIX) {
        return ica_error_set(err, ICA_EINVALID, "A distance matrix has at most %d rows, not %zu.",
                             ICA_MAX_DISTANCE_MATRIX, n);
    }
    *self = (struct ica_distance_matrix){
        .base = {.n = n, .block = matrix_block},
        .values = ica_array_new(n * (n - (n > 0)) / 2, sizeof *self->values),
    };
    return self->values ? ICA_OK : ica_error_nomem(err, "a distance matrix");
}

/* Either kind of matrix is filled in blocks of rows and columns. */
struct fill {
    struct ica_distance_matrix *doubles;
    struct ica_float_matrix *floats;
    size_t n;
    const struct ica_distance *source;
    const size_t *rows; /* of the source; NULL = all */
    bool bounds;
};

static void source_rows(const struct fill *fill, size_t first, size_t count, size_t *out)
{
    for (size_t i = 0; i < count; i++) {
        out[i] = fill->rows ? fill->rows[first + i] : first + i;
    }
}

static void put(const struct fill *fill, size_t a, size_t b, double distance)
{
    if (fill->floats) {
        *ica_float_matrix_at(fill->floats, a, b) = (float)distance;
    } else {
        *ica_distance_matrix_at(fill->doubles, a, b) = distance;
    }
}

/* The rows of one block, right of the diagonal. */
static void fill_rows(void *context, size_t first, size_t n_rows, struct ica_scratch *scratch)
{
    (void)scratch;
    const struct fill *fill = context;
    size_t n = fill->n;
    size_t rows[FILL_ROWS];
    size_t columns[FILL_COLUMNS];
    double distances[FILL_ROWS * FILL_COLUMNS];
    source_rows(fill, first, n_rows, rows);
    for (size_t begin = first + 1; begin < n; begin += FILL_COLUMNS) {
        size_t n_columns = n - begin < FILL_COLUMNS ? n - begin : FILL_COLUMNS;
        source_rows(fill, begin, n_columns, columns);
        (fill->bounds ? ica_distance_bounds : ica_distance_block)(fill->source, rows, n_rows,
                                                                  columns, n_columns, distances);
        for (size_t r = 0; r < n_rows; r++) {
            for (size_t c = 0; c < n_columns; c++) {
                if (begin + c > first + r) {
                    put(fill, first + r, begin + c, distances[r * n_columns + c]);
                }
            }
        }
    }
}

static void fill_block(void *context, size_t block)
{
    const struct fill *fill = context;
    fill_rows(context, block * FILL_ROWS, ica_size_min(FILL_ROWS, fill->n - block * FILL_ROWS),
              NULL);
}

void ica_distance_matrix_fill(struct ica_distance_matrix *self, const struct ica_distance *source,
                              const size_t *rows, struct ica_parallel *parallel)
{
    struct fill fill = {.doubles = self, .n = self->base.n, .source = source, .rows = rows};
    ica_parallel_run(parallel, (self->base.n + FILL_ROWS - 1) / FILL_ROWS, fill_block, &fill);
}

void ica_distance_matrix_clear(struct ica_distance_matrix *self)
{
    free(self->values);
    *self = (struct ica_distance_matrix){0};
}

enum ica_status ica_float_matrix_init(struct ica_float_matrix *matrix,
                                      const struct ica_distance *source, bool bounds,
                                      const size_t *rows, size_t n, struct ica_work work,
                                      struct ica_error *err)
{
    struct fill fill = {.floats = matrix, .n = n, .source = source, .bounds = bounds, .rows = rows};
    *matrix = (struct ica_float_matrix){
        .n = n,
        .values = ica_array_new(n * (n - 1) / 2, sizeof *matrix->values),
    };
    const struct ica_block_loop loop = {.n_rows = n,
                                        .block_rows = FILL_ROWS,
                                        .visit = fill_rows,
                                        .context = &fill,
                                        .n_steps = n / 2,
                                        .total_steps = n};
    enum ica_status status = matrix->values ? ica_block_loop_run(&loop, work, err)
                                            : ica_error_nomem(err, "the distances of all pairs");
    if (status) {
        ica_float_matrix_clear(matrix);
    }
    return status;
}

void ica_float_matrix_clear(struct ica_float_matrix *matrix)
{
    free(matrix->values);
    *matrix = (struct ica_float_matrix){0};
}
