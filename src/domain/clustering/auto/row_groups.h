/* SPDX-License-Identifier: Apache-2.0 */
/* Groups as lists of rows, and how alike their embeddings are. Lists keep the order in which their
 * rows were given, so sums over them are reproducible. */
#ifndef ICA_DOMAIN_CLUSTERING_AUTO_ROW_GROUPS_H
#define ICA_DOMAIN_CLUSTERING_AUTO_ROW_GROUPS_H

#include <stdint.h>

#include "base/scratch.h"
#include "domain/features.h"

struct ica_rows {
    size_t *items;
    size_t n;
};

struct ica_row_groups {
    struct ica_rows *items; /* none is empty */
    size_t n;
};

/* Divide `rows` by labels[row], which is below `n_labels`, leaving out negative labels. Gives no
 * groups if `scratch` fails. */
struct ica_row_groups ica_rows_divide(struct ica_rows rows, const int32_t labels[], size_t n_labels,
                                      struct ica_scratch *scratch);

/* Write the sum of the rows' unit embeddings. */
void ica_rows_sum(const struct ica_features *features, struct ica_rows rows, double sum[]);

/* The mean of the rows' unit embeddings; NULL if `scratch` fails. */
double *ica_rows_mean(const struct ica_features *features, struct ica_rows rows,
                      struct ica_scratch *scratch);

/* Find the groups that are hard to tell apart: seen from `centre`, their means have a
 * cosine of at least `min_cosine`. Element g of the result is the first group that g is merged
 * with, or g. Only groups of equal `families` are merged; NULL allows all. Each merge compares all
 * pairs of groups. NULL if `scratch` fails. */
size_t *ica_lookalikes_find(const struct ica_features *features, const double centre[],
                            struct ica_row_groups groups, const int32_t families[],
                            double min_cosine, struct ica_scratch *scratch);

#endif
