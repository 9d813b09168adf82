/* SPDX-License-Identifier: Apache-2.0 */
/* The embeddings of a snapshot's images: a view of the vector store's matrix. */
#ifndef ICA_APPLICATION_COLLECTIONS_VECTOR_TABLE_H
#define ICA_APPLICATION_COLLECTIONS_VECTOR_TABLE_H

#include <stddef.h>

#include "application/collections/snapshot.h"
#include "domain/model.h"
#include "domain/vectors/vector_matrix.h"

struct ica_vector_table {
    size_t dim;
    size_t n;
    size_t *images;    /* owned, n, ascending: index of each row's image in the snapshot */
    const float *rows; /* n x dim unit vectors; points into `matrix` */
    struct ica_vector_matrix *matrix;
};

/* The embeddings by `model`; to be released. ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_vector_table_load(struct ica_vector_table **out,
                                      struct ica_collection_store *store,
                                      const struct ica_snapshot *snapshot,
                                      const struct ica_model *model,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The row of an image of the snapshot, or NULL. */
const float *ica_vector_table_find(const struct ica_vector_table *table, size_t image);

/* Accepts NULL. */
void ica_vector_table_release(struct ica_vector_table *table);

#endif
