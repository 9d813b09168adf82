/* SPDX-License-Identifier: Apache-2.0 */
/* The dot product kernels for each SIMD instruction set; product_kernel.h has those that were
 * compiled in. */
#ifndef ICA_DOMAIN_VECTORS_PRODUCT_VECTORS_H
#define ICA_DOMAIN_VECTORS_PRODUCT_VECTORS_H

#include "domain/vectors/product_kernel.h"

ica_multiply_packs ica_product_avx512, ica_product_avx2, ica_product_neon, ica_product_plain;
ica_stream_rows ica_stream_avx512, ica_stream_avx2, ica_stream_neon, ica_stream_plain;
ica_pack_rows ica_pack_avx512, ica_pack_avx2, ica_pack_neon, ica_pack_plain;

#endif
