/* SPDX-License-Identifier: Apache-2.0 */
/* The KV cache of the captioning model. */
#include "adapters/describers/captioning/kv_cache.h"

#include "support/cmocka_all.h"

/* Two parts, and one number per row, head and slot. */
static const struct ica_caption_decoder shape = {.n_layers = 1, .n_heads = 2, .head_size = 1};

static void test_store_writes_only_its_range(void **state)
{
    (void)state;
    static const float prompt[] = {1, 2, 3, 4, 5, 6, 7, 8};
    static const float expected[] = {0, 0, 0, 0, 0, 0, 0, 1, 2, 0, 3, 4,
                                     0, 0, 0, 0, 0, 0, 0, 5, 6, 0, 7, 8};
    const struct ica_kv_range range = {.first_row = 1, .n_rows = 1, .first_slot = 1, .n_slots = 2};
    struct ica_kv_cache cache;
    assert_int_equal(ica_kv_cache_init(&cache, &shape, 2, 3, NULL), ICA_OK);
    ica_kv_cache_store(&cache, range, prompt);
    assert_memory_equal(cache.data, expected, sizeof expected);
    ica_kv_cache_clear(&cache);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_store_writes_only_its_range),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
