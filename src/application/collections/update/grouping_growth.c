/* SPDX-License-Identifier: Apache-2.0 */
/* Growth is incremental clustering: it adds new images to an existing grouping
 * (domain/clustering/growth/growth.h). */
#include "application/collections/update/grouping_steps.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/collections.h"
#include "application/collections/lookups.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/growth/growth.h"
#include "domain/clustering/growth/growth_context.h"

/* ---- Selecting images ---- */

/* Selects the images of a large collection whose features incremental clustering (growth) has to
 * read. */

/* Each image of the snapshot has a row: the known ones first. */
struct growth_rows {
    const size_t *rows;      /* per image */
    const int64_t *clusters; /* per row */
    size_t n_known;
};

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

static void split(struct selection *selection, const struct growth_rows *rows)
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

/* Append the numbers, ascending, of the new images and of what they are to be compared with
 * (growth_context.h); none if no new image has an embedding. ICA_ECANCELLED, ICA_ENOMEM, and what
 * the store fails with. */
static enum ica_status select_growth_rows(struct ica_collections *collections,
                                          const struct ica_snapshot *snapshot,
                                          const struct growth_rows *rows,
                                          const struct ica_monitor *monitor,
                                          struct ica_number_list *out, struct ica_error *err)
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

/* ---- Input of incremental clustering ---- */

/* All embedded images: those already in the grouping first, then the new ones. */
struct growing {
    const struct ica_snapshot *snapshot;
    const struct ica_grouping *grouping;
    const struct ica_decided_groups *groups;
    const struct ica_model *model;
    size_t *rows; /* owned, per image of the snapshot; not valid for images that were left out */
    size_t n_known;
    size_t n;
    int64_t *numbers; /* owned, per row */
    int64_t *clusters;
    float *embeddings;
    float *probabilities;
    bool *is_embedded;
    int64_t *homes; /* owned, per existing group id: the group that now contains it */
};

static void growing_clear(struct growing *growing)
{
    free(growing->rows);
    free(growing->numbers);
    free(growing->clusters);
    free(growing->embeddings);
    free(growing->probabilities);
    free(growing->is_embedded);
    free(growing->homes);
}

/* The parts of a merged group grow separately: a new shoe is like the shoes, but not like shoes and
 * shirts on average. Returns the part for an image that was `found` in one group and is `now` in
 * another. */
static int64_t part_of(struct growing *growing, int64_t found, int64_t now)
{
    if (found < 0 || found >= growing->snapshot->collection.next_group || now == ICA_NO_CLUSTER) {
        return now;
    }
    if (growing->homes[found] == ICA_NO_CLUSTER) {
        growing->homes[found] = now;
    }
    return growing->homes[found] == now ? found : now;
}

static int64_t home_of(const struct growing *growing, int64_t part)
{
    return part >= 0 && part < growing->snapshot->collection.next_group ? growing->homes[part]
                                                                        : part;
}

/* Label the known rows by part instead of by merged group. */
static enum ica_status find_parts(struct growing *growing, struct ica_error *err)
{
    const struct ica_grouping *grouping = growing->grouping;
    size_t n_ids = (size_t)growing->snapshot->collection.next_group;
    growing->homes = ica_array_new(n_ids, sizeof *growing->homes);
    if (!growing->homes) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t id = 0; id < n_ids; id++) {
        growing->homes[id] = ICA_NO_CLUSTER;
    }
    for (size_t g = 0; g < growing->groups->n_groups; g++) {
        int64_t id = growing->groups->items[g].id;
        (void)part_of(growing, id, id); /* the group is a part of itself */
    }
    for (size_t p = 0; p < grouping->n_assignments; p++) {
        size_t image = ica_snapshot_find_image(growing->snapshot, grouping->assignments[p].image);
        if (image != SIZE_MAX) {
            int64_t *cluster = &growing->clusters[growing->rows[image]];
            *cluster = part_of(growing, grouping->assignments[p].group, *cluster);
        }
    }
    return ICA_OK;
}

/* Give each image a row. */
static enum ica_status growing_init(struct growing *growing, struct ica_error *err)
{
    const struct ica_snapshot_images *images = growing->snapshot->images;
    const struct ica_grouping *grouping = growing->grouping;
    size_t next = 0;
    growing->rows = ica_array_new(images->n, sizeof *growing->rows);
    growing->numbers = ica_array_new(images->n, sizeof *growing->numbers);
    growing->clusters = ica_array_new(images->n, sizeof *growing->clusters);
    growing->is_embedded = ica_array_new(images->n, sizeof *growing->is_embedded);

