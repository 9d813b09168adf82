/* SPDX-License-Identifier: Apache-2.0 */
/* Upper bounds of the dot products of many rows with many rows, from seven bits of each element:
 * with AVX2 over twice as fast as product_kernel.h, and enough where most pairs are far apart.
 *
 * A row of length 1 is quantized as s q + e, with integers q from -63 to 63, a scale s, and the
 * length of the error e. By Cauchy-Schwarz, the product of two rows is at most s s' (q q') + |e| +
 * |e'| (1 + |e|), and q q' is exact. */
#ifndef ICA_DOMAIN_VECTORS_BYTE_PACKS_H
#define ICA_DOMAIN_VECTORS_BYTE_PACKS_H

#include <stddef.h>
#include <stdint.h>

#include "base/scratch.h"
#include "domain/vectors/cosine_distance.h"
#include "domain/vectors/product_kernel.h"

#define ICA_BYTE_GROUP 4 /* elements of a row that are stored together */
#define ICA_BYTE_STEP  8 /* the depth of a pack is a multiple of it */

/* ICA_PACK_ROWS rows. */
struct ica_byte_pack {
    float scales[ICA_PACK_ROWS];
    float errors[ICA_PACK_ROWS];
    int32_t sums[ICA_PACK_ROWS]; /* sum of each row's quantized elements */
    int8_t numbers[];            /* a group of the first row, one of the second, ... */
};

/* The implementation for one SIMD instruction set. */
struct ica_byte_kernel {
    /* Quantize `dim` elements, whose squares add up to `squared_norm`, into row `r` of the pack. */
    void (*fill_row)(struct ica_byte_pack *pack, size_t r, const float *elements, size_t dim,
                     double squared_norm);

    /* out[i * ICA_PACK_ROWS + j]: at least 1 minus the cosine distance between row i of `a` and row
     * j of `b`, two packs of that depth. Undefined for unused rows. */
    void (*bound)(const struct ica_byte_pack *a, const struct ica_byte_pack *b, size_t depth,
                  float *out);
};

extern const struct ica_byte_kernel ica_byte_avx2; /* x86 only */

/* Storage for packs. */
struct ica_byte_packs {
    const struct ica_byte_kernel *kernel;
    size_t depth; /* elements per packed row */
    size_t pack_bytes;
    char *memory;
};

/* Room for `n_packs` packs of rows of `dim` elements. It belongs to `scratch`, which may fail. */
struct ica_byte_packs ica_byte_packs_new(const struct ica_byte_kernel *kernel, size_t n_packs,
                                         size_t dim, struct ica_scratch *scratch);

static inline struct ica_byte_pack *ica_byte_packs_at(const struct ica_byte_packs *packs, size_t i)
{
    return (struct ica_byte_pack *)(void *)(packs->memory + i * packs->pack_bytes);
}

/* Fill pack `i` with up to ICA_PACK_ROWS rows of `rows`, those numbered which[0] to which[n - 1].
 */
void ica_byte_packs_fill(const struct ica_byte_packs *packs, size_t i,
                         const struct ica_cosine_distance *rows, const uint32_t *which, size_t n);

#endif
