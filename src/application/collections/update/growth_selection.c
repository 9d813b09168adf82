/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/update/growth_selection.h"

#include "base/scratch.h"
#include "domain/clustering/growth/growth_context.h"

/* Rows of a vector table. */
struct selection {
    const struct ica_vector_table *table;
    size_t *known;
    size_t n_known;
    size_t *coming;
    size_t n_coming;
    int64_t *clusters; /* per known row */
    bool *chosen;      /* per known row */
};

static void split(struct selection *selection, const struct ica_growth_rows *rows)
{
    for (size_t i = 0; i < selection->table->n; i++) {
        size_t row = rows->rows[selection->table->images[i]];
        if (row < rows->n_known) {
            selection->clusters[selection->n_known] = rows->clusters[row];
            selection->known[selection->n_known++] = i;
        } else {
            selection->coming[selection->n_coming++] = i;
        }
    }
}

static enum ica_status choose(const struct selection *selection, size_t n_ids, struct ica_work work,
                              struct ica_error *err)
{
    const struct ica_vector_table *table = selection->table;
    struct ica_cosine_distance known = {0};
    struct ica_cosine_distance coming = {0};
    enum ica_status status = ica_cosine_distance_init(&known, table->rows, selection->n_known,
                                                      table->dim, selection->known, err);
    if (!status) {
        status = ica_cosine_distance_init(&coming, table->rows, selection->n_coming, table->dim,
                                          selection->coming, err);
    }
    if (!status) {
        status = ica_growth_context_choose(&known, selection->clusters, n_ids, &coming, work,
                                           selection->chosen, err);
    }
    ica_cosine_distance_clear(&known);
    ica_cosine_distance_clear(&coming);
    return status;
}

static enum ica_status list_chosen(const struct selection *selection,
                                   const struct ica_snapshot *snapshot, struct ica_number_list *out,
                                   struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    size_t next = 0;
    for (size_t i = 0; i < selection->table->n && !status; i++) {
        bool is_known = next < selection->n_known && selection->known[next] == i;
        if (!is_known || selection->chosen[next]) {
            status = ica_number_list_add(
                out, snapshot->images->numbers[selection->table->images[i]], err);
        }
        next += is_known;
    }
    return status;
}

enum ica_status ica_growth_select(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_growth_rows *rows,
                                  const struct ica_monitor *monitor, struct ica_number_list *out,
                                  struct ica_error *err)
{
    const struct ica_work work = {&ica_collections_config(collections)->engine->executor->parallel,
                                  monitor};
    struct ica_vector_table *table;
    enum ica_status status = ica_collections_vectors(collections, snapshot, &table, err);
    if (status) {
        return status;
    }
    struct ica_scratch scratch = {0};
    struct selection selection = {
        .table = table,
        .known = ica_scratch_array(&scratch, table->n, sizeof *selection.known),
        .coming = ica_scratch_array(&scratch, table->n, sizeof *selection.coming),
        .clusters = ica_scratch_array(&scratch, table->n, sizeof *selection.clusters),
        .chosen = ica_scratch_array(&scratch, table->n, sizeof *selection.chosen),
    };
    if (scratch.failed) {
        status = ica_error_nomem(err, "growing groups");
    } else {
        split(&selection, rows);
    }
    if (selection.n_coming > 0) {
        status = selection.n_known > 0
                     ? choose(&selection, (size_t)snapshot->collection.next_group, work, err)
                     : ICA_OK;
        status = status ? status : list_chosen(&selection, snapshot, out, err);
    }
    ica_scratch_clear(&scratch);
    ica_vector_table_release(table);
    return status;
}
