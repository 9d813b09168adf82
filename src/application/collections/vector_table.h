/* SPDX-License-Identifier: Apache-2.0 */
/* The vectors of a collection in memory, as long as somebody asks for them. */
#ifndef ICA_APPLICATION_COLLECTIONS_VECTOR_TABLE_H
#define ICA_APPLICATION_COLLECTIONS_VECTOR_TABLE_H

#include <stdatomic.h>
#include <stddef.h>

#include "application/collections/snapshot.h"
#include "domain/model.h"

struct ica_vector_table {
    atomic_size_t n_users;
    char collection[ICA_COLLECTION_ID_SIZE];
    int64_t revision; /* of the images */
    size_t dim;
    size_t n;
    size_t *images; /* owned, n, ascending: index of each row's image in the snapshot */
    float *rows;    /* owned, n x dim, of length one */
};

/* Load what `model` has seen of the snapshot's images; to be released. ICA_ENOMEM, and what the
 * store fails with. */
enum ica_status ica_vector_table_load(struct ica_vector_table **out,
                                      struct ica_collection_store *store,
                                      const struct ica_snapshot *snapshot,
                                      const struct ica_model *model,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The row of an image of the snapshot, or NULL. */
const float *ica_vector_table_find(const struct ica_vector_table *table, size_t image);

/* The last user frees it. Accepts NULL. */
void ica_vector_table_release(struct ica_vector_table *table);

#endif
