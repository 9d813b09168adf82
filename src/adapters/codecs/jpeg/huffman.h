/* SPDX-License-Identifier: Apache-2.0 */
/* Entropy decoding of sequential JPEG: the bits of a scan, and their Huffman codes. */
#ifndef ICA_ADAPTERS_CODECS_JPEG_HUFFMAN_H
#define ICA_ADAPTERS_CODECS_JPEG_HUFFMAN_H

#include <stddef.h>
#include <stdint.h>

/* ---- Scan reader ---- */

/* The bits of a JPEG scan. Byte stuffing is removed ahead of time into a window that always has
 * room for one more MCU, so reading bits needs no checks. Reading past the end of the data yields
 * arbitrary bits, which ica_scan_is_overrun() detects afterwards. */

#define ICA_SCAN_WINDOW_BYTES 8192
#define ICA_SCAN_MCU_BYTES    2048 /* 6 blocks of 64 symbols of 31 bits, and the look-ahead */

/* For functions that take a local copy of the bits, which must stay in registers. */
#define ICA_HOT static inline __attribute__((always_inline))

struct ica_bits {
    uint64_t word;       /* the next bits, from the top */
    unsigned count;      /* number of valid bits in `word` */
    const uint8_t *next; /* next byte in the window */
};

struct ica_scan_reader {
    struct ica_bits bits;
    const uint8_t *input; /* input not yet copied to the window */
    const uint8_t *input_end;
    size_t n_filled;
    uint8_t window[ICA_SCAN_WINDOW_BYTES + ICA_SCAN_MCU_BYTES];
};

/* `reader` must be all zero. `bytes` is borrowed, and starts right after the scan's header. */
void ica_scan_open(struct ica_scan_reader *reader, const uint8_t *bytes, size_t size);

/* Call before each MCU. */
void ica_scan_prepare(struct ica_scan_reader *reader);

/* Call after each MCU: whether it took more bits than there are before the next marker. */
bool ica_scan_is_overrun(const struct ica_scan_reader *reader);

/* Move past restart marker number `n`, counted from 0. False if anything else comes next. */
bool ica_scan_restart(struct ica_scan_reader *reader, unsigned n);

/* Make at least 56 bits valid. */
ICA_HOT void ica_bits_refill(struct ica_bits *bits)
{
    const uint8_t *b = bits->next;
    uint64_t word = (uint64_t)b[0] << 56 | (uint64_t)b[1] << 48 | (uint64_t)b[2] << 40 |
                    (uint64_t)b[3] << 32 | (uint64_t)b[4] << 24 | (uint64_t)b[5] << 16 |
                    (uint64_t)b[6] << 8 | b[7];
    bits->word |= word >> bits->count;
    bits->next += (63 - bits->count) >> 3;
    bits->count |= 56;
}

/* The next `n` bits, 1 to 32. */
ICA_HOT uint32_t ica_bits_peek(const struct ica_bits *bits, unsigned n)
{
    return (uint32_t)(bits->word >> (64 - n));
}

ICA_HOT void ica_bits_drop(struct ica_bits *bits, unsigned n)
{
    bits->word <<= n;
    bits->count -= n;
}

/* ---- Huffman codes ---- */

#define ICA_HUFFMAN_MAX_BITS    16
#define ICA_HUFFMAN_MAX_SYMBOLS 256
#define ICA_HUFFMAN_LOOKUP_BITS 10
#define ICA_HUFFMAN_SKIP_BITS   13
#define ICA_BLOCK_COEFFICIENTS  64
#define ICA_SIXTEEN_ZEROS       0xf0 /* the only AC symbol of size 0 that does not end the block */

struct ica_huffman_code {
    alignas(4) uint8_t n_bits; /* bits of the code plus the value after it */
    uint8_t length;            /* code length; all members are 0 if there is no such code */
    uint8_t symbol; /* the run of zeros in the upper four bits, the value's size in the lower */
};

struct ica_huffman {
    struct ica_huffman_code short_codes[1 << ICA_HUFFMAN_LOOKUP_BITS]; /* by the next bits */
    uint32_t ends[ICA_HUFFMAN_MAX_BITS + 1];   /* by length: one more than the last code */
    int32_t offsets[ICA_HUFFMAN_MAX_BITS + 1]; /* by length: from a code to its symbol's index */
    uint8_t symbols[ICA_HUFFMAN_MAX_SYMBOLS];
};

