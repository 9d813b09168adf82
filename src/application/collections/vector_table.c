/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/vector_table.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/vectors/unit_length.h"

struct loading {
    struct ica_vector_table *table;
    const struct ica_snapshot *snapshot;
};

static enum ica_status add_vector(void *context, int64_t number, const float *vector,
                                  struct ica_error *err)
{
    const struct loading *loading = context;
    struct ica_vector_table *table = loading->table;
    size_t image = ica_snapshot_find_image(loading->snapshot, number);
    (void)err;
    if (image != SIZE_MAX) { /* else it came or went meanwhile */
        (void)ica_unit_length(vector, table->dim, table->rows + table->n * table->dim);
        table->images[table->n++] = image;
    }
    return ICA_OK;
}

enum ica_status ica_vector_table_load(struct ica_vector_table **out,
                                      struct ica_collection_store *store,
                                      const struct ica_snapshot *snapshot,
                                      const struct ica_model *model, struct ica_error *err)
{
    struct ica_vector_table *table = *out = calloc(1, sizeof *table);
    if (!table) {
        return ica_error_nomem(err, "the vectors");
    }
    table->n_users = 1;
    table->revision = snapshot->images->revision;
    table->dim = model->dim;
    memcpy(table->collection, snapshot->collection.id, sizeof table->collection);
    table->images = ica_array_new(snapshot->images->n, sizeof *table->images);
    table->rows = ica_array_new(snapshot->images->n * model->dim, sizeof *table->rows);
    struct loading loading = {.table = table, .snapshot = snapshot};
    enum ica_status status =
        table->images && table->rows
            ? store->ops->vectors(store, snapshot->collection.id, model, add_vector, &loading, err)
            : ica_error_nomem(err, "the vectors");
    if (status) {
        ica_vector_table_release(table);
        *out = NULL;
    }
    return status;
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
    if (table && atomic_fetch_sub(&table->n_users, 1) == 1) {
        free(table->images);
        free(table->rows);
        free(table);
    }
}
