/* SPDX-License-Identifier: Apache-2.0 */
/* Divides rows into groups, and merges lookalike groups by average linkage on their means. */
#include "domain/clustering/auto/row_groups.h"

#include <math.h>
#include <string.h>

#include "domain/clustering/index_sort.h"
#include "domain/vectors/dot.h"

struct ica_row_groups ica_rows_divide(struct ica_rows rows, const int32_t labels[], size_t n_labels,
                                      struct ica_scratch *scratch)
{
    struct ica_row_groups out = {ica_scratch_array(scratch, n_labels, sizeof *out.items), 0};
    size_t *next = ica_scratch_array(scratch, n_labels, sizeof *next);
    size_t *sorted = ica_scratch_array(scratch, rows.n, sizeof *sorted);
    if (scratch->failed) {
        return out;
    }
    for (size_t i = 0; i < rows.n; i++) {
        if (labels[rows.items[i]] >= 0) {
            next[labels[rows.items[i]]]++;
        }
    }
    for (size_t label = 0, start = 0; label < n_labels; label++) {
        size_t size = next[label];
        if (size > 0) {
            out.items[out.n++] = (struct ica_rows){sorted + start, size};
        }
        next[label] = start;
        start += size;
    }
    for (size_t i = 0; i < rows.n; i++) {
        if (labels[rows.items[i]] >= 0) {
            sorted[next[labels[rows.items[i]]]++] = rows.items[i];
        }
    }
    return out;
}

void ica_rows_sum(const struct ica_features *features, struct ica_rows rows, double sum[])
{
    size_t dim = features->dim;
    memset(sum, 0, dim * sizeof *sum);
    for (size_t i = 0; i < rows.n; i++) {
        const float *embedding = features->embeddings + rows.items[i] * dim;
        double length = sqrt(ica_dot(embedding, embedding, dim));
        ica_add_scaled(sum, embedding, length > 0 ? 1 / length : 0, dim);
    }
}

double *ica_rows_mean(const struct ica_features *features, struct ica_rows rows,
                      struct ica_scratch *scratch)
{
    double *mean = ica_scratch_array(scratch, features->dim, sizeof *mean);
    if (mean) {
        ica_rows_sum(features, rows, mean);
        for (size_t k = 0; k < features->dim; k++) {
            mean[k] /= (double)rows.n;
        }
    }
    return mean;
}

/* The cosines of the groups' centred means, n x n; NULL if `scratch` fails. */
static double *compare_means(const struct ica_features *features, const double centre[],
                             struct ica_row_groups groups, struct ica_scratch *scratch)
{
    size_t dim = features->dim;
    double *sum = ica_scratch_array(scratch, dim, sizeof *sum);
    float *numbers = ica_scratch_array(scratch, groups.n, dim * sizeof *numbers);
    const float **means = ica_scratch_array(scratch, groups.n, sizeof *means);
    double *cosines = ica_scratch_array(scratch, groups.n * groups.n, sizeof *cosines);
    if (scratch->failed) {
        return NULL;
    }
    for (size_t g = 0; g < groups.n; g++) {
        float *mean = numbers + g * dim;
        ica_rows_sum(features, groups.items[g], sum);
        for (size_t k = 0; k < dim; k++) {
            mean[k] = (float)(sum[k] / (double)groups.items[g].n - centre[k]);
        }
        (void)ica_unit_length(mean, dim, mean);
        means[g] = mean;
    }
    ica_dot_block(means, groups.n, means, groups.n, dim, cosines);
    return cosines;
}

size_t *ica_lookalikes_find(const struct ica_features *features, const double centre[],
                            struct ica_row_groups groups, const int32_t families[],
                            double min_cosine, struct ica_scratch *scratch)
{
    size_t n = groups.n;
    size_t *first = ica_scratch_array(scratch, n, sizeof *first);
    double *cosines = compare_means(features, centre, groups, scratch);
    if (!cosines) {
        return NULL;
    }
    ica_index_fill(first, n);
    for (;;) {
        size_t a = 0;
        size_t b = 0;
        double highest = min_cosine;
        for (size_t i = 0; i < n; i++) {
            for (size_t j = i + 1; j < n && first[i] == i; j++) {
                if (first[j] == j && cosines[i * n + j] >= highest &&
                    (!families || families[i] == families[j])) {
                    highest = cosines[i * n + j];
                    a = i;
                    b = j;
                }
            }
        }
        if (a == b) {
            return first;
        }
        for (size_t g = 0; g < n; g++) {
            cosines[a * n + g] = cosines[g * n + a] = (cosines[a * n + g] + cosines[b * n + g]) / 2;
            first[g] = first[g] == b ? a : first[g];
        }
    }
}
