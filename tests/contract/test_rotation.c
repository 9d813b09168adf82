/* SPDX-License-Identifier: Apache-2.0 */
/* What the int8 graphs of checkpoints assume of their rotation. */
#include "support/cmocka_all.h"

#include <math.h>

#include "adapters/model_formats/checkpoint/rotation.h"

enum { N = 2 * ICA_MAX_BLOCK };

static const float tolerance = 1e-3F;

static void fill(float values[N], float pace)
{
    for (size_t i = 0; i < N; i++) {
        values[i] = 0.5F + sinf(pace * (float)i);
    }
}

static float product(const float a[N], const float b[N])
{
    float sum = 0;
    for (size_t i = 0; i < N; i++) {
        sum += a[i] * b[i];
    }
    return sum;
}

static void test_products_stay_and_a_second_rotation_restores(void **state)
{
    (void)state;
    for (size_t block = 1; block <= ICA_MAX_BLOCK; block *= 2) {
        float a[N];
        float b[N];
        float original[N];
        fill(a, 1);
        fill(b, 2);
        fill(original, 1);
        float before = product(a, b);
        ica_rotate(a, N, block);
        ica_rotate(b, N, block);
        assert_float_equal(product(a, b), before, tolerance);
        ica_rotate(a, N, block);
        for (size_t i = 0; i < N; i++) {
            assert_float_equal(a[i], original[i], tolerance);
        }
    }
}

static void test_a_power_of_four_keeps_the_mean_and_spreads_an_outlier(void **state)
{
    (void)state;
    for (size_t block = 1; block <= ICA_MAX_BLOCK; block *= 4) {
        float flat[N];
        float outlier[N] = {1};
        for (size_t i = 0; i < N; i++) {
            flat[i] = 1;
        }
        ica_rotate(flat, N, block);
        ica_rotate(outlier, N, block);
        for (size_t i = 0; i < N; i++) {
            assert_float_equal(flat[i], 1, tolerance);
            float spread = i < block ? 1 / sqrtf((float)block) : 0;
            assert_float_equal(fabsf(outlier[i]), spread, tolerance);
        }
    }
}

static void test_columns_rotate_like_rows(void **state)
{
    float matrix[N][2];
    float columns[2][N];
    (void)state;
    fill(columns[0], 1);
    fill(columns[1], 2);
    for (size_t i = 0; i < N; i++) {
        matrix[i][0] = columns[0][i];
        matrix[i][1] = columns[1][i];
    }
    ica_rotate_columns((float *)matrix, N, 2, ICA_MAX_BLOCK);
    for (size_t column = 0; column < 2; column++) {
        ica_rotate(columns[column], N, ICA_MAX_BLOCK);
        for (size_t i = 0; i < N; i++) {
            assert_float_equal(matrix[i][column], columns[column][i], tolerance);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_products_stay_and_a_second_rotation_restores),
        cmocka_unit_test(test_a_power_of_four_keeps_the_mean_and_spreads_an_outlier),
        cmocka_unit_test(test_columns_rotate_like_rows),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
