/* SPDX-License-Identifier: Apache-2.0 */
/* The Cholesky factor, at sizes around the height of a band. */
#include "support/cmocka_all.h"

#include "domain/vectors/cholesky.h"

#define MAX_N (2 * ICA_CHOLESKY_BAND + 3)

static double band[MAX_N * ICA_CHOLESKY_BAND];

/* Small whole numbers, so that nothing is rounded. */
static double factor_at(size_t i, size_t j)
{
    return i == j ? (double)(2 + i % 3) : (double)((7 * i + 3 * j * j) % 11) - 5;
}

static void test_a_known_factor_is_found(void **state)
{
    (void)state;
    for (size_t n = 0; n <= MAX_N; n++) {
        double matrix[MAX_N * MAX_N] = {0};
        double ridge = (double)(n % 2);
        for (size_t i = 0; i < n; i++) {
            for (size_t j = 0; j <= i; j++) {
                for (size_t k = 0; k <= j; k++) {
                    matrix[i * n + j] += factor_at(i, k) * factor_at(j, k);
                }
            }
            matrix[i * n + i] -= ridge;
        }
        assert_true(ica_cholesky(matrix, n, ridge, band));
        for (size_t i = 0; i < n; i++) {
            for (size_t j = 0; j < n; j++) {
                assert_true(matrix[i * n + j] == (j <= i ? factor_at(i, j) : 0));
            }
        }
    }
}

static void test_a_singular_matrix_needs_a_ridge(void **state)
{
    (void)state;
    assert_false(ica_cholesky((double[]){1, 1, 1, 1}, 2, 0, band));
    assert_true(ica_cholesky((double[]){1, 1, 1, 1}, 2, 1e-30, band));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_known_factor_is_found),
        cmocka_unit_test(test_a_singular_matrix_needs_a_ridge),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
