/* SPDX-License-Identifier: Apache-2.0 */
/* The body of all product kernels; each includes it once with
 *
 *   KERNEL_NAME    name of the product function
 *   KERNEL_STREAM  name of the product function for unpacked rows
 *   KERNEL_PACK    name of the packing function
 *   KERNEL_LANES   floats of a vector
 *   KERNEL_ROWS    rows of a register tile; divides ICA_PACK_ROWS
 *   KERNEL_VECTORS vectors of columns of a register tile; KERNEL_LANES times this divides it too
 *
 * and the compiler's options for its vector unit. A register tile holds its sums in registers while
 * a slice of the depth passes by; slices are so short that those of two packs stay in the first
 * cache while all their register tiles are computed. */
#include "domain/vectors/product_kernel.h"

#include <string.h>

#define SLICE 64 /* elements of the depth */

typedef float vector __attribute__((vector_size(KERNEL_LANES * sizeof(float))));

#define TILE_COLUMNS (KERNEL_LANES * KERNEL_VECTORS)

/* Add the products of `depth` elements of KERNEL_ROWS rows at `a` and TILE_COLUMNS rows at `b`. */
static inline __attribute__((always_inline)) void add_tile(const float *a, const float *b,
                                                           size_t depth, float *out)
{
    vector sums[KERNEL_ROWS][KERNEL_VECTORS];
#pragma GCC unroll 16
    for (size_t r = 0; r < KERNEL_ROWS; r++) {
#pragma GCC unroll 16
        for (size_t v = 0; v < KERNEL_VECTORS; v++) {
            memcpy(&sums[r][v], out + r * ICA_PACK_ROWS + v * KERNEL_LANES, sizeof(vector));
        }
    }
    for (size_t k = 0; k < depth; k++) {
        vector columns[KERNEL_VECTORS];
#pragma GCC unroll 16
        for (size_t v = 0; v < KERNEL_VECTORS; v++) {
            memcpy(&columns[v], b + k * ICA_PACK_ROWS + v * KERNEL_LANES, sizeof(vector));
        }
#pragma GCC unroll 16
        for (size_t r = 0; r < KERNEL_ROWS; r++) {
            float row = a[k * ICA_PACK_ROWS + r];
#pragma GCC unroll 16
            for (size_t v = 0; v < KERNEL_VECTORS; v++) {
                sums[r][v] += columns[v] * row;
            }
        }
    }
#pragma GCC unroll 16
    for (size_t r = 0; r < KERNEL_ROWS; r++) {
#pragma GCC unroll 16
        for (size_t v = 0; v < KERNEL_VECTORS; v++) {
            memcpy(out + r * ICA_PACK_ROWS + v * KERNEL_LANES, &sums[r][v], sizeof(vector));
        }
    }
}

/* The packs are read-only here, so ThreadSanitizer need not check each access. */
__attribute__((no_sanitize("thread"))) void KERNEL_NAME(const float *a, const float *b,
                                                        size_t depth, float *out)
{
    memset(out, 0, sizeof(float) * ICA_PACK_ROWS * ICA_PACK_ROWS);
    for (size_t k = 0; k < depth; k += SLICE) {
        size_t rest = depth - k < SLICE ? depth - k : SLICE;
        for (size_t column = 0; column < ICA_PACK_ROWS; column += TILE_COLUMNS) {
            for (size_t row = 0; row < ICA_PACK_ROWS; row += KERNEL_ROWS) {
                add_tile(a + k * ICA_PACK_ROWS + row, b + k * ICA_PACK_ROWS + column, rest,
                         out + row * ICA_PACK_ROWS + column);
            }
        }
    }
}

