/* SPDX-License-Identifier: Apache-2.0 */
/* EXIF blocks, right and wrong, in both byte orders. */
#include "support/cmocka_all.h"

#include <stdlib.h>
#include <string.h>

#include "domain/image/exif.h"

#define TAG_ORIENTATION        0x0112
#define TAG_DATE_TIME          0x0132
#define TAG_EXIF_DIRECTORY     0x8769
#define TAG_DATE_TIME_ORIGINAL 0x9003
#define TAG_GPS_DIRECTORY      0x8825

enum { ASCII = 2, SHORT = 3, LONG = 4, RATIONAL = 5 };

/* A block under construction. */
struct block {
    uint8_t bytes[512];
    size_t size;
    bool big_endian;
};

static void put(struct block *block, size_t at, size_t count, uint32_t value)
{
    for (size_t i = 0; i < count; i++) {
        size_t shift = 8 * (block->big_endian ? count - 1 - i : i);
        block->bytes[at + i] = (uint8_t)(value >> shift);
    }
    block->size = at + count > block->size ? at + count : block->size;
}

static void put_header(struct block *block)
{
    memset(block->bytes, block->big_endian ? 'M' : 'I', 2);
    put(block, 2, 2, 42);
    put(block, 4, 4, 8);
}

/* Entry `index` of the directory at `directory`. */
static void put_entry(struct block *block, size_t directory, size_t index, uint32_t tag,
                      uint32_t type, uint32_t value)
{
    size_t at = directory + 2 + index * 12;
    put(block, at, 2, tag);
    put(block, at + 2, 2, type);
    put(block, at + 4, 4, type == ASCII ? 20 : 1);
    put(block, at + 8, 4, 0);
    put(block, at + 8, type == SHORT ? 2 : 4, value);
}

static void put_date(struct block *block, size_t at, const char *date)
{
    memcpy(block->bytes + at, date, ICA_TAKEN_AT_SIZE);
    block->size = at + ICA_TAKEN_AT_SIZE;
}

/* First directory at 8: orientation 6, a date of change, and a second one with the true date. */
static struct block full_block(bool big_endian)
{
    struct block block = {.big_endian = big_endian};
    put_header(&block);
    put(&block, 8, 2, 3);
    put_entry(&block, 8, 0, TAG_ORIENTATION, SHORT, 6);
    put_entry(&block, 8, 1, TAG_DATE_TIME, ASCII, 100);
    put_entry(&block, 8, 2, TAG_EXIF_DIRECTORY, LONG, 60);
    put(&block, 60, 2, 2);
    put_entry(&block, 60, 0, TAG_DATE_TIME_ORIGINAL, ASCII, 120);
    put_entry(&block, 60, 1, TAG_ORIENTATION, SHORT, 3); /* does not count here */
    put_date(&block, 100, "2022:02:02 02:02:02");
    put_date(&block, 120, "2021:03:04 05:06:07");
    return block;
}

/* Read a copy of exactly `size` bytes, so that sanitizers see reads beyond it. */
static struct ica_image_info read_copy(const uint8_t *bytes, size_t size)
{
    struct ica_image_info info = {.orientation = 77, .taken_at = "old"};
    uint8_t *copy = malloc(size ? size : 1);
    assert_non_null(copy);
    memcpy(copy, bytes, size);
    ica_exif_read(copy, size, &info);
    free(copy);
    return info;
}

static void test_reads_both_byte_orders(void **state)
{
    (void)state;
    for (int big_endian = 0; big_endian <= 1; big_endian++) {
        struct block block = full_block(big_endian);
        struct ica_image_info info = read_copy(block.bytes, block.size);
        assert_int_equal(info.orientation, 6);
        assert_string_equal(info.taken_at, "2021:03:04 05:06:07");
    }
}

static void test_skips_the_prefix(void **state)
{
    (void)state;
    struct block block = full_block(true);
    uint8_t prefixed[6 + sizeof block.bytes] = "Exif";
    memcpy(prefixed + 6, block.bytes, block.size);
    assert_int_equal(read_copy(prefixed, 6 + block.size).orientation, 6);
}

static void test_every_truncation_is_safe(void **state)
{
    (void)state;
    struct block block = full_block(false);
    for (size_t size = 0; size < block.size; size++) {
        struct ica_image_info info = read_copy(block.bytes, size);
        assert_true(info.orientation == 1 || info.orientation == 6);
        assert_true(strlen(info.taken_at) == 0 || strlen(info.taken_at) == 19);
    }
}

