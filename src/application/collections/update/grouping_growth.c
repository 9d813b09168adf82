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

/* ---- Selecting the images whose features must be read ---------------------------------------- */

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
    size_t *added;
    size_t n_added;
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
            selection->added[selection->n_added++] = i;
        }
    }
}

static enum ica_status choose(const struct selection *selection, size_t n_ids, struct ica_work work,
                              struct ica_error *err)
{
    const struct ica_vector_table *table = selection->table;
    struct ica_cosine_distance known = {0};
    struct ica_cosine_distance added = {0};
    enum ica_status status = ica_cosine_distance_init(&known, table->rows, selection->n_known,
                                                      table->dim, selection->known, err);
    if (!status) {
        status = ica_cosine_distance_init(&added, table->rows, selection->n_added, table->dim,
                                          selection->added, err);
    }
    if (!status) {
        status = ica_growth_context_choose(&known, selection->clusters, n_ids, &added, work,
                                           selection->chosen, err);
    }
    ica_cosine_distance_clear(&known);
    ica_cosine_distance_clear(&added);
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

/* Append the numbers, ascending, of the new images and of the known ones to compare them with; none
 * if no new image has an embedding. Fails with ICA_ECANCELLED, ICA_ENOMEM or a store error. */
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
        .added = ica_scratch_array(&scratch, table->n, sizeof *selection.added),
        .clusters = ica_scratch_array(&scratch, table->n, sizeof *selection.clusters),
        .chosen = ica_scratch_array(&scratch, table->n, sizeof *selection.chosen),
    };
    if (scratch.failed) {
        status = ica_error_nomem(err, "growing groups");
    } else {
        split(&selection, rows);
    }
    if (selection.n_added > 0) {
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
struct grower {
    const struct ica_snapshot *snapshot;
    const struct ica_grouping *grouping;
    const struct ica_decided_groups *groups;
    const struct ica_model *model;
    size_t *rows; /* per image of the snapshot; not valid for images that were left out */
    size_t n_known;
    size_t n;
    int64_t *numbers; /* per row */
    int64_t *clusters;
    float *embeddings;
    float *probabilities;
    bool *is_embedded;
    int64_t *merged_into; /* per existing group id: the group that now contains it */
    struct ica_scratch memory;
};

/* The parts of a merged group grow separately: a new shoe is like the shoes, but not like shoes and
 * shirts on average. Returns the part for an image that was `found` in one group and is `now` in
 * another. */
static int64_t part_of(struct grower *grower, int64_t found, int64_t now)
{
    if (found < 0 || found >= grower->snapshot->collection.next_group || now == ICA_NO_CLUSTER) {
        return now;
    }
    if (grower->merged_into[found] == ICA_NO_CLUSTER) {
        grower->merged_into[found] = now;
    }
    return grower->merged_into[found] == now ? found : now;
}

static int64_t merged_group_of(const struct grower *grower, int64_t part)
{
    return part >= 0 && part < grower->snapshot->collection.next_group ? grower->merged_into[part]
                                                                       : part;
}

/* Label the known rows by part instead of by merged group. */
static enum ica_status find_parts(struct grower *grower, struct ica_error *err)
{
    const struct ica_grouping *grouping = grower->grouping;
    size_t n_ids = (size_t)grower->snapshot->collection.next_group;
    grower->merged_into = ica_scratch_array(&grower->memory, n_ids, sizeof *grower->merged_into);
    if (!grower->merged_into) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t id = 0; id < n_ids; id++) {
        grower->merged_into[id] = ICA_NO_CLUSTER;
    }
    for (size_t g = 0; g < grower->groups->n_groups; g++) {
        int64_t id = grower->groups->items[g].id;
        (void)part_of(grower, id, id); /* the group is a part of itself */
    }
    for (size_t p = 0; p < grouping->n_assignments; p++) {
        size_t image = ica_snapshot_find_image(grower->snapshot, grouping->assignments[p].image);
        if (image != SIZE_MAX) {
            int64_t *cluster = &grower->clusters[grower->rows[image]];
            *cluster = part_of(grower, grouping->assignments[p].group, *cluster);
        }
    }
    return ICA_OK;
}

