/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses the encoding; iconv converts. */
#include "base/encoding.h"

#include <errno.h>
#include <iconv.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

struct encoding {
    const char *name;
    const char *substitute; /* for a byte that cannot be converted */
    size_t substitute_size;
};

static const struct encoding utf16 = {"UTF-16", "\0", 1};
static const struct encoding windows = {"WINDOWS-1252", "\uFFFD", 3};

/* Returns the bytes written. Without a converter, iconv() fails at each byte. */
static size_t convert(const struct encoding *encoding, const char *bytes, size_t size, char *out,
                      size_t room)
{
    iconv_t converter = iconv_open("UTF-8", encoding->name);
    char *from = (char *)bytes; /* iconv() only reads them */
    char *to = out;
    while (iconv(converter, &from, &size, &to, &room) == (size_t)-1 && errno != E2BIG && size > 0 &&
           room >= encoding->substitute_size) {
        to = mempcpy(to, encoding->substitute, encoding->substitute_size);
        room -= encoding->substitute_size;
        from++;
        size--;
    }
    (void)iconv_close(converter);
    return (size_t)(to - out);
}

/* Copy what is UTF-8, and convert from the first byte that is not. Returns the bytes written. */
static size_t copy_or_convert(const struct encoding *encoding, const char *bytes, size_t size,
                              char *out, size_t room)
{
    size_t valid = ica_text_utf8_prefix(bytes, size);
    size_t length = valid <= room ? valid : ica_text_utf8_prefix(bytes, room);
    memcpy(out, bytes, length);
    if (length == valid && valid < size) {
        length += convert(encoding, bytes + valid, size - valid, out + length, room - length);
    }
    return length;
}

size_t ica_text_from_bytes(const char *bytes, size_t size, enum ica_bytes_source source, char *out,
                           size_t room)
{
    bool is_utf16 = source == ICA_FROM_FILE && size >= 2 &&
                    (memcmp(bytes, "\xFF\xFE", 2) == 0 || memcmp(bytes, "\xFE\xFF", 2) == 0);
    /* Tables are pasted together from files of several programs. */
    bool is_by_line = source == ICA_FROM_FILE && !is_utf16;
    size_t length = 0;
    for (size_t at = 0, n; at < size; at += n) {
        const char *line_end = is_by_line ? memchr(bytes + at, '\n', size - at) : NULL;
        n = line_end ? (size_t)(line_end + 1 - bytes) - at : size - at;
        length += copy_or_convert(is_utf16 ? &utf16 : &windows, bytes + at, n, out + length,
                                  room - 1 - length);
    }
    out[length] = 0;
    return length;
}

char *ica_text_copy_legacy(const char *bytes, size_t size)
{
    char *text = malloc(ICA_TEXT_ROOM(size));
    if (text) {
        (void)ica_text_from_bytes(bytes, size, ICA_FROM_NAME, text, ICA_TEXT_ROOM(size));
    }
    return text;
}

/* The C library keeps an encoding's module loaded while a converter is open. */
void ica_encoding_preload(void)
{
    static iconv_t volatile kept;
    if (!kept) {
        kept = iconv_open("UTF-8", windows.name);
    }
}
