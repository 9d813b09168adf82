/* SPDX-License-Identifier: Apache-2.0 */
/* The answers to requests with a key: how long they are kept, and how many. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "http/idempotency/answer_memory.h"

static double time_s;

static double now_s(struct ica_clock *self)
{
    (void)self;
    return time_s;
}

static struct ica_clock test_clock = {.now_s = now_s};

static int set_up(void **state)
{
    time_s = 100;
    return ica_http_answer_memory_open((struct ica_answer_store **)state, &test_clock, NULL) !=
           ICA_OK;
}

static int tear_down(void **state)
{
    ica_answer_store_destroy(*state);
    return 0;
}

static enum ica_answer_state ask(struct ica_answer_store *store, int key, const char *request)
{
    char text[16];
    struct ica_kept_answer answer;
    (void)snprintf(text, sizeof text, "%d", key);
    enum ica_answer_state state = store->ops->begin(store, text, request, &answer);
    if (state == ICA_ANSWER_KNOWN) {
        assert_int_equal(answer.status, key);
        assert_int_equal(answer.body.data[0], 'x');
        ica_buffer_clear(&answer.body);
    }
    return state;
}

/* Answer with so many bytes. */
static void answer(struct ica_answer_store *store, int key, size_t size)
{
    char text[16];
    struct ica_kept_answer kept = {.status = (unsigned)key, .body = {.size = size}};
    kept.body.data = malloc(size);
    assert_non_null(kept.body.data);
    memset(kept.body.data, 'x', size);
    (void)snprintf(text, sizeof text, "%d", key);
    store->ops->keep(store, text, &kept);
    free(kept.body.data);
}

static void test_states(void **state)
{
    assert_int_equal(ask(*state, 1, "a"), ICA_ANSWER_NEW);
    assert_int_equal(ask(*state, 1, "a"), ICA_ANSWER_AWAITED);
    answer(*state, 1, 1);
    assert_int_equal(ask(*state, 1, "a"), ICA_ANSWER_KNOWN);
    assert_int_equal(ask(*state, 1, "b"), ICA_ANSWER_OF_ANOTHER);
    assert_int_equal(ask(*state, 2, "a"), ICA_ANSWER_NEW);
    struct ica_answer_store *store = *state;
    store->ops->forget(store, "2");
    assert_int_equal(ask(*state, 2, "b"), ICA_ANSWER_NEW);
}

static void test_time(void **state)
{
    assert_int_equal(ask(*state, 1, "a"), ICA_ANSWER_NEW);
    assert_int_equal(ask(*state, 2, "a"), ICA_ANSWER_NEW);
    answer(*state, 1, 1);
    time_s += ICA_KEPT_ANSWER_S - 1;
    assert_int_equal(ask(*state, 1, "a"), ICA_ANSWER_KNOWN);
    time_s += 2;
    assert_int_equal(ask(*state, 1, "a"), ICA_ANSWER_NEW);
    assert_int_equal(ask(*state, 2, "a"), ICA_ANSWER_AWAITED);
}

static void test_number(void **state)
{
    for (int i = 0; i < ICA_MAX_KEPT_ANSWERS; i++) {
        assert_int_equal(ask(*state, i, "a"), ICA_ANSWER_NEW);
    }
    assert_int_equal(ask(*state, ICA_MAX_KEPT_ANSWERS, "a"), ICA_ANSWER_NO_ROOM);
    answer(*state, 5, 1);
    answer(*state, 6, 1);
    assert_int_equal(ask(*state, ICA_MAX_KEPT_ANSWERS, "a"), ICA_ANSWER_NEW);
    assert_int_equal(ask(*state, 4, "a"), ICA_ANSWER_AWAITED);
}

static void test_size(void **state)
{
    for (int i = 0; i < 3; i++) {
        assert_int_equal(ask(*state, i, "a"), ICA_ANSWER_NEW);
        answer(*state, i, ICA_MAX_KEPT_ANSWER_BYTES / 2);
    }
    assert_int_equal(ask(*state, 2, "a"), ICA_ANSWER_KNOWN);
    assert_int_equal(ask(*state, 1, "a"), ICA_ANSWER_KNOWN);
    assert_int_equal(ask(*state, 0, "a"), ICA_ANSWER_NEW);
    answer(*state, 0, 2 * ICA_MAX_KEPT_ANSWER_BYTES);
    assert_int_equal(ask(*state, 0, "a"), ICA_ANSWER_KNOWN);
    assert_int_equal(ask(*state, 1, "a"), ICA_ANSWER_NEW);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_states, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_time, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_number, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_size, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
