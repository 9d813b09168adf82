/* SPDX-License-Identifier: Apache-2.0 */
/* Auxiliary images with several owners, as a HEIF file's boxes say it. */
#include "support/cmocka_all.h"

#include <stdlib.h>
#include <string.h>

#include "adapters/codecs/heif/heif_references.h"
#include "support/test_picture.h"
#include "support/test_random.h"

#define ROUNDS 20000

/* From the type `auxl`: item 2 belongs to `first` and `second`. */
static const uint8_t two_owners[] = {'a', 'u', 'x', 'l', 0, 2, 0, 2, 0, 1, 0, 1};
enum { FIRST = 9, SECOND = 11, ONE_OWNER_BYTES = 10 };

static uint8_t *find(const uint8_t *bytes, size_t size, const uint8_t *wanted, size_t count)
{
    return memmem(bytes, size, wanted, count);
}

/* The file, with `first` and `second` as owners, through the function. */
static uint8_t *with_owners(struct test_file *file, uint8_t first, uint8_t second)
{
    uint8_t *reference = find(file->bytes, file->size, two_owners, 4);
    assert_non_null(reference);
    reference[FIRST] = first;
    reference[SECOND] = second;
    return ica_heif_single_references(file->bytes, file->size);
}

static void test_the_primary_picture_is_kept(void **state)
{
    (void)state;
    static const uint8_t one_owner[ONE_OWNER_BYTES] = {'a', 'u', 'x', 'l', 0, 2, 0, 1, 0, 1};
    static const uint8_t owners[][2] = {{1, 7}, {7, 1}, {1, 1}};
    for (size_t i = 0; i < sizeof owners / sizeof *owners; i++) {
        struct test_file file = test_file_read("two-owners.heic");
        uint8_t *copy = with_owners(&file, owners[i][0], owners[i][1]);
        assert_non_null(copy);
        assert_non_null(find(copy, file.size, one_owner, sizeof one_owner));
        /* The pixels are where they were. */
        const uint8_t *pixels = find(file.bytes, file.size, (const uint8_t *)"mdat", 4);
        size_t before = (size_t)(pixels - file.bytes);
        assert_memory_equal(copy + before, pixels, file.size - before);
        assert_null(ica_heif_single_references(copy, file.size));
        free(copy);
        free(file.bytes);
    }
}

static void test_what_belongs_to_others_belongs_to_none(void **state)
{
    (void)state;
    struct test_file file = test_file_read("two-owners.heic");
    uint8_t *copy = with_owners(&file, 7, 8);
    assert_non_null(copy);
    assert_null(find(copy, file.size, two_owners, 4));
    free(copy);
    free(file.bytes);
}

static void test_ordinary_files_are_left_alone(void **state)
{
    (void)state;
    static const char *const files[] = {"colour.heic", "alpha.avif", "colour.jpg", "1x1.png"};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct test_file file = test_file_read(files[i]);
        assert_null(ica_heif_single_references(file.bytes, file.size));
        free(file.bytes);
    }
}

/* Whatever the boxes say: a copy needs no second one, and no byte outside the file is touched. */
static void test_damaged_boxes(void **state)
{
    (void)state;
    struct test_file file = test_file_read("two-owners.heic");
    struct test_random random = {.state = 18};
    size_t copies = 0;
    for (int round = 0; round < ROUNDS; round++) {
        size_t size = file.size - test_random_below(&random, round % 8 ? 1 : file.size);
        uint8_t *damaged = malloc(size);
        assert_non_null(damaged);
        memcpy(damaged, file.bytes, size);
        for (int change = 0; change < round % 4; change++) {
            damaged[test_random_below(&random, size)] = (uint8_t)test_random_below(&random, 256);
        }
        uint8_t *copy = ica_heif_single_references(damaged, size);
        if (copy) {
            copies++;
            assert_null(ica_heif_single_references(copy, size));
        }
        free(copy);
        free(damaged);
    }
    assert_in_range(copies, ROUNDS / 4, ROUNDS - 1);
    free(file.bytes);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_primary_picture_is_kept),
        cmocka_unit_test(test_what_belongs_to_others_belongs_to_none),
        cmocka_unit_test(test_ordinary_files_are_left_alone),
        cmocka_unit_test(test_damaged_boxes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
