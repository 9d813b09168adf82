/* SPDX-License-Identifier: Apache-2.0 */
/* Choosing the background for a transparent image. */
#include "support/cmocka_all.h"

#include <string.h>

#include "domain/image/pixels.h"

#define PIXELS 100

/* The background for an image with `painted` pixels of `painted_grey`, `dark` black ones, and the
 * rest transparent. */
static uint8_t ground_of(size_t painted, uint8_t painted_grey, size_t dark)
{
    uint8_t samples[PIXELS * 4];
    memset(samples, 255, sizeof samples);
    for (size_t i = 0; i < painted + dark; i++) {
        memset(samples + i * 4, i < painted ? painted_grey : 0, 3);
        samples[i * 4 + 3] = 0;
    }
    ica_ground_lay(samples, PIXELS);
    assert_int_equal(samples[0], painted ? painted_grey : dark ? 0 : 255);
    return samples[(PIXELS - 1) * 3];
}

static void test_dark_and_coloured_art_keeps_white(void **state)
{
    (void)state;
    assert_int_equal(ground_of(50, 0, 0), 255);
    assert_int_equal(ground_of(50, 200, 0), 255);
    assert_int_equal(ground_of(50, 255, 3), 255); /* a white page with a few letters */
    assert_int_equal(ground_of(0, 0, 0), 255);    /* nothing is painted */
}

static void test_white_art_gets_a_dark_one(void **state)
{
    (void)state;
    assert_in_range(ground_of(50, 255, 0), 1, 127);
    assert_in_range(ground_of(1, 240, 0), 1, 127);
    assert_in_range(ground_of(50, 255, 1), 1, 127);
}

/* Half transparent white lets half of the ground through. */
static void test_soft_edges(void **state)
{
    (void)state;
    uint8_t samples[] = {255, 255, 255, 0, 255, 255, 255, 128, 255, 255, 255, 255};
    ica_ground_lay(samples, 3);
    assert_int_equal(samples[0], 255);
    assert_in_range(samples[3], (255 + samples[6]) / 2 - 1, (255 + samples[6]) / 2 + 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_dark_and_coloured_art_keeps_white),
        cmocka_unit_test(test_white_art_gets_a_dark_one),
        cmocka_unit_test(test_soft_edges),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
