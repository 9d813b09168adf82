/* SPDX-License-Identifier: Apache-2.0 */
/* Copies show the same picture; pages that merely look alike, and scenes in which something moved,
 * do not. */
#include "domain/image/same_picture.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "support/cmocka_all.h"

#define N_LINES 24
#define N_WORDS 6

/* How a picture is to be saved. */
struct copy {
    uint32_t width;
    uint32_t height;
    double cut[4]; /* shares cropped at the left, right, top and bottom */
    double brightness;
    bool mirrored;
};

/* The colour of a picture in a place, from 0 to 1 both ways; `variant` makes a similar one. */
typedef void painter(double x, double y, unsigned variant, double rgb[3]);

static const struct copy original = {.width = 112, .height = 146, .brightness = 1};

/* Hills of light, and a dark thing in front of them that is elsewhere in another variant. */
static void scene(double x, double y, unsigned variant, double rgb[3])
{
    double light = 120 + 40 * sin(9 * x + 4 * y) + 30 * cos(5 * x * y + 11 * y) + 15 * sin(31 * x);
    if (hypot(x - 0.4 - 0.08 * variant, y - 0.5) < 0.12) {
        light = 30 + 40 * x;
    }
    rgb[0] = light;
    rgb[1] = light * 0.9;
    rgb[2] = light * 0.7;
}

static void blue_scene(double x, double y, unsigned variant, double rgb[3])
{
    double yellow[3];
    scene(x, y, variant, yellow);
    rgb[0] = yellow[2] * 0.5;
    rgb[1] = yellow[1];
    rgb[2] = yellow[0] * 1.5;
}

/* Words of different lengths on the same lines. */
static void page(double x, double y, unsigned variant, double rgb[3])
{
    double line = (y - 0.1) * N_LINES / 0.8;
    double word = (x - 0.1) * N_WORDS / 0.8;
    bool ink = false;
    if (line >= 0 && line < N_LINES && word >= 0 && word < N_WORDS) {
        unsigned number = (unsigned)line * N_WORDS + (unsigned)word + 1000 * variant;
        double length = 0.2 + 0.7 * ((number * 2654435761U >> 16) % 97) / 97;
        ink = word - floor(word) < length && line - floor(line) < 0.5;
    }
    rgb[0] = rgb[1] = rgb[2] = ink ? 40 : 235;
}

static struct ica_miniature take(painter *paint, unsigned variant, const struct copy *copy)
{
    enum { FINE = 4 };
    struct ica_pixels pixels = {0};
    struct ica_miniature miniature = {0};
    assert_int_equal(ica_pixels_init(&pixels, copy->width, copy->height, ICA_PIXELS_RGB, NULL),
                     ICA_OK);
    for (uint32_t i = 0; i < copy->width * copy->height; i++) {
        double sum[3] = {0};
        for (uint32_t k = 0; k < FINE * FINE; k++) {
            double x = (i % copy->width + (k % FINE + 0.5) / (double)FINE) / copy->width;
            double y = (i / copy->width + (k / FINE + 0.5) / (double)FINE) / copy->height;
            double rgb[3];
            x = copy->mirrored ? 1 - x : x;
            paint(copy->cut[0] + x * (1 - copy->cut[0] - copy->cut[1]),
                  copy->cut[2] + y * (1 - copy->cut[2] - copy->cut[3]), variant, rgb);
            for (int c = 0; c < 3; c++) {
                sum[c] += rgb[c] * copy->brightness / (FINE * FINE);
            }
        }
        for (int c = 0; c < 3; c++) {
            pixels.samples[3 * i + (uint32_t)c] = (uint8_t)fmin(sum[c], 255);
        }
    }
    assert_int_equal(ica_miniature_make(&miniature, &pixels, NULL), ICA_OK);
    ica_pixels_clear(&pixels);
    return miniature;
}

/* Whether `other` shows what the original of `paint` does, asked both ways. */
static bool is_same(painter *paint, painter *other, unsigned variant, const struct copy *copy)
{
    struct ica_miniature a = take(paint, 0, &original);
    struct ica_miniature b = take(other, variant, copy);
    bool same = ica_same_picture(&a, &b);
    assert_int_equal(ica_same_picture(&b, &a), same);
    ica_miniature_clear(&b);
    ica_miniature_clear(&a);
    return same;
}

static void test_copies_are_the_same(void **state)
{
    static const struct copy copies[] = {
        {.width = 112, .height = 146, .brightness = 1},
        {.width = 75, .height = 98, .brightness = 1},
        {.width = 112, .height = 146, .brightness = 0.75},
        {.width = 112, .height = 146, .brightness = 1.2},
        {.width = 112, .height = 146, .brightness = 1, .mirrored = true},
        {.width = 110, .height = 148, .cut = {0.03, 0.01, 0, 0.02}, .brightness = 1},
        {.width = 113, .height = 145, .cut = {0, 0.02, 0.04, 0.01}, .brightness = 0.9},
    };
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(copies); i++) {
        assert_true(is_same(scene, scene, 0, &copies[i]));
        assert_true(is_same(page, page, 0, &copies[i]));
    }
}

static void test_other_pictures_are_not(void **state)
{
    (void)state;
    assert_false(is_same(page, page, 1, &original));
    assert_false(is_same(scene, scene, 1, &original));
    assert_false(is_same(scene, blue_scene, 0, &original));
    assert_false(is_same(scene, page, 0, &original));
}

/* The scene with `variant` percent of its contrast. */
static void faded_scene(double x, double y, unsigned variant, double rgb[3])
{
    scene(x, y, 0, rgb);
    double shift = (120 - rgb[0]) * 0.9 * (1 - variant / 100.0);
    for (int c = 0; c < 3; c++) {
        rgb[c] += shift;
    }
}

static void test_contrast_is_limited_both_ways(void **state)
{
    (void)state;
    assert_true(is_same(scene, faded_scene, 70, &original));
    assert_false(is_same(scene, faded_scene, 35, &original));
}

static void plain(double x, double y, unsigned variant, double rgb[3])
{
    (void)x;
    (void)y;
    rgb[0] = rgb[1] = rgb[2] = variant ? 20 : 240;
}

/* Plain images may differ in what no miniature shows. */
static void test_plain_pictures(void **state)
{
    static const struct copy pixel = {.width = 1, .height = 1, .brightness = 1};
    (void)state;
    assert_true(is_same(plain, plain, 0, &original));
    assert_false(is_same(plain, plain, 0, &pixel));
    assert_false(is_same(plain, plain, 1, &original));
    assert_false(is_same(plain, page, 0, &original));
}

static void test_sides(void **state)
{
    (void)state;
    assert_int_equal(ica_miniature_side(100, 80, 16384), 100);
    assert_int_equal(ica_miniature_side(4000, 4000, 16384), 128);
    assert_int_equal(ica_miniature_side(700, 7000, 16384), 405);
    assert_int_equal(ica_miniature_side(65535, 1, 16384), 32768);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_copies_are_the_same),
        cmocka_unit_test(test_other_pictures_are_not),
        cmocka_unit_test(test_contrast_is_limited_both_ways),
        cmocka_unit_test(test_plain_pictures),
        cmocka_unit_test(test_sides),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
