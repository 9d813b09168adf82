/* SPDX-License-Identifier: Apache-2.0 */
/* The context of incremental clustering suffices to assign new images. */
#include "support/cmocka_all.h"

#include <stdlib.h>

#include "domain/clustering/growth/growth_context.h"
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
    int64_t *clusters = calloc(N_KNOWN, sizeof *clusters);
    bool *chosen = calloc(N_KNOWN, sizeof *chosen);
    struct ica_cosine_distance known;
    struct ica_cosine_distance coming;
    size_t counts[N_CLUSTERS] = {0};
    size_t n_chosen = 0;
    (void)state;
    assert_true(rows && clusters && chosen);
    for (size_t i = 0; i < (N_KNOWN + N_NEW) * DIM; i++) { /* row r is near row r % N_CLUSTERS */
        size_t centre = i % ((size_t)N_CLUSTERS * DIM);
        float noise = (float)test_random_normal(&random);
        rows[i] = i == centre ? noise : rows[centre] + noise / 20;
    }
    for (size_t i = 0; i < N_KNOWN; i++) {
        clusters[i] = (int64_t)(i % N_CLUSTERS);
    }
    assert_true(ica_growth_context_pays(N_KNOWN, N_NEW));
    assert_false(ica_growth_context_pays(N_KNOWN, N_KNOWN / 2));
    assert_int_equal(ica_cosine_distance_init(&known, rows, N_KNOWN, DIM, NULL, NULL), ICA_OK);
    assert_int_equal(
        ica_cosine_distance_init(&coming, rows + N_KNOWN * DIM, N_NEW, DIM, NULL, NULL), ICA_OK);
    assert_int_equal(ica_growth_context_choose(&known, clusters, N_CLUSTERS, &coming,
                                               (struct ica_work){0}, chosen, NULL),
                     ICA_OK);
    for (size_t i = 0; i < N_KNOWN; i++) {
        counts[clusters[i]] += chosen[i];
        n_chosen += chosen[i];
    }
    for (size_t c = 0; c < N_NEW; c++) {
        assert_in_range(counts[c], 16, SIZE);
    }
    assert_in_range(n_chosen, ICA_GROWTH_BACKGROUND, ICA_GROWTH_BACKGROUND + N_NEW * SIZE);
    ica_cosine_distance_clear(&known);
    ica_cosine_distance_clear(&coming);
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
