/* SPDX-License-Identifier: Apache-2.0 */
/* The binary format of pgvector's type `halfvec` (halfvec_recv in its src/halfvec.c): the number of
 * dimensions, a zero, and IEEE 754 half-precision numbers, all of 16 bits and big-endian. */
#ifndef ICA_ADAPTERS_STORES_POSTGRES_PGVECTOR_HALFVEC_H
#define ICA_ADAPTERS_STORES_POSTGRES_PGVECTOR_HALFVEC_H

#include <stddef.h>
#include <stdint.h>

#define ICA_MAX_HALFVEC_DIM 4000 /* the most dimensions that HNSW can index */

struct ica_halfvec {
    uint8_t bytes[4 + 2 * ICA_MAX_HALFVEC_DIM];
    size_t size;
};

/* Encode a unit vector of at most ICA_MAX_HALFVEC_DIM dimensions. */
void ica_halfvec_encode(struct ica_halfvec *out, const float *vector, size_t dim);

#endif
