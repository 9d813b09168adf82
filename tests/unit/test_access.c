/* SPDX-License-Identifier: Apache-2.0 */
/* API keys and rate limits. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <string.h>

#include "domain/access/access_key.h"

#define MINUTE_S 60

static void test_allowance_comes_back_evenly(void **state)
{
    (void)state;
    struct ica_rate_limit rate_limit = {0};
    for (int i = 0; i < 3; i++) {
        assert_true(ica_rate_limit_take(&rate_limit, 3, MINUTE_S, 1000) == 0);
    }
    assert_float_equal(ica_rate_limit_take(&rate_limit, 3, MINUTE_S, 1000), 20, 1e-9);
    assert_float_equal(ica_rate_limit_take(&rate_limit, 3, MINUTE_S, 1015), 5, 1e-9);
    assert_true(ica_rate_limit_take(&rate_limit, 3, MINUTE_S, 1020) == 0);
    assert_float_equal(ica_rate_limit_take(&rate_limit, 3, MINUTE_S, 1020), 20, 1e-9);
    /* Unused quota does not accumulate. */
    for (int i = 0; i < 3; i++) {
        assert_true(ica_rate_limit_take(&rate_limit, 3, MINUTE_S, 9000) == 0);
    }
    assert_true(ica_rate_limit_take(&rate_limit, 3, MINUTE_S, 9000) > 0);
}

static void test_no_allowance_is_no_limit(void **state)
{
    (void)state;
    struct ica_rate_limit rate_limit = {0};
    for (int i = 0; i < 100; i++) {
        assert_true(ica_rate_limit_take(&rate_limit, 0, MINUTE_S, 5) == 0);
    }
}

static void add(struct ica_access_keys *keys, const char *id, const char *secret)
{
    struct ica_access_key key = {0};
    struct ica_sha256 hash;
    (void)snprintf(key.id, sizeof key.id, "%s", id);
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, secret, strlen(secret));
    ica_sha256_text(&hash, key.sha256);
    assert_true(ica_access_keys_add(keys, &key));
}

static void test_keys_are_found_by_their_secrets(void **state)
{
    (void)state;
    struct ica_access_keys keys = {0};
    assert_null(ica_access_keys_find(&keys, ""));
    add(&keys, "a", "first");
    add(&keys, "b", "second");
    assert_string_equal(ica_access_keys_find(&keys, "first")->id, "a");
    assert_string_equal(ica_access_keys_find(&keys, "second")->id, "b");
    assert_null(ica_access_keys_find(&keys, "firs"));
    assert_null(ica_access_keys_find(&keys, keys.items[0].sha256));
    assert_true(ica_access_keys_remove(&keys, "a"));
    assert_false(ica_access_keys_remove(&keys, "a"));
    assert_null(ica_access_keys_find(&keys, "first"));
    assert_string_equal(ica_access_keys_find(&keys, "second")->id, "b");
    ica_access_keys_clear(&keys);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_allowance_comes_back_evenly),
        cmocka_unit_test(test_no_allowance_is_no_limit),
        cmocka_unit_test(test_keys_are_found_by_their_secrets),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
