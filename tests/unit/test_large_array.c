/* SPDX-License-Identifier: Apache-2.0 */
/* A large array can be used whether or not the temporary folder has room for it. */
#include "support/cmocka_all.h"

#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>

#include "base/large_array.h"

#define N ((size_t)1000000)

/* Uses and clears the array. */
static bool is_mapped(struct ica_large_array array)
{
    assert_true(array.numbers[0] == 0 && ++array.numbers[N - 1] == 1);
    size_t mapped_bytes = array.mapped_bytes;
    ica_large_array_clear(&array);
    return mapped_bytes > 0;
}

static void test_only_a_large_array_is_a_file(void **state)
{
    (void)state;
    assert_false(is_mapped(ica_large_array_new(N, 1)));
    assert_true(is_mapped(ica_large_array_map(N * sizeof(float))));
    assert_true(is_mapped(ica_large_array_new(N, 40)));
    assert_null(ica_large_array_new(SIZE_MAX, 2).numbers);
}

static void test_a_full_or_missing_folder_is_no_error(void **state)
{
    (void)state;
    (void)signal(SIGXFSZ, SIG_IGN);
    assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){N, N}), 0);
    assert_false(is_mapped(ica_large_array_map(N * sizeof(float))));
    assert_int_equal(setenv("TMPDIR", "/no/such/folder", 1), 0);
    assert_false(is_mapped(ica_large_array_map(N * sizeof(float))));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_only_a_large_array_is_a_file),
        cmocka_unit_test(test_a_full_or_missing_folder_is_no_error),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
