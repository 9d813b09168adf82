/* SPDX-License-Identifier: Apache-2.0 */
/* Quantized bounds are never below the exact value, and are tight enough to be useful. */
#include <stdlib.h>

#include "base/memory.h"
#include "domain/vectors/byte_packs.h"
#include "support/cmocka_all.h"
#include "support/test_random.h"

#define N       (ICA_PACK_ROWS + 5)
#define MAX_DIM 400
#define USEFUL  0.1 /* how far a bound of common rows may be from the truth */

/* Row 3 is all zeros, 4 is huge, 5 tiny, 6 has one element; the last ones are like the first. */
static void make_rows(float *matrix, size_t dim)
{
    struct test_random random = {.state = 7};
    for (size_t i = 0; i < N * dim; i++) {
        matrix[i] = (float)test_random_normal(&random);
    }
    for (size_t k = 0; k < dim; k++) {
        matrix[3 * dim + k] = 0;
        matrix[4 * dim + k] *= 1e30F;
        matrix[5 * dim + k] *= 1e-30F;
        matrix[6 * dim + k] = k == dim / 2 ? -2.0F : 0;
    }
    for (size_t i = 0; i < (N - ICA_PACK_ROWS) * dim; i++) {
        matrix[ICA_PACK_ROWS * dim + i] = matrix[2 * dim + i];
    }
}

static void check_bounds(const struct ica_cosine_distance *rows, const struct ica_byte_packs *packs)
{
    float bounds[ICA_PACK_ROWS * ICA_PACK_ROWS];
    packs->kernel->bound(ica_byte_packs_at(packs, 0), ica_byte_packs_at(packs, 1), packs->depth,
                         bounds);
    for (size_t a = 0; a < ICA_PACK_ROWS; a++) {
        for (size_t b = ICA_PACK_ROWS; b < N; b++) {
            double truth = 1 - ica_cosine_distance_pair(rows, a, b);
            double bound = (double)bounds[a * ICA_PACK_ROWS + b - ICA_PACK_ROWS];
            bool is_common = a != 4 && a != 5 && b != ICA_PACK_ROWS + 2 && b != ICA_PACK_ROWS + 3;
            assert_true(bound >= truth);
            assert_true(!is_common || bound <= truth + USEFUL);
        }
    }
}

static void test_bounds_hold(void **state)
{
    (void)state;
    static const size_t dims[] = {1, 7, 8, 9, 384, MAX_DIM};
    static float matrix[N * MAX_DIM];
    uint32_t which[N];
    const struct ica_byte_kernel *kernel = NULL;
    for (size_t i = 0; i < ica_n_product_kernels && !kernel; i++) {
        kernel = ica_product_kernels[i]->usable() ? ica_product_kernels[i]->bounds : NULL;
    }
    if (!kernel) {
        skip_because("this processor has no 8-bit kernel");
    }
    for (uint32_t i = 0; i < N; i++) {
        which[i] = i;
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(dims); i++) {
        struct ica_cosine_distance rows;
        struct ica_scratch memory = {0};
        make_rows(matrix, dims[i]);
        assert_int_equal(ica_cosine_distance_init(&rows, matrix, N, dims[i], NULL, NULL), ICA_OK);
        const struct ica_byte_packs packs = ica_byte_packs_new(kernel, 2, dims[i], &memory);
        assert_false(memory.failed);
        ica_byte_packs_fill(&packs, 0, &rows, which + 5, ICA_PACK_ROWS); /* to be overwritten */
        ica_byte_packs_fill(&packs, 0, &rows, which, ICA_PACK_ROWS);
        ica_byte_packs_fill(&packs, 1, &rows, which + ICA_PACK_ROWS, N - ICA_PACK_ROWS);
        check_bounds(&rows, &packs);
        ica_scratch_clear(&memory);
        ica_cosine_distance_clear(&rows);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_bounds_hold)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