/* Give each image a row. */
static enum ica_status grower_init(struct grower *grower, struct ica_error *err)
{
    const struct ica_snapshot_images *images = grower->snapshot->images;
    const struct ica_grouping *grouping = grower->grouping;
    size_t next = 0;
    grower->rows = ica_scratch_array(&grower->memory, images->n, sizeof *grower->rows);
    grower->numbers = ica_scratch_array(&grower->memory, images->n, sizeof *grower->numbers);
    grower->clusters = ica_scratch_array(&grower->memory, images->n, sizeof *grower->clusters);
    grower->is_embedded =
        ica_scratch_array(&grower->memory, images->n, sizeof *grower->is_embedded);
    if (grower->memory.failed) {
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
        grower->rows[i] = is_known ? grower->n_known++ : SIZE_MAX - n_new++;
    }
    for (size_t i = 0; i < images->n; i++) {
        size_t *row = &grower->rows[i];
        *row = *row < images->n ? *row : grower->n_known + (SIZE_MAX - *row);
        grower->numbers[*row] = images->numbers[i];
        grower->clusters[*row] = grower->groups->groups[i];
    }
    grower->n = images->n;
    return find_parts(grower, err);
}

static enum ica_status copy_features(void *context, int64_t number,
                                     const struct ica_image_features *stored, struct ica_error *err)
{
    struct grower *grower = context;
    size_t dim = grower->model->dim;
    size_t n_classes = grower->model->n_classes;
    size_t image = ica_snapshot_find_image(grower->snapshot, number);
    (void)err;
    if (image != SIZE_MAX) {
        size_t row = grower->rows[image];
        memcpy(grower->embeddings + row * dim, stored->numbers, dim * sizeof(float));
        memcpy(grower->probabilities + row * n_classes, stored->numbers + dim,
               n_classes * sizeof(float));
        grower->is_embedded[row] = true;
    }
    return ICA_OK;
}

/* Leave out the rows of images whose features were not read. */
static void drop_unread(struct grower *grower)
{
    size_t dim = grower->model->dim;
    size_t n_classes = grower->model->n_classes;
    size_t n = 0;
    size_t n_known = 0;
    for (size_t row = 0; row < grower->n; row++) {
        if (!grower->is_embedded[row]) {
            continue;
        }
        n_known += row < grower->n_known;
        if (n < row) {
            grower->numbers[n] = grower->numbers[row];
            grower->clusters[n] = grower->clusters[row];
            memmove(grower->embeddings + n * dim, grower->embeddings + row * dim,
                    dim * sizeof(float));
            memmove(grower->probabilities + n * n_classes, grower->probabilities + row * n_classes,
                    n_classes * sizeof(float));
        }
        n++;
    }
    grower->n = n;
    grower->n_known = n_known;
}

/* Keep only the rows of the images `which`. */
static void keep_only(struct grower *grower, const struct ica_number_list *which)
{
    size_t n = 0;
    size_t n_known = 0;
    for (size_t row = 0; row < grower->n; row++) {
        int64_t number = grower->numbers[row];
        if (ica_number_find(which->items, which->n, number) != SIZE_MAX) {
            n_known += row < grower->n_known;
            grower->rows[ica_snapshot_find_image(grower->snapshot, number)] = n;
            grower->numbers[n] = number;
            grower->clusters[n++] = grower->clusters[row];
        }
    }
    grower->n = n;
    grower->n_known = n_known;
}

static enum ica_status read_features(struct ica_collections *collections, struct grower *grower,
                                     const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    const struct growth_rows rows = {grower->rows, grower->clusters, grower->n_known};
    struct ica_number_list which = {0};
    bool selects = ica_growth_context_pays(grower->n_known, grower->n - grower->n_known);
    enum ica_status status =
        selects ? select_growth_rows(collections, grower->snapshot, &rows, monitor, &which, err)
                : ICA_OK;
    if (selects) {
        keep_only(grower, &which);
    }
    grower->embeddings = ica_scratch_array(&grower->memory, grower->n * grower->model->dim,
                                           sizeof *grower->embeddings);
    grower->probabilities = ica_scratch_array(&grower->memory, grower->n * grower->model->n_classes,
                                              sizeof *grower->probabilities);
    if (!status && grower->memory.failed) {
        status = ica_error_nomem(err, "the images that are compared");
    }
    if (!status && grower->n > 0) {
        status = store->ops->features(store, grower->snapshot->collection.id, grower->model,
                                      which.items, which.n, copy_features, grower, err);
    }
    free(which.items);
    if (!status) {
        drop_unread(grower);
    }
    return status;
}

/* ---- Storing the result ---- */

