/* SPDX-License-Identifier: Apache-2.0 */
/* File names of exported copies, and companion files. */
#include "support/cmocka_all.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/memory.h"
#include "base/text.h"
#include "cli/copies/copy_folder.h"
#include "domain/file_names/file_names.h"
#include "exports/companions.h"
#include "exports/copy_file.h"
#include "support/test_random.h"

#define MAX_PATH 256

/* Each test runs in its own empty working directory. */
static int set_up(void **state)
{
    static char folder[MAX_PATH];
    (void)snprintf(folder, sizeof folder, "/tmp/ica-copies-XXXXXX");
    assert_non_null(mkdtemp(folder));
    assert_int_equal(chdir(folder), 0);
    assert_int_equal(mkdir("out", 0777), 0);
    *state = folder;
    return 0;
}

static int tear_down(void **state)
{
    char command[MAX_PATH + 32];
    assert_int_equal(chdir("/"), 0);
    (void)snprintf(command, sizeof command, "rm -rf '%s'", (const char *)*state);
    return system(command);
}

static void make_file(const char *path, const char *content)
{
    char folder[MAX_PATH];
    (void)snprintf(folder, sizeof folder, "%s", path);
    char *slash = strrchr(folder, '/');
    if (slash) {
        *slash = 0;
        (void)mkdir(folder, 0777);
    }
    FILE *file = fopen(path, "wb");
    assert_non_null(file);
    assert_int_equal(fwrite(content, 1, strlen(content), file), strlen(content));
    assert_int_equal(fclose(file), 0);
}

/* Copy the images at `paths` (up to NULL) into `out`, as a run does, and write their names there
 * into `names`, those of companions behind their photo's: "a.jpg a.xmp, b.jpg". */
static void copy_all(const char *const paths[], char names[MAX_PATH * 4])
{
    struct ica_companions companions = {0};
    struct ica_copy_folder folder;
    struct ica_error err = {0};
    size_t n = 0;
    while (paths[n]) {
        n++;
    }
    int parent = open(".", O_RDONLY | O_DIRECTORY);
    assert_int_equal(ica_companions_find(&companions, paths, n, &err), ICA_OK);
    assert_int_equal(ica_copy_folder_open(&folder, parent, "out", false, &err), ICA_OK);
    names[0] = 0;
    for (size_t i = 0; i < n; i++) {
        struct ica_photo_set set = ica_companions_of(&companions, paths[i]);
        struct ica_copy_names found;
        assert_int_equal(ica_copy_folder_name(&folder, &set, &found, &err), ICA_OK);
        for (size_t j = 0; j < set.n; j++) {
            size_t used = strlen(names);
            (void)snprintf(names + used, MAX_PATH * 4 - used, "%s%s",
                           j   ? " "
                           : i ? ", "
                               : "",
                           found.names[j]);
            if (!found.is_there[j]) {
                assert_int_equal(
                    ica_copy_file(set.paths[j], false, folder.fd, found.names[j], NULL, &err),
                    ICA_OK);
            }
        }
    }
    ica_copy_folder_close(&folder);
    ica_companions_clear(&companions);
    (void)close(parent);
}

/* Also checks that copying the same files again gives the same names. */
static void assert_names(const char *const paths[], const char *expected)
{
    char names[MAX_PATH * 4];
    for (int round = 0; round < 2; round++) {
        copy_all(paths, names);
        assert_string_equal(names, expected);
    }
}

static void assert_portable(const char *name, const char *expected)
{
    char path[MAX_PATH + 3];
    (void)snprintf(path, sizeof path, "x/%s", name);
    make_file(path, name);
    assert_names((const char *const[]){path, NULL}, expected);
}

static void test_names_that_every_system_takes(void **state)
{
    (void)state;
    FILE *cases = fopen(ICA_TEST_DATA "/shared-rules/file-names.tsv", "r");
    assert_non_null(cases);
    for (char line[MAX_PATH]; fgets(line, sizeof line, cases);) {
        char name[64];
        char expected[64];
        if (line[0] != '#') {
            assert_int_equal(sscanf(line, "%63[^\t]%*c%63[^\n]", name, expected), 2);
            assert_portable(name, expected);
        }
    }
    assert_int_equal(fclose(cases), 0);
    assert_portable("new\nline\t.jpg", "new_line_.jpg");
    assert_portable("caf\xE9.jpg", "caf\xC3\xA9.jpg"); /* Latin-1 */
    assert_portable("\x80.jpg", "€.jpg");
    assert_portable("\xFF\xFE.jpg", "ÿþ.jpg"); /* a name is never UTF-16 */
}

