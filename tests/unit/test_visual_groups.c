/* SPDX-License-Identifier: Apache-2.0 */
/* The cut of the neighbour graph's tree, on seeded kinds with more noise than signal. */
#include "domain/clustering/auto/visual_groups.h"

#include <string.h>

#include "support/cmocka_all.h"

enum { DIM = 64, MAX_ROWS = 600 };

static float vectors[MAX_ROWS][DIM];
static size_t labels[MAX_ROWS];

/* Row i is of kind i modulo `n_kinds`. */
static void make_kinds(size_t n_kinds)
{
    uint32_t seed = 1;
    for (size_t row = 0; row < MAX_ROWS; row++) {
        for (size_t k = 0; k < DIM; k++) {
            seed = seed * 1664525U + 1013904223U;
            vectors[row][k] = (float)(seed >> 16) / 65536 + (k == row % n_kinds ? 2.0F : 0.0F);
        }
    }
}

static size_t find(size_t n)
{
    const struct ica_features features = {.n = n, .dim = DIM, .embeddings = vectors[0]};
    struct ica_visual_groups visual = {0};
    assert_int_equal(ica_visual_groups_find(&features, ICA_WORK_ALONE, &visual, NULL), ICA_OK);
    const struct ica_row_groups found =
        ica_rows_divide(visual.all, visual.groups, visual.n_groups, &visual.memory);
    for (size_t g = 0; g < found.n; g++) {
        for (size_t i = 0; i < found.items[g].n; i++) {
            labels[found.items[g].items[i]] = g;
        }
    }
    size_t n_roots = 0;
    for (size_t i = 0; i < n; i++) { /* each group is one tree */
        size_t root = i;
        for (size_t depth = 0; visual.joins[root].b != root; depth++) {
            assert_true(depth < n);
            root = visual.joins[root].b;
        }
        assert_int_equal(labels[visual.all.items[i]], labels[visual.all.items[root]]);
        n_roots += root == i;
    }
    assert_int_equal(n_roots, found.n);
    ica_visual_groups_clear(&visual);
    return found.n;
}

static void test_kinds_of_any_size_are_found_whole(void **state)
{
    (void)state;
    for (size_t n_kinds = 2; n_kinds <= 32; n_kinds *= 4) {
        make_kinds(n_kinds);
        assert_int_equal(find(MAX_ROWS), n_kinds);
        for (size_t row = 0; row < MAX_ROWS; row++) {
            assert_int_equal(labels[row], labels[row % n_kinds]);
        }
    }
}

static void test_copies_stay_with_their_kind(void **state)
{
    (void)state;
    make_kinds(4);
    for (size_t row = 100; row < 150; row++) {
        memcpy(vectors[row], vectors[0], sizeof vectors[0]);
    }
    assert_int_equal(find(150), 4);
    assert_int_equal(labels[149], labels[4]);
}

static void test_a_burst_is_no_kind(void **state)
{
    (void)state;
    make_kinds(4);
    for (size_t row = 100; row < MAX_ROWS; row++) {
        for (size_t k = 0; k < DIM; k++) {
            vectors[row][k] = 0.9F * vectors[row % 100][k] + 0.1F * vectors[row][k];
        }
    }
    assert_int_equal(find(MAX_ROWS), 4);
}

static void test_tiny_and_blank_sets_are_one_group(void **state)
{
    (void)state;
    make_kinds(1);
    assert_int_equal(find(1), 1);
    assert_int_equal(find(2), 1);
    memset(vectors, 0, sizeof vectors);
    assert_int_equal(find(30), 1);
}

/* As in a dataset of tiny images, over a tenth of their links lead to other kinds. */
static void test_large_kinds_that_overlap_are_clear(void **state)
{
    (void)state;
    const size_t n_kinds = 6;
    make_kinds(n_kinds);
    for (size_t row = 0; row < MAX_ROWS; row++) {
        vectors[row][row % n_kinds] -= 0.75F;
    }
    const struct ica_features features = {.n = MAX_ROWS, .dim = DIM, .embeddings = vectors[0]};
    struct ica_visual_groups visual = {0};
    assert_int_equal(ica_visual_groups_find(&features, ICA_WORK_ALONE, &visual, NULL), ICA_OK);
    size_t n_clear = 0;
    for (size_t row = 0; row < MAX_ROWS; row++) {
        n_clear += visual.is_clear[row];
    }
    ica_visual_groups_clear(&visual);
    assert_int_equal(n_clear, MAX_ROWS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_kinds_of_any_size_are_found_whole),
        cmocka_unit_test(test_copies_stay_with_their_kind),
        cmocka_unit_test(test_a_burst_is_no_kind),
        cmocka_unit_test(test_large_kinds_that_overlap_are_clear),
        cmocka_unit_test(test_tiny_and_blank_sets_are_one_group),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
