/* SPDX-License-Identifier: Apache-2.0 */
#ifndef ICA_TESTS_SUPPORT_TEST_GROWTH_H
#define ICA_TESTS_SUPPORT_TEST_GROWTH_H

#include "domain/clustering/growth/growth.h"

/* Grow the `clusters` of the first `n_known` rows by the other rows, by their looks alone. */
static inline enum ica_status test_grow(const struct ica_features *features, size_t n_known,
                                        struct ica_work work, int64_t clusters[], int64_t *next_id,
                                        struct ica_error *err)
{
    struct ica_visual_groups found = {0};
    struct ica_growth_row *rows = ica_scratch_array(&found.memory, features->n, sizeof *rows);
    for (size_t i = 0; i < features->n; i++) {
        rows[i] = (struct ica_growth_row){.cluster = i < n_known ? clusters[i] : ICA_NO_CLUSTER,
                                          .is_new = i >= n_known};
    }
    enum ica_status status = ica_visual_groups_find(features, work, &found, err);
    status = status ? status : ica_growth_place(&found, rows, next_id, err);
    for (size_t i = 0; i < features->n; i++) {
        clusters[i] = rows[i].cluster;
    }
    ica_visual_groups_clear(&found);
    return status;
}

#endif
