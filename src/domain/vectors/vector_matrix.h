/* SPDX-License-Identifier: Apache-2.0 */
/* Embeddings of numbered images as one matrix. It is immutable once filled, and reference-counted.
 * A matrix that only adds rows to an older one shares its memory. */
#ifndef ICA_DOMAIN_VECTORS_VECTOR_MATRIX_H
#define ICA_DOMAIN_VECTORS_VECTOR_MATRIX_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

/* Identifies one embedding of one image. */
struct ica_vector_key {
    int64_t image;
    int64_t version; /* differs after the embedding was replaced */
};

struct ica_vector_block;

struct ica_vector_matrix {
    atomic_size_t n_users;
    size_t n;
    size_t dim;
    struct ica_vector_key *keys;    /* owned, n, ascending by image */
    float *rows;                    /* n x dim, of length one or all zero; in `block` */
    struct ica_vector_block *block; /* shared */
};

/* Put the `dim` numbers of an embedding into `row`. */
typedef enum ica_status ica_read_vector(void *context, struct ica_vector_key key, float *row,
                                        struct ica_error *err);

struct ica_vector_source {
    const struct ica_vector_key *keys; /* ascending by image */
    size_t n;
    size_t dim;
    ica_read_vector *read; /* called in key order; may be NULL if the older matrix has every row */
    void *context;
};

/* Make the matrix of `source`, reading only the rows that `older` (of the same `dim`, or NULL)
 * lacks. Calls that may add rows to it must not overlap. Fails with ICA_ENOMEM or the error of
 * `read`. */
enum ica_status ica_vector_matrix_make(struct ica_vector_matrix **out,
                                       const struct ica_vector_source *source,
                                       const struct ica_vector_matrix *older,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* The row of an image, or SIZE_MAX. */
size_t ica_vector_matrix_find(const struct ica_vector_matrix *matrix, int64_t image);

/* Whether the matrix has that version of the embedding. Accepts NULL. */
bool ica_vector_matrix_has(const struct ica_vector_matrix *matrix, struct ica_vector_key key);

/* Add a reference; returns the matrix. */
struct ica_vector_matrix *ica_vector_matrix_keep(struct ica_vector_matrix *matrix);

/* Drop a reference; the last one frees the matrix. Accepts NULL. */
void ica_vector_matrix_release(struct ica_vector_matrix *matrix);

#endif
