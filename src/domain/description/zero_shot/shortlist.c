/* SPDX-License-Identifier: Apache-2.0 */
/* The estimates are products of principal components. The axes come from the names and not from the
 * images, so that a kind that is rare in the set is scored as well as a common one. */
#include "domain/description/zero_shot/shortlist.h"

#include <math.h>

#include "domain/vectors/dot.h"
#include "domain/vectors/row_packs.h"

#define N_AXES 192
/* A name is shortlisted if its estimate is within this of the best one. That is about five times an
 * estimate's typical error. */
#define MARGIN 0.03F

/* Working memory, with room for every name. */
struct shortlist {
    size_t *names;
    const float **embeddings;
    double *cosines;
};

struct ica_shortlister ica_shortlister_new(const struct ica_name_columns *names,
                                           struct ica_parallel *parallel,
                                           struct ica_scratch *scratch)
{
    const struct ica_subspace subspace = ica_subspace_find(
        names->embeddings, names->n, names->tree->vocabulary->dim, N_AXES, parallel, scratch);
    return (struct ica_shortlister){.names = names,
                                    .subspace = subspace,
                                    .components = (const float *const *)ica_subspace_project(
                                        &subspace, names->embeddings, names->n, scratch)};
}

static void correct_best(const struct ica_name_columns *names, const float *image,
                         struct shortlist list, float cosines[])
{
    float best = -HUGE_VALF;
    size_t n = 0;
    for (size_t i = 0; i < names->n; i++) {
        float score = cosines[i] - names->biases[i];
        best = score > best ? score : best;
    }
    for (size_t i = 0; i < names->n; i++) {
        if (cosines[i] - names->biases[i] > best - MARGIN) {
            list.names[n] = i;
            list.embeddings[n++] = names->embeddings[i];
        }
    }
    ica_dot_block_fast(list.embeddings, n, &image, 1, names->tree->vocabulary->dim, list.cosines);
    for (size_t i = 0; i < n; i++) {
        cosines[list.names[i]] = (float)list.cosines[i];
    }
}

float *ica_shortlister_cosines(const struct ica_shortlister *self, const float *const images[],
                               size_t n, struct ica_scratch *scratch)
{
    size_t n_names = self->names->n;
    const struct shortlist list = {
        .names = ica_scratch_array(scratch, n_names, sizeof *list.names),
        .embeddings = ica_scratch_array(scratch, n_names, sizeof *list.embeddings),
        .cosines = ica_scratch_array(scratch, n_names, sizeof *list.cosines)};
    float **components = ica_subspace_project(&self->subspace, images, n, scratch);
    float *cosines = ica_products((const float *const *)components, n, self->components, n_names,
                                  N_AXES, scratch);
    for (size_t i = 0; i < n && cosines; i++) {
        correct_best(self->names, images[i], list, cosines + i * n_names);
    }
    return cosines;
}
