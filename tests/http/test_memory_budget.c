/* SPDX-License-Identifier: Apache-2.0 */
/* The memory budget of requests, and which of them wait when it is used up. */
#include "support/cmocka_all.h"

#include "http/capacity/memory_budget.h"

#define LITTLE    ICA_HTTP_LITTLE_BYTES
#define MAX_BYTES (10 * LITTLE)

enum { SMALL, MEDIUM, LARGE, N_SHARES };

static const size_t sizes[N_SHARES] = {LITTLE, 4 * LITTLE, 5 * LITTLE};

static struct ica_http_memory_budget budget;
static struct ica_http_share shares[N_SHARES];

/* Use up the whole budget, with no request waiting yet. */
static int fill(void **state)
{
    (void)state;
    budget =
        (struct ica_http_memory_budget){.mutex = PTHREAD_MUTEX_INITIALIZER, .max_bytes = MAX_BYTES};
    for (int i = 0; i < N_SHARES; i++) {
        shares[i] = (struct ica_http_share){0};
        ica_http_memory_budget_join(&budget, &shares[i]);
        assert_true(ica_http_memory_budget_note(&budget, &shares[i], sizes[i], true));
    }
    return 0;
}

static int empty(void **state)
{
    (void)state;
    for (int i = 0; i < N_SHARES; i++) {
        ica_http_memory_budget_leave(&budget, &shares[i]);
    }
    return 0;
}

static void test_small_ones_and_the_largest_go_on(void **state)
{
    (void)state;
    assert_true(ica_http_memory_budget_note(&budget, &shares[LARGE], 9 * LITTLE, true));
    assert_false(ica_http_memory_budget_note(&budget, &shares[MEDIUM], 4 * LITTLE, true));
    assert_true(ica_http_memory_budget_note(&budget, &shares[SMALL], LITTLE, true));
    assert_false(ica_http_memory_budget_note(&budget, &shares[SMALL], LITTLE + 1, true));
}

static void test_the_next_goes_on_when_the_largest_has_all(void **state)
{
    (void)state;
    assert_true(ica_http_memory_budget_note(&budget, &shares[LARGE], 9 * LITTLE, false));
    assert_true(ica_http_memory_budget_note(&budget, &shares[MEDIUM], 4 * LITTLE, true));
}

static void test_memory_that_is_given_back_is_for_all(void **state)
{
    (void)state;
    assert_true(ica_http_memory_budget_note(&budget, &shares[LARGE], 9 * LITTLE, true));
    assert_false(ica_http_memory_budget_note(&budget, &shares[MEDIUM], 4 * LITTLE, true));
    assert_true(ica_http_memory_budget_note(&budget, &shares[LARGE], 5 * LITTLE, true));
    assert_true(ica_http_memory_budget_note(&budget, &shares[MEDIUM], 4 * LITTLE, true));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_small_ones_and_the_largest_go_on, fill, empty),
        cmocka_unit_test_setup_teardown(test_the_next_goes_on_when_the_largest_has_all, fill,
                                        empty),
        cmocka_unit_test_setup_teardown(test_memory_that_is_given_back_is_for_all, fill, empty),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
