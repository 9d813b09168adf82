/* SPDX-License-Identifier: Apache-2.0 */
/* Stores rows quantized to 7 bits in blocks (packs), for fast upper bounds of their dot
 * products. */
#include "domain/vectors/byte_packs.h"

#include <string.h>

struct ica_byte_packs ica_byte_packs_new(const struct ica_byte_kernel *kernel, size_t n_packs,
                                         size_t dim, struct ica_scratch *scratch)
{
    size_t depth = (dim / ICA_BYTE_STEP + 1) * ICA_BYTE_STEP; /* more than `dim` */
    size_t pack_bytes = sizeof(struct ica_byte_pack) + depth * ICA_PACK_ROWS;
    return (struct ica_byte_packs){kernel, depth, pack_bytes,
                                   ica_scratch_array(scratch, n_packs, pack_bytes)};
}

void ica_byte_packs_fill(const struct ica_byte_packs *packs, size_t i,
                         const struct ica_cosine_distance *rows, const uint32_t *which, size_t n)
{
    struct ica_byte_pack *pack = ica_byte_packs_at(packs, i);
    size_t free_bytes = ICA_BYTE_STEP * ICA_PACK_ROWS; /* covers the padding that no row writes */
    memset(pack->numbers + packs->depth * ICA_PACK_ROWS - free_bytes, 0, free_bytes);
    if (n < ICA_PACK_ROWS) {
        memset(pack, 0, packs->pack_bytes);
    }
    for (size_t r = 0; r < n; r++) {
        packs->kernel->fill_row(pack, r, rows->rows[which[r]], rows->dim,
                                rows->squared_norms[which[r]]);
    }
}
