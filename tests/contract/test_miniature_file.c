/* SPDX-License-Identifier: Apache-2.0 */
/* Miniatures of a large run come back from disk as they were. */
#include "application/runs/miniature_file.h"

#include <stdlib.h>
#include <string.h>

#include "support/cmocka_all.h"

#define N    5
#define SIDE 37

static struct ica_miniature make(unsigned seed)
{
    uint8_t samples[SIDE * (SIDE + N) * 3];
    struct ica_miniature miniature = {0};
    const struct ica_pixels pixels = {
        .samples = samples,
        .width = SIDE,
        .height = SIDE + seed,
        .layout = ICA_PIXELS_RGB,
    };
    for (size_t i = 0; i < sizeof samples; i++) {
        samples[i] = (uint8_t)(i * (seed + 3) + i / 7);
    }
    assert_int_equal(ica_miniature_make(&miniature, &pixels, NULL), ICA_OK);
    return miniature;
}

static void assert_comes_back(struct ica_miniature_file *file, bool on_disk)
{
    struct ica_miniature kept[N];
    for (unsigned i = 0; i < N; i++) {
        kept[i] = make(i);
        ica_miniature_file_put(file, &kept[i]);
        assert_int_equal(kept[i].samples == NULL, on_disk);
    }
    for (unsigned i = N; i-- > 0;) {
        struct ica_miniature expected = make(i);
        struct ica_miniature taken;
        assert_true(ica_miniature_load(&kept[i], &taken));
        assert_memory_equal(taken.samples, expected.samples, ica_miniature_size(&expected));
        assert_memory_equal(taken.colours, expected.colours, sizeof taken.colours);
        ica_miniature_clear(&taken);
        ica_miniature_clear(&expected);
        ica_miniature_clear(&kept[i]);
    }
}

static void test_from_disk(void **state)
{
    (void)state;
    struct ica_miniature_file file = {0};
    ica_miniature_file_open(&file);
    assert_comes_back(&file, true);
    ica_miniature_file_close(&file);
}

static void test_from_memory_where_there_is_no_disk(void **state)
{
    (void)state;
    struct ica_miniature_file file = {0};
    assert_int_equal(setenv("TMPDIR", "/proc/nowhere", 1), 0);
    ica_miniature_file_open(&file);
    assert_comes_back(&file, false);
    ica_miniature_file_close(&file);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_from_disk),
        cmocka_unit_test(test_from_memory_where_there_is_no_disk),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