/* The old assignments, updated for ungrouped images that now have a group, plus those of the new
 * images. New members come last in their group. */
static struct ica_assignment *make_assignments(const struct grower *grower, size_t *n)
{
    const struct ica_grouping *grouping = grower->grouping;
    struct ica_assignment *assignments =
        ica_array_new(grouping->n_assignments + grower->n, sizeof *assignments);
    if (!assignments) {
        return NULL;
    }
    if (grouping->n_assignments) {
        memcpy(assignments, grouping->assignments, grouping->n_assignments * sizeof *assignments);
    }
    *n = grouping->n_assignments;
    for (size_t row = 0; row < grower->n; row++) {
        struct ica_assignment place = {.image = grower->numbers[row],
                                       .group = merged_group_of(grower, grower->clusters[row]),
                                       .position = UINT32_MAX};
        if (row >= grower->n_known) {
            assignments[(*n)++] = place;
        } else if (place.group >= grower->snapshot->collection.next_group) {
            *(struct ica_assignment *)bsearch(&place, assignments, grouping->n_assignments,
                                              sizeof *assignments, ica_assignment_compare) = place;
        }
    }
    qsort(assignments, *n, sizeof *assignments, ica_assignment_compare);
    return assignments;
}

/* New groups get their texts afterwards: naming/group_names.h. */
static enum ica_status store_grouping(struct ica_collections *collections,
                                      const struct grower *grower, int64_t next_group,
                                      struct ica_error *err)
{
    struct ica_grouping out = *grower->grouping;
    struct ica_assignment *assignments = make_assignments(grower, &out.n_assignments);
    out.assignments = assignments;
    enum ica_status status =
        assignments ? ica_grouping_put(collections, grower->snapshot, &out, next_group, err)
                    : ica_error_nomem(err, "a grouping");
    free(assignments);
    return status;
}

/* ---- Growing a grouping ---- */

static enum ica_status grow(struct ica_collections *collections, const struct grower *grower,
                            const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const struct ica_model *model = grower->model;
    const struct ica_features features = {
        .n = grower->n,
        .dim = model->dim,
        .embeddings = grower->embeddings,
        .n_classes = model->n_classes,
        .n_everyday = model->n_everyday,
        .probabilities = model->n_classes ? grower->probabilities : NULL,
        .is_image_text = model->text.input[0] != 0,
    };
    const struct ica_work work = {&config->engine->executor->parallel, monitor};
    int64_t next_group = grower->snapshot->collection.next_group;
    enum ica_status status =
        ica_growth_run(&features, grower->n_known, work, grower->clusters, &next_group, err);
    return status ? status : store_grouping(collections, grower, next_group, err);
}

enum ica_status ica_grouping_grow(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot, size_t grouping,
                                  const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct grower grower = {
        .snapshot = snapshot,
        .grouping = &snapshot->groupings->items[grouping],
        .groups = &snapshot->groups[grouping],
        .model = &config->engine->embedder->model,
    };
    enum ica_status status = grower_init(&grower, err);
    if (!status && grower.n_known < grower.n) {
        status = read_features(collections, &grower, monitor, err);
    }
    if (!status && grower.n_known < grower.n) {
        status = grow(collections, &grower, monitor, err);
    }
    ica_scratch_clear(&grower.memory);
    return status;
}

enum ica_status ica_grouping_put(struct ica_collections *collections,
                                 const struct ica_snapshot *snapshot,
                                 const struct ica_grouping *grouping, int64_t next_group,
                                 struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    const struct ica_collection *stored = &snapshot->collection;
    size_t old = ica_snapshot_find_grouping(snapshot, grouping->id);
    const struct ica_collection_change change = {
        .grouping = grouping,
        .next_group = next_group,
        .keeps_groups = ica_grouping_is_by_category(grouping->settings) && old != SIZE_MAX &&
                        !snapshot->groupings->items[old].is_due &&
                        next_group == stored->next_group};
    enum ica_status status = ICA_ECONFLICT;
    while (status == ICA_ECONFLICT) {
        struct ica_collection now;
        status = ica_collection_read(store, stored->id, &now, err);
        if (status) {
            return status;
        }
        if (now.groupings_revision != stored->groupings_revision ||
            now.next_group != stored->next_group) {
            return ica_error_set(err, ICA_ECONFLICT, "The groups were changed by another client.");
        }
        status = store->ops->change(store, stored->id, now.revision, &change, NULL, err);
    }
    return status;
}
