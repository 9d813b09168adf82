/* SPDX-License-Identifier: Apache-2.0 */
/* The table of formats, and the kinds of files that are not read. */
#include "support/cmocka_all.h"

#include <string.h>

#include "domain/image/format.h"

#define ASSERT_UNREAD(path, head, expected)                                                        \
    assert_unread(path, (const uint8_t *)(head), sizeof(head) - 1, expected)

static void assert_unread(const char *path, const uint8_t *head, size_t size, const char *expected)
{
    const struct ica_format *format = ica_format_unread(path, head, size);
    assert_string_equal(format ? format->title : "none", expected);
}

static void test_names_are_unique(void **state)
{
    (void)state;
    for (const struct ica_format *a = ica_formats; a->name; a++) {
        for (const struct ica_format *b = ica_formats; b != a; b++) {
            assert_string_not_equal(a->name, b->name);
            assert_string_not_equal(a->title, b->title);
        }
    }
}

static void test_each_suffix_leads_to_its_format(void **state)
{
    (void)state;
    for (const struct ica_format *format = ica_formats; format->name; format++) {
        char path[64] = "a.b/photo.";
        size_t length = strcspn(format->suffixes, " ");
        assert_true(length > 0);
        strncat(path, format->suffixes, length);
        assert_ptr_equal(ica_format_by_suffix(path), format);
    }
    assert_string_equal(ica_format_by_suffix("IMG_1.JPeG")->name, "jpeg");
    assert_null(ica_format_by_suffix("jpg"));
    assert_null(ica_format_by_suffix("a."));
    assert_null(ica_format_by_suffix("notes.txt"));
    assert_null(ica_format_by_suffix("a.jpg jpeg"));
    assert_null(ica_format_by_suffix("photos.jpg/LICENSE"));
}

/* Unsupported files get their format's common name where possible. */
static void test_kinds_that_are_not_read(void **state)
{
    (void)state;
    ASSERT_UNREAD("IMG_1.MOV",
                  "\0\0\0\x14"
                  "ftypqt  ",
                  "MOV");
    ASSERT_UNREAD("IMG_1.MOV",
                  "\0\0\0\x14"
                  "ftypmp42",
                  "MOV");
    ASSERT_UNREAD("IMG_1.HEIC",
                  "\0\0\0\x14"
                  "ftypqt  ",
                  "MOV");
    ASSERT_UNREAD("film",
                  "\0\0\0\x14"
                  "ftypisom",
                  "MP4");
    ASSERT_UNREAD("song",
                  "\0\0\0\x14"
                  "ftypM4A ",
                  "none");
    ASSERT_UNREAD("film", "RIFF\0\0\0\0AVI LIST", "AVI");
    ASSERT_UNREAD("tones.wav", "RIFF\0\0\0\0WAVEfmt ", "none");
    ASSERT_UNREAD("letter", "%PDF-1.7", "PDF");
    ASSERT_UNREAD("letter", "%PD", "none");
    ASSERT_UNREAD("notes.txt", "Monday", "none");
    ASSERT_UNREAD("empty", "", "none");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_names_are_unique),
        cmocka_unit_test(test_each_suffix_leads_to_its_format),
        cmocka_unit_test(test_kinds_that_are_not_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
