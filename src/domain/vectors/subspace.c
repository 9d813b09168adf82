/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/vectors/subspace.h"

#include "base/memory.h"
#include "domain/vectors/principal_axes.h"
#include "domain/vectors/row_packs.h"

#define SAMPLE_ROWS 2048
#define N_ROUNDS    2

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

float **ica_subspace_project(const struct ica_subspace *self, const float *const rows[], size_t n,
                             struct ica_scratch *scratch)
{
    float *components = ica_products(rows, n, self->axes, self->n_axes, self->dim, scratch);
    float **out = ica_scratch_array(scratch, n, sizeof *out);
    for (size_t i = 0; i < n && out; i++) {
        out[i] = components + i * self->n_axes;
    }
    return out;
}
