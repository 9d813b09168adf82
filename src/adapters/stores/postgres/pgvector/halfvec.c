/* SPDX-License-Identifier: Apache-2.0 */
/* The binary format of pgvector's type `halfvec` (halfvec_recv in its src/halfvec.c): the number of
 * dimensions, a zero, and IEEE 754 half-precision numbers, all of 16 bits and big-endian. */
#include "adapters/stores/postgres/pgvector/index_tables.h"

#include <math.h>
#include <string.h>

#define SIGN_BIT        0x8000U
#define DROPPED_BITS    13U /* mantissa bits that a float has beyond a half */
#define EXPONENT_REBIAS ((127U - 15U) << 23U)

/* Rounds to the nearest, ties to even. pgvector rejects NaN and infinity, so they become 0. */
static unsigned to_half(float value)
{
    const unsigned sign = signbit(value) ? SIGN_BIT : 0;
    const float size = fabsf(value);
    if (!(size <= 2)) {
        return 0;
    }
    if (size < 0x1p-14F) { /* subnormal */
        return sign | (unsigned)lrintf(size * 0x1p24F);
    }
    uint32_t bits = 0;
    memcpy(&bits, &size, sizeof bits);
    bits += (1U << (DROPPED_BITS - 1)) - 1 + ((bits >> DROPPED_BITS) & 1U);
    return sign | ((bits - EXPONENT_REBIAS) >> DROPPED_BITS);
}

static void append(struct ica_halfvec *out, unsigned word)
{
    out->bytes[out->size++] = (uint8_t)(word >> 8U);
    out->bytes[out->size++] = (uint8_t)word;
}

void ica_halfvec_encode(struct ica_halfvec *out, const float *vector, size_t dim)
{
    out->size = 0;
    append(out, (unsigned)dim);
    append(out, 0);
    for (size_t i = 0; i < dim; i++) {
        append(out, to_half(vector[i]));
    }
}
