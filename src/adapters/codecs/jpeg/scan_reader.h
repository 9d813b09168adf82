/* SPDX-License-Identifier: Apache-2.0 */
/* The bits of a JPEG scan. Byte stuffing is removed ahead of time into a window that always has
 * room for one more MCU, so reading bits needs no checks. Reading past the end of the data yields
 * arbitrary bits, which ica_scan_is_overrun() detects afterwards. */
#ifndef ICA_ADAPTERS_CODECS_JPEG_SCAN_READER_H
#define ICA_ADAPTERS_CODECS_JPEG_SCAN_READER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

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

#endif
