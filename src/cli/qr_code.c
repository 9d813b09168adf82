/* SPDX-License-Identifier: Apache-2.0 */
/* Encodes short texts as QR codes (ISO/IEC 18004): versions 1 to 5, error correction level L. A
 * module is one square of the code. */
#include "cli/qr_code.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#define N_VERSIONS     5
#define MAX_DATA       108 /* codewords */
#define MAX_CORRECTION 26
#define FINDER         7      /* side of a finder pattern, in modules */
#define TIMING         6      /* row and column of the timing patterns */
#define FORMAT         0x77c4 /* error correction L, mask 0 */

/* Codeword counts by version. Each of these versions has a single block. */
static const uint8_t n_data[N_VERSIONS] = {19, 34, 55, 80, MAX_DATA};
static const uint8_t n_correction[N_VERSIONS] = {7, 10, 15, 20, MAX_CORRECTION};

/* ---- Codewords ------------------------------------------------------------------------------- */

struct codewords {
    uint8_t bytes[MAX_DATA + MAX_CORRECTION];
    size_t n_bits;
};

static void append(struct codewords *words, unsigned value, unsigned n_bits)
{
    while (n_bits-- > 0) {
        words->bytes[words->n_bits / 8] |=
            (uint8_t)((value >> n_bits & 1) << (7 - words->n_bits % 8));
        words->n_bits++;
    }
}

/* Multiply in GF(256) with the polynomial 0x11d. */
static uint8_t multiply(uint8_t a, uint8_t b)
{
    unsigned product = 0;
    for (int bit = 7; bit >= 0; bit--) {
        product = product << 1 ^ (product >> 7) * 0x11d;
        product ^= (b >> bit & 1U) * a;
    }
    return (uint8_t)product;
}

/* Reed-Solomon error correction: the data modulo the product of all (x - 2^i). */
static void compute_error_correction(const uint8_t data[], size_t n, uint8_t remainder[],
                                     size_t degree)
{
    uint8_t divisor[MAX_CORRECTION] = {0}; /* without its leading 1 */
    uint8_t root = 1;
    divisor[degree - 1] = 1;
    for (size_t i = 0; i < degree; i++) {
        for (size_t k = 0; k < degree; k++) {
            divisor[k] = multiply(divisor[k], root) ^ (k + 1 < degree ? divisor[k + 1] : 0);
        }
        root = multiply(root, 2);
    }
    memset(remainder, 0, degree);
    for (size_t i = 0; i < n; i++) {
        uint8_t factor = data[i] ^ remainder[0];
        memmove(remainder, remainder + 1, degree - 1);
        remainder[degree - 1] = 0;
        for (size_t k = 0; k < degree; k++) {
            remainder[k] ^= multiply(divisor[k], factor);
        }
    }
}

/* Encode the text in byte mode, pad it, and append the error correction codewords. */
static void encode(const char *text, size_t length, size_t version, struct codewords *words)
{
    append(words, 4, 4); /* mode indicator: bytes */
    append(words, (unsigned)length, 8);
    for (size_t i = 0; i < length; i++) {
        append(words, (uint8_t)text[i], 8);
    }
    append(words, 0, 4); /* terminator; the rest of its byte is 0 */
    size_t n = (words->n_bits + 7) / 8;
    for (uint8_t pad = 0xec; n < n_data[version]; pad ^= 0xec ^ 0x11) {
        words->bytes[n++] = pad;
    }
    compute_error_correction(words->bytes, n, words->bytes + n, n_correction[version]);
}

/* ---- Modules --------------------------------------------------------------------------------- */

static bool is_in(size_t row, size_t column, size_t top, size_t left, size_t side)
{
    return row >= top && row < top + side && column >= left && column < left + side;
}

/* Whether a finder pattern's module is dark. `row` and `column` are relative to its centre. */
static bool is_finder_dark(int row, int column)
{
    int ring = abs(row) > abs(column) ? abs(row) : abs(column);
    return ring != 2 && ring != 4;
}

/* Whether the module belongs to a function pattern rather than the data; `*dark` gets its
 * colour. */
static bool is_function_module(size_t side, size_t row, size_t column, bool *dark)
{
    const size_t far = side - FINDER - 1; /* where a finder and its margin begin */
    const size_t middle = side - FINDER;  /* centre of the alignment pattern; none in version 1 */
    if (is_in(row, column, 0, 0, FINDER + 1) || is_in(row, column, 0, far, FINDER + 1) ||
        is_in(row, column, far, 0, FINDER + 1)) {
        int from_row = (int)row - (int)(row >= far ? side - 4 : 3);
        int from_column = (int)column - (int)(column >= far ? side - 4 : 3);
        *dark = is_finder_dark(from_row, from_column);
        return true;
    }
    if (side > 21 && is_in(row, column, middle - 2, middle - 2, 5)) {
        int from_row = (int)row - (int)middle;
        int from_column = (int)column - (int)middle;
        *dark = (from_row == 0 && from_column == 0) || abs(from_row) == 2 || abs(from_column) == 2;
        return true;
    }
    *dark = row == far && column == FINDER + 1;
    if (row == TIMING || column == TIMING) {
        *dark = (row + column) % 2 == 0;
        return true;
    }
    /* The format is written there afterwards. */
    return (row == FINDER + 1 && (column <= FINDER + 1 || column >= far)) ||
           (column == FINDER + 1 && (row <= FINDER + 1 || row >= far));
}

/* Both copies of the format, which run around the finders. */
static void write_format(struct ica_qr_code *code)
{
    const size_t at = FINDER + 1;
    for (size_t bit = 0; bit < 15; bit++) {
        bool dark = FORMAT >> bit & 1;
        size_t near = bit < 6 ? bit : bit < 8 ? bit + 1 : bit == 8 ? 7 : 14 - bit;
        if (bit < 8) {
            code->dark[near][at] = dark;
            code->dark[at][code->side - 1 - bit] = dark;
        } else {
            code->dark[at][near] = dark;
            code->dark[code->side - 15 + bit][at] = dark;
        }
    }
}

bool ica_qr_code_make(const char *text, struct ica_qr_code *code)
{
    size_t length = strlen(text);
    size_t version = 0;
    while (version < N_VERSIONS && length + 2 > n_data[version]) {
        version++;
    }
    if (version == N_VERSIONS) {
        return false;
    }
    struct codewords words = {0};
    encode(text, length, version, &words);
    *code = (struct ica_qr_code){.side = 21 + 4 * version};
    size_t n_bits = 8 * (size_t)(n_data[version] + n_correction[version]);
    size_t bit = 0;
    /* Zigzag through two-column strips from the right, skipping the timing column. */
    for (size_t strip = 0; strip < code->side / 2; strip++) {
        size_t right = code->side - 1 - 2 * strip;
        right -= right <= TIMING;
        for (size_t i = 0; i < 2 * code->side; i++) {
            size_t row = strip % 2 ? i / 2 : code->side - 1 - i / 2;
            size_t column = right - i % 2;
            bool *dark = &code->dark[row][column];
            if (!is_function_module(code->side, row, column, dark)) {
                *dark = bit < n_bits && words.bytes[bit / 8] >> (7 - bit % 8) & 1;
                *dark ^= (row + column) % 2 == 0; /* mask 0: scanners accept any mask */
                bit++;
            }
        }
    }
    for (size_t i = 0; i < code->side; i++) {
        (void)is_function_module(code->side, i, TIMING, &code->dark[i][TIMING]);
    }
    write_format(code);
    return true;
}