/* Steps are added to the position in the block. Both flags take it past the block's end, so the
 * inner loop needs only one comparison. */
#define ICA_SKIP_LONG_CODE 64  /* the first code is not within the look-ahead */
#define ICA_SKIP_HAS_END   128 /* the last symbol ends the block, and counts as a step */

/* By the next bits: the combined effect of all symbols whose codes lie within them. */
struct ica_huffman_skips {
    uint8_t bits[1 << ICA_HUFFMAN_SKIP_BITS];
    uint8_t steps[1 << ICA_HUFFMAN_SKIP_BITS]; /* coefficients, and the flags above */
};

/* `counts[n]` codes have n bits; `counts[0]` is unused. False if that is not a valid code. */
bool ica_huffman_init(struct ica_huffman *table, const uint8_t counts[ICA_HUFFMAN_MAX_BITS + 1],
                      const uint8_t symbols[ICA_HUFFMAN_MAX_SYMBOLS]);

void ica_huffman_skips_init(struct ica_huffman_skips *skips, const struct ica_huffman *table);

/* The code at the top of `word`, given that it is not a short one. */
struct ica_huffman_code ica_huffman_find_long(const struct ica_huffman *table, uint64_t word);

/* The code at the top of `word`. */
ICA_HOT struct ica_huffman_code ica_huffman_find(const struct ica_huffman *table, uint64_t word)
{
    struct ica_huffman_code found = table->short_codes[word >> (64 - ICA_HUFFMAN_LOOKUP_BITS)];
    return __builtin_expect(found.length, 1) ? found : ica_huffman_find_long(table, word);
}

static inline bool ica_huffman_ends_block(uint8_t symbol)
{
    return (symbol & 15) == 0 && symbol != ICA_SIXTEEN_ZEROS;
}

/* Read one code and the signed `value` that follows it. */
ICA_HOT struct ica_huffman_code ica_huffman_read(const struct ica_huffman *table,
                                                 struct ica_bits *bits, int32_t *value)
{
    ica_bits_refill(bits);
    struct ica_huffman_code code = ica_huffman_find(table, bits->word);
    unsigned size = code.symbol & 15;
    uint64_t after = bits->word << code.length;
    uint32_t negative = (uint32_t)(~after >> 63);
    *value = (int32_t)(after >> 1 >> (63 - size)) - (int32_t)((negative << size) - negative);
    ica_bits_drop(bits, code.n_bits);
    return code;
}

/* Skip the symbols in the look-ahead, at most 28 bits, unless they reach the end of the block. */
ICA_HOT bool ica_huffman_skip_symbols(const struct ica_huffman_skips *skips, struct ica_bits *bits,
                                      unsigned *position)
{
    uint32_t ahead = ica_bits_peek(bits, ICA_HUFFMAN_SKIP_BITS);
    unsigned next = *position + skips->steps[ahead];
    if (next >= ICA_BLOCK_COEFFICIENTS) {
        return false;
    }
    *position = next;
    ica_bits_drop(bits, skips->bits[ahead]);
    return true;
}

/* Move past a block's AC coefficients from `position` on. False at an invalid code. */
ICA_HOT bool ica_huffman_skip_block(const struct ica_huffman *table,
                                    const struct ica_huffman_skips *skips, struct ica_bits *bits,
                                    unsigned position)
{
    while (position < ICA_BLOCK_COEFFICIENTS) {
        ica_bits_refill(bits);
        if (ica_huffman_skip_symbols(skips, bits, &position)) {
            if (ica_huffman_skip_symbols(skips, bits, &position)) {
                continue;
            }
        }
        uint32_t ahead = ica_bits_peek(bits, ICA_HUFFMAN_SKIP_BITS);
        unsigned next = position + skips->steps[ahead];
        if (next == ICA_BLOCK_COEFFICIENTS ||
            (next > ICA_SKIP_HAS_END && next <= ICA_SKIP_HAS_END + ICA_BLOCK_COEFFICIENTS)) {
            ica_bits_drop(bits, skips->bits[ahead]);
            break;
        }
        /* A long code, or the look-ahead has bits of the next block: take a single symbol. */
        int32_t value;
        struct ica_huffman_code code = ica_huffman_read(table, bits, &value);
        if (!code.length) {
            return false;
        }
        position +=
            ica_huffman_ends_block(code.symbol) ? ICA_BLOCK_COEFFICIENTS : 1U + (code.symbol >> 4);
    }
    return true;
}

#endif
