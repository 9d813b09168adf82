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
#include "domain/clustering/block_loop.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/row_packs.h"
#include "domain/vectors/subspace.h"

#define FEW_ROWS 1024
/* More axes rule out more pairs, but take longer to find and to multiply. There is one for this
 * many rows, and at most one for this many numbers of a row. */
#define ROWS_PER_AXIS    64
#define NUMBERS_PER_AXIS 7
/* Errors of e in two rows' components lower their product, and each squared rest, by less than 3 e.
 * Adding 6 e to the squared rests makes up for both. */
#define ERRORS_IN_REST 6

struct sketching {
    const struct ica_cosine_distance *rows;
    const size_t *points;
    struct ica_subspace subspace; /* without axes for few rows, of which all is then rest */
    struct ica_sketch *sketch;
};

static void project_pack(const struct sketching *self, size_t first, size_t n, float out[],
                         struct ica_scratch *scratch)
{
    const struct ica_product_kernel *kernel = ica_product_kernel_best();
    const struct ica_row_packs pack = ica_row_packs_new(1, self->rows->dim, scratch);
    uint32_t which[ICA_PACK_ROWS];
    for (size_t i = 0; i < n; i++) {
        which[i] = (uint32_t)self->points[first + i];
    }
    if (!scratch->failed) {
        ica_row_pack_fill(kernel, self->rows, which, n, pack.first);
        kernel->stream(pack.first, n, self->subspace.axes, self->subspace.n_axes, self->rows->dim,
                       out);
    }
}

static void sketch_pack(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    const struct sketching *self = context;
    const struct ica_sketch *sketch = self->sketch;
    size_t n_axes = sketch->width - 1;
    float *components = ica_scratch_array(scratch, n, n_axes * sizeof *components);
    if (self->subspace.axes) {
        project_pack(self, first, n, components, scratch);
    }
    for (size_t i = 0; i < n && !scratch->failed; i++) {
        float *values = sketch->values + (first + i) * sketch->width;
        memcpy(values, components + i * n_axes, n_axes * sizeof *values);
        double rest = fmax(0, 1 - ica_dot(values, values, n_axes));
        values[n_axes] = (float)sqrt(rest + ERRORS_IN_REST * sketch->error);
    }
}

enum ica_status ica_sketch_init(struct ica_sketch *sketch, const struct ica_cosine_distance *rows,
                                const size_t *points, size_t n, struct ica_parallel *parallel,
                                struct ica_error *err)
{
    size_t n_axes = ica_size_max(ICA_SKETCH_MIN_AXES,
                                 ica_size_min(n / ROWS_PER_AXIS, rows->dim / NUMBERS_PER_AXIS));
    *sketch = (struct ica_sketch){
        .n = n,
        .width = n_axes + 1,
        .values = ica_array_new(n, (n_axes + 1) * sizeof *sketch->values),
        .error = sqrt((double)n_axes) * ica_product_error(ica_size_max(rows->dim, n_axes)),
    };
    struct ica_scratch scratch = {0};
    struct sketching self = {.rows = rows, .points = points, .sketch = sketch};
    const float **vectors = ica_scratch_array(&scratch, n, sizeof *vectors);
    for (size_t i = 0; i < n && vectors; i++) {
        vectors[i] = rows->rows[points[i]];
    }
    if (vectors && n > FEW_ROWS) {
        self.subspace = ica_subspace_find(vectors, n, rows->dim, n_axes, parallel, &scratch);
    }
    const struct ica_block_loop loop = {
        .n_rows = n, .block_rows = ICA_PACK_ROWS, .visit = sketch_pack, .context = &self};
    enum ica_status status =
        !sketch->values || scratch.failed
            ? ica_error_nomem(err, "sketches of images")
            : ica_block_loop_run(&loop, (struct ica_work){.parallel = parallel}, err);
    if (status) {
        ica_sketch_clear(sketch);
    }
    ica_scratch_clear(&scratch);
    return status;
}

void ica_sketch_clear(struct ica_sketch *sketch)
{
    free(sketch->values);
    *sketch = (struct ica_sketch){0};
}
