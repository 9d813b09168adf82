/* SPDX-License-Identifier: Apache-2.0 */
/* Entropy decoding of sequential JPEG: the bits of a scan, and their Huffman codes. */
#include "adapters/codecs/jpeg/huffman.h"

#include <string.h>

#include "base/memory.h"

/* ---- Scan reader ---- */

#define FIRST_RESTART 0xd0
#define N_RESTARTS    8

static size_t bit_position(const struct ica_scan_reader *reader)
{
    return (size_t)(reader->bits.next - reader->window) * 8 - reader->bits.count;
}

/* The end of the file counts as a marker. */
static bool is_at_marker(const struct ica_scan_reader *reader)
{
    const uint8_t *input = reader->input;
    return input == reader->input_end ||
           (input[0] == 0xff && (input + 1 == reader->input_end || input[1] != 0));
}

/* Drop the window's bytes before `position`, in bits, and fill it up to the next marker. */
static void slide(struct ica_scan_reader *reader, size_t position)
{
    reader->n_filled -= position / 8;
    memmove(reader->window, reader->window + position / 8, reader->n_filled);
    while (reader->n_filled < ICA_SCAN_WINDOW_BYTES && !is_at_marker(reader)) {
        if (*reader->input == 0xff) { /* followed by a stuffed 0 */
            reader->window[reader->n_filled++] = 0xff;
            reader->input += 2;
            continue;
        }
        size_t n = ica_size_min(ICA_SCAN_WINDOW_BYTES - reader->n_filled,
                                (size_t)(reader->input_end - reader->input));
        const uint8_t *stop = memchr(reader->input, 0xff, n);
        n = stop ? (size_t)(stop - reader->input) : n;
        memcpy(reader->window + reader->n_filled, reader->input, n);
        reader->n_filled += n;
        reader->input += n;
    }
    reader->bits = (struct ica_bits){.next = reader->window};
    ica_bits_refill(&reader->bits);
    ica_bits_drop(&reader->bits, (unsigned)(position % 8));
}

void ica_scan_open(struct ica_scan_reader *reader, const uint8_t *bytes, size_t size)
{
    reader->input = bytes;
    reader->input_end = bytes + size;
    slide(reader, 0);
}

void ica_scan_prepare(struct ica_scan_reader *reader)
{
    size_t position = bit_position(reader);
    if (position / 8 + ICA_SCAN_MCU_BYTES > reader->n_filled && !is_at_marker(reader)) {
        slide(reader, position);
    }
}

bool ica_scan_is_overrun(const struct ica_scan_reader *reader)
{
    return bit_position(reader) > reader->n_filled * 8;
}

bool ica_scan_restart(struct ica_scan_reader *reader, unsigned n)
{
    if ((bit_position(reader) + 7) / 8 != reader->n_filled ||
        reader->input_end - reader->input < 2 || reader->input[0] != 0xff ||
        reader->input[1] != FIRST_RESTART + n % N_RESTARTS) {
        return false;
    }
    reader->input += 2;
    slide(reader, reader->n_filled * 8);
    return true;
}

/* ---- Huffman codes ---- */

static struct ica_huffman_code code_of(uint8_t length, uint8_t symbol)
{
    return (struct ica_huffman_code){(uint8_t)(length + (symbol & 15)), length, symbol};
}

bool ica_huffman_init(struct ica_huffman *table, const uint8_t counts[ICA_HUFFMAN_MAX_BITS + 1],
                      const uint8_t symbols[ICA_HUFFMAN_MAX_SYMBOLS])
{
    *table = (struct ica_huffman){0};
    memcpy(table->symbols, symbols, sizeof table->symbols);
    uint32_t code = 0;
    uint32_t index = 0;
    for (uint8_t length = 1; length <= ICA_HUFFMAN_MAX_BITS; length++, code *= 2) {
        table->ends[length] = code + counts[length];
        table->offsets[length] = (int32_t)index - (int32_t)code;
        /* JPEG reserves the code that is all ones. */
        if (index + counts[length] > ICA_HUFFMAN_MAX_SYMBOLS || table->ends[length] >> length) {
            return false;
        }
        uint32_t copies = (1U << ICA_HUFFMAN_LOOKUP_BITS) >> length;
        for (; code < table->ends[length]; code++, index++) {
            for (uint32_t i = 0; i < copies; i++) {
                table->short_codes[code * copies + i] = code_of(length, symbols[index]);
            }
        }
    }
    return true;
}

/* The value of the last symbol may reach beyond the look-ahead: only its size matters. */
static void combine_symbols(struct ica_huffman_skips *skips, const struct ica_huffman *table,
                            uint32_t ahead)
{
    unsigned bits = 0;
    unsigned steps = 0;
    while (bits < ICA_HUFFMAN_SKIP_BITS && steps < ICA_SKIP_HAS_END) {
        struct ica_huffman_code code =
            ica_huffman_find(table, (uint64_t)ahead << (64 - ICA_HUFFMAN_SKIP_BITS + bits));
        unsigned run = code.symbol >> 4;
        if (!code.length || bits + code.length > ICA_HUFFMAN_SKIP_BITS ||
            steps + run + 1 >= ICA_BLOCK_COEFFICIENTS) {
            break;
        }
        bits += code.n_bits;
        steps += 1 + (ica_huffman_ends_block(code.symbol) ? ICA_SKIP_HAS_END : run);
    }
    skips->bits[ahead] = (uint8_t)bits;
    skips->steps[ahead] = (uint8_t)(steps ? steps : ICA_SKIP_LONG_CODE);
}

void ica_huffman_skips_init(struct ica_huffman_skips *skips, const struct ica_huffman *table)
{
    for (uint32_t ahead = 0; ahead < 1U << ICA_HUFFMAN_SKIP_BITS; ahead++) {
        combine_symbols(skips, table, ahead);
    }
}

struct ica_huffman_code ica_huffman_find_long(const struct ica_huffman *table, uint64_t word)
{
    for (uint8_t length = ICA_HUFFMAN_LOOKUP_BITS + 1; length <= ICA_HUFFMAN_MAX_BITS; length++) {
        uint32_t code = (uint32_t)(word >> (64 - length));
        if (code < table->ends[length]) {
            return code_of(length, table->symbols[(int32_t)code + table->offsets[length]]);
        }
    }
    return code_of(0, 0);
}
