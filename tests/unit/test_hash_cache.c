/* SPDX-License-Identifier: Apache-2.0 */
/* Remembered hashes. A made-up hash in a record shows whether the file was read again. */
#include "support/cmocka_all.h"

#include <fcntl.h>
#include <ftw.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/hash_cache.h"

static const char made_up[] = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

static void make_file(const char *path, off_t size)
{
    assert_int_equal(ica_file_replace(path, "", 0, NULL), ICA_OK);
    assert_int_equal(truncate(path, size), 0);
}

static int setup(void **state)
{
    char *folder = strdup("/tmp/ica-hashes-XXXXXX");
    assert_non_null(mkdtemp(folder));
    assert_int_equal(chdir(folder), 0);
    make_file("file", ICA_HASH_CACHE_MIN_BYTES);
    *state = folder;
    return 0;
}

static int remove_one(const char *path, const struct stat *info, int type, struct FTW *place)
{
    (void)info;
    (void)type;
    (void)place;
    return remove(path);
}

static int teardown(void **state)
{
    int result = chdir("/") || nftw(*state, remove_one, 8, FTW_DEPTH | FTW_PHYS);
    free(*state);
    return result;
}

static void assert_true_hash(const char *cache_dir, const char *path)
{
    char expected[ICA_SHA256_TEXT_SIZE];
    char found[ICA_SHA256_TEXT_SIZE];
    assert_int_equal(ica_file_hash(path, expected, NULL), ICA_OK);
    assert_int_equal(ica_hash_cache_get(cache_dir, path, found, NULL), ICA_OK);
    assert_string_equal(found, expected);
}

static void test_a_record_is_used(void **state)
{
    (void)state;
    char found[ICA_SHA256_TEXT_SIZE];
    ica_hash_cache_put("cache", "file", made_up);
    assert_int_equal(ica_hash_cache_get("cache", "file", found, NULL), ICA_OK);
    assert_string_equal(found, made_up);
    assert_true_hash(NULL, "file");
}

/* Each change follows the last hash at once, and keeps the size and the modification time. */
static void test_changes_are_noticed(void **state)
{
    (void)state;
    struct stat info;
    int fd = open("file", O_RDWR | O_CLOEXEC);
    assert_int_equal(fstat(fd, &info), 0);
    const struct timespec times[] = {info.st_atim, info.st_mtim};
    for (unsigned char byte = 1; byte <= 5; byte++) {
        assert_int_equal(pwrite(fd, &byte, 1, 1000), 1);
        assert_int_equal(futimens(fd, times), 0);
        assert_true_hash("cache", "file");
    }
    assert_int_equal(close(fd), 0);
    ica_hash_cache_put("cache", "file", made_up);
    make_file("file", ICA_HASH_CACHE_MIN_BYTES);
    assert_true_hash("cache", "file");
}

static void test_a_damaged_record_is_ignored(void **state)
{
    (void)state;
    glob_t records;
    assert_true_hash("cache", "file");
    assert_int_equal(glob("cache/hashes/*", 0, NULL, &records), 0);
    assert_int_equal(records.gl_pathc, 1);
    assert_int_equal(truncate(records.gl_pathv[0], 70), 0);
    globfree(&records);
    assert_true_hash("cache", "file");
}

static void test_files_without_a_record(void **state)
{
    (void)state;
    char found[ICA_SHA256_TEXT_SIZE];
    make_file("small", ICA_HASH_CACHE_MIN_BYTES - 1);
    ica_hash_cache_put("cache", "small", made_up);
    assert_true_hash("cache", "small");
    assert_true_hash("small/not-a-folder", "file");
    assert_int_equal(ica_hash_cache_get("cache", "missing", found, NULL), ICA_ENOTFOUND);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_a_record_is_used, setup, teardown),
        cmocka_unit_test_setup_teardown(test_changes_are_noticed, setup, teardown),
        cmocka_unit_test_setup_teardown(test_a_damaged_record_is_ignored, setup, teardown),
        cmocka_unit_test_setup_teardown(test_files_without_a_record, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