static void test_long_names(void **state)
{
    (void)state;
    char name[ICA_NAME_SIZE] = "";
    char names[MAX_PATH * 4];
    for (int i = 0; i < 125; i++) {
        (void)strncat(name, "\xC3\xA9", 3);
    }
    (void)strncat(name, ".jpeg", 6); /* 255 bytes */
    char one[MAX_PATH + 3];
    char two[MAX_PATH + 3];
    (void)snprintf(one, sizeof one, "1/%s", name);
    (void)snprintf(two, sizeof two, "2/%s", name);
    make_file(one, "1");
    make_file(two, "2");
    copy_all((const char *const[]){one, two, NULL}, names);
    assert_int_equal(strncmp(names, name, strlen(name)), 0);
    const char *second = names + strlen(name) + 2;
    assert_in_range(strlen(second), 250, 255);
    assert_string_equal(second + strlen(second) - 9, " (2).jpeg");
}

/* Random troublesome names become unique names that are valid on every system. */
static void test_random_names(void **state)
{
    (void)state;
    static const char *const parts[] = {"a",         "A",    ".",    " ",   "con",      "\xC3\xA9",
                                        "e\xCC\x81", "\xFF", ":",    "\n",  "\xC3\x89", "_",
                                        ".jpg",      ".JPG", "\xC3", "nul", "?.xmp",    " (2)"};
    struct test_random random = {.state = 3};
    static char paths[2000][MAX_PATH];
    struct ica_copy_folder folder;
    struct ica_error err = {0};
    int parent = open(".", O_RDONLY | O_DIRECTORY);
    assert_int_equal(ica_copy_folder_open(&folder, parent, "out", false, &err), ICA_OK);
    for (size_t i = 0; i < ICA_ARRAY_LEN(paths); i++) {
        (void)snprintf(paths[i], MAX_PATH, "%zu/", i);
        for (size_t n = 1 + test_random_below(&random, 5); n > 0; n--) {
            (void)strncat(paths[i], parts[test_random_below(&random, ICA_ARRAY_LEN(parts))], 8);
        }
        const struct ica_companions none = {0};
        struct ica_photo_set set = ica_companions_of(&none, paths[i]);
        struct ica_copy_names names;
        assert_int_equal(ica_copy_folder_name(&folder, &set, &names, &err), ICA_OK);
        const char *name = names.names[0];
        size_t length = strlen(name);
        assert_in_range(length, 1, 255);
        assert_true(ica_text_is_utf8(name, length));
        assert_null(strpbrk(name, "/\\:*?\"<>|\n"));
        assert_int_equal(ica_name_length(name, length), length);
        assert_false(ica_is_device_name(name));
        assert_false(names.is_there[0]);
        struct stat facts;
        assert_int_not_equal(fstatat(folder.fd, name, &facts, 0), 0);
        char folded[ICA_NAME_SIZE + 4];
        (void)snprintf(folded, sizeof folded, "out/%s", name);
        make_file(folded, "");
    }
    ica_copy_folder_close(&folder);
    (void)close(parent);
}

static void test_names_that_differ_in_case_only(void **state)
{
    (void)state;
    make_file("IMG_1.JPG", "1");
    make_file("img_1.jpg", "2");
    make_file("x/IMG_1.JPG", "3");
    make_file("x/\xC3\x89.jpg", "4");
    make_file("x/e\xCC\x81.jpg", "5"); /* a decomposed accent */
    assert_names((const char *const[]){"IMG_1.JPG", "img_1.jpg", "x/IMG_1.JPG", "x/\xC3\x89.jpg",
                                       "x/e\xCC\x81.jpg", NULL},
                 "IMG_1.JPG, img_1 (2).jpg, IMG_1 (3).JPG, \xC3\x89.jpg, e\xCC\x81 (2).jpg");
}

