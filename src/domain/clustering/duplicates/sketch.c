/* SPDX-License-Identifier: Apache-2.0 */
/* A row's components along a few orthonormal axes, and the length of what is left of it. With
 * a = (head a, rest a), Cauchy and Schwarz give a.b <= head a . head b + |rest a| |rest b|, for any
 * axes; the tighter, the shorter the rests are. So the axes are the principal ones, around the
 * origin, of a sample. O(n dim) time for a fixed number of axes. */
#include "domain/clustering/duplicates/sketch.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/vector_units.h"
#include "domain/vectors/principal_axes.h"

#define AXES        (ICA_SKETCH_WIDTH - 1)
#define FEW_ROWS    1024
#define MAX_SAMPLE  512
#define MAX_ROUNDS  3
#define ROWS_A_TASK 256

struct axes {
    const struct ica_cosine_distance *rows;
    const size_t *points;
    const double *axes; /* AXES x dim, or NULL */
    struct ica_sketch *sketch;
};

/* Without axes, all of a row is rest: 1. */
static void sketch_rows(void *context, size_t task)
{
    const struct axes *axes = context;
    size_t dim = axes->rows->dim;
    size_t first = task * ROWS_A_TASK;
    size_t end = ica_size_min(axes->sketch->n, first + ROWS_A_TASK);
    for (size_t i = first; i < end; i++) {
        size_t point = axes->points[i];
        float *values = axes->sketch->values + i * ICA_SKETCH_WIDTH;
        double rest = 1;
        for (size_t a = 0; axes->axes && a < AXES; a++) {
            double value = ica_axis_component(axes->axes + a * dim, axes->rows, point);
            values[a] = (float)value;
            rest -= value * value;
        }
        values[AXES] = (float)sqrt(fmax(0, rest));
    }
}

enum ica_status ica_sketch_init(struct ica_sketch *sketch, const struct ica_cosine_distance *rows,
                                const size_t *points, size_t n, struct ica_parallel *parallel,
                                struct ica_error *err)
{
    *sketch = (struct ica_sketch){
        .n = n,
        .values = ica_array_new(n, ICA_SKETCH_WIDTH * sizeof *sketch->values),
    };
    struct ica_scratch scratch = {0};
    const struct ica_axes_search search = {.rows = rows,
                                           .points = points,
                                           .n_points = n,
                                           .n_sample = MAX_SAMPLE,
                                           .n_axes = AXES,
                                           .n_rounds = MAX_ROUNDS};
    struct axes axes = {rows, points,
                        n > FEW_ROWS ? ica_principal_axes(&search, parallel, &scratch) : NULL,
                        sketch};
    enum ica_status status = ICA_OK;
    if (!sketch->values || scratch.failed) {
        ica_sketch_clear(sketch);
        status = ica_error_nomem(err, "sketches of images");
    } else {
        ica_parallel_run(parallel, (n + ROWS_A_TASK - 1) / ROWS_A_TASK, sketch_rows, &axes);
    }
    ica_scratch_clear(&scratch);
    return status;
}

#define LANES ICA_SKETCH_LANES

typedef float lanes __attribute__((vector_size(LANES * sizeof(float))));

#define INLINE static inline __attribute__((always_inline))

INLINE void multiply_add(lanes *sum, const float *columns, float factor)
{
    lanes values;
    memcpy(&values, columns, sizeof values);
    *sum += values * factor;
}

/* Four times LANES columns at a time: sums that stay in registers only as variables of their own.
 */
EVERY_VECTOR_UNIT
void ica_sketch_multiply(const float *row, size_t row_stride, const float *columns,
                         size_t n_columns, float *products)
{
    size_t c = 0;
    for (; c + 4 * LANES <= n_columns; c += 4 * LANES) {
        lanes sum_0 = {0};
        lanes sum_1 = {0};
        lanes sum_2 = {0};
        lanes sum_3 = {0};
        for (size_t k = 0; k < ICA_SKETCH_WIDTH; k++) {
            const float *values = columns + k * n_columns + c;
            multiply_add(&sum_0, values, row[k * row_stride]);
            multiply_add(&sum_1, values + LANES, row[k * row_stride]);
            multiply_add(&sum_2, values + 2 * LANES, row[k * row_stride]);
            multiply_add(&sum_3, values + 3 * LANES, row[k * row_stride]);
        }
        memcpy(products + c, &sum_0, sizeof sum_0);
        memcpy(products + c + LANES, &sum_1, sizeof sum_1);
        memcpy(products + c + 2 * LANES, &sum_2, sizeof sum_2);
        memcpy(products + c + 3 * LANES, &sum_3, sizeof sum_3);
    }
    for (; c < n_columns; c += LANES) {
        lanes sum = {0};
        for (size_t k = 0; k < ICA_SKETCH_WIDTH; k++) {
            multiply_add(&sum, columns + k * n_columns + c, row[k * row_stride]);
        }
        memcpy(products + c, &sum, sizeof sum);
    }
}

void ica_sketch_clear(struct ica_sketch *sketch)
{
    free(sketch->values);
    *sketch = (struct ica_sketch){0};
}
