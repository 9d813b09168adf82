/* SPDX-License-Identifier: Apache-2.0 */
/* Agreement of groups with labels, and what moved between two groupings. */
#include <math.h>
#include <stdlib.h>

#include "domain/agreement/agreement.h"
#include "support/cmocka_all.h"
#include "support/test_photos.h"
#include "support/test_random.h"

#define NONE (-1)

static struct ica_agreement agreement_of(const int64_t *groups, const int64_t *labels, size_t n)
{
    struct ica_agreement agreement;
    assert_int_equal(ica_agreement_find(groups, labels, n, &agreement, NULL), ICA_OK);
    return agreement;
}

static void assert_near(double a, double b)
{
    assert_true(fabs(a - b) < 1e-12);
}

static void test_groups_and_labels(void **state)
{
    (void)state;
    const int64_t groups[] = {7, 7, 7, 7, 2, 2, 2, NONE, NONE};
    const int64_t labels[] = {0, 0, 0, 5, 5, 5, NONE, 5, NONE};
    struct ica_agreement a = agreement_of(groups, labels, 9);
    assert_near(a.precision, 4.0 / 9); /* 3 + 1 of 6 + 3 pairs */
    assert_near(a.recall, 4.0 / 9);    /* 3 + 6 true pairs */
    assert_near(a.rand_index, (4 - 81.0 / 36) / (9 - 81.0 / 36));
    assert_near(a.purity, 5.0 / 6);
    assert_int_equal(a.n_groups, 2);
    assert_int_equal(a.groups[0].group, 2);
    assert_int_equal(a.groups[0].n_images, 3);
    assert_int_equal(a.groups[0].n_labelled, 2);
    assert_int_equal(a.groups[0].label, 5);
    assert_int_equal(a.groups[0].n_alike, 2);
    assert_int_equal(a.groups[1].group, 7);
    assert_int_equal(a.groups[1].label, 0);
    assert_int_equal(a.groups[1].n_alike, 3);
    ica_agreement_clear(&a);
}

static void test_nothing_to_compare(void **state)
{
    (void)state;
    struct ica_agreement a = agreement_of(NULL, NULL, 0);
    assert_true(a.rand_index == 1 && a.precision == 1 && a.recall == 1 && a.purity == 1);
    ica_agreement_clear(&a);
    a = agreement_of((int64_t[]){3, 3}, (int64_t[]){NONE, NONE}, 2);
    assert_int_equal(a.groups[0].label, NONE);
    assert_int_equal(a.groups[0].n_labelled, 0);
    assert_true(a.purity == 1 && a.recall == 1 && a.precision == 0);
    ica_agreement_clear(&a);
}

/* Matches a brute-force count over all pairs. */
static void test_all_pairs(void **state)
{
    enum { N = 40 };
    struct test_random random = {9};
    (void)state;
    for (size_t round = 0; round < 500; round++) {
        int64_t groups[N];
        int64_t labels[N];
        size_t n = 2 + test_random_below(&random, N - 2);
        size_t kinds = 1 + test_random_below(&random, 9);
        for (size_t i = 0; i < n; i++) {
            groups[i] = (int64_t)test_random_below(&random, kinds + 1) - 1;
            labels[i] = test_random_below(&random, 2) ? groups[i]
                                                      : (int64_t)test_random_below(&random, 5) - 1;
        }
        struct ica_agreement a = agreement_of(groups, labels, n);
        struct ica_agreement turned = agreement_of(labels, groups, n);
        assert_near(a.rand_index, test_adjusted_rand_index(groups, labels, n));
        assert_near(a.rand_index, turned.rand_index);
        assert_near(a.precision, turned.recall);
        ica_agreement_clear(&turned);
        ica_agreement_clear(&a);
    }
}

