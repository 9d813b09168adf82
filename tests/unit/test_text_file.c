/* SPDX-License-Identifier: Apache-2.0 */
/* Text files that people write: the same text in any encoding and with any line ends, and what a
 * line of them means. */
#include "support/cmocka_all.h"

#include <string.h>

#include "base/memory.h"
#include "base/text_file.h"
#include "support/test_random.h"
#include "support/test_rounds.h"

#define MAX_BYTES 4096

struct writer {
    bool wide;
    bool big_endian;
    const char *line_end;
    struct ica_buffer out;
};

static void write_byte(struct writer *writer, uint32_t byte)
{
    const uint8_t value = (uint8_t)byte;
    assert_int_equal(ica_buffer_append(&writer->out, &value, 1, NULL), ICA_OK);
}

/* A character, as UTF-8 or as UTF-16. */
static void write_character(struct writer *writer, uint32_t c)
{
    if (writer->wide) {
        uint32_t units[] = {0xD800 + ((c - 0x10000) >> 10), 0xDC00 + ((c - 0x10000) & 0x3FF)};
        bool is_pair = c >= 0x10000;
        for (int i = 0; i < 1 + is_pair; i++) {
            uint32_t unit = is_pair ? units[i] : c;
            write_byte(writer, writer->big_endian ? unit >> 8 : unit);
            write_byte(writer, writer->big_endian ? unit : unit >> 8);
        }
        return;
    }
    static const uint32_t leads[] = {0, 0xC0, 0xE0, 0xF0};
    int n_more = (c >= 0x80) + (c >= 0x800) + (c >= 0x10000);
    write_byte(writer, leads[n_more] | c >> (6 * n_more));
    while (n_more-- > 0) {
        write_byte(writer, 0x80 | (c >> (6 * n_more) & 0x3F));
    }
}

static void write_text(struct writer *writer, const uint32_t *text, bool with_mark)
{
    ica_buffer_init(&writer->out, MAX_BYTES);
    if (with_mark) {
        write_character(writer, 0xFEFF);
    }
    for (; *text; text++) {
        for (const char *c = writer->line_end; *text == '\n' && *c; c++) {
            write_character(writer, (uint32_t)*c);
        }
        if (*text != '\n') {
            write_character(writer, *text);
        }
    }
}

static void random_text(uint32_t *text, size_t size, struct test_random *random)
{
    static const uint32_t some[] = {'a', '#', '"', '=', ' ', '\n', 0xE9, 0x3A9, 0x20AC, 0x1F600};
    for (size_t i = 0; i < size; i++) {
        text[i] = some[test_random_below(random, ICA_ARRAY_LEN(some))];
    }
    text[size] = 0;
}

static void test_all_encodings_mean_the_same(void **state)
{
    (void)state;
    static const char *const line_ends[] = {"\n", "\r\n", "\r"};
    struct test_random random = {7};
    for (size_t round = 0; round < test_rounds(200); round++) {
        uint32_t text[41];
        random_text(text, 1 + test_random_below(&random, 40), &random);
        struct writer plain = {.line_end = "\n"};
        write_text(&plain, text, false);
        for (int way = 0; way < 3 * 2 * 2 * 2; way++) {
            struct writer other = {
                .wide = way & 1, .big_endian = way & 2, .line_end = line_ends[way / 8]};
            write_text(&other, text, other.wide || (way & 4));
            assert_int_equal(ica_text_decode(&other.out, NULL), ICA_OK);
            assert_int_equal(other.out.size, plain.out.size);
            assert_string_equal(ica_buffer_text(&other.out), ica_buffer_text(&plain.out));
            ica_buffer_clear(&other.out);
        }
        ica_buffer_clear(&plain.out);
    }
}

static void assert_decodes(const char *bytes, size_t size, const char *text, const char *message)
{
    struct ica_buffer buffer;
    struct ica_error err = {0};
    ica_buffer_init(&buffer, MAX_BYTES);
    assert_int_equal(ica_buffer_append(&buffer, bytes, size, NULL), ICA_OK);
    assert_int_equal(ica_text_decode(&buffer, &err), text ? ICA_OK : ICA_EINVALID);
    if (text) {
        assert_string_equal(ica_buffer_text(&buffer), text);
    } else {
        assert_int_equal(strncmp(err.text, message, strlen(message)), 0);
    }
    ica_buffer_clear(&buffer);
}

#define ASSERT_TEXT(bytes, text) assert_decodes(bytes, sizeof(bytes) - 1, text, NULL)
#define ASSERT_NONE(bytes, line) assert_decodes(bytes, sizeof(bytes) - 1, NULL, line)

static void test_odd_files(void **state)
{
    (void)state;
    ASSERT_TEXT("", "");
    ASSERT_TEXT("\xEF\xBB\xBF", "");
    ASSERT_TEXT("\xFF\xFE", "");
    ASSERT_TEXT("\r\r\n\n", "\n\n\n");
    ASSERT_TEXT("caf\xE9\r\x80 \x84Gru\xDF\x93 \x81", "café\n€ „Gruß“ \uFFFD"); /* Windows-1252 */
    ASSERT_TEXT("\uFEFFchá\ncaf\xE9", "chá\ncafé"); /* added to a file in UTF-8 */
    ASSERT_TEXT("caf\xE9\nchá", "café\nchá");
    ASSERT_NONE("a\0b\0", "Line 1 "); /* UTF-16 without its mark */
    ASSERT_NONE("a\nb\0c", "Line 2 ");
    ASSERT_NONE("\xFF\xFE\0\0a\0\0\0", "Line 1 "); /* UTF-32 */
    ASSERT_NONE("\xFF\xFE"
                "a\0\r\0\n\0\0\xD8"
                "b\0",
                "Line 2 "); /* half a pair */
    ASSERT_NONE("\xFF\xFE"
                "a\0b",
                "Line 1 "); /* half a character */
}

static void test_lines(void **state)
{
    (void)state;
    char text[] = "\n  # no\n\u00A0a b \t\n\n\uFEFF#no\n=\nend";
    struct ica_text_lines lines = {.rest = text};
    static const struct {
        size_t number;
        const char *line;
    } expected[] = {{3, "a b"}, {6, "="}, {7, "end"}};
    for (size_t i = 0; i < ICA_ARRAY_LEN(expected); i++) {
        assert_string_equal(ica_text_lines_next(&lines), expected[i].line);
        assert_int_equal(lines.number, expected[i].number);
    }
    assert_null(ica_text_lines_next(&lines));
}

static void test_values(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"", ""},
        {"  a b\t", "a b"},
        {"a # b", "a"},
        {"a #", "a"},
        {"# b", ""},
        {"album #7", "album #7"},
        {"a#b # c", "a#b"},
        {"\"a\"", "a"},
        {"' a # b ' # c", " a # b "},
        {"\u201Ca\u201D", "a"},
        {"\"\"", ""},
        {"\"a", "\"a"},
        {"\"a\" or \"b\"", "\"a\" or \"b\""},
        {"the \"a\"", "the \"a\""},
        {"it's", "it's"},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        char text[64];
        (void)snprintf(text, sizeof text, "%s", cases[i][0]);
        assert_string_equal(ica_text_value(text), cases[i][1]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_all_encodings_mean_the_same),
        cmocka_unit_test(test_odd_files),
        cmocka_unit_test(test_lines),
        cmocka_unit_test(test_values),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
