/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/vectors/row_packs.h"

#include <math.h>
#include <string.h>

#include "base/memory.h"

static float *aligned(void *memory)
{
    size_t past = (uintptr_t)memory % ICA_PACK_ALIGNMENT;
    return (float *)((char *)memory + (past ? ICA_PACK_ALIGNMENT - past : 0));
}

struct ica_row_packs ica_row_packs_new(size_t n_packs, size_t dim, struct ica_scratch *scratch)
{
    size_t depth = ica_pack_depth(dim);
    /* One more, to align the first. */
    float *memory = ica_scratch_array(scratch, n_packs + 1, depth * ICA_PACK_ROWS * sizeof *memory);
    return (struct ica_row_packs){.depth = depth, .first = memory ? aligned(memory) : NULL};
}

void ica_row_pack_fill(const struct ica_product_kernel *kernel,
                       const struct ica_cosine_distance *rows, const uint32_t *which, size_t n,
                       float *pack)
{
    size_t dim = rows->dim;
    const float *sources[ICA_PACK_ROWS];
    double scales[ICA_PACK_ROWS];
    float *last = pack + dim * ICA_PACK_ROWS;
    if (n < ICA_PACK_ROWS) {
        memset(pack, 0, ica_pack_depth(dim) * ICA_PACK_ROWS * sizeof *pack);
    }
    for (size_t r = 0; r < n; r++) {
        double squared = rows->squared_norms[which[r]];
        sources[r] = rows->rows[which[r]];
        scales[r] = squared > 0 ? 1 / sqrt(squared) : 0;
        last[r] = squared > 0 ? 0 : 1;
    }
    kernel->pack(sources, scales, n, dim, pack);
}

float *ica_products(const float *const rows[], size_t n, const float *const others[],
                    size_t n_others, size_t dim, struct ica_scratch *scratch)
{
    const struct ica_product_kernel *kernel = ica_product_kernel_best();
    float *memory = ica_scratch_array(scratch, n > 0 ? dim + 1 : 0, ICA_PACK_ROWS * sizeof *memory);
    float *out = ica_scratch_array(scratch, n * n_others, sizeof *out);
    double ones[ICA_PACK_ROWS];
    for (size_t i = 0; i < ICA_PACK_ROWS; i++) {
        ones[i] = 1;
    }
    for (size_t first = 0; first < n && out; first += ICA_PACK_ROWS) {
        size_t height = ica_size_min(n - first, ICA_PACK_ROWS);
        kernel->pack(rows + first, ones, height, dim, aligned(memory));
        kernel->stream(aligned(memory), height, others, n_others, dim, out + first * n_others);
    }
    return out;
}
