/* SPDX-License-Identifier: Apache-2.0 */
/* ICC profiles made from numbers: their curve. What colours become is tested with the decoder. */
#include "support/cmocka_all.h"

#include <stdlib.h>

#include "domain/image/cicp_profile.h"

enum { SRGB = 13, PQ = 16, HLG = 18, BT_709 = 1, BT_2020 = 9 };

/* The light of a signal from 0 to 1, in 1/65535. */
static int light_at(const uint8_t *icc, double signal)
{
    const uint8_t *curve = icc + ICA_NUMBERED_PROFILE_BYTES - 2 * ICA_NUMBERED_PROFILE_STEPS;
    size_t step = (size_t)(signal * (ICA_NUMBERED_PROFILE_STEPS - 1) + 0.5);
    return curve[2 * step] << 8 | curve[2 * step + 1];
}

static void test_srgb_needs_none(void **state)
{
    (void)state;
    uint8_t icc[ICA_NUMBERED_PROFILE_BYTES];
    assert_false(ica_numbered_profile(BT_709, SRGB, icc));
    assert_false(ica_numbered_profile(2, 2, icc));
    assert_true(ica_numbered_profile(BT_2020, SRGB, icc));
    assert_in_range(light_at(icc, 0.5), 14027, 14090);
}

/* ITU-R BT.2408: 203 cd/m2 are 58 % of PQ and 75 % of HLG; 26 cd/m2, a grey card, 38 % of both. */
static void test_both_kinds_of_high_range_agree(void **state)
{
    (void)state;
    uint8_t pq[ICA_NUMBERED_PROFILE_BYTES];
    uint8_t hlg[ICA_NUMBERED_PROFILE_BYTES];
    assert_true(ica_numbered_profile(BT_709, PQ, pq));
    assert_true(ica_numbered_profile(BT_709, HLG, hlg));
    assert_int_equal(light_at(pq, 0), 0);
    assert_int_equal(light_at(pq, 1), 65535);
    assert_int_equal(light_at(hlg, 1), 65535);
    assert_true(abs(light_at(pq, 0.58) - light_at(hlg, 0.75)) < 500);
    assert_in_range(light_at(pq, 0.58), 65535 * 0.6, 65535 * 0.75);
    assert_in_range(light_at(pq, 0.38), 65535 * 0.12, 65535 * 0.14);
    for (size_t i = 1; i <= 100; i++) {
        assert_true(light_at(pq, (double)i / 100) >= light_at(pq, (double)(i - 1) / 100));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_srgb_needs_none),
        cmocka_unit_test(test_both_kinds_of_high_range_agree),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
