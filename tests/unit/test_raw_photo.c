/* SPDX-License-Identifier: Apache-2.0 */
/* Raw photos and their previews, and what only looks like one. */
#include "domain/image/raw_photo.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "support/cmocka_all.h"
#include "support/test_picture.h"
#include "support/test_random.h"

#define ROUNDS     2000
#define HEAD_BYTES 700 /* where the directories are */

static void check_raw(const char *name, uint32_t width, uint32_t height, uint32_t preview_width,
                      uint32_t preview_height)
{
    struct test_file file = test_file_read(name);
    struct ica_raw_photo photo;
    assert_true(ica_raw_photo_read(file.bytes, file.size, &photo));
    assert_int_equal(photo.width, width);
    assert_int_equal(photo.height, height);
    assert_int_equal(photo.preview.width, preview_width);
    assert_int_equal(photo.preview.height, preview_height);
    assert_int_equal(photo.preview.bytes != NULL, preview_width > 0);
    free(file.bytes);
}

static void test_finds_the_preview(void **state)
{
    (void)state;
    check_raw("sensor.dng", 32, 48, 0, 0);
    check_raw("preview.nef", 4000, 6000, 640, 960);
    check_raw("small-preview.nef", 4000, 6000, 32, 48);
    check_raw("preview.raf", 0, 0, 640, 960);
}

static void test_knows_other_marks(void **state)
{
    (void)state;
    static const char *const heads[] = {
        "\0\0\0\030ftypcrx \0\0\0\1", "II\x1a\0\0\0HEAPCCDR",        "IIRO\x08\0\0\0\0\0\0\0\0\0",
        "MMOR\0\0\0\x08\0\0\0\0\0\0", "IIU\0\x18\0\0\0\0\0\0\0\0\0", "II*\0\x10\0\0\0CR\x02\0\0\0",
    };
    struct ica_raw_photo photo;
    for (size_t i = 0; i < ICA_ARRAY_LEN(heads); i++) {
        assert_true(ica_raw_photo_read((const uint8_t *)heads[i], 14, &photo));
        assert_null(photo.preview.bytes);
    }
}

static void test_other_pictures_are_none(void **state)
{
    (void)state;
    static const char *const names[] = {"colour.tiff",      "cmyk.tiff",   "float-tiles.tiff",
                                        "small-first.tiff", "colour.heic", "colour.jpg",
                                        "alpha.tiff",       "palette.tiff"};
    struct ica_raw_photo photo;
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        struct test_file file = test_file_read(names[i]);
        assert_false(ica_raw_photo_read(file.bytes, file.size, &photo));
        free(file.bytes);
    }
}

/* Whatever the offsets say, the preview is within the file. */
static void test_survives_damage(void **state)
{
    (void)state;
    static const char *const names[] = {"preview.nef", "small-preview.nef", "preview.raf"};
    struct test_random random = {1};
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        struct test_file file = test_file_read(names[i]);
        for (int round = 0; round < ROUNDS; round++) {
            size_t size = test_random_below(&random, file.size) + 1;
            uint8_t *bytes = malloc(size);
            assert_non_null(bytes);
            memcpy(bytes, file.bytes, size);
            for (int change = 0; change < round % 6; change++) {
                bytes[test_random_below(&random, size < HEAD_BYTES ? size : HEAD_BYTES)] =
                    (uint8_t)test_random_below(&random, 256);
            }
            struct ica_raw_photo photo;
            if (ica_raw_photo_read(bytes, size, &photo) && photo.preview.bytes) {
                assert_true(photo.preview.bytes > bytes);
                assert_true(photo.preview.size <= size - (size_t)(photo.preview.bytes - bytes));
            }
            free(bytes);
        }
        free(file.bytes);
    }
}

static void test_size_of_a_jpeg(void **state)
{
    (void)state;
    static const char *const names[] = {"colour.jpg", "progressive.jpg", "orientation-1.jpg",
                                        "cmyk.jpg"};
    uint32_t width;
    uint32_t height;
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        struct test_file file = test_file_read(names[i]);
        assert_true(ica_jpeg_size(file.bytes, file.size, &width, &height));
        assert_int_equal(width, TEST_PICTURE_WIDTH);
        assert_int_equal(height, TEST_PICTURE_HEIGHT);
        assert_false(ica_jpeg_size(file.bytes, 20, &width, &height));
        free(file.bytes);
    }
    static const uint8_t lossless[] = {0xff, 0xd8, 0xff, 0xc3, 0, 11, 14, 0, 99, 0, 99, 1};
    assert_false(ica_jpeg_size(lossless, sizeof lossless, &width, &height));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_finds_the_preview),       cmocka_unit_test(test_knows_other_marks),
        cmocka_unit_test(test_other_pictures_are_none), cmocka_unit_test(test_survives_damage),
        cmocka_unit_test(test_size_of_a_jpeg),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
