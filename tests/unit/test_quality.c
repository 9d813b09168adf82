/* SPDX-License-Identifier: Apache-2.0 */
/* Quality flags of drawn scenes, and foreign embeddings. bench_quality.py has real photos. */
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/quality/assessment.h"
#include "domain/quality/foreign.h"
#include "domain/quality/usual.h"
#include "support/cmocka_all.h"
#include "support/test_random.h"

#define FLAG(name) (1U << ICA_FAULT_##name)
#define DIM        64

static struct ica_pixels filled(uint32_t width, uint32_t height, int value)
{
    struct ica_pixels picture = {0};
    assert_int_equal(ica_pixels_init(&picture, width, height, ICA_PIXELS_RGB, NULL), ICA_OK);
    memset(picture.samples, value, height * ica_pixels_row_bytes(&picture));
    return picture;
}

/* Discs of all sizes that cover one another: the "dead leaves" model of natural images. */
static struct ica_pixels scene(uint32_t width, uint32_t height)
{
    struct test_random random = {1};
    struct ica_pixels picture = filled(width, height, 120);
    for (long i = 0; i < 3000; i++) {
        long radius = 2 + (long)height * 4 / (i + 20);
        long left = (long)test_random_below(&random, width);
        long top = (long)test_random_below(&random, height);
        size_t grey = test_random_below(&random, 200);
        const uint8_t colour[3] = {(uint8_t)(grey + test_random_below(&random, 55)),
                                   (uint8_t)(grey + 20),
                                   (uint8_t)(grey + test_random_below(&random, 30))};
        for (long y = top < radius ? 0 : top - radius; y < top + radius && y < height; y++) {
            for (long x = left < radius ? 0 : left - radius; x < left + radius && x < width; x++) {
                if ((x - left) * (x - left) + (y - top) * (y - top) < radius * radius) {
                    memcpy(ica_pixels_row(&picture, (uint32_t)y) + 3 * x, colour, sizeof colour);
                }
            }
        }
    }
    return picture;
}

/* Average over `length` steps of (dx, dy), wrapping around at the edges. */
static struct ica_pixels smeared(struct ica_pixels picture, uint32_t dx, uint32_t dy,
                                 uint32_t length)
{
    struct ica_pixels out = filled(picture.width, picture.height, 0);
    size_t row_bytes = ica_pixels_row_bytes(&out);
    for (uint32_t y = 0; y < out.height; y++) {
        for (size_t at = 0; at < row_bytes; at++) {
            uint32_t sum = length / 2;
            for (uint32_t i = 0; i < length; i++) {
                sum += ica_pixels_row(
                    &picture, (y + i * dy) % out.height)[(at + (size_t)3 * i * dx) % row_bytes];
            }
            ica_pixels_row(&out, y)[at] = (uint8_t)(sum / length);
        }
    }
    ica_pixels_clear(&picture);
    return out;
}

static struct ica_pixels defocused(struct ica_pixels picture, uint32_t length)
{
    return smeared(smeared(picture, 1, 0, length), 0, 1, length);
}

/* Multiply by `gain`, and add noise of that deviation. */
static struct ica_pixels exposed(struct ica_pixels picture, double gain, double noise)
{
    struct test_random random = {2};
    for (size_t i = 0; i < picture.height * ica_pixels_row_bytes(&picture); i++) {
        double value = picture.samples[i] * gain + noise * test_random_normal(&random);
        picture.samples[i] = (uint8_t)(value < 0 ? 0 : value > 255 ? 255 : value);
    }
    return picture;
}

/* The middle ninth of the sharp scene, on `background`. */
static struct ica_pixels with_subject(struct ica_pixels background)
{
    struct ica_pixels sharp = scene(background.width, background.height);
    size_t third = (size_t)background.width / 3 * 3;
    for (uint32_t y = background.height / 3; y < background.height * 2 / 3; y++) {
        memcpy(ica_pixels_row(&background, y) + third, ica_pixels_row(&sharp, y) + third, third);
    }
    ica_pixels_clear(&sharp);
    return background;
}

/* Takes the picture, which was shrunk from `width` x `height`. */
static unsigned flags_at(struct ica_pixels picture, uint32_t width, uint32_t height)
{
    const struct ica_image_info info = {.format = "png", .width = width, .height = height};
    struct ica_quality quality = {0};
    assert_int_equal(ica_quality_assess(&picture, &info, &quality, NULL), ICA_OK);
    assert_true(quality.is_measured);
    ica_pixels_clear(&picture);
    return ica_quality_flags(&quality);
}

static unsigned flags_of(struct ica_pixels picture)
{
    return flags_at(picture, picture.width, picture.height);
}

