/* SPDX-License-Identifier: Apache-2.0 */
/* The XMP packet of a PNG, behind other texts. */
#include "support/cmocka_all.h"

#include <time.h>

#include "adapters/codecs/png/png_chunks.h"

#define MANY          300000 /* texts; 4 MB */
#define MOST_SECONDS  5      /* processor time, for work that should take milliseconds */
#define MAX_XMP_BYTES 1000

static void add_chunk(struct ica_buffer *png, const char *data, uint8_t size)
{
    const uint8_t head[] = {0, 0, 0, size, 'i', 'T', 'X', 't'};
    assert_int_equal(ica_buffer_append(png, head, sizeof head, NULL), ICA_OK);
    assert_int_equal(ica_buffer_append(png, data, size, NULL), ICA_OK);
    assert_int_equal(ica_buffer_append(png, "sum.", 4, NULL), ICA_OK);
}

static void test_behind_many_texts(void **state)
{
    static const char xmp[] = "XML:com.adobe.xmp\0\0\0\0\0packet";
    struct ica_buffer png;
    struct ica_buffer packet;
    (void)state;
    ica_buffer_init(&png, SIZE_MAX);
    ica_buffer_init(&packet, MAX_XMP_BYTES);
    assert_int_equal(ica_buffer_append(&png, "\x89PNG\r\n\x1a\n", 8, NULL), ICA_OK);
    for (size_t i = 0; i < MANY; i++) {
        add_chunk(&png, "a", i % 2);
    }
    add_chunk(&png, xmp, sizeof xmp - 1);
    clock_t begin = clock();
    ica_png_find_xmp(png.data, png.size, &packet);
    assert_true(clock() - begin < MOST_SECONDS * CLOCKS_PER_SEC);
    assert_int_equal(packet.size, 6);
    assert_memory_equal(packet.data, "packet", 6);
    ica_buffer_clear(&packet);
    ica_buffer_clear(&png);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_behind_many_texts)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