static void test_every_changed_byte_is_safe(void **state)
{
    (void)state;
    for (size_t at = 0; at < full_block(true).size; at++) {
        struct block block = full_block(true);
        for (unsigned value = 0; value < 256; value += 5) {
            block.bytes[at] = (uint8_t)value;
            struct ica_image_info info = read_copy(block.bytes, block.size);
            assert_in_range(info.orientation, 1, 8);
        }
    }
}

static void test_wrong_values_leave_the_default(void **state)
{
    (void)state;
    static const uint32_t wrong[] = {0, 9, 65535};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        struct block block = full_block(false);
        put_entry(&block, 8, 0, TAG_ORIENTATION, SHORT, wrong[i]);
        assert_int_equal(read_copy(block.bytes, block.size).orientation, 1);
    }
    struct block block = full_block(false);
    put_entry(&block, 8, 0, TAG_ORIENTATION, ASCII, 6);
    put_date(&block, 100, "    :  :     :  :  ");
    put_date(&block, 120, "2021:03:04 05:06:xx");
    struct ica_image_info info = read_copy(block.bytes, block.size);
    assert_int_equal(info.orientation, 1);
    assert_string_equal(info.taken_at, "");
}

/* An entry of a text that stands at `to`. */
static void put_text(struct block *block, size_t directory, size_t index, uint32_t tag, size_t to,
                     const char *text, size_t size)
{
    put_entry(block, directory, index, tag, ASCII, (uint32_t)to);
    put(block, directory + 2 + index * 12 + 4, 4, (uint32_t)size);
    memcpy(block->bytes + to, text, size);
    block->size = to + size > block->size ? to + size : block->size;
}

/* Degrees, minutes and seconds, the last over `under`. */
static void put_degrees(struct block *block, size_t index, uint32_t tag, size_t to,
                        const uint32_t degrees[3], uint32_t under)
{
    put_entry(block, 300, index, tag, RATIONAL, (uint32_t)to);
    put(block, 300 + 2 + index * 12 + 4, 4, 3);
    for (size_t i = 0; i < 3; i++) {
        put(block, to + i * 8, 4, degrees[i]);
        put(block, to + i * 8 + 4, 4, i == 2 ? under : 1);
    }
}

/* A photo of a camera that knows where it is: 33 degrees 52' 8.04" S, 151 degrees 12' 30" E. */
static struct block camera_block(bool big_endian)
{
    static const uint32_t latitude[] = {33, 52, 804};
    static const uint32_t longitude[] = {151, 12, 3000};
    struct block block = {.big_endian = big_endian};
    put_header(&block);
    put(&block, 8, 2, 4);
    put_text(&block, 8, 0, 0x010f, 70, "NIKON CORPORATION", 18);
    put_text(&block, 8, 1, 0x0110, 90, "NIKON D90 \0\0\0", 13);
    put_entry(&block, 8, 2, TAG_EXIF_DIRECTORY, LONG, 110);
    put_entry(&block, 8, 3, TAG_GPS_DIRECTORY, LONG, 300);
    put(&block, 110, 2, 3);
    put_text(&block, 110, 0, TAG_DATE_TIME_ORIGINAL, 160, "2021:03:04 05:06:07", 20);
    put_text(&block, 110, 1, 0x9011, 180, "+10:00", 7);
    put_text(&block, 110, 2, 0xa434, 190, "18-105mm f/3.5-5.6", 19);
    put(&block, 300, 2, 4);
    put_entry(&block, 300, 0, 1, ASCII, 0);
    put(&block, 302 + 4, 4, 2);
    block.bytes[302 + 8] = 'S';
    put_degrees(&block, 1, 2, 400, latitude, 100);
    put_entry(&block, 300, 2, 3, ASCII, 0);
    put(&block, 302 + 24 + 4, 4, 2);
    block.bytes[302 + 24 + 8] = 'E';
    put_degrees(&block, 3, 4, 430, longitude, 100);
    return block;
}

static void test_camera_and_place(void **state)
{
    (void)state;
    for (int big_endian = 0; big_endian <= 1; big_endian++) {
        struct block block = camera_block(big_endian);
        put(&block, 302 + 12 + 2, 2, big_endian ? 10 : RATIONAL); /* signed, as Nokia has them */
        struct ica_photo_facts facts = read_copy(block.bytes, block.size).facts;
        assert_string_equal(facts.camera, "NIKON D90");
        assert_string_equal(facts.lens, "18-105mm f/3.5-5.6");
        assert_string_equal(facts.utc_offset, "+10:00");
        assert_int_equal(facts.date_kind, ICA_DATE_TAKEN);
        assert_true(facts.has_place);
        assert_float_equal(facts.latitude, -33.8689, 1e-9);
        assert_float_equal(facts.longitude, 151.208333333, 1e-9);
    }
}

