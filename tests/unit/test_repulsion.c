/* SPDX-License-Identifier: Apache-2.0 */
/* Forces from a grid against those of all pairs, and the Fourier transform behind them. */
#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/map/repulsion.h"
#include "support/cmocka_all.h"
#include "support/test_random.h"
#include "support/test_threads.h"

#define MANY 1500 /* enough for a grid */

static void test_transform_and_back(void **state)
{
    (void)state;
    enum { SIDE = 32, USED = 11 };
    struct test_random random = {1};
    struct ica_scratch memory = {0};
    struct ica_fourier fourier = ica_fourier_new(SIDE, &memory);
    struct ica_grid grid = ica_grid_new(SIDE, &memory);
    struct ica_grid copy = ica_grid_new(SIDE, &memory);
    assert_false(memory.failed);
    double sum = 0;
    for (size_t r = 0; r < USED; r++) {
        for (size_t c = 0; c < USED; c++) {
            size_t i = r * SIDE + c;
            grid.real[i] = copy.real[i] = test_random_normal(&random);
            grid.imaginary[i] = copy.imaginary[i] = test_random_normal(&random);
            sum += grid.real[i];
        }
    }
    ica_fourier_forward(&fourier, &grid, USED, NULL);
    assert_true(fabs(grid.real[0] - sum) < 1e-10);
    ica_fourier_backward(&fourier, &grid, SIDE, NULL);
    for (size_t i = 0; i < SIDE * SIDE; i++) {
        assert_true(fabs(grid.real[i] / (SIDE * SIDE) - copy.real[i]) < 1e-12);
        assert_true(fabs(grid.imaginary[i] / (SIDE * SIDE) - copy.imaginary[i]) < 1e-12);
    }
    ica_scratch_clear(&memory);
}

/* Sums over all pairs; returns the closeness. */
static double look_at_pairs(const struct ica_point *points, size_t n, struct ica_point *forces)
{
    double sum = 0;
    for (size_t i = 0; i < n; i++) {
        forces[i] = (struct ica_point){0};
        for (size_t j = 0; j < n; j++) {
            double x = points[i].x - points[j].x;
            double y = points[i].y - points[j].y;
            double closeness = 1 / (1 + x * x + y * y);
            sum += i == j ? 0 : closeness;
            forces[i].x += x * closeness * closeness;
            forces[i].y += y * closeness * closeness;
        }
    }
    return sum;
}

static void check(struct ica_repulsion *repulsion, size_t n, double size)
{
    static struct ica_point points[MANY];
    static struct ica_point truth[MANY];
    static struct ica_point forces[MANY];
    static struct ica_point again[MANY];
    struct test_random random = {2};
    struct ica_parallel threads = test_threads(3);
    double closeness;
    double error = 0;
    double whole = 0;
    for (size_t i = 0; i < n; i++) {
        points[i] = (struct ica_point){size * test_random_normal(&random) + 7,
                                       size * test_random_normal(&random)};
    }
    double expected = look_at_pairs(points, n, truth);
    assert_int_equal(ica_repulsion_find(repulsion, points, n, NULL, forces, &closeness, NULL),
                     ICA_OK);
    for (size_t i = 0; i < n; i++) {
        error += pow(forces[i].x - truth[i].x, 2) + pow(forces[i].y - truth[i].y, 2);
        whole += pow(truth[i].x, 2) + pow(truth[i].y, 2);
    }
    print_message("%zu points within %g: forces off by %.2f %%, closeness by %.2f %%\n", n, size,
                  100 * sqrt(error / whole), 100 * fabs(closeness / expected - 1));
    assert_true(sqrt(error / whole) < 0.08);
    assert_true(fabs(closeness / expected - 1) < 0.01);
    assert_int_equal(ica_repulsion_find(repulsion, points, n, &threads, again, &expected, NULL),
                     ICA_OK);
    assert_memory_equal(forces, again, n * sizeof *forces);
    assert_true(closeness == expected);
}

static void test_forces(void **state)
{
    (void)state;
    struct ica_repulsion repulsion = {0};
    const double sizes[] = {1e-4, 0.5, 5, 20, 3};
    check(&repulsion, 40, 2);
    for (size_t i = 0; i < ICA_ARRAY_LEN(sizes); i++) {
        check(&repulsion, MANY, sizes[i]);
    }
    ica_repulsion_clear(&repulsion);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_transform_and_back),
        cmocka_unit_test(test_forces),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
