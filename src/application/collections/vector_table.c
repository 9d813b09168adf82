/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/vector_table.h"

#include <stdlib.h>

#include "base/memory.h"

/* Keep only the rows of the snapshot's images, when the store has others between them. */
static enum ica_status compact(struct ica_vector_table *table, const struct ica_vector_key keys[],
                               struct ica_error *err)
{
    const struct ica_vector_source source = {keys, table->n, table->dim, NULL, NULL};
    struct ica_vector_matrix *all = table->matrix;
    enum ica_status status = ica_vector_matrix_make(&table->matrix, &source, all, err);
    ica_vector_matrix_release(all);
    return status;
}

static enum ica_status match_rows(struct ica_vector_table *table,
                                  const struct ica_snapshot *snapshot, struct ica_error *err)
{
    const struct ica_vector_matrix *matrix = table->matrix;
    struct ica_vector_key *keys = ica_array_new(matrix->n, sizeof *keys);
    table->images = ica_array_new(matrix->n, sizeof *table->images);
    if (!keys || !table->images) {
        free(keys);
        return ica_error_nomem(err, "the embeddings");
    }
    bool has_gaps = false;
    for (size_t row = 0; row < matrix->n; row++) {
        size_t image = ica_snapshot_find_image(snapshot, matrix->keys[row].image);
        if (image != SIZE_MAX) { /* else it was added after the snapshot */
            has_gaps |= table->n != row;
            keys[table->n] = matrix->keys[row];
            table->images[table->n++] = image;
        }
    }
    enum ica_status status = has_gaps ? compact(table, keys, err) : ICA_OK;
    free(keys);
    return status;
}

enum ica_status ica_vector_table_load(struct ica_vector_table **out,
                                      struct ica_collection_store *store,
                                      const struct ica_snapshot *snapshot,
                                      const struct ica_model *model, struct ica_error *err)
{
    struct ica_vector_table *table = calloc(1, sizeof *table);
    *out = NULL;
    if (!table) {
        return ica_error_nomem(err, "the embeddings");
    }
    table->dim = model->dim;
    enum ica_status status = store->vectors->ops->matrix(store->vectors, snapshot->collection.id,
                                                         model, &table->matrix, err);
    status = status ? status : match_rows(table, snapshot, err);
    if (status) {
        ica_vector_table_release(table);
        return status;
    }
    table->rows = table->matrix->rows;
    *out = table;
    return ICA_OK;
}

const float *ica_vector_table_find(const struct ica_vector_table *table, size_t image)
{
    size_t low = 0;
    size_t high = table->n;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (table->images[middle] < image) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < table->n && table->images[low] == image ? table->rows + low * table->dim : NULL;
}

void ica_vector_table_release(struct ica_vector_table *table)
{
    if (table) {
        free(table->images);
        ica_vector_matrix_release(table->matrix);
        free(table);
    }
}