    if (!growing->rows || !growing->numbers || !growing->clusters || !growing->is_embedded) {
        return ica_error_nomem(err, "the images that are compared");
    }
    size_t n_new = 0;
    for (size_t i = 0; i < images->n; i++) {
        while (next < grouping->n_assignments &&
               grouping->assignments[next].image < images->numbers[i]) {
            next++;
        }
        bool is_known = next < grouping->n_assignments &&
                        grouping->assignments[next].image == images->numbers[i];
        growing->rows[i] = is_known ? growing->n_known++ : SIZE_MAX - n_new++;
    }
    for (size_t i = 0; i < images->n; i++) {
        size_t *row = &growing->rows[i];
        *row = *row < images->n ? *row : growing->n_known + (SIZE_MAX - *row);
        growing->numbers[*row] = images->numbers[i];
        growing->clusters[*row] = growing->groups->groups[i];
    }
    growing->n = images->n;
    return find_parts(growing, err);
}

static enum ica_status take_features(void *context, int64_t number,
                                     const struct ica_image_features *seen, struct ica_error *err)
{
    struct growing *growing = context;
    size_t dim = growing->model->dim;
    size_t n_classes = growing->model->n_classes;
    size_t image = ica_snapshot_find_image(growing->snapshot, number);
    (void)err;
    if (image != SIZE_MAX) {
        size_t row = growing->rows[image];
        memcpy(growing->embeddings + row * dim, seen->numbers, dim * sizeof(float));
        memcpy(growing->probabilities + row * n_classes, seen->numbers + dim,
               n_classes * sizeof(float));
        growing->is_embedded[row] = true;
    }
    return ICA_OK;
}

/* Leave out the rows of images whose features were not read. */
static void drop_unseen(struct growing *growing)
{
    size_t dim = growing->model->dim;
    size_t n_classes = growing->model->n_classes;
    size_t n = 0;
    size_t n_known = 0;
    for (size_t row = 0; row < growing->n; row++) {
        if (!growing->is_embedded[row]) {
            continue;
        }
        n_known += row < growing->n_known;
        if (n < row) {
            growing->numbers[n] = growing->numbers[row];
            growing->clusters[n] = growing->clusters[row];
            memmove(growing->embeddings + n * dim, growing->embeddings + row * dim,
                    dim * sizeof(float));
            memmove(growing->probabilities + n * n_classes,
                    growing->probabilities + row * n_classes, n_classes * sizeof(float));
        }
        n++;
    }
    growing->n = n;
    growing->n_known = n_known;
}

/* Keep only the rows of the images `which`. */
static void keep_only(struct growing *growing, const struct ica_number_list *which)
{
    size_t n = 0;
    size_t n_known = 0;
    for (size_t row = 0; row < growing->n; row++) {
        int64_t number = growing->numbers[row];
        if (ica_number_find(which->items, which->n, number) != SIZE_MAX) {
            n_known += row < growing->n_known;
            growing->rows[ica_snapshot_find_image(growing->snapshot, number)] = n;
            growing->numbers[n] = number;
            growing->clusters[n++] = growing->clusters[row];
        }
    }
    growing->n = n;
    growing->n_known = n_known;
}

static enum ica_status read_features(struct ica_collections *collections, struct growing *growing,
                                     const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    const struct growth_rows rows = {growing->rows, growing->clusters, growing->n_known};
    struct ica_number_list which = {0};
    bool selects = ica_growth_context_pays(growing->n_known, growing->n - growing->n_known);
    enum ica_status status =
        selects ? select_growth_rows(collections, growing->snapshot, &rows, monitor, &which, err)
                : ICA_OK;
    if (selects) {
        keep_only(growing, &which);
    }
    growing->embeddings =
        ica_array_new(growing->n * growing->model->dim, sizeof *growing->embeddings);
    growing->probabilities =
        ica_array_new(growing->n * growing->model->n_classes, sizeof *growing->probabilities);
    if (!status && (!growing->embeddings || !growing->probabilities)) {
        status = ica_error_nomem(err, "the images that are compared");
    }
    if (!status && growing->n > 0) {
        status = store->ops->features(store, growing->snapshot->collection.id, growing->model,
                                      which.items, which.n, take_features, growing, err);
    }
    free(which.items);
    if (!status) {
        drop_unseen(growing);
    }
    return status;
}

/* ---- Storing the result ---- */

/* The old assignments, updated for ungrouped images that now have a group, plus those of the new
 * images. New members come last in their group. */
