/* SPDX-License-Identifier: Apache-2.0 */
#include "support/cmocka_all.h"

#include "base/file_io.h"

#define N_FILES 30

static void expect(struct ica_read_ahead *ahead, size_t i, size_t begin, size_t end)
{
    ica_read_ahead_advance(ahead, i, N_FILES);
    assert_int_equal(ahead->begin, begin);
    assert_int_equal(ahead->end, end);
}

static void test_prefetches_each_file_once_and_not_after_a_jump(void **state)
{
    (void)state;
    struct ica_read_ahead ahead = {0};
    expect(&ahead, 0, 1, 5);
    expect(&ahead, 1, 5, 6);
    expect(&ahead, 3, 6, 8);
    expect(&ahead, 15, 16, 16);
    expect(&ahead, 26, 27, 27);
    expect(&ahead, 27, 28, N_FILES);
    expect(&ahead, 28, N_FILES, N_FILES);
    expect(&ahead, 29, N_FILES, N_FILES);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_prefetches_each_file_once_and_not_after_a_jump)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
