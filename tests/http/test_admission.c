/* SPDX-License-Identifier: Apache-2.0 */
/* Admission of uploads when slots or memory are short. */
#include "support/cmocka_all.h"

#include "http/capacity/admission.h"

#define SLOTS 8

static struct ica_http_upkeep *upkeep;

static int set_up(void **state)
{
    (void)state;
    return ica_http_upkeep_open(&upkeep, NULL) != ICA_OK;
}

static int tear_down(void **state)
{
    (void)state;
    ica_http_upkeep_close(upkeep);
    return 0;
}

static void leave_all(struct ica_http_admission *admission, struct ica_http_ticket tickets[SLOTS])
{
    for (size_t i = 0; i < SLOTS; i++) {
        ica_http_admission_leave(admission, &tickets[i]);
    }
    ica_http_admission_close(admission);
}

static void test_nobody_takes_all_slots(void **state)
{
    (void)state;
    enum { ANNA, BEN, CARL };
    struct ica_http_admission *admission;
    struct ica_http_ticket tickets[SLOTS] = {0};
    struct ica_http_ticket more = {0};
    size_t n = 0;
    assert_int_equal(ica_http_admission_open(&admission, SLOTS, UINT64_MAX, upkeep, NULL), ICA_OK);
    while (ica_http_admission_enter(admission, &tickets[n], ANNA) == ICA_HTTP_ADMITTED) {
        n++;
    }
    assert_int_equal(n, SLOTS / 2);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[n++], BEN), ICA_HTTP_ADMITTED);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[n++], BEN), ICA_HTTP_ADMITTED);
    assert_int_equal(ica_http_admission_enter(admission, &more, BEN), ICA_HTTP_OVER_FAIR_SHARE);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[n++], CARL), ICA_HTTP_ADMITTED);

    ica_http_admission_leave(admission, &more); /* never admitted */
    for (size_t i = 0; i < SLOTS / 2; i++) {
        ica_http_admission_leave(admission, &tickets[i]);
    }
    assert_int_equal(ica_http_admission_enter(admission, &more, BEN), ICA_HTTP_ADMITTED);
    ica_http_admission_leave(admission, &more);
    leave_all(admission, tickets);
}

static void test_one_at_a_time_where_memory_is_short(void **state)
{
    (void)state;
    struct ica_http_admission *admission;
    struct ica_http_ticket tickets[SLOTS] = {0};
    assert_int_equal(ica_http_admission_open(&admission, SLOTS, 0, upkeep, NULL), ICA_OK);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[0], 1), ICA_HTTP_ADMITTED);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[1], 2), ICA_HTTP_OVERLOADED);
    ica_http_admission_leave(admission, &tickets[0]);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[1], 2), ICA_HTTP_ADMITTED);
    leave_all(admission, tickets);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_nobody_takes_all_slots),
        cmocka_unit_test(test_one_at_a_time_where_memory_is_short),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