static void test_wrong_places_are_none(void **state)
{
    (void)state;
    static const uint32_t sane[] = {48, 12, 0};
    static const uint32_t beyond[] = {91, 0, 0};
    struct block blocks[] = {camera_block(false), camera_block(false), camera_block(false)};
    put_degrees(&blocks[0], 1, 2, 400, sane, 0);
    put_degrees(&blocks[1], 1, 2, 400, beyond, 1);
    blocks[2].bytes[302 + 8] = 0; /* north or south? */
    for (size_t i = 0; i < sizeof blocks / sizeof *blocks; i++) {
        struct ica_photo_facts facts = read_copy(blocks[i].bytes, blocks[i].size).facts;
        assert_false(facts.has_place);
        assert_string_equal(facts.camera, "NIKON D90");
    }
}

/* A directory that was copied from a file of the other byte order. */
static void test_a_directory_in_the_other_order(void **state)
{
    (void)state;
    struct block block = camera_block(false);
    const struct block other = camera_block(true);
    memcpy(block.bytes + 300, other.bytes + 300, sizeof block.bytes - 300);
    assert_float_equal(read_copy(block.bytes, block.size).facts.latitude, -33.8689, 1e-9);
}

/* Each directory in a box of its own. */
static void test_the_boxes_of_cr3(void **state)
{
    (void)state;
    static const struct {
        const char *name;
        uint32_t directory;
    } boxes[] = {{"CMT1", 8}, {"CMT2", 110}, {"CMT4", 300}};
    uint8_t file[3 * sizeof(struct block)] = "....ftypcrx ";
    size_t size = 20;
    for (size_t i = 0; i < 3; i++) {
        struct block block = camera_block(true);
        put(&block, 4, 4, boxes[i].directory);
        memcpy(file + size, boxes[i].name, 4);
        memcpy(file + size + 4, block.bytes, block.size);
        size += 4 + block.size;
    }
    for (size_t end = 0; end <= size; end++) {
        struct ica_image_info info = {0};
        uint8_t *copy = malloc(end + 1);
        assert_non_null(copy);
        memcpy(copy, file, end);
        ica_exif_read_cr3(copy, end, &info);
        free(copy);
        assert_int_equal(info.orientation, 0);
        if (end == size) {
            assert_string_equal(info.facts.camera, "NIKON D90");
            assert_string_equal(info.taken_at, "2021:03:04 05:06:07");
            assert_float_equal(info.facts.latitude, -33.8689, 1e-9);
        }
    }
}

/* Whatever is changed, all texts end and a place is on earth. */
static void test_every_changed_fact_is_safe(void **state)
{
    (void)state;
    for (size_t at = 0; at < camera_block(true).size; at++) {
        struct block block = camera_block(true);
        for (unsigned value = 0; value < 256; value += 3) {
            block.bytes[at] = (uint8_t)value;
            struct ica_photo_facts facts = read_copy(block.bytes, block.size).facts;
            assert_non_null(memchr(facts.camera, 0, sizeof facts.camera));
            assert_non_null(memchr(facts.lens, 0, sizeof facts.lens));
            assert_true(facts.latitude >= -90 && facts.latitude <= 90);
            assert_true(facts.longitude >= -180 && facts.longitude <= 180);
        }
    }
}

static void test_date_as_iso(void **state)
{
    (void)state;
    char date[ICA_TAKEN_AT_SIZE];
    ica_image_date(&(struct ica_image_info){.taken_at = "2024:05:01 10:20:30"}, date);
    assert_string_equal(date, "2024-05-01T10:20:30");
    ica_image_date(&(struct ica_image_info){0}, date);
    assert_string_equal(date, "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_reads_both_byte_orders),
        cmocka_unit_test(test_skips_the_prefix),
        cmocka_unit_test(test_every_truncation_is_safe),
        cmocka_unit_test(test_every_changed_byte_is_safe),
        cmocka_unit_test(test_wrong_values_leave_the_default),
        cmocka_unit_test(test_camera_and_place),
        cmocka_unit_test(test_wrong_places_are_none),
        cmocka_unit_test(test_a_directory_in_the_other_order),
        cmocka_unit_test(test_the_boxes_of_cr3),
        cmocka_unit_test(test_every_changed_fact_is_safe),
        cmocka_unit_test(test_date_as_iso),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