static void test_blur(void **state)
{
    (void)state;
    assert_int_equal(flags_of(scene(400, 300)), 0);
    assert_int_equal(flags_of(defocused(scene(400, 300), 7)), FLAG(BLURRED));
    assert_int_equal(flags_of(exposed(defocused(scene(400, 300), 7), 1, 4)), FLAG(BLURRED));
    assert_int_equal(flags_of(smeared(scene(400, 300), 1, 0, 14)), FLAG(BLURRED));
    assert_int_equal(flags_of(smeared(scene(400, 300), 1, 1, 10)), FLAG(BLURRED));
    assert_int_equal(flags_of(with_subject(defocused(scene(400, 300), 11))), 0);
}

/* Five pixels of blur ruin a small picture, and cannot be seen in a large one. */
static void test_blur_is_judged_at_viewing_size(void **state)
{
    (void)state;
    assert_int_equal(flags_of(defocused(scene(400, 300), 5)), FLAG(BLURRED));
    assert_int_equal(flags_of(defocused(scene(1600, 1500), 5)), 0);
}

static void test_exposure(void **state)
{
    (void)state;
    assert_int_equal(flags_of(exposed(scene(400, 300), 0.15, 1)), FLAG(DARK));
    assert_int_equal(flags_of(exposed(exposed(scene(400, 300), 1, 4), 4, 0)), FLAG(OVEREXPOSED));
    assert_int_equal(flags_of(with_subject(filled(400, 300, 3))), 0);
    assert_int_equal(flags_of(with_subject(filled(400, 300, 255))), 0);
}

static void test_blank(void **state)
{
    (void)state;
    assert_int_equal(flags_of(filled(400, 300, 0)), FLAG(BLANK));
    assert_int_equal(flags_of(filled(400, 300, 255)), FLAG(BLANK));
    assert_int_equal(flags_of(exposed(filled(400, 300, 128), 1, 50)), FLAG(BLANK));
    struct ica_pixels page = filled(400, 300, 255);
    for (uint32_t y = 20; y < 23; y++) { /* one short line in a corner */
        memset(ica_pixels_row(&page, y) + 60, 0, 60);
    }
    assert_false(flags_of(page) & FLAG(BLANK));
}

static void test_size(void **state)
{
    (void)state;
    assert_int_equal(flags_at(scene(400, 300), 96, 72), FLAG(TINY));
    assert_int_equal(flags_at(scene(400, 300), 728, 90), FLAG(ODD_ASPECT_RATIO));
    assert_int_equal(flags_at(scene(400, 300), 160, 900), FLAG(ODD_ASPECT_RATIO));
    assert_int_equal(flags_at(scene(400, 300), 14000, 2000), 0); /* a panorama */
    assert_int_equal(flags_at(scene(400, 300), 720, 9000), 0);   /* a long screenshot */
}

/* A plain picture is blank in every size and layout; sanitizers check the edges. */
static void test_any_shape(void **state)
{
    struct test_random random = {3};
    (void)state;
    for (int round = 0; round < 200; round++) {
        struct ica_pixels picture = {0};
        uint32_t width = 1 + (uint32_t)test_random_below(&random, round % 2 ? 600 : 12);
        uint32_t height = 1 + (uint32_t)test_random_below(&random, round % 3 ? 600 : 12);
        enum ica_pixel_layout layout = round % 5 ? ICA_PIXELS_RGB : ICA_PIXELS_CMYK;
        assert_int_equal(ica_pixels_init(&picture, width, height, layout, NULL), ICA_OK);
        memset(picture.samples, (int)test_random_below(&random, 256),
               height * ica_pixels_row_bytes(&picture));
        assert_int_equal(flags_at(picture, 400, 300), FLAG(BLANK));
    }
}

static void test_lists_of_flags(void **state)
{
    static const char *const invalid[] = {"", ",", "dark,", "dar", "darker", "any,dark", "Dark"};
    unsigned flags = 0;
    (void)state;
    assert_true(ica_quality_read_flags("foreign,dark", &flags));
    assert_int_equal(flags, FLAG(FOREIGN) | FLAG(DARK));
    assert_true(ica_quality_read_flags("any", &flags));
    assert_int_equal(flags, ICA_ALL_FLAGS);
    for (size_t i = 0; i < ICA_ARRAY_LEN(invalid); i++) {
        assert_false(ica_quality_read_flags(invalid[i], &flags));
    }
}

