/* SPDX-License-Identifier: Apache-2.0 */
/* Nettle encodes. Its decoder takes 2.5 times as long as this one, which reads megabytes of weights
 * when a command starts. */
#include "base/base64.h"

#include <nettle/base64.h>
#include <string.h>

#define GROUPS_PER_BLOCK 256 /* a group is 4 characters, which decode to 3 bytes */

enum ica_status ica_base64_append(struct ica_buffer *out, const uint8_t *bytes, size_t size,
                                  struct ica_error *err)
{
    size_t length = BASE64_ENCODE_RAW_LENGTH(size);
    enum ica_status status = ica_buffer_reserve(out, length, err);
    if (!status) {
        base64_encode_raw((char *)out->data + out->size, size, bytes);
        out->size += length;
        out->data[out->size] = 0;
    }
    return status;
}

/* -1 for a character that is not a digit. A table, because comparisons would be mispredicted. */
static int digit_value(char digit)
{
    static const uint8_t ranks[256] = {
        ['A'] = 1,  ['B'] = 2,  ['C'] = 3,  ['D'] = 4,  ['E'] = 5,  ['F'] = 6,  ['G'] = 7,
        ['H'] = 8,  ['I'] = 9,  ['J'] = 10, ['K'] = 11, ['L'] = 12, ['M'] = 13, ['N'] = 14,
        ['O'] = 15, ['P'] = 16, ['Q'] = 17, ['R'] = 18, ['S'] = 19, ['T'] = 20, ['U'] = 21,
        ['V'] = 22, ['W'] = 23, ['X'] = 24, ['Y'] = 25, ['Z'] = 26, ['a'] = 27, ['b'] = 28,
        ['c'] = 29, ['d'] = 30, ['e'] = 31, ['f'] = 32, ['g'] = 33, ['h'] = 34, ['i'] = 35,
        ['j'] = 36, ['k'] = 37, ['l'] = 38, ['m'] = 39, ['n'] = 40, ['o'] = 41, ['p'] = 42,
        ['q'] = 43, ['r'] = 44, ['s'] = 45, ['t'] = 46, ['u'] = 47, ['v'] = 48, ['w'] = 49,
        ['x'] = 50, ['y'] = 51, ['z'] = 52, ['0'] = 53, ['1'] = 54, ['2'] = 55, ['3'] = 56,
        ['4'] = 57, ['5'] = 58, ['6'] = 59, ['7'] = 60, ['8'] = 61, ['9'] = 62, ['+'] = 63,
        ['/'] = 64};
    return ranks[(unsigned char)digit] - 1;
}

/* The bytes of 4 characters, and how many they are; 0 for none. */
static size_t decode_group(const char text[4], bool is_last, uint8_t bytes[3])
{
    size_t n_digits = text[3] != '=' ? 4 : text[2] != '=' ? 3 : 2;
    uint32_t group = 0;
    for (size_t i = 0; i < 4; i++) {
        int value = i < n_digits ? digit_value(text[i]) : 0;
        if (value < 0) {
            return 0;
        }
        group = group << 6 | (uint32_t)value;
    }
    bytes[0] = (uint8_t)(group >> 16);
    bytes[1] = (uint8_t)(group >> 8);
    bytes[2] = (uint8_t)group;
    return n_digits == 4 || is_last ? n_digits - 1 : 0;
}

enum ica_status ica_base64_read(struct ica_buffer *out, const char *text, size_t size,
                                struct ica_error *err)
{
    bool is_good = size % 4 == 0;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; is_good && i < size && !status;) {
        uint8_t block[GROUPS_PER_BLOCK * 3];
        size_t used = 0;
        for (; is_good && used < sizeof block && i < size; i += 4) {
            size_t n = decode_group(text + i, i + 4 == size, block + used);
            is_good = n > 0;
            used += n;
        }
        status = ica_buffer_append(out, block, used, err);
    }
    return is_good ? status
                   : ica_error_set(err, ICA_EINVALID, "Invalid base64, or missing padding.");
}

enum ica_status ica_base64_append_url(struct ica_buffer *out, const char *media_type,
                                      const uint8_t *bytes, size_t size, struct ica_error *err)
{
    enum ica_status status = ica_buffer_printf(out, err, "data:%s;base64,", media_type);
    return status ? status : ica_base64_append(out, bytes, size, err);
}

enum ica_status ica_path_bytes(const char *shown, const char *path, size_t size, char **out,
                               struct ica_error *err)
{
    *out = NULL;
    if (size == 0 || (strlen(shown) == size && memcmp(shown, path, size) == 0)) {
        return ICA_OK;
    }
    struct ica_buffer text = {.max_bytes = SIZE_MAX};
    enum ica_status status = ica_base64_append(&text, (const uint8_t *)path, size, err);
    *out = (char *)text.data; /* ends with 0 */
    return status;
}
