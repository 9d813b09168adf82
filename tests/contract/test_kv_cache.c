/* SPDX-License-Identifier: Apache-2.0 */
/* The KV cache that the captioning models share. */
#include "adapters/describers/captioning/kv_cache.h"

#include <string.h>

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
    assert_int_equal(ica_kv_cache_init(&cache, &shape, ICA_KV_FIXED, 2, 3, NULL), ICA_OK);
    ica_kv_cache_store(&cache, range, prompt);
    assert_memory_equal(cache.data, expected, sizeof expected);
    ica_kv_cache_clear(&cache);
}

static void test_reorder_reads_the_rows_as_they_were(void **state)
{
    (void)state;
    static const float before[] = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12};
    static const float after[] = {3, 4, 1, 2, 1, 2, 9, 10, 7, 8, 7, 8};
    struct ica_kv_cache cache;
    assert_int_equal(ica_kv_cache_init(&cache, &shape, ICA_KV_FIXED, 3, 1, NULL), ICA_OK);
    memcpy(cache.data, before, sizeof before);
    ica_kv_cache_reorder(&cache, (const size_t[]){1, 0, 0});
    assert_memory_equal(cache.data, after, sizeof after);
    ica_kv_cache_clear(&cache);
}

static void test_growing_cache_swaps_buffers(void **state)
{
    (void)state;
    struct ica_kv_cache cache;
    assert_int_equal(ica_kv_cache_init(&cache, &shape, ICA_KV_GROWING, 1, 4, NULL), ICA_OK);
    assert_int_equal(cache.n_slots, 0);
    const float *written = cache.next;
    ica_kv_cache_swap(&cache);
    assert_ptr_equal(cache.data, written);
    assert_int_equal(cache.n_slots, 1);
    ica_kv_cache_clear(&cache);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_store_writes_only_its_range),
        cmocka_unit_test(test_reorder_reads_the_rows_as_they_were),
        cmocka_unit_test(test_growing_cache_swaps_buffers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
