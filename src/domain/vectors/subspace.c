/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/vectors/subspace.h"

#include <stdatomic.h>
#include <string.h>

#include "base/memory.h"
#include "domain/vectors/principal_axes.h"
#include "domain/vectors/row_packs.h"

#define SAMPLE_ROWS 2048
#define N_ROUNDS    2

struct projection {
    const struct ica_subspace *subspace;
    const float *const *rows;
    size_t n;
    float **out;
    atomic_bool has_failed;
};

struct ica_subspace ica_subspace_find(const float *const rows[], size_t n, size_t dim,
                                      size_t n_axes, struct ica_parallel *parallel,
                                      struct ica_scratch *scratch)
{
    size_t n_sample = ica_size_min(n, SAMPLE_ROWS);
    const float **drawn = ica_array_new(n_sample, sizeof *drawn);
    for (size_t i = 0; i < n_sample && drawn; i++) {
        drawn[i] = rows[i * n / n_sample];
    }
    struct ica_cosine_distance sample = {0};
    scratch->failed |= !drawn || ica_cosine_distance_init_rows(&sample, drawn, n_sample, dim, NULL);
    const struct ica_axes_search search = {
        .rows = &sample, .n_sample = n_sample, .n_axes = n_axes, .n_rounds = N_ROUNDS};
    const double *found = ica_principal_axes(&search, parallel, scratch);
    float **axes = ica_scratch_matrix(scratch, n_axes, dim);
    for (size_t i = 0; axes && i < n_axes * dim; i++) {
        axes[0][i] = (float)found[i];
    }
    ica_cosine_distance_clear(&sample);
    return (struct ica_subspace){.dim = dim, .n_axes = n_axes, .axes = (const float *const *)axes};
}

static void project_pack(void *context, size_t pack)
{
    struct projection *self = context;
    const struct ica_subspace *subspace = self->subspace;
    struct ica_scratch scratch = {0};
    size_t first = pack * ICA_PACK_ROWS;
    size_t n = ica_size_min(self->n - first, ICA_PACK_ROWS);
    const float *components = ica_products(self->rows + first, n, subspace->axes, subspace->n_axes,
                                           subspace->dim, &scratch);
    if (components) {
        memcpy(self->out[first], components, n * subspace->n_axes * sizeof *components);
    } else {
        atomic_store(&self->has_failed, true);
    }
    ica_scratch_clear(&scratch);
}

float **ica_subspace_project(const struct ica_subspace *self, const float *const rows[], size_t n,
                             struct ica_parallel *parallel, struct ica_scratch *scratch)
{
    struct projection projection = {.subspace = self,
                                    .rows = rows,
                                    .n = n,
                                    .out = ica_scratch_matrix(scratch, n, self->n_axes)};
    if (projection.out) {
        ica_parallel_run(parallel, ica_pack_count(n), project_pack, &projection);
    }
    scratch->failed |= atomic_load(&projection.has_failed);
    return scratch->failed ? NULL : projection.out;
}
