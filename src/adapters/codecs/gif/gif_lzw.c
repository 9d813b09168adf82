/* SPDX-License-Identifier: Apache-2.0 */
/* LZW with variable-length codes (GIF89a, appendix F). A code's string ("text") has always been
 * output before: it is an earlier code's string plus the following pixel. So the table holds ranges
 * of the output instead of strings. Minimum code sizes above 8 occur in practice, although the
 * specification does not allow them. */
#include "adapters/codecs/gif/gif_lzw.h"

#define MAX_CODE_BITS 12u
#define MAX_CODES     (1u << MAX_CODE_BITS)

/* Reads bits, least significant first, from length-prefixed blocks. */
struct bits {
    const uint8_t *data;
    const uint8_t *end;
    size_t block; /* bytes left in the current block */
    uint32_t value;
    unsigned count;
};

struct text {
    uint32_t begin;
    uint32_t length;
};

static bool read_byte(struct bits *bits)
{
    if (bits->block == 0) {
        if (bits->data == bits->end || *bits->data == 0) {
            return false;
        }
        bits->block = *bits->data++;
    }
    if (bits->data == bits->end) {
        return false;
    }
    bits->value |= (uint32_t)*bits->data++ << bits->count;
    bits->count += 8;
    bits->block--;
    return true;
}

static bool read_code(struct bits *bits, unsigned size, uint32_t *code)
{
    while (bits->count < size) {
        if (!read_byte(bits)) {
            return false;
        }
    }
    *code = bits->value & ((1u << size) - 1);
    bits->value >>= size;
    bits->count -= size;
    return true;
}

size_t ica_gif_unpack(const uint8_t *data, size_t size, uint8_t *indexes, size_t n, bool *damaged)
{
    struct text texts[MAX_CODES];
    unsigned root_bits = size ? *data : 0;
    *damaged = size && (root_bits == 0 || root_bits >= MAX_CODE_BITS);
    if (size == 0 || *damaged) {
        return 0;
    }
    struct bits bits = {.data = data + 1, .end = data + size};
    const uint32_t clear = 1u << root_bits;
    uint32_t next = clear + 2; /* the code that the next text gets */
    unsigned code_bits = root_bits + 1;
    struct text last = {0}; /* the text of the code before; empty after a clear */
    size_t done = 0;
    uint32_t code;
    while (done < n && read_code(&bits, code_bits, &code) && code != clear + 1) {
        if (code == clear) {
            next = clear + 2;
            code_bits = root_bits + 1;
            last.length = 0;
            continue;
        }
        /* The new text is the last one and the pixel that follows it, which is written below. */
        if (last.length && next < MAX_CODES) {
            texts[next++] = (struct text){last.begin, last.length + 1};
            code_bits += next == 1u << code_bits && code_bits < MAX_CODE_BITS;
        }
        if (code >= next) {
            *damaged = true;
            return done;
        }
        last = (struct text){(uint32_t)done, 1};
        if (code < clear) {
            indexes[done++] = (uint8_t)code;
            continue;
        }
        last.length = texts[code].length;
        for (size_t i = 0; i < last.length && done < n; i++) {
            indexes[done++] = indexes[texts[code].begin + i];
        }
    }
    return done;
}
