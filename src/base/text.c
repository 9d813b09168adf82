/* SPDX-License-Identifier: Apache-2.0 */
/* Texts from outside: copies with a maximum, UTF-8, numbers. */
#include "base/text.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <utf8proc.h>

#define REPLACEMENT       "\xEF\xBF\xBD" /* U+FFFD */
#define REPLACEMENT_BYTES 3

char *ica_text_copy(const char *text)
{
    return strdup(text);
}

size_t ica_text_utf8_length(const char *bytes, size_t size)
{
    int32_t code;
    ptrdiff_t length = utf8proc_iterate((const uint8_t *)bytes, (ptrdiff_t)size, &code);
    return length > 0 ? (size_t)length : 0;
}

size_t ica_text_cut(const char *text, size_t max)
{
    size_t length = strnlen(text, max + 1);
    if (length <= max) {
        return length;
    }
    for (length = max; length > 0 && ((unsigned char)text[length] & 0xC0) == 0x80;) {
        length--;
    }
    return length;
}

/* Eight bytes at once: each start of the program checks megabytes of tables. */
static bool are_eight_ascii(const char *bytes)
{
    uint64_t word;
    memcpy(&word, bytes, sizeof word);
    return (word & UINT64_C(0x8080808080808080)) == 0;
}

size_t ica_text_utf8_prefix(const char *bytes, size_t size)
{
    size_t i = 0;
    for (size_t length = 1; i < size && length > 0; i += length) {
        length = size - i >= 8 && are_eight_ascii(bytes + i)
                     ? 8
                     : ica_text_utf8_length(bytes + i, size - i);
    }
    return i;
}

bool ica_text_is_utf8(const char *bytes, size_t size)
{
    return ica_text_utf8_prefix(bytes, size) == size;
}

static char *copy_utf8(const char *bytes, size_t size, bool keeps_controls)
{
    if (size > (SIZE_MAX - 1) / REPLACEMENT_BYTES) {
        return NULL;
    }
    char *copy = malloc(size * REPLACEMENT_BYTES + 1);
    if (!copy) {
        return NULL;
    }
    char *end = copy;
    for (size_t i = 0; i < size;) {
        size_t length = ica_text_utf8_length(bytes + i, size - i);
        bool control = length == 1 && ((unsigned char)bytes[i] < ' ' || bytes[i] == 0x7f) &&
                       !(keeps_controls && bytes[i]);
        if (length == 0 || control) {
            memcpy(end, REPLACEMENT, REPLACEMENT_BYTES);
            end += REPLACEMENT_BYTES;
            i++;
        } else {
            memcpy(end, bytes + i, length);
            end += length;
            i += length;
        }
    }
    *end = 0;
    return copy;
}

char *ica_text_copy_utf8(const char *bytes, size_t size)
{
    return copy_utf8(bytes, size, false);
}

char *ica_text_copy_exact(const char *bytes, size_t size)
{
    return copy_utf8(bytes, size, true);
}

/* All have three bytes. */
static const char wide_spaces[] = "\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008"
                                  "\u2009\u200A\u2028\u2029\u202F\u205F\u3000";
static const char empty_spaces[] = "\u180E\u200B\u2060\uFEFF";

static bool begins_with_any(const char *text, const char *spaces)
{
    while (*spaces && strncmp(text, spaces, 3) != 0) {
        spaces += 3;
    }
    return *spaces;
}

size_t ica_text_space_size(const char *text)
{
    if ((unsigned char)*text < 0xE0) {
        return *text == ' ' ? 1 : strncmp(text, "\u00A0", 2) == 0 ? 2 : 0;
    }
    return begins_with_any(text, wide_spaces) || begins_with_any(text, empty_spaces) ? 3 : 0;
}

