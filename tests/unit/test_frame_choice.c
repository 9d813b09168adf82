/* SPDX-License-Identifier: Apache-2.0 */
/* Which frame stands for an animation. */
#include "support/cmocka_all.h"

#include <string.h>

#include "base/memory.h"
#include "domain/image/frame_choice.h"

#define PIXELS 64

/* A frame whose left half is as light as `level` and whose right half is black; all bare if it is
 * negative. */
static bool look(struct ica_frame_choice *choice, int level)
{
    uint8_t rgba[PIXELS * 4] = {0};
    for (size_t i = 0; i < PIXELS && level >= 0; i++) {
        memset(rgba + i * 4, i % 8 < 4 ? level : 0, 3);
        rgba[i * 4 + 3] = 255;
    }
    return ica_frame_choice_look(choice, rgba, PIXELS);
}

static void test_the_first_frame_is_enough(void **state)
{
    (void)state;
    struct ica_frame_choice choice = {0};
    assert_false(look(&choice, 40));
    assert_true(choice.take);
}

/* Two empty frames, then an image that builds up until it is stable. */
static void test_waits_until_a_picture_has_come_in(void **state)
{
    (void)state;
    static const struct {
        int level;
        bool take;
        bool more;
    } frames[] = {{0, true, true},  {-1, false, true}, {2, true, true},
                  {60, true, true}, {200, true, true}, {201, false, false}};
    struct ica_frame_choice choice = {0};
    for (size_t i = 0; i < ICA_ARRAY_LEN(frames); i++) {
        assert_int_equal(look(&choice, frames[i].level), frames[i].more);
        assert_int_equal(choice.take, frames[i].take);
    }
}

static void test_gives_up(void **state)
{
    (void)state;
    struct ica_frame_choice choice = {0};
    size_t looks = 1;
    while (look(&choice, 0)) {
        assert_in_range(++looks, 1, 1000);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_first_frame_is_enough),
        cmocka_unit_test(test_waits_until_a_picture_has_come_in),
        cmocka_unit_test(test_gives_up),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
