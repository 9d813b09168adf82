/* SPDX-License-Identifier: Apache-2.0 */
/* Groups as lists of rows, which keep the order in which the rows were given. */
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

#endif
