/* SPDX-License-Identifier: Apache-2.0 */
/* The context of incremental clustering suffices to assign new images. */
#include "support/cmocka_all.h"

#include <stdlib.h>

#include "domain/clustering/growth/growth.h"
#include "support/test_random.h"

#define DIM        16
#define N_CLUSTERS 500
#define SIZE       40
#define N_KNOWN    ((size_t)N_CLUSTERS * SIZE)
#define N_NEW      10

static void test_near_clusters_are_kept_and_most_else_is_not(void **state)
{
    struct test_random random = {7};
    float *rows = calloc((N_KNOWN + N_NEW) * DIM, sizeof *rows);
    const struct ica_features features = {.n = N_KNOWN + N_NEW, .dim = DIM, .embeddings = rows};
    struct ica_growth_row *clusters = calloc(features.n, sizeof *clusters);
    bool *chosen = calloc(features.n, sizeof *chosen);
    size_t counts[N_CLUSTERS] = {0};
    size_t n_chosen = 0;
    (void)state;
    assert_true(rows && clusters && chosen);
    for (size_t i = 0; i < (N_KNOWN + N_NEW) * DIM; i++) { /* row r is near row r % N_CLUSTERS */
        size_t centre = i % ((size_t)N_CLUSTERS * DIM);
        float noise = (float)test_random_normal(&random);
        rows[i] = i == centre ? noise : rows[centre] + noise / 20;
    }
    for (size_t i = 0; i < features.n; i++) {
        clusters[i].is_new = i >= N_KNOWN;
        clusters[i].cluster = i < N_KNOWN ? (int64_t)(i % N_CLUSTERS) : ICA_NO_CLUSTER;
    }
    assert_int_equal(
        ica_growth_choose(&features, clusters, N_CLUSTERS, ICA_WORK_ALONE, chosen, NULL), ICA_OK);
    for (size_t i = 0; i < N_KNOWN; i++) {
        counts[clusters[i].cluster] += chosen[i];
        n_chosen += chosen[i];
    }
    for (size_t c = 0; c < N_NEW; c++) {
        assert_true(chosen[N_KNOWN + c]);
        assert_in_range(counts[c], 16, SIZE);
    }
    assert_in_range(n_chosen, ICA_GROWTH_BACKGROUND, ICA_GROWTH_BACKGROUND + N_NEW * SIZE);
    free(rows);
    free(clusters);
    free(chosen);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_near_clusters_are_kept_and_most_else_is_not)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
