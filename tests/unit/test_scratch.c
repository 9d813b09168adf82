/* SPDX-License-Identifier: Apache-2.0 */
#include "support/cmocka_all.h"

#include <stdint.h>

#include "base/scratch.h"

static void test_arrays_are_zeroed_and_apart(void **state)
{
    (void)state;
    enum { N = 100 };
    struct ica_scratch scratch = {0};
    size_t *arrays[N];
    for (size_t i = 0; i < N; i++) {
        arrays[i] = ica_scratch_array(&scratch, i + 1, sizeof **arrays);
        assert_int_equal(arrays[i][i], 0);
        arrays[i][i] = i;
    }
    for (size_t i = 0; i < N; i++) {
        assert_int_equal(arrays[i][i], i);
    }
    assert_non_null(ica_scratch_array(&scratch, 0, 1));
    assert_false(scratch.failed);
    ica_scratch_clear(&scratch);
}

static void test_a_failure_is_remembered_until_it_is_cleared(void **state)
{
    (void)state;
    struct ica_scratch scratch = {0};
    assert_non_null(ica_scratch_array(&scratch, 1, 1));
    assert_null(ica_scratch_array(&scratch, SIZE_MAX, 2));
    assert_null(ica_scratch_array(&scratch, 1, 1));
    assert_true(scratch.failed);
    ica_scratch_clear(&scratch);
    assert_non_null(ica_scratch_array(&scratch, 1, 1));
    assert_false(scratch.failed);
    ica_scratch_clear(&scratch);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_arrays_are_zeroed_and_apart),
        cmocka_unit_test(test_a_failure_is_remembered_until_it_is_cleared),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
