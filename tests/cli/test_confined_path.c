/* SPDX-License-Identifier: Apache-2.0 */
/* No name leads out of the target folder. */
#include "exports/confined_path.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/memory.h"
#include "support/cmocka_all.h"

static void test_names(void **state)
{
    static const char *const cases[][2] = {
        {"a/b.jpg", "a/b.jpg"},
        {"/etc/passwd", "etc/passwd"},
        {"../../a.jpg", "a.jpg"},
        {"a/.././/b.jpg", "a/b.jpg"},
        {"..\\..\\a.jpg", "a.jpg"},
        {"C:\\x\\a.jpg", "C_/x/a.jpg"},
        {".. /a.jpg. ", "a.jpg"},
        {"nul.jpg", "_nul.jpg"},
        {".ssh/a\n.jpg", "_.ssh/a_.jpg"},
        {"..", "image"},
        {"", "image"},
    };
    char out[ICA_CONFINED_NAME_SIZE];
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        ica_confined_name(out, cases[i][0], false, 0);
        assert_string_equal(out, cases[i][1]);
    }
    ica_confined_name(out, "/../.a/12:30\\.jpg", true, 0);
    assert_string_equal(out, ".a/12:30\\.jpg");
}

static void test_long_names(void **state)
{
    char name[9000];
    char out[ICA_CONFINED_NAME_SIZE];
    (void)state;
    memset(name, 'n', sizeof name);
    memcpy(name + sizeof name - 5, ".jpg", 5);
    ica_confined_name(out, name, false, 4);
    assert_int_equal(strlen(out), 251);
    assert_string_equal(out + 247, ".jpg");
    for (size_t i = 1; i < sizeof name - 10; i += 2) {
        name[i] = '/';
    }
    ica_confined_name(out, name, false, 4);
    assert_in_range(strlen(out), 1000, 1024);
}

static void assert_path(struct ica_target_folder *target, const char *name, const char *expected)
{
    char *path = NULL;
    assert_int_equal(ica_confined_path(target, name, ".xmp", &path, NULL), ICA_OK);
    assert_string_equal(path + strlen(target->path), expected);
    free(path);
}

static void test_links_and_collisions(void **state)
{
    char folder[] = "/tmp/ica-confined-XXXXXX";
    char *path = NULL;
    (void)state;
    assert_non_null(mkdtemp(folder));
    assert_int_equal(chdir(folder), 0);
    assert_int_equal(symlink("..", "up") | symlink("../x", "b.jpg.xmp"), 0);
    struct ica_target_folder target = {.path = folder, .replaces = true};
    assert_path(&target, "../a.jpg", "/a.jpg.xmp");
    assert_path(&target, "/A.jpg", "/A (2).jpg.xmp");
    assert_path(&target, "b.jpg", "/b (2).jpg.xmp");
    assert_int_equal(ica_confined_path(&target, "up/a.jpg", "", &path, NULL), ICA_EINVALID);
    assert_true(ica_path_is_within("new/../new/deeper", folder));
    assert_false(ica_path_is_within("up/other", folder));
    assert_false(ica_path_is_within("new/../../other", folder));
    ica_target_folder_clear(&target);
    assert_int_equal(unlink("up") | unlink("b.jpg.xmp") | chdir("/") | rmdir(folder), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_names),
        cmocka_unit_test(test_long_names),
        cmocka_unit_test(test_links_and_collisions),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
