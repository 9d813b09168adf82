/* SPDX-License-Identifier: Apache-2.0 */
/* Texts from outside: copies with a maximum, UTF-8, numbers. */
#include "base/text.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#define REPLACEMENT       "\xEF\xBF\xBD" /* U+FFFD */
#define REPLACEMENT_BYTES 3

char *ica_text_copy(const char *text)
{
    return strdup(text);
}

/* By the table in section 4 of RFC 3629. */
size_t ica_text_utf8_length(const char *text, size_t size)
{
    const unsigned char *bytes = (const unsigned char *)text;
    unsigned char lead = bytes[0];
    if (lead < 0x80) {
        return 1;
    }
    size_t length = lead >= 0xC2 && lead <= 0xDF ? 2 : (lead & 0xF0) == 0xE0 ? 3 : 4;
    if (lead < 0xC2 || lead > 0xF4 || length > size) {
        return 0;
    }
    unsigned char low = lead == 0xE0 ? 0xA0 : lead == 0xF0 ? 0x90 : 0x80;
    unsigned char high = lead == 0xED ? 0x9F : lead == 0xF4 ? 0x8F : 0xBF;
    if (bytes[1] < low || bytes[1] > high) {
        return 0;
    }
    for (size_t i = 2; i < length; i++) {
        if ((bytes[i] & 0xC0) != 0x80) {
            return 0;
        }
    }
    return length;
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

bool ica_text_is_utf8(const char *bytes, size_t size)
{
    for (size_t i = 0; i < size;) {
        size_t length = size - i >= 8 && are_eight_ascii(bytes + i)
                            ? 8
                            : ica_text_utf8_length(bytes + i, size - i);
        if (length == 0) {
            return false;
        }
        i += length;
    }
    return true;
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

static unsigned from_windows_1252(unsigned char byte)
{
    static const uint16_t high[32] = {
        0x20AC, 0x81,   0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021, 0x02C6, 0x2030, 0x0160,
        0x2039, 0x0152, 0x8D,   0x017D, 0x8F,   0x90,   0x2018, 0x2019, 0x201C, 0x201D, 0x2022,
        0x2013, 0x2014, 0x02DC, 0x2122, 0x0161, 0x203A, 0x0153, 0x9D,   0x017E, 0x0178};
    return byte >= 0x80 && byte < 0xA0 ? high[byte - 0x80] : byte;
}

char *ica_text_copy_legacy(const char *bytes, size_t size)
{
    bool is_utf8 = ica_text_is_utf8(bytes, size);
    char *text = calloc(size + 1, is_utf8 ? 1 : 3);
    char *to = text;
    for (size_t i = 0; text && i < size; i++) {
        unsigned code = from_windows_1252((unsigned char)bytes[i]);
        if (is_utf8 || code < 0x80) {
            *to++ = bytes[i];
            continue;
        }
        if (code >= 0x800) {
            *to++ = (char)(0xE0 | code >> 12);
        }
        *to++ = (char)(code >= 0x800 ? 0x80 | (code >> 6 & 0x3F) : 0xC0 | code >> 6);
        *to++ = (char)(0x80 | (code & 0x3F));
    }
    return text;
}

void ica_text_capitalise(char *text)
{
    unsigned char *at = (unsigned char *)text;
    if (at[0] >= 'a' && at[0] <= 'z') {
        at[0] -= 0x20;
    } else if (at[0] == 0xC3 && at[1] >= 0xA0 && at[1] <= 0xBE && at[1] != 0xB7) {
        at[1] -= 0x20;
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
