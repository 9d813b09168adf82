/* SPDX-License-Identifier: Apache-2.0 */
/* Who may bring images when places or memory are short. */
#include "support/cmocka_all.h"

#include "http/capacity/admission.h"

#define PLACES 8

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

static void leave_all(struct ica_http_admission *admission, struct ica_http_ticket tickets[PLACES])
{
    for (size_t i = 0; i < PLACES; i++) {
        ica_http_admission_leave(admission, &tickets[i]);
    }
    ica_http_admission_close(admission);
}

static void test_nobody_takes_all_places(void **state)
{
    (void)state;
    enum { ANNA, BEN, CARL };
    struct ica_http_admission *admission;
    struct ica_http_ticket tickets[PLACES] = {0};
    struct ica_http_ticket more = {0};
    size_t n = 0;
    assert_int_equal(ica_http_admission_open(&admission, PLACES, UINT64_MAX, upkeep, NULL), ICA_OK);
    while (ica_http_admission_enter(admission, &tickets[n], ANNA) == ICA_HTTP_ENTERED) {
        n++;
    }
    assert_int_equal(n, PLACES / 2);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[n++], BEN), ICA_HTTP_ENTERED);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[n++], BEN), ICA_HTTP_ENTERED);
    assert_int_equal(ica_http_admission_enter(admission, &more, BEN), ICA_HTTP_GREEDY);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[n++], CARL), ICA_HTTP_ENTERED);

    ica_http_admission_leave(admission, &more); /* who never came in */
    for (size_t i = 0; i < PLACES / 2; i++) {
        ica_http_admission_leave(admission, &tickets[i]);
    }
    assert_int_equal(ica_http_admission_enter(admission, &more, BEN), ICA_HTTP_ENTERED);
    ica_http_admission_leave(admission, &more);
    leave_all(admission, tickets);
}

static void test_one_at_a_time_where_memory_is_short(void **state)
{
    (void)state;
    struct ica_http_admission *admission;
    struct ica_http_ticket tickets[PLACES] = {0};
    assert_int_equal(ica_http_admission_open(&admission, PLACES, 0, upkeep, NULL), ICA_OK);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[0], 1), ICA_HTTP_ENTERED);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[1], 2), ICA_HTTP_NO_ROOM);
    ica_http_admission_leave(admission, &tickets[0]);
    assert_int_equal(ica_http_admission_enter(admission, &tickets[1], 2), ICA_HTTP_ENTERED);
    leave_all(admission, tickets);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_nobody_takes_all_places),
        cmocka_unit_test(test_one_at_a_time_where_memory_is_short),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
