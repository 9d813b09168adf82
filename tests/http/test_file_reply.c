/* SPDX-License-Identifier: Apache-2.0 */
/* The Range header, with the cases of RFC 9110, section 14.1.2. */
#include "support/cmocka_all.h"

#include <string.h>

#include "http/replies/file_reply.h"
#include "support/test_random.h"

static void test_ranges_of_10000_bytes(void **state)
{
    (void)state;
    static const struct {
        const char *header;
        struct ica_http_range expected;
    } cases[] = {
        {"bytes=0-499", {206, 0, 500}},    {"bytes=500-999", {206, 500, 500}},
        {"bytes=-500", {206, 9500, 500}},  {"Bytes=9500-", {206, 9500, 500}},
        {"bytes=-20000", {206, 0, 10000}}, {"bytes=9999-99999999999999999999999", {206, 9999, 1}},
        {"bytes=10000-", {416, 0, 0}},     {"bytes=-0", {416, 0, 0}},
        {"bytes=0-0,-1", {200, 0, 10000}}, {"bytes=5-4", {200, 0, 10000}},
        {"bytes=-", {200, 0, 10000}},      {"bytes=", {200, 0, 10000}},
        {"lines=1-2", {200, 0, 10000}},    {NULL, {200, 0, 10000}},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct ica_http_range range = ica_http_range_parse(cases[i].header, 10000);
        assert_int_equal(range.status, cases[i].expected.status);
        assert_int_equal(range.first, cases[i].expected.first);
        assert_int_equal(range.size, cases[i].expected.size);
    }
}

static void test_no_range_leaves_the_file(void **state)
{
    (void)state;
    static const char alphabet[] = "0199--, ";
    struct test_random random = {1};
    for (int round = 0; round < 20000; round++) {
        char header[40] = "bytes=";
        uint64_t size = test_random_below(&random, 1000);
        for (size_t i = strlen(header), end = i + test_random_below(&random, 8); i < end; i++) {
            header[i] = alphabet[test_random_below(&random, sizeof alphabet - 1)];
        }
        const struct ica_http_range range = ica_http_range_parse(header, size);
        assert_true(range.first <= size && range.size <= size - range.first);
        assert_true(range.status != 206 || range.size > 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_ranges_of_10000_bytes),
                                       cmocka_unit_test(test_no_range_leaves_the_file)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
