/* SPDX-License-Identifier: Apache-2.0 */
/* EXIF orientation: where each corner goes, for all eight. */
#include "support/cmocka_all.h"

#include <string.h>

#include "domain/image/pixels.h"
#include "domain/quality/page_orientation.h"

/* Two rows of three pixels: a b c / d e f. */
static struct ica_pixels letters(void)
{
    struct ica_pixels pixels = {0};
    assert_int_equal(ica_pixels_init(&pixels, 3, 2, ICA_PIXELS_RGB, NULL), ICA_OK);
    for (size_t i = 0; i < 6; i++) {
        memset(pixels.samples + i * ICA_PIXELS_RGB, (int)('a' + i), ICA_PIXELS_RGB);
    }
    return pixels;
}

static void test_all_orientations(void **state)
{
    (void)state;
    static const struct {
        unsigned orientation;
        uint32_t width;
        const char *upright; /* row by row */
    } cases[] = {
        {0, 3, "abcdef"}, {1, 3, "abcdef"}, {2, 3, "cbafed"},   {3, 3, "fedcba"},
        {4, 3, "defabc"}, {5, 2, "adbecf"}, {6, 2, "daebfc"},   {7, 2, "fcebda"},
        {8, 2, "cfbead"}, {9, 3, "abcdef"}, {~0u, 3, "abcdef"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct ica_pixels pixels = letters();
        assert_int_equal(ica_orientation_apply(&pixels, cases[i].orientation, NULL), ICA_OK);
        assert_int_equal(pixels.width, cases[i].width);
        assert_int_equal(pixels.height, 6 / cases[i].width);
        for (size_t pixel = 0; pixel < 6; pixel++) {
            for (size_t s = 0; s < ICA_PIXELS_RGB; s++) {
                assert_int_equal(pixels.samples[pixel * ICA_PIXELS_RGB + s],
                                 cases[i].upright[pixel]);
            }
        }
        ica_pixels_clear(&pixels);
    }
}

/* Lines of strokes that are ragged on the right. Every fourth stroke rises above the others, or
 * hangs below them. */
static struct ica_pixels page_of_text(bool letters_hang)
{
    struct ica_pixels page = {0};
    assert_int_equal(ica_pixels_init(&page, 600, 800, ICA_PIXELS_RGB, NULL), ICA_OK);
    memset(page.samples, 255, ica_pixels_row_bytes(&page) * page.height);
    for (uint32_t line = 0; line < 40; line++) {
        for (uint32_t y = 0; y < 8; y++) {
            bool is_body = letters_hang ? y < 5 : y >= 3;
            uint8_t *row = ica_pixels_row(&page, 60 + 16 * line + y);
            for (size_t x = 60; x < 540 - line * 37 % 300; x += is_body ? 3 : 12) {
                memset(row + x * ICA_PIXELS_RGB, 0, ICA_PIXELS_RGB);
            }
        }
    }
    return page;
}

static unsigned orientation_of(const struct ica_pixels *page, unsigned n_turns, unsigned given)
{
    struct ica_pixels turned = {0};
    assert_int_equal(ica_pixels_turn(page, n_turns, &turned, NULL), ICA_OK);
    assert_int_equal(ica_page_orientation(&turned, &given, NULL), ICA_OK);
    ica_pixels_clear(&turned);
    return given;
}

static void test_a_page_is_made_upright_whatever_its_file_says(void **state)
{
    (void)state;
    struct ica_pixels page = page_of_text(false);
    for (unsigned n = 0; n < 4; n++) {
        assert_int_equal(orientation_of(&page, n, 1), ica_orientation_of_turns(4 - n));
        assert_int_equal(orientation_of(&page, n, 6), ica_orientation_of_turns(4 - n));
    }
    assert_int_equal(orientation_of(&page, 1, 2), 2); /* mirrored on purpose */
    ica_pixels_clear(&page);
}

static void test_other_scripts_and_pictures_stay_as_they_are(void **state)
{
    (void)state;
    struct ica_pixels page = page_of_text(true);
    assert_int_equal(orientation_of(&page, 0, 1), 1);
    assert_int_equal(orientation_of(&page, 3, 6), 6);
    for (size_t i = 0; i < ica_pixels_row_bytes(&page) * page.height; i++) {
        page.samples[i] /= 2; /* too dark for paper */
    }
    assert_int_equal(orientation_of(&page, 1, 1), 1);
    ica_pixels_clear(&page);
    struct ica_pixels tiny = letters();
    memset(tiny.samples, 255, ica_pixels_row_bytes(&tiny) * tiny.height);
    assert_int_equal(orientation_of(&tiny, 1, 1), 1);
    ica_pixels_clear(&tiny);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_all_orientations),
        cmocka_unit_test(test_a_page_is_made_upright_whatever_its_file_says),
        cmocka_unit_test(test_other_scripts_and_pictures_stay_as_they_are),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
