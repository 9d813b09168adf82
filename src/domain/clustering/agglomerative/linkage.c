/* SPDX-License-Identifier: Apache-2.0 */
/* Ward's method ("Hierarchical grouping to optimize an objective function", 1963) on a matrix of
 * costs, which are updated in place (Lance and Williams 1967). */
#include "domain/clustering/agglomerative/linkage.h"

#include <math.h>

#include "domain/clustering/agglomerative/nearest_chain.h"

struct ward {
    struct ica_group_metric base;
    struct ica_distance_matrix *costs;
    double *weights; /* per group */
};

static double cost(const struct ica_group_metric *base, size_t a, size_t b)
{
    return *ica_distance_matrix_at(((const struct ward *)base)->costs, a, b);
}

/* Rounding must not take a cost below the nearer of the two parts, or chains might not end. */
static enum ica_status join(struct ica_group_metric *base, size_t a, size_t b, const size_t *others,
                            size_t n_others, struct ica_error *err)
{
    (void)err;
    struct ward *self = (struct ward *)base;
    double *weights = self->weights;
    for (const size_t *c = others; c < others + n_others; c++) {
        if (*c != a) {
            double to_a = cost(base, a, *c);
            double to_b = cost(base, b, *c);
            double joint = ((weights[a] + weights[*c]) * to_a + (weights[b] + weights[*c]) * to_b -
                            weights[*c] * cost(base, a, b)) /
                           (weights[a] + weights[b] + weights[*c]);
            *ica_distance_matrix_at(self->costs, a, *c) = fmax(joint, fmin(to_a, to_b));
        }
    }
    weights[a] += weights[b];
    return ICA_OK;
}

enum ica_status ica_ward_linkage(struct ica_distance_matrix *distances, double *weights,
                                 struct ica_edge *edges, struct ica_error *err)
{
    struct ward ward = {.base = {.n = distances->base.n,
                                 .known = true,
                                 .distance = cost,
                                 .search = ica_group_search_all,
                                 .join = join},
                        .costs = distances};
    ward.weights = weights;
    return ica_nearest_chain(&ward.base, ICA_WORK_ALONE, edges, err);
}
