/* SPDX-License-Identifier: Apache-2.0 */
/* Matching routes with path parameters. */
#include "support/cmocka_all.h"

#include <string.h>

#include "base/memory.h"
#include "http/request/path_parts.h"

#define GROUP "/v1/things/{id}/groups/{group}"

static void test_open_parts_are_found_by_name(void **state)
{
    (void)state;
    struct ica_http_path_parts parts;
    assert_true(ica_http_path_fits(GROUP, "/v1/things/a b/groups/{7}", &parts));
    assert_string_equal(ica_http_path_part(&parts, "id"), "a b");
    assert_string_equal(ica_http_path_part(&parts, "group"), "{7}");
    assert_string_equal(ica_http_path_part(&parts, "grou"), "");
    assert_string_equal(ica_http_path_part(&parts, "groups"), "");
    assert_true(ica_http_path_fits("/health", "/health", &parts));
    assert_string_equal(ica_http_path_part(&parts, "id"), "");
}

static void test_what_does_not_fit(void **state)
{
    (void)state;
    static const char *const paths[] = {
        "",
        "/",
        "v1/things/a/groups/b",
        "/v1/things/a/groups",
        "/v1/things/a/groups/",
        "/v1/things//groups/b",
        "/v1/things/a/groups/b/",
        "/v1/things/a/groups/b/c",
        "/v1/things/a/group/b",
        "/v1/things/a/groupss/b",
        "/V1/things/a/groups/b",
    };
    struct ica_http_path_parts parts;
    for (size_t i = 0; i < ICA_ARRAY_LEN(paths); i++) {
        if (ica_http_path_fits(GROUP, paths[i], &parts)) {
            fail_msg("\"%s\" fits", paths[i]);
        }
    }
    assert_false(ica_http_path_fits("/health", "/health/", &parts));
    assert_false(ica_http_path_fits("/{a}/{b}/{c}/{d}/{e}", "/1/2/3/4/5", &parts));
}

static void test_length(void **state)
{
    (void)state;
    struct ica_http_path_parts parts;
    char path[ICA_MAX_HTTP_PATH + 1];
    memset(path, 'a', sizeof path);
    path[0] = '/';
    path[ICA_MAX_HTTP_PATH] = 0;
    assert_false(ica_http_path_fits("/{id}", path, &parts));
    path[ICA_MAX_HTTP_PATH - 1] = 0;
    assert_true(ica_http_path_fits("/{id}", path, &parts));
    assert_string_equal(ica_http_path_part(&parts, "id"), path + 1);
}

static void test_nearness(void **state)
{
    (void)state;
    assert_int_equal(ica_http_path_agrees(GROUP, "/nothing"), 0);
    assert_int_equal(ica_http_path_agrees(GROUP, "/v1/things"), 2);
    assert_int_equal(ica_http_path_agrees(GROUP, "/v1/things/a/nothing/b"), 3);
    assert_int_equal(ica_http_path_agrees(GROUP, "/v1/things/a/groups/b/c"), 5);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_open_parts_are_found_by_name),
        cmocka_unit_test(test_what_does_not_fit),
        cmocka_unit_test(test_length),
        cmocka_unit_test(test_nearness),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
