/* SPDX-License-Identifier: Apache-2.0 */
/* A progress callback that cancels the operation. */
#ifndef ICA_TESTS_SUPPORT_TEST_MONITOR_H
#define ICA_TESTS_SUPPORT_TEST_MONITOR_H

#include "base/parallel.h"
#include "support/cmocka_all.h"

/* The callback's context: it cancels after `left` steps. */
struct test_countdown {
    const char *stage; /* the expected stage */
    size_t left;
};

static inline bool test_count_down(void *context, const char *stage, size_t done, size_t total)
{
    struct test_countdown *countdown = context;
    assert_string_equal(stage, countdown->stage);
    assert_true(done <= total);
    return countdown->left-- > 0;
}

#endif
