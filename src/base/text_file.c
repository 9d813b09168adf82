/* SPDX-License-Identifier: Apache-2.0 */
/* Reads user-edited text files, in the encodings of encoding.h and with any line ending. */
#include "base/text_file.h"

#include <stdlib.h>
#include <string.h>

#include "base/encoding.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"

#define BOM      "\uFEFF" /* byte order mark */
#define BOM_SIZE (sizeof BOM - 1)
#define COMMENT  '#'

/* ---- Bytes to text --------------------------------------------------------------------------- */

/* The buffer's maximum has limited the file, so the text may exceed it. */
static enum ica_status convert_to_utf8(struct ica_buffer *file, struct ica_error *err)
{
    size_t room = ICA_TEXT_ROOM(file->size);
    char *text = malloc(room);
    if (!text) {
        return ica_error_nomem(err, "a text file");
    }
    size_t size = ica_text_from_bytes(ica_buffer_text(file), file->size, ICA_FROM_FILE, text, room);
    ica_buffer_move(file, &(struct ica_buffer){(uint8_t *)text, size, room, file->max_bytes});
    return ICA_OK;
}

enum ica_status ica_text_decode(struct ica_buffer *text, struct ica_error *err)
{
    /* UTF-8 is not copied: it may be large, or a secret that its owner will erase. */
    bool is_utf8 = ica_text_is_utf8(ica_buffer_text(text), text->size);
    enum ica_status status = is_utf8 ? ICA_OK : convert_to_utf8(text, err);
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
