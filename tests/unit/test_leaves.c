/* SPDX-License-Identifier: Apache-2.0 */
/* The leaves of a set that is large enough to be searched by its principal components. */
#include "domain/clustering/auto/leaves.h"

#include <math.h>

#include "domain/vectors/dot.h"
#include "domain/vectors/subspace.h"
#include "support/cmocka_all.h"
#include "support/test_random.h"

/* There are ten times as many kinds as axes, so no kind has an axis of its own. */
enum { DIM = 320, N_KINDS = 640, N_ROWS = N_KINDS * (ICA_LEAF_NEIGHBOURS + 1) };
static_assert(N_ROWS > ICA_LARGE_SET);

static float vectors[N_ROWS + 1][DIM];

/* Row i is of kind i modulo N_KINDS, and one more row is nearly a copy of the first. */
static void make_kinds(void)
{
    struct test_random random = {.state = 7};
    for (size_t kind = 0; kind < N_KINDS; kind++) {
        for (size_t k = 0; k < DIM; k++) {
            double centre = test_random_double(&random) - 0.5;
            for (size_t row = kind; row < N_ROWS; row += N_KINDS) {
                vectors[row][k] = (float)(centre + 0.7 * (test_random_double(&random) - 0.5));
            }
        }
    }
    for (size_t k = 0; k < DIM; k++) {
        vectors[N_ROWS][k] = vectors[0][k] + 0.1F * vectors[1][k];
    }
}

static double distance(const float *a, const float *b)
{
    return 1 - ica_dot(a, b, DIM) / sqrt(ica_dot(a, a, DIM) * ica_dot(b, b, DIM));
}

static void test_a_large_set_has_true_neighbours_at_exact_distances(void **state)
{
    (void)state;
    struct ica_scratch memory = {0};
    struct ica_leaves leaves;
    make_kinds();
    assert_int_equal(
        ica_leaves_find(vectors[0], N_ROWS + 1, DIM, ICA_WORK_ALONE, &memory, &leaves, NULL),
        ICA_OK);
    assert_int_equal(leaves.n, N_ROWS);
    assert_int_equal(leaves.of[N_ROWS], leaves.of[0]);
    size_t n_true = 0;
    for (size_t leaf = 0; leaf < leaves.n; leaf++) {
        const struct ica_neighbour *near = ica_neighbours_of(&leaves.neighbours, leaf);
        for (size_t j = 0; j < ICA_LEAF_NEIGHBOURS; j++) {
            n_true += near[j].row % N_KINDS == leaf % N_KINDS;
            assert_true(j == 0 || near[j - 1].distance <= near[j].distance);
        }
        assert_true(fabs(near->distance - distance(vectors[leaf], vectors[near->row])) < 1e-12);
    }
    assert_true(n_true >= N_ROWS * ICA_LEAF_NEIGHBOURS * 99 / 100);
    ica_neighbour_lists_clear(&leaves.neighbours);
    ica_scratch_clear(&memory);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_large_set_has_true_neighbours_at_exact_distances),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
