/* SPDX-License-Identifier: Apache-2.0 */
/* Reads user-edited text files, accepting byte order marks, UTF-16 and any line ending. */
#include "base/text_file.h"

#include <stdbool.h>
#include <string.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"

#define BOM      "\uFEFF" /* byte order mark */
#define BOM_SIZE (sizeof BOM - 1)
#define COMMENT  '#'

/* ---- Bytes to text --------------------------------------------------------------------------- */

enum encoding { BYTES, UTF16_LE, UTF16_BE };

/* Detect UTF-16 by the byte order mark or, without one, by a 0 byte in the first character. */
static enum encoding find_encoding(const struct ica_buffer *text)
{
    if (text->size < 2 || text->size % 2 != 0) {
        return BYTES;
    }
    unsigned first = text->data[0];
    unsigned second = text->data[1];
    return (first == 0xFF && second == 0xFE) || (first && !second)   ? UTF16_LE
           : (first == 0xFE && second == 0xFF) || (!first && second) ? UTF16_BE
                                                                     : BYTES;
}

/* Decode the UTF-16 character at `*at` and advance past it; 0 for an unpaired surrogate. */
static uint32_t next_utf16(const struct ica_buffer *text, enum encoding encoding, size_t *at)
{
    uint32_t units[2] = {0};
    for (size_t i = 0; i < 2 && *at + 2 * i < text->size; i++) {
        const uint8_t *unit = text->data + *at + 2 * i;
        units[i] = encoding == UTF16_LE ? unit[0] | (uint32_t)unit[1] << 8
                                        : unit[1] | (uint32_t)unit[0] << 8;
    }
    bool is_surrogate = units[0] >> 11 == 0xD800 >> 11;
    bool is_pair = units[0] >> 10 == 0xD800 >> 10 && units[1] >> 10 == 0xDC00 >> 10;
    *at += is_pair ? 4 : 2;
    return is_pair        ? 0x10000 + ((units[0] & 0x3FF) << 10 | (units[1] & 0x3FF))
           : is_surrogate ? 0
                          : units[0];
}

/* Write a character as UTF-8 and return how many bytes it has. */
static size_t encode(uint32_t c, uint8_t out[4])
{
    static const uint8_t leads[] = {0, 0, 0xC0, 0xE0, 0xF0};
    size_t size = c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4;
    for (size_t i = size; i-- > 1; c >>= 6) {
        out[i] = (uint8_t)(0x80 | (c & 0x3F));
    }
    out[0] = (uint8_t)(leads[size] | c);
    return size;
}

static enum ica_status convert_to_utf8(struct ica_buffer *text, enum encoding encoding,
                                       struct ica_error *err)
{
    struct ica_buffer out = {.max_bytes = text->max_bytes};
    enum ica_status status = ICA_OK;
    for (size_t at = 0; at < text->size && !status;) {
        uint8_t bytes[4];
        size_t size = encode(next_utf16(text, encoding, &at), bytes);
        status = ica_buffer_append(&out, bytes, size, err);
    }
    ica_buffer_move(text, &out);
    return status;
}

enum ica_status ica_text_decode(struct ica_buffer *text, struct ica_error *err)
{
    enum encoding encoding = find_encoding(text);
    enum ica_status status = encoding == BYTES ? ICA_OK : convert_to_utf8(text, encoding, err);
    size_t kept = 0;
    size_t line = 1;
    size_t begin = text->size >= BOM_SIZE && memcmp(text->data, BOM, BOM_SIZE) == 0 ? BOM_SIZE : 0;
    uint8_t before = 0;
    for (size_t i = begin; i < text->size && !status; i++) {
        uint8_t byte = text->data[i];
        if (byte == 0) {
            status = ica_error_set(
                err, ICA_EINVALID,
                "Line %zu contains an invalid character: save the file as plain text in UTF-8.",
                line);
        } else if (byte != '\n' || before != '\r') { /* the CR of a CRLF has ended the line */
            text->data[kept++] = byte == '\r' ? '\n' : byte;
            line += byte == '\r' || byte == '\n';
        }
        before = byte;
    }
    if (text->data) {
        text->size = kept;
        text->data[kept] = 0;
    }
    return status;
}

enum ica_status ica_text_file_read(const char *path, struct ica_buffer *out, struct ica_error *err)
{
    enum ica_status status = ica_file_read(path, out, err);
    return status ? status : ica_text_decode(out, err);
}

/* ---- Lines and values ------------------------------------------------------------------------ */

/* Length of the tab or space at the start of `text` or, if `end` is given, just before `end`; 0 if
 * none. */
static size_t blank_size(const char *text, const char *end)
{
    const char *at = end && end > text ? end - 1 : text;
    while (at > text && ((unsigned char)*at & 0xC0) == 0x80) {
        at--;
    }
    size_t size = *at == '\t' ? 1 : ica_text_space_size(at);
    return !end || at + size == end ? size : 0;
}

static char *trim(char *text)
{
    for (size_t size; (size = blank_size(text, NULL));) {
        text += size;
    }
    char *end = text + strlen(text);
    for (size_t size; (size = blank_size(text, end));) {
        end -= size;
    }
    *end = 0;
    return text;
}

char *ica_text_lines_next(struct ica_text_lines *lines)
{
    while (*lines->rest) {
        char *line = lines->rest;
        char *end = line + strcspn(line, "\n");
        lines->rest = end + (*end == '\n');
        lines->number++;
        *end = 0;
        line = trim(line);
        if (*line && *line != COMMENT) {
            return line;
        }
    }
    return NULL;
}

/* Whether only blanks or a comment remain. */
static bool is_line_end(const char *text)
{
    size_t size;
    while ((size = blank_size(text, NULL))) {
        text += size;
    }
    return !*text || *text == COMMENT;
}

char *ica_text_value(char *text)
{
    static const char *const quotes[][2] = {{"\"", "\""}, {"'", "'"}, {"\u201C", "\u201D"}};
    text = trim(text);
    for (size_t i = 0; i < ICA_ARRAY_LEN(quotes); i++) {
        size_t size = strlen(quotes[i][0]);
        char *end =
            strncmp(text, quotes[i][0], size) == 0 ? strstr(text + size, quotes[i][1]) : NULL;
        if (end && is_line_end(end + strlen(quotes[i][1]))) {
            *end = 0;
            return text + size;
        }
    }
    for (char *mark = strchr(text, COMMENT); mark; mark = strchr(mark + 1, COMMENT)) {
        if ((mark == text || blank_size(text, mark)) && (!mark[1] || blank_size(mark + 1, NULL))) {
            *mark = 0;
            return trim(text);
        }
    }
    return text;
}