/* Like add_tile(), for rows that are not packed. The `next` ones are fetched meanwhile. */
__attribute__((no_sanitize("thread", "undefined"))) static void
stream_tile(const float *const rows[KERNEL_ROWS], const float *const next[KERNEL_ROWS],
            const float *pack, size_t depth, float out[KERNEL_ROWS][TILE_COLUMNS])
{
    vector sums[KERNEL_ROWS][KERNEL_VECTORS] = {{{0}}};
    for (size_t k = 0; k < depth; k++) {
        vector columns[KERNEL_VECTORS];
        __builtin_prefetch(next[k % KERNEL_ROWS] + k, 0, 2);
#pragma GCC unroll 16
        for (size_t v = 0; v < KERNEL_VECTORS; v++) {
            memcpy(&columns[v], pack + k * ICA_PACK_ROWS + v * KERNEL_LANES, sizeof(vector));
        }
#pragma GCC unroll 16
        for (size_t i = 0; i < KERNEL_ROWS; i++) {
#pragma GCC unroll 16
            for (size_t v = 0; v < KERNEL_VECTORS; v++) {
                sums[i][v] += columns[v] * rows[i][k];
            }
        }
    }
#pragma GCC unroll 32
    for (size_t i = 0; i < KERNEL_ROWS * KERNEL_VECTORS; i++) {
        memcpy(&out[i / KERNEL_VECTORS][i % KERNEL_VECTORS * KERNEL_LANES],
               &sums[i / KERNEL_VECTORS][i % KERNEL_VECTORS], sizeof(vector));
    }
}

void KERNEL_STREAM(const float *pack, size_t n, const float *const *others, size_t n_others,
                   size_t depth, float *out)
{
    for (size_t first = 0; first < n_others; first += KERNEL_ROWS) {
        size_t height = n_others - first < KERNEL_ROWS ? n_others - first : KERNEL_ROWS;
        const float *rows[2 * KERNEL_ROWS];
        float tile[KERNEL_ROWS][TILE_COLUMNS];
        for (size_t r = 0; r < 2 * KERNEL_ROWS; r++) {
            rows[r] = others[first + r < n_others ? first + r : first];
        }
        for (size_t left = 0; left < n; left += TILE_COLUMNS) {
            stream_tile(rows, rows + KERNEL_ROWS, pack + left, depth, tile);
            for (size_t i = 0; i < TILE_COLUMNS && left + i < n; i++) {
                for (size_t r = 0; r < height; r++) {
                    out[(left + i) * n_others + first + r] = tile[r][i];
                }
            }
        }
    }
}

#define QUAD 4
#define RUN  64 /* elements of a row that are packed at once, so that the output stays in cache */

typedef float quad __attribute__((vector_size(QUAD * sizeof(float))));

/* Scale QUAD elements of QUAD rows, and transpose them in registers. */
static inline __attribute__((always_inline)) void
pack_tile(const float *const *rows, const double *scales, size_t k, float *pack)
{
    quad q[QUAD];
#pragma GCC unroll 4
    for (size_t r = 0; r < QUAD; r++) {
        float scaled[QUAD];
        for (size_t i = 0; i < QUAD; i++) {
            scaled[i] = (float)((double)rows[r][k + i] * scales[r]);
        }
        memcpy(&q[r], scaled, sizeof scaled);
    }
#pragma GCC unroll 4
    for (size_t i = 0; i < QUAD; i++) {
        const quad column = {q[0][i], q[1][i], q[2][i], q[3][i]};
        memcpy(pack + (k + i) * ICA_PACK_ROWS, &column, sizeof column);
    }
}

__attribute__((no_sanitize("thread"))) void KERNEL_PACK(const float *const *rows,
                                                        const double *scales, size_t n_rows,
                                                        size_t depth, float *pack)
{
    size_t tiled_rows = n_rows - n_rows % QUAD;
    size_t tiled_depth = depth - depth % RUN;
    for (size_t begin = 0; begin < tiled_depth; begin += RUN) {
        size_t ahead = begin + RUN < tiled_depth ? RUN : 0;
        for (size_t r = 0; r < tiled_rows; r += QUAD) {
            for (size_t k = begin; k < begin + RUN; k += QUAD) {
                __builtin_prefetch(rows[r + k / QUAD % QUAD] + k + ahead);
                pack_tile(rows + r, scales + r, k, pack + r);
            }
        }
    }
    for (size_t r = 0; r < n_rows; r++) {
        for (size_t k = r < tiled_rows ? tiled_depth : 0; k < depth; k++) {
            pack[k * ICA_PACK_ROWS + r] = (float)((double)rows[r][k] * scales[r]);
        }
    }
}