void ica_text_tidy_spaces(char *text)
{
    char *to = text;
    for (const char *from = text; *from;) {
        bool has_width = false;
        for (size_t size; (size = ica_text_space_size(from)); from += size) {
            has_width |= !begins_with_any(from, empty_spaces);
        }
        if (*from) {
            if (has_width && to > text) {
                *to++ = ' ';
            }
            *to++ = *from++;
        }
    }
    *to = '\0';
}

bool ica_text_parse_uint(const char *text, uint64_t min, uint64_t max, uint64_t *out)
{
    if (text[0] < '0' || text[0] > '9') {
        return false;
    }
    char *end;
    errno = 0;
    unsigned long long value = strtoull(text, &end, 10);
    if (errno || *end || value < min || value > max) {
        return false;
    }
    *out = value;
    return true;
}

bool ica_text_parse_double(const char *text, double min, double max, double *out)
{
    if (text[0] == '+' || text[strspn(text, "0123456789.eE+-")]) {
        return false;
    }
    char *end;
    double value = strtod(text, &end); /* infinite if too large; tiny ones have their value */
    if (end == text || *end || isinf(value) || value < min || value > max) {
        return false;
    }
    *out = value;
    return true;
}

bool ica_text_parse_size(const char *text, uint64_t max, uint64_t *out)
{
    if (text[0] < '0' || text[0] > '9') {
        return false;
    }
    char *end;
    errno = 0;
    unsigned long long value = strtoull(text, &end, 10);
    unsigned shift = *end == 'K' ? 10 : *end == 'M' ? 20 : *end == 'G' ? 30 : 0;
    if (shift) {
        end++;
    }
    if (errno || *end || value > max >> shift) {
        return false;
    }
    *out = value << shift;
    return true;
}

void ica_text_capitalise(char *text)
{
    int32_t code;
    uint8_t capital[4];
    ptrdiff_t length = utf8proc_iterate((const uint8_t *)text, (ptrdiff_t)strnlen(text, 4), &code);
    if (length > 0 && utf8proc_encode_char(utf8proc_totitle(code), capital) == length) {
        memcpy(text, capital, (size_t)length);
    }
}

/* One row of the usual table is kept: before the step for a[i], row[j] is the distance of a's first
 * i bytes to b's first j. */
size_t ica_text_distance(const char *a, const char *b)
{
    size_t length = strlen(b);
    if (strlen(a) > ICA_MAX_EDIT_DISTANCE || length > ICA_MAX_EDIT_DISTANCE) {
        return ICA_MAX_EDIT_DISTANCE;
    }
    size_t row[ICA_MAX_EDIT_DISTANCE + 1];
    for (size_t j = 0; j <= length; j++) {
        row[j] = j;
    }
    for (size_t i = 0; a[i]; i++) {
        size_t diagonal = row[0];
        row[0] = i + 1;
        for (size_t j = 0; j < length; j++) {
            size_t replaced = diagonal + (a[i] != b[j]);
            size_t shorter = row[j] < row[j + 1] ? row[j] + 1 : row[j + 1] + 1;
            diagonal = row[j + 1];
            row[j + 1] = replaced < shorter ? replaced : shorter;
        }
    }
    return row[length];
}

const char *ica_path_name(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? slash + 1 : path;
}

size_t ica_path_stem_length(const char *path)
{
    const char *name = ica_path_name(path);
    const char *dot = strrchr(name, '.');
    return dot && dot != name ? (size_t)(dot - path) : strlen(path);
}

void ica_texts_free(char **texts, size_t n)
{
    for (size_t i = 0; texts && i < n; i++) {
        free(texts[i]);
    }
    free((void *)texts);
}

bool ica_text_starts_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

bool ica_text_ends_with(const char *text, const char *end)
{
    size_t length = strlen(text);
    return length >= strlen(end) && strcasecmp(text + length - strlen(end), end) == 0;
}

void ica_text_store(char *out, size_t size, const char *text)
{
    *(char *)mempcpy(out, text, ica_text_cut(text, size - 1)) = '\0';
}
