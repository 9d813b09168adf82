/* SPDX-License-Identifier: Apache-2.0 */
/* Detection of long images, and the square crops that are embedded. */
#include "domain/image/multi_crop.h"

#include "base/memory.h"
#include "support/cmocka_all.h"

static void test_photos_are_one_square(void **state)
{
    (void)state;
    static const struct {
        uint32_t width;
        uint32_t height;
        uint32_t n;
    } shapes[] = {
        {1, 1, 1},         {4000, 3000, 1},   {3000, 4500, 1},     {1920, 1080, 1},
        {2000, 1000, 1},   {2001, 1000, 3},   {1000, 3000, 3},     {3001, 1000, 4},
        {3840, 1000, 4},   {12000, 2400, 5},  {1080, 40000, 5},    {1, 65535, 5},
        {65535, 65535, 1}, {65535, 32767, 3}, {4294967295U, 1, 5},
    };
    struct ica_crop crop = {.short_side = 297, .size = 260};
    for (size_t i = 0; i < ICA_ARRAY_LEN(shapes); i++) {
        crop.rule = ICA_RESIZE_CROP;
        assert_int_equal(ica_picture_squares(crop, shapes[i].width, shapes[i].height), shapes[i].n);
        assert_int_equal(ica_picture_squares(crop, shapes[i].height, shapes[i].width), shapes[i].n);
        crop.rule = ICA_RESIZE_PAD; /* such models see all of a picture anyhow */
        assert_int_equal(ica_picture_squares(crop, shapes[i].width, shapes[i].height), 1);
        crop.rule = ICA_RESIZE_STRETCH;
        assert_int_equal(ica_picture_squares(crop, shapes[i].width, shapes[i].height), 1);
    }
}

/* Each sample encodes its own position. */
static struct ica_pixels ruler(uint32_t width, uint32_t height, enum ica_pixel_layout layout)
{
    struct ica_pixels pixels = {0};
    assert_int_equal(ica_pixels_init(&pixels, width, height, layout, NULL), ICA_OK);
    for (uint32_t y = 0; y < height; y++) {
        for (uint32_t x = 0; x < width; x++) {
            uint8_t *pixel = ica_pixels_row(&pixels, y) + (size_t)x * layout;
            for (size_t s = 0; s < (size_t)layout; s++) {
                pixel[s] = (uint8_t)(x + y);
            }
        }
    }
    return pixels;
}

static void check_square(uint32_t width, uint32_t height, enum ica_pixel_layout layout, uint32_t i,
                         uint32_t n, uint8_t first)
{
    struct ica_pixels picture = ruler(width, height, layout);
    struct ica_pixels square = {0};
    uint32_t side = width < height ? width : height;
    assert_int_equal(ica_picture_square(&picture, i, n, &square, NULL), ICA_OK);
    assert_int_equal(square.width, side);
    assert_int_equal(square.height, side);
    assert_int_equal(square.layout, layout);
    assert_int_equal(square.samples[0], first);
    assert_int_equal(ica_pixels_row(&square, side - 1)[ica_pixels_row_bytes(&square) - 1],
                     first + 2 * (side - 1));
    ica_pixels_clear(&square);
    ica_pixels_clear(&picture);
}

static void test_squares_reach_from_end_to_end(void **state)
{
    (void)state;
    check_square(100, 10, ICA_PIXELS_RGB, 0, 5, 0);
    check_square(100, 10, ICA_PIXELS_RGB, 2, 5, 45);
    check_square(100, 10, ICA_PIXELS_RGB, 4, 5, 90);
    check_square(7, 100, ICA_PIXELS_CMYK, 0, 3, 0);
    check_square(7, 100, ICA_PIXELS_CMYK, 1, 3, 46);
    check_square(7, 100, ICA_PIXELS_CMYK, 2, 3, 93);
    check_square(9, 9, ICA_PIXELS_RGB, 2, 3, 0); /* a truncated image */
}

static void test_thumbnails_fill_their_tiles(void **state)
{
    (void)state;
    assert_int_equal(ica_cut_thumbnail_side(320, 4000, 3000), 320);
    assert_int_equal(ica_cut_thumbnail_side(320, 1000, 2000), 320);
    assert_int_equal(ica_cut_thumbnail_side(320, 1000, 10000), 1600);
    assert_int_equal(ica_cut_thumbnail_side(320, 65535, 1), 1600);
    assert_int_equal(ica_cut_thumbnail_side(0, 65535, 1), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_photos_are_one_square),
        cmocka_unit_test(test_squares_reach_from_end_to_end),
        cmocka_unit_test(test_thumbnails_fill_their_tiles),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
