/* SPDX-License-Identifier: Apache-2.0 */
/* Half a matrix of floats, filled in blocks of rows and columns. */
#include "domain/vectors/distance_matrix.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/block_loop.h"

#define FILL_ROWS    16
#define FILL_COLUMNS 64

struct fill {
    struct ica_float_matrix *matrix;
    const struct ica_distance *source;
    bool bounds;
    const size_t *rows;
};

/* The rows of one block, right of the diagonal. */
static void fill_rows(void *context, size_t first, size_t n_rows, struct ica_scratch *scratch)
{
    (void)scratch;
    const struct fill *fill = context;
    size_t n = fill->matrix->n;
    double distances[FILL_ROWS * FILL_COLUMNS];
    for (size_t begin = first + 1; begin < n; begin += FILL_COLUMNS) {
        size_t width = n - begin < FILL_COLUMNS ? n - begin : FILL_COLUMNS;
        (fill->bounds ? ica_distance_bounds : ica_distance_block)(
            fill->source, fill->rows + first, n_rows, fill->rows + begin, width, distances);
        for (size_t r = 0; r < n_rows; r++) {
            for (size_t c = 0; c < width; c++) {
                if (begin + c > first + r) {
                    *ica_float_matrix_at(fill->matrix, first + r, begin + c) =
                        (float)distances[r * width + c];
                }
            }
        }
    }
}

enum ica_status ica_float_matrix_init(struct ica_float_matrix *matrix,
                                      const struct ica_distance *source, bool bounds,
                                      const size_t *rows, size_t n, struct ica_work work,
                                      struct ica_error *err)
{
    struct fill fill = {.matrix = matrix, .source = source, .bounds = bounds, .rows = rows};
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