static struct ica_assignment *make_places(const struct growing *growing,
                                          const struct ica_growth *growth, size_t *n)
{
    const struct ica_grouping *grouping = growing->grouping;
    struct ica_assignment *assignments =
        ica_array_new(grouping->n_assignments + growing->n, sizeof *assignments);
    if (!assignments) {
        return NULL;
    }
    if (grouping->n_assignments) {
        memcpy(assignments, grouping->assignments, grouping->n_assignments * sizeof *assignments);
    }
    *n = grouping->n_assignments;
    for (size_t row = 0; row < growing->n; row++) {
        struct ica_assignment place = {.image = growing->numbers[row],
                                       .group = home_of(growing, growth->clusters[row]),
                                       .position = UINT32_MAX};
        if (row >= growing->n_known) {
            assignments[(*n)++] = place;
        } else if (growth->changes[row] != ICA_GROWTH_KEPT) {
            *(struct ica_assignment *)bsearch(&place, assignments, grouping->n_assignments,
                                              sizeof *assignments, ica_assignment_compare) = place;
        }
    }
    qsort(assignments, *n, sizeof *assignments, ica_assignment_compare);
    return assignments;
}

/* New groups get their texts afterwards: naming/group_names.h. */
static enum ica_status keep(struct ica_collections *collections, const struct growing *growing,
                            const struct ica_growth *growth, struct ica_error *err)
{
    struct ica_grouping out = *growing->grouping;
    struct ica_assignment *assignments = make_places(growing, growth, &out.n_assignments);
    out.assignments = assignments;
    enum ica_status status =
        assignments ? ica_grouping_put(collections, growing->snapshot, &out, growth->next_id, err)
                    : ica_error_nomem(err, "a grouping");
    free(assignments);
    return status;
}

/* ---- Growing a grouping ---- */

static enum ica_status grow(struct ica_collections *collections, const struct growing *growing,
                            const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const struct ica_growth_input input = {
        .features =
            {
                .n = growing->n,
                .dim = growing->model->dim,
                .embeddings = growing->embeddings,
                .n_classes = growing->model->n_classes,
                .n_everyday = growing->model->n_everyday,
                .metric = growing->model->metric,
                .is_image_text = growing->model->text.input[0] != 0,
                .probabilities = growing->model->n_classes ? growing->probabilities : NULL,
            },
        .n_known = growing->n_known,
        .clusters = growing->clusters,
        .next_id = growing->snapshot->collection.next_group,
    };
    struct ica_growth growth = {0};
    enum ica_status status =
        ica_growth_run(&input, (struct ica_work){&config->engine->executor->parallel, monitor},
                       &growth, NULL, err);
    if (!status) {
        status = keep(collections, growing, &growth, err);
    }
    ica_growth_clear(&growth);
    return status;
}

enum ica_status ica_grouping_grow(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot, size_t grouping,
                                  const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct growing growing = {
        .snapshot = snapshot,
        .grouping = &snapshot->groupings->items[grouping],
        .groups = &snapshot->groups[grouping],
        .model = &config->engine->embedder->model,
    };
    enum ica_status status = growing_init(&growing, err);
    if (!status && growing.n_known < growing.n) {
        status = read_features(collections, &growing, monitor, err);
    }
    if (!status && growing.n_known < growing.n) {
        status = grow(collections, &growing, monitor, err);
    }
    growing_clear(&growing);
    return status;
}

enum ica_status ica_grouping_put(struct ica_collections *collections,
                                 const struct ica_snapshot *snapshot,
                                 const struct ica_grouping *grouping, int64_t next_group,
                                 struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    const struct ica_collection *seen = &snapshot->collection;
    size_t old = ica_snapshot_find_grouping(snapshot, grouping->id);
    const struct ica_collection_change change = {
        .grouping = grouping,
        .next_group = next_group,
        .keeps_groups = ica_grouping_is_by_category(grouping->settings) && old != SIZE_MAX &&
                        !snapshot->groupings->items[old].is_due && next_group == seen->next_group};
    enum ica_status status = ICA_ECONFLICT;
    while (status == ICA_ECONFLICT) {
        struct ica_collection now;
        status = ica_collection_read(store, seen->id, &now, err);
        if (status) {
            return status;
        }
        if (now.groupings_revision != seen->groupings_revision ||
            now.next_group != seen->next_group) {
            return ica_error_set(err, ICA_ECONFLICT, "The groups were changed by another client.");
        }
        status = store->ops->change(store, seen->id, now.revision, &change, NULL, err);
    }
    return status;
}