/* Row i lies near the axis `classes[i]`. */
static size_t count_foreign(const size_t classes[], size_t n, size_t *last)
{
    struct test_random random = {4};
    float *rows = calloc(n * DIM, sizeof *rows);
    float *reversed = calloc(n * DIM, sizeof *rows);
    double *scores = calloc(2 * n, sizeof *scores);
    size_t n_foreign = 0;
    for (size_t i = 0; i < n * DIM; i++) {
        rows[i] = (float)(0.08 * test_random_normal(&random) + (i % DIM == classes[i / DIM]));
        reversed[(n - 1 - i / DIM) * DIM + i % DIM] = rows[i];
    }
    assert_int_equal(ica_foreign_scores(rows, n, DIM, ICA_WORK_ALONE, scores, NULL), ICA_OK);
    assert_int_equal(ica_foreign_scores(reversed, n, DIM, ICA_WORK_ALONE, scores + n, NULL),
                     ICA_OK);
    for (size_t i = 0; i < n; i++) {
        assert_true(scores[i] == scores[2 * n - 1 - i]);
        if (scores[i] >= 0.5) {
            n_foreign++;
            *last = i;
        }
    }
    free(rows);
    free(reversed);
    free(scores);
    return n_foreign;
}

static void test_foreign(void **state)
{
    enum { LARGE = 12000 };
    static size_t classes[LARGE];
    size_t found = 0;
    (void)state;
    for (size_t i = 0; i < LARGE; i++) {
        classes[i] = i == 7 ? 50 : i % 5;
    }
    assert_int_equal(count_foreign(classes, 20, &found), 0); /* too few to tell */
    assert_int_equal(count_foreign(classes, 100, &found), 1);
    assert_int_equal(found, 7);
    for (size_t i = LARGE - 12; i < LARGE; i++) { /* a class that the sample all but misses */
        classes[i] = 40;
    }
    assert_int_equal(count_foreign(classes, LARGE, &found), 1);
    assert_int_equal(found, 7);
    for (size_t i = 0; i < 100; i++) { /* a mixed set */
        classes[i] = i % DIM;
    }
    assert_int_equal(count_foreign(classes, 100, &found), 0);
}

static void test_a_patterned_sprite_is_not_blank(void **state)
{
    (void)state;
    assert_int_equal(flags_of(exposed(filled(32, 32, 128), 1, 30)), FLAG(TINY));
    assert_int_equal(flags_of(exposed(filled(32, 32, 128), 1, 2)), FLAG(TINY) | FLAG(BLANK));
}

#define FOLDER ((size_t)14)

/* How many are flagged in a folder with these blur scores, beside as many sharp images. */
static size_t count_blurred(const uint8_t scores[FOLDER], bool has_one_size, bool has_camera)
{
    struct ica_quality qualities[2 * FOLDER];
    struct ica_judged_image images[2 * FOLDER];
    size_t n = 0;
    for (size_t i = 0; i < 2 * FOLDER; i++) {
        qualities[i] =
            (struct ica_quality){.is_measured = true, .scores = {i % 2 ? scores[i / 2] : 0}};
        images[i] = (struct ica_judged_image){i % 2 ? "a/1" : "b/1", has_one_size ? 1 : i,
                                              has_camera, &qualities[i]};
    }
    ica_quality_find_usual(images, 2 * FOLDER);
    for (size_t i = 0; i < 2 * FOLDER; i++) {
        n += ica_quality_has(&qualities[i], ICA_FAULT_BLURRED);
    }
    return n;
}

static void test_traits_and_accidents(void **state)
{
    (void)state;
    const uint8_t gradual[FOLDER] = {5, 10, 18, 25, 30, 35, 42, 48, 52, 55, 60, 62, 66, 95};
    const uint8_t accidents[FOLDER] = {1, 1, 2, 2, 3, 5, 8, 20, 55, 70, 80, 85, 90, 95};
    const uint8_t most[FOLDER] = {5, 60, 62, 65, 70, 70, 72, 75, 75, 78, 80, 80, 82, 95};
    assert_int_equal(count_blurred(gradual, false, true), 1);
    assert_int_equal(count_blurred(accidents, true, false), 6);
    assert_int_equal(count_blurred(most, true, false), 1);   /* a class */
    assert_int_equal(count_blurred(most, false, false), 13); /* collected rejects */
    assert_int_equal(count_blurred(most, true, true), 13);   /* a shaky evening */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_blur),
        cmocka_unit_test(test_blur_is_judged_at_viewing_size),
        cmocka_unit_test(test_exposure),
        cmocka_unit_test(test_blank),
        cmocka_unit_test(test_size),
        cmocka_unit_test(test_any_shape),
        cmocka_unit_test(test_lists_of_flags),
        cmocka_unit_test(test_foreign),
        cmocka_unit_test(test_a_patterned_sprite_is_not_blank),
        cmocka_unit_test(test_traits_and_accidents),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
