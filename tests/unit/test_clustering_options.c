/* SPDX-License-Identifier: Apache-2.0 */
/* The table of clustering options, and the detection of options that have no effect. */
#include "support/cmocka_all.h"

#include <stdlib.h>
#include <string.h>

#include "domain/clustering/clustering.h"
#include "support/test_random.h"
#include "support/test_rounds.h"

#define DIM 8

static void test_defaults_are_allowed(void **state)
{
    (void)state;
    const struct ica_clustering_options options = ica_clustering_options_default();
    assert_int_equal(ica_clustering_options_check(&options, NULL), ICA_OK);
    assert_int_equal(options.strategy, ICA_STRATEGY_AUTO);
    assert_int_equal(options.min_cluster_size, 5);
    assert_true(options.distance_threshold == -1);
    assert_true(ica_n_clustering_options <= ICA_MAX_UNUSED_OPTIONS);
}

/* The bit of the option of that name. */
static unsigned bit(const char *name)
{
    size_t i = 0;
    while (strcmp(ica_clustering_option_table[i].name, name) != 0) {
        i++;
        assert_true(i < ica_n_clustering_options);
    }
    return 1U << i;
}

static void test_what_is_unused(void **state)
{
    (void)state;
    struct ica_unused_option unused[ICA_MAX_UNUSED_OPTIONS];
    struct ica_clustering_options options = ica_clustering_options_default();
    assert_int_equal(ica_unused_options(&options, 0, unused), 0);
    /* 5 is the default, but 0 and auto would ask for nothing. */
    unsigned given = bit("min-cluster-size") | bit("min-samples") | bit("neighbours") |
                     bit("clusters") | bit("distance-threshold") | bit("noise");
    assert_int_equal(ica_unused_options(&options, given, unused), 1);
    assert_string_equal(unused[0].option->name, "min-cluster-size");
    assert_string_equal(unused[0].reason,
                        "has no effect with the strategy auto; it applies to hdbscan.");

    options.n_clusters = 3;
    options.distance_threshold = 0.5;
    options.strategy = ICA_STRATEGY_HDBSCAN;
    assert_int_equal(ica_unused_options(&options, given, unused), 2);
    assert_string_equal(unused[0].option->name, "clusters");
    assert_non_null(strstr(unused[0].reason, "applies to auto, agglomerative, kmeans."));
    assert_string_equal(unused[1].option->name, "distance-threshold");

    options.strategy = ICA_STRATEGY_AGGLOMERATIVE;
    assert_int_equal(ica_unused_options(&options, given, unused), 2);
    assert_string_equal(unused[1].option->name, "distance-threshold");
    assert_non_null(strstr(unused[1].reason, "when the number of groups is set"));
}

/* Gives the requested number of groups, counting singletons. Identical images are separated only if
 * there are too few distinct ones. */
static void test_auto_takes_a_number(void **state)
{
    (void)state;
    struct test_random random = {5};
    for (size_t round = 0; round < test_rounds(40); round++) {
        size_t n = 4 + test_random_below(&random, 40);
        size_t n_twins = test_random_below(&random, n / 3);
        float values[44 * DIM];
        for (size_t i = 0; i < n * DIM; i++) {
            values[i] = i < n_twins * DIM ? 0 : (float)test_random_normal(&random);
        }
        memcpy(values, values + n_twins * DIM, n_twins * DIM * sizeof *values);
        const struct ica_features features = {.n = n, .dim = DIM, .embeddings = values};
        struct ica_clustering_options options = ica_clustering_options_default();
        options.n_clusters = 1 + test_random_below(&random, n - n_twins);
        struct ica_clustering result;
        assert_int_equal(ica_clustering_run(&features, &options, ICA_WORK_ALONE, &result, NULL),
                         ICA_OK);
        assert_int_equal(result.n_clusters, options.n_clusters);
        for (size_t i = 0; i < n_twins; i++) {
            assert_int_equal(result.memberships[i].cluster,
                             result.memberships[n_twins + i].cluster);
        }
        ica_clustering_clear(&result);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_defaults_are_allowed),
        cmocka_unit_test(test_what_is_unused),
        cmocka_unit_test(test_auto_takes_a_number),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
