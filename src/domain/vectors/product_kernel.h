/* SPDX-License-Identifier: Apache-2.0 */
/* Dot products of many rows with many rows in float32, as fast as the processor's multiply-add
 * units allow: the inner part of a matrix product (Goto, van de Geijn 2008, "Anatomy of
 * high-performance matrix multiplication"), with one kernel per SIMD instruction set, chosen at run
 * time.
 *
 * Rows come in packs: ICA_PACK_ROWS rows side by side, element by element, so that pack[k *
 * ICA_PACK_ROWS + r] is element k of row r. The products of two packs are a square tile.
 *
 * All kernels add in the same order, but round differently without fused multiply-add. So searches
 * for neighbours only bound the true value with ica_product_error(), and compute in double what the
 * bound leaves open (dot.h). */
#ifndef ICA_DOMAIN_VECTORS_PRODUCT_KERNEL_H
#define ICA_DOMAIN_VECTORS_PRODUCT_KERNEL_H

#include <stddef.h>

/* Rows of a pack: a multiple of what each kernel holds in registers. */
#define ICA_PACK_ROWS 48

/* out[i * ICA_PACK_ROWS + j] = product of row i of pack `a` and row j of pack `b`, both of
 * `depth` elements a row. Packs and `out` are aligned to ICA_PACK_ALIGNMENT. */
typedef void ica_multiply_packs(const float *a, const float *b, size_t depth, float *out);

/* out[i * n_others + j] = product of row i of the pack, for i < n, and others[j]. It suits others
 * that are used too seldom to be worth packing. */
typedef void ica_stream_rows(const float *pack, size_t n, const float *const *others,
                             size_t n_others, size_t depth, float *out);

/* Put the first `depth` elements of up to ICA_PACK_ROWS rows, each times its scale and rounded
 * once, into a pack. Places beyond `n_rows` are left as they are. */
typedef void ica_pack_rows(const float *const *rows, const double *scales, size_t n_rows,
                           size_t depth, float *pack);

struct ica_product_kernel {
    const char *name; /* the instruction set, in lower case */

    /* Whether this processor supports the kernel. */
    bool (*usable)(void);

    ica_multiply_packs *multiply;
    ica_stream_rows *stream;
    ica_pack_rows *pack;
};

#define ICA_PACK_ALIGNMENT 64 /* bytes */

/* All kernels that were compiled in, the widest first; the last one runs everywhere. */
extern const struct ica_product_kernel *const ica_product_kernels[];
extern const size_t ica_n_product_kernels;

/* The widest kernel that this processor supports. */
const struct ica_product_kernel *ica_product_kernel_best(void);

/* Error bound of a kernel's dot product for rows of `depth` elements and norm at most 1, including
 * their rounding to float. */
double ica_product_error(size_t depth);

/* The functions for each SIMD instruction set; only some are compiled in. */
ica_multiply_packs ica_product_avx512, ica_product_avx2, ica_product_neon, ica_product_plain;
ica_stream_rows ica_stream_avx512, ica_stream_avx2, ica_stream_neon, ica_stream_plain;
ica_pack_rows ica_pack_avx512, ica_pack_avx2, ica_pack_neon, ica_pack_plain;

#endif