static void test_what_others_have_put_there_stays(void **state)
{
    (void)state;
    char content[8] = "";
    make_file("a.jpg", "mine");
    make_file("b.jpg", "mine");
    make_file("out/a.jpg", "another's");
    make_file("out/B.JPG", "mine");
    assert_names((const char *const[]){"a.jpg", "b.jpg", NULL}, "a (2).jpg, b (2).jpg");
    FILE *file = fopen("out/a.jpg", "rb");
    assert_non_null(file);
    assert_int_equal(fread(content, 1, 7, file), 7);
    assert_int_equal(fclose(file), 0);
    assert_string_equal(content, "another");
}

static void test_companions(void **state)
{
    (void)state;
    static const char *const paths[] = {
        "a/IMG_1.HEIC", "a/IMG_1.MOV",  "a/IMG_1.aae",   "a/IMG_1.HEIC.xmp", "a/IMG_10.MOV",
        "a/IMG_2.JPG",  "a/IMG_2.CR2",  "a/IMG_2.xmp",   "a/IMG_2.txt",      "b/IMG_2.JPG",
        "b/IMG_2.xmp",  "b/IMG_1.JPG",  "b/IMG_1.1.xmp", "b/x.jpg",          "c/x.png",
        "c/x.xmp",      "a/IMG_2.a.xmp"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(paths); i++) {
        make_file(paths[i], paths[i]);
    }
    /* A photo and its companions share a stem that no other photo has. */
    assert_names(
        (const char *const[]){"a/IMG_1.HEIC", "a/IMG_2.JPG", "b/IMG_2.JPG", "b/IMG_1.JPG",
                              "b/x.jpg", "c/x.png", NULL},
        "IMG_1.HEIC IMG_1.HEIC.xmp IMG_1.MOV IMG_1.aae, IMG_2.JPG IMG_2.CR2 IMG_2.txt IMG_2.xmp, "
        "IMG_2 (2).JPG IMG_2 (2).xmp, IMG_1 (2).JPG, x.jpg, x (2).png x (2).xmp");
}

static void test_companions_that_are_images_too(void **state)
{
    (void)state;
    static const char *const paths[] = {"a/1.JPG", "a/1.CR2", "a/1.xmp", "b/1.JPG",
                                        "b/1.CR2", "c/1.JPG", "c/1.png"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(paths); i++) {
        make_file(paths[i], paths[i]);
    }
    assert_names((const char *const[]){"a/1.JPG", "b/1.JPG", "a/1.CR2", "b/1.CR2", NULL},
                 "1.JPG 1.xmp, 1 (2).JPG, 1.CR2 1.xmp, 1 (2).CR2");
}

/* Clean-up leaves a shared file until the last of its photos is moved. */
static void test_an_edit_shares_the_json_of_its_original(void **state)
{
    (void)state;
    static const char *const paths[] = {"a/1.jpg", "a/1-edited.jpg", NULL};
    make_file(paths[0], "original");
    make_file(paths[1], "edit");
    make_file("a/1.jpg.json", "{\"title\": \"1.jpg\"}");
    assert_names(paths, "1.jpg 1.jpg.json, 1-edited.jpg 1-edited.json");
    for (size_t first = 0; first < 2; first++) {
        struct ica_companions companions = {0};
        assert_int_equal(ica_companions_find(&companions, paths, 2, NULL), ICA_OK);
        struct ica_photo_set set = ica_related_files_of(&companions, paths[first]);
        assert_true(ica_photo_set_shares(&set, 1));
        ica_companions_forget(&companions, paths[first]);
        set = ica_related_files_of(&companions, paths[1 - first]);
        assert_int_equal(set.n, 2);
        assert_false(ica_photo_set_shares(&set, 1));
        ica_companions_clear(&companions);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_names_that_every_system_takes, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_long_names, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_random_names, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_names_that_differ_in_case_only, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_what_others_have_put_there_stays, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_companions, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_companions_that_are_images_too, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_an_edit_shares_the_json_of_its_original, set_up,
                                        tear_down),
    };
    return cmocka_run_group_tests_name("copies", tests, NULL, NULL);
}
