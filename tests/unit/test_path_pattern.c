/* SPDX-License-Identifier: Apache-2.0 */
/* Patterns for files and folders that are left out. */
#include "support/cmocka_all.h"

#include <locale.h>
#include <stdio.h>
#include <string.h>

#include "base/path_pattern.h"
#include "support/test_random.h"

/* `path` is as a walk sees it: "given//way/down". */
static bool fits(const char *pattern, const char *path, bool is_folder)
{
    const struct ica_path_patterns patterns = {.items = {pattern}, .n = 1};
    char whole[256];
    const char *mark = strstr(path, "//");
    size_t root = mark ? (size_t)(mark - path) : 0;
    (void)snprintf(whole, sizeof whole, "%.*s%s", (int)root, path, path + root + (mark ? 1 : 0));
    return ica_path_patterns_fit(&patterns, whole, root, is_folder);
}

static void assert_fits(const char *pattern, const char *path)
{
    if (!fits(pattern, path, true)) {
        fail_msg("%s does not fit %s", pattern, path);
    }
}

static void assert_differs(const char *pattern, const char *path)
{
    if (fits(pattern, path, true)) {
        fail_msg("%s fits %s", pattern, path);
    }
}

static void test_names(void **state)
{
    (void)state;
    assert_fits("raw", "photos//2019/raw");
    assert_fits("*.gif", "photos//a.gif");
    assert_fits("IMG_?[0-3].*", "photos//x/IMG_12.jpg");
    assert_fits("[!a]*", "photos//b");
    assert_fits("\\*", "photos//*");
    assert_fits("*", "photos//.a");
    assert_fits("a [1].jpg", "photos//a 1.jpg");
    assert_fits("a \\[1].jpg", "photos//a [1].jpg");
    assert_differs("raw", "photos//raws");
    assert_differs("raw", "photos//Raw");
    assert_differs("raw", "photos//raw/a.jpg"); /* The folder walk never gets there. */
    assert_differs("photos*", "photos//a");
    assert_differs("", "photos//a");
    assert_differs("*", "."); /* "." is not a name */
    assert_fits("*", "a.jpg");
}

static void test_paths(void **state)
{
    (void)state;
    assert_fits("2019/raw", "photos//2019/raw");
    assert_fits("2019/raw", "photos//old/2019/raw");
    assert_fits("photos/2019/raw", "photos//2019/raw"); /* the path as shown in results */
    assert_fits("2019/*", "photos//2019/raw");
    assert_differs("2019/*", "photos//2019");
    assert_differs("a*c", "photos//a/c");
    assert_fits("/raw", "photos//raw");
    assert_differs("/raw", "photos//2019/raw");
    assert_fits("/home/me/raw", "/home/me//raw");
    assert_fits("/raw", "/home/me//raw");
    assert_differs("/me/raw", "/home/me//raw");
    assert_true(fits("raw/", "photos//2019/raw", true));
    assert_false(fits("raw/", "photos//2019/raw", false));
    assert_true(fits("/raw/", "photos//raw", true));
}

static void test_any_depth(void **state)
{
    (void)state;
    assert_fits("**/raw", "photos//raw");
    assert_fits("**/raw", "photos//a/b/raw");
    assert_fits("/**/raw", "photos//a/b/raw");
    assert_fits("2019/**/raw", "photos//2019/a/b/raw");
    assert_fits("2019/**/raw", "photos//2019/raw");
    assert_fits("2019/**", "photos//2019/a/b");
    assert_fits("**/@eaDir/**", "photos//@eaDir/a");
    assert_differs("2019/**", "photos//2019");
    assert_differs("/2019/**/raw", "photos//2020/raw");
    assert_fits("**/a/b/**/c", "photos//a/x/a/b/y/c");
    assert_fits("/a/**/b/c", "photos//a/b/x/b/c");
    assert_differs("/a/**/b/c", "photos//a/b/x/c");
}

static void test_names_that_are_no_utf8(void **state)
{
    (void)state;
    assert_fits("*.jpg", "photos//caf\xE9.jpg");
    assert_fits("caf\xE9*", "photos//caf\xE9.jpg");
    assert_fits("caf?.jpg", "photos//caf\xC3\xA9.jpg");
}

static void test_files_in_folders_that_fit(void **state)
{
    (void)state;
    const struct ica_path_patterns patterns = {.items = {"raw/", "/x.jpg", "*.gif"}, .n = 3};
    assert_true(ica_path_patterns_cover(&patterns, "/photos", "raw/a/b.jpg"));
    assert_true(ica_path_patterns_cover(&patterns, "/photos", "a/raw/b.jpg"));
    assert_true(ica_path_patterns_cover(&patterns, "/photos", "x.jpg"));
    assert_true(ica_path_patterns_cover(&patterns, "/photos", "a/b.gif"));
    assert_false(ica_path_patterns_cover(&patterns, "/photos", "a/x.jpg"));
    assert_false(ica_path_patterns_cover(&patterns, "/photos", "raw"));
    assert_false(ica_path_patterns_cover(&patterns, "/raw", "b.jpg"));
    assert_false(ica_path_patterns_cover(NULL, "/photos", "x.jpg"));
}

/* A slow reference implementation of "**". */
static bool fits_slowly(const char *pattern, const char *path)
{
    if (!*pattern) {
        return !*path;
    }
    if (strncmp(pattern, "**", 2) != 0) {
        return *path == *pattern && fits_slowly(pattern + 2, path + 2);
    }
    bool is_last = strlen(pattern) <= 3;
    for (; *path; path += 2) {
        if (is_last || fits_slowly(pattern + 3, path)) {
            return true;
        }
    }
    return false;
}

/* Patterns and paths of the names a and b, each with a slash behind it. */
static void test_any_depth_in_random_patterns(void **state)
{
    (void)state;
    static const char *const parts[] = {"a/", "b/", "**/"};
    struct test_random random = {.state = 7};
    for (int round = 0; round < 20000; round++) {
        char pattern[64] = "/";
        char path[64] = "";
        size_t pattern_parts = 1 + test_random_below(&random, 5);
        size_t path_parts = 1 + test_random_below(&random, 6);
        for (size_t i = 0; i < pattern_parts; i++) {
            (void)strncat(pattern, parts[test_random_below(&random, 3)], 4);
        }
        for (size_t i = 0; i < path_parts; i++) {
            (void)strncat(path, parts[test_random_below(&random, 2)], 4);
        }
        const struct ica_path_patterns patterns = {.items = {pattern}, .n = 1};
        if (ica_path_patterns_fit(&patterns, path, 0, true) != fits_slowly(pattern + 1, path)) {
            fail_msg("%s and %s", pattern, path);
        }
    }
}

int main(void)
{
    (void)setlocale(LC_CTYPE, "C.UTF-8");
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_names),
        cmocka_unit_test(test_paths),
        cmocka_unit_test(test_any_depth),
        cmocka_unit_test(test_names_that_are_no_utf8),
        cmocka_unit_test(test_files_in_folders_that_fit),
        cmocka_unit_test(test_any_depth_in_random_patterns),
    };
    return cmocka_run_group_tests_name("path pattern", tests, NULL, NULL);
}