static void test_what_moved(void **state)
{
    (void)state;
    const int64_t big = INT64_MAX; /* any number will do */
    const int64_t before[] = {4, 4, 4, 4, 9, 9, big, big, NONE, NONE};
    const int64_t after[] = {1, 1, 1, 0, 0, 0, 1, NONE, NONE, 0};
    struct ica_regrouped r;
    assert_int_equal(ica_regrouped_find(before, after, 10, &r, NULL), ICA_OK);
    assert_int_equal(r.n_matches, 3);
    assert_true(r.matches[0].before == 9 && r.matches[0].after == 0 && r.matches[0].n_shared == 2);
    assert_true(r.matches[1].before == 4 && r.matches[1].after == 1 && r.matches[1].n_shared == 3);
    assert_true(r.matches[2].before == big && r.matches[2].after == NONE);
    assert_int_equal(r.matches[2].n_shared, 0);
    const size_t moved[] = {3, 6, 7, 9};
    assert_int_equal(r.n_moved, 4);
    assert_memory_equal(r.moved, moved, sizeof moved);
    ica_regrouped_clear(&r);
}

static void test_merges(void **state)
{
    (void)state;
    /* Most of 5 joins 3; 6 is halved, and most of 7 is ungrouped. */
    const int64_t before[] = {3, 3, 3, 3, 5, 5, 5, 6, 6, 7, 7, 7};
    const int64_t after[] = {8, 8, 8, 8, NONE, 8, 8, 8, NONE, NONE, 8, NONE};
    struct ica_regrouped r;
    assert_int_equal(ica_regrouped_find(before, after, 12, &r, NULL), ICA_OK);
    assert_int_equal(r.n_matches, 4);
    for (size_t i = 0; i < r.n_matches; i++) {
        assert_int_equal(r.matches[i].merged_into, r.matches[i].before == 5 ? 8 : NONE);
        assert_int_equal(r.matches[i].n_merged, r.matches[i].before == 5 ? 2 : 0);
    }
    const size_t merged[] = {5, 6};
    assert_int_equal(r.n_merged, 2);
    assert_memory_equal(r.merged, merged, sizeof merged);
    assert_int_equal(r.n_moved, 8);
    ica_regrouped_clear(&r);
}

static void test_all_groups_of_an_even_merge_are_merged(void **state)
{
    (void)state;
    const int64_t before[] = {0, 0, 0, 1, 1, 2, 2, 3, 3};
    const int64_t after[] = {5, 5, 5, 5, 5, 5, 5, 6, 6};
    struct ica_regrouped r;
    assert_int_equal(ica_regrouped_find(before, after, 9, &r, NULL), ICA_OK);
    assert_int_equal(r.n_matches, 4);
    for (size_t i = 0; i < r.n_matches; i++) {
        static const size_t n_merged[] = {3, 2, 2, 0};
        assert_int_equal(r.matches[i].merged_into, r.matches[i].before == 3 ? NONE : 5);
        assert_int_equal(r.matches[i].n_merged, n_merged[r.matches[i].before]);
    }
    ica_regrouped_clear(&r);
}

static void test_new_numbers_move_nobody(void **state)
{
    (void)state;
    struct ica_regrouped r;
    assert_int_equal(ica_regrouped_find((int64_t[]){0, 0, 1, 1, NONE},
                                        (int64_t[]){8, 8, 3, 3, NONE}, 5, &r, NULL),
                     ICA_OK);
    assert_int_equal(r.n_moved, 0);
    assert_true(r.matches[0].before == 1 && r.matches[0].after == 3);
    ica_regrouped_clear(&r);
    assert_int_equal(ica_regrouped_find(NULL, NULL, 0, &r, NULL), ICA_OK);
    assert_int_equal(r.n_matches, 0);
    ica_regrouped_clear(&r);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_groups_and_labels),
        cmocka_unit_test(test_nothing_to_compare),
        cmocka_unit_test(test_all_pairs),
        cmocka_unit_test(test_what_moved),
        cmocka_unit_test(test_merges),
        cmocka_unit_test(test_all_groups_of_an_even_merge_are_merged),
        cmocka_unit_test(test_new_numbers_move_nobody),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
