/* SPDX-License-Identifier: Apache-2.0 */
/* Follows the rules of Windows ("Naming Files, Paths, and Namespaces" in its documentation). FAT
 * and exFAT reject the same characters. */
#include "domain/file_names/portable_name.h"

#include <string.h>
#include <strings.h>
#include <utf8proc.h>

#include "base/text.h"

/* Write the portable UTF-8 form of the character at `text`; returns the bytes consumed. */
static size_t convert(const char *text, size_t size, char out[5])
{
    unsigned char byte = (unsigned char)*text;
    size_t length = ica_text_utf8_length(text, size);
    if (length == 0 && byte >= 0xA0) { /* the letters of Latin-1 */
        (void)memcpy(out, (const char[]){(char)(0xC0 | byte >> 6), (char)(0x80 | (byte & 63)), 0},
                     3);
        return 1;
    }
    if (length == 0 || byte < ' ' || byte == 0x7F || strchr("/\\:*?\"<>|", byte)) {
        (void)memcpy(out, "_", 2);
        return 1;
    }
    memcpy(out, text, length);
    out[length] = 0;
    return length;
}

void ica_portable_text(char out[ICA_NAME_SIZE], const char *text, size_t size)
{
    size_t used = 0;
    char character[5];
    for (size_t i = 0; i < size;) {
        i += convert(text + i, size - i, character);
        size_t length = strlen(character);
        if (used + length >= ICA_NAME_SIZE) {
            break;
        }
        memcpy(out + used, character, length);
        used += length;
    }
    out[used] = 0;
}

size_t ica_name_length(const char *name, size_t size)
{
    while (size > 0 && (name[size - 1] == '.' || name[size - 1] == ' ')) {
        size--;
    }
    return size;
}

bool ica_is_device_name(const char *name)
{
    static const char *const devices[] = {"con", "prn", "aux", "nul", "conin$", "conout$"};
    size_t length = ica_name_length(name, strcspn(name, "."));
    for (size_t i = 0; i < sizeof devices / sizeof *devices; i++) {
        if (strlen(devices[i]) == length && strncasecmp(name, devices[i], length) == 0) {
            return true;
        }
    }
    bool is_port = strncasecmp(name, "com", 3) == 0 || strncasecmp(name, "lpt", 3) == 0;
    static const char *const numbers[] = {"\xC2\xB9", "\xC2\xB2",
                                          "\xC2\xB3"}; /* superscripts 1 to 3 */
    for (size_t i = 0; is_port && i < sizeof numbers / sizeof *numbers; i++) {
        if (length == 5 && strncmp(name + 3, numbers[i], 2) == 0) {
            return true;
        }
    }
    return is_port && length == 4 && name[3] >= '0' && name[3] <= '9';
}

char *ica_name_key(const char *name)
{
    const utf8proc_option_t options =
        UTF8PROC_NULLTERM | UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_CASEFOLD;
    utf8proc_uint8_t *key = NULL;
    utf8proc_ssize_t length = utf8proc_map((const utf8proc_uint8_t *)name, 0, &key, options);
    return length == UTF8PROC_ERROR_INVALIDUTF8 ? ica_text_copy(name) : (char *)key;
}

void ica_name_compose(char *name)
{
    utf8proc_uint8_t *composed = NULL;
    utf8proc_ssize_t length = utf8proc_map((const utf8proc_uint8_t *)name, 0, &composed,
                                           UTF8PROC_NULLTERM | UTF8PROC_STABLE | UTF8PROC_COMPOSE);
    if (length >= 0 && (size_t)length <= strlen(name)) {
        memcpy(name, composed, (size_t)length + 1);
    }
    free(composed);
}
