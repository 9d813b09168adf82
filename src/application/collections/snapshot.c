/* SPDX-License-Identifier: Apache-2.0 */
/* Loads a snapshot: an in-memory copy of a collection's images, groupings and user edits
 * (decisions). Also loads the embeddings of its images. */
#include "application/collections/snapshot.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/lookups.h"
#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"

/* ---- Images ---- */

void ica_snapshot_images_release(struct ica_snapshot_images *images)
{
    if (!images) {
        return;
    }
    for (size_t i = 0; i < images->n; i++) {
        free((void *)images->items[i].path);
        free((void *)images->items[i].problem);
        free((void *)images->items[i].tags);
        free((void *)images->items[i].notes);
    }
    free(images->items);
    free(images->numbers);
    free(images);
}

static enum ica_status add_image(void *context, const struct ica_collection_image *image,
                                 struct ica_error *err)
{
    struct ica_snapshot_images *images = context;
    bool is_shown = !image->is_gone && (!image->problem || *image->problem);
    if (!is_shown && !images->has_all) {
        return ICA_OK;
    }
    if (!ICA_RESERVE(images->items, images->capacity, images->n + 1)) {
        return ica_error_nomem(err, "a collection");
    }
    struct ica_collection_image *copy = &images->items[images->n++];
    *copy = *image;
    copy->path = ica_text_copy(image->path);
    copy->problem = image->problem ? ica_text_copy(image->problem) : NULL;
    copy->tags = ica_text_copy(image->tags);
    copy->notes = image->notes ? ica_text_copy(image->notes) : NULL;
    return copy->path && copy->tags && (copy->problem || !image->problem) &&
                   (copy->notes || !image->notes)
               ? ICA_OK
               : ica_error_nomem(err, "a collection");
}

static enum ica_status list_numbers(struct ica_snapshot_images *images, struct ica_error *err)
{
    images->numbers = ica_array_new(images->n, sizeof *images->numbers);
    for (size_t i = 0; i < images->n && images->numbers; i++) {
        images->numbers[i] = images->items[i].number;
    }
    return images->numbers ? ICA_OK : ica_error_nomem(err, "a collection");
}

enum ica_status ica_snapshot_images_load(struct ica_snapshot_images **out,
                                         struct ica_collection_store *store, const char *id,
                                         const struct ica_model *model, bool all,
                                         struct ica_error *err)
{
    struct ica_snapshot_images *images = *out = calloc(1, sizeof *images);
    if (!images) {
        return ica_error_nomem(err, "a collection");
    }

    images->has_all = all;
    enum ica_status status = store->ops->images(store, id, model, add_image, images, err);
    return status ? status : list_numbers(images, err);
}

/* ---- Groupings ---- */

static void clear_grouping(struct ica_grouping *grouping)
{
    for (size_t i = 0; i < grouping->n_texts && grouping->texts; i++) {
        free((void *)grouping->texts[i].text);
        free((void *)grouping->texts[i].theme);
    }
    free((void *)grouping->texts);
    free((void *)grouping->assignments);
    free((void *)grouping->drafts);
    free((void *)grouping->name);
    free((void *)grouping->settings);
    free((void *)grouping->reason);
}

static void release_groupings(struct ica_snapshot_groupings *groupings)
{
    if (!groupings) {
        return;
    }
    for (size_t i = 0; i < groupings->n; i++) {
        clear_grouping(&groupings->items[i]);
    }
    free(groupings->items);
    free(groupings);
}

/* A copy of `n` elements; NULL if out of memory. */
static void *copy_array(const void *items, size_t n, size_t size)
{
    void *copy = ica_array_new(n, size);
    if (copy && n) {
        memcpy(copy, items, n * size);
    }
    return copy;
}

static char *copy_optional(const char *text, bool *ok)
{
    char *copy = text ? ica_text_copy(text) : NULL;
    *ok &= copy || !text;
    return copy;
}

static enum ica_status add_grouping(void *context, const struct ica_grouping *grouping,
                                    struct ica_error *err)
{
    struct ica_snapshot_groupings *groupings = context;
    if (!ICA_RESERVE(groupings->items, groupings->capacity, groupings->n + 1)) {
        return ica_error_nomem(err, "a grouping");
    }
    struct ica_grouping *copy = &groupings->items[groupings->n++];
    struct ica_group_text *texts = ica_array_new(grouping->n_texts, sizeof *texts);
    *copy = *grouping;
    copy->name = ica_text_copy(grouping->name);
    copy->settings = ica_text_copy(grouping->settings);
    copy->reason = ica_text_copy(grouping->reason);
    copy->assignments =
        copy_array(grouping->assignments, grouping->n_assignments, sizeof *grouping->assignments);
    copy->drafts = copy_array(grouping->drafts, grouping->n_drafts, sizeof *grouping->drafts);
    copy->texts = texts;
    bool ok =
        copy->name && copy->settings && copy->reason && copy->assignments && copy->drafts && texts;
    for (size_t i = 0; i < grouping->n_texts && texts; i++) {
        texts[i] = grouping->texts[i];
        texts[i].text = ica_text_copy(grouping->texts[i].text);
        texts[i].theme = copy_optional(grouping->texts[i].theme, &ok);
        ok = ok && texts[i].text;
    }
    return ok ? ICA_OK : ica_error_nomem(err, "a grouping");
}

/* ---- Groups ---- */

struct group_loader {
    const struct ica_snapshot_images *images;
    struct ica_assignment *assignments; /* per image */
    struct ica_decided_groups *groups;
    struct ica_decided_group *by_id; /* the groups with their members, ascending by id */
    size_t n_by_id;
};

static enum ica_status collect_assignment(void *context, const struct ica_assignment *assignment,
                                          struct ica_error *err)
{
    const struct group_loader *loader = context;
    size_t image = ica_number_find(loader->images->numbers, loader->images->n, assignment->image);
    (void)err;
    if (image != SIZE_MAX) { /* else a concurrent update has removed the image */
        loader->assignments[image] = *assignment;
    }
    return ICA_OK;
}

static int compare_ids(const void *a, const void *b)
{
    return ica_number_compare(&((const struct ica_decided_group *)a)->id,
                              &((const struct ica_decided_group *)b)->id);
}

static enum ica_status collect_group(void *context, const struct ica_group *group,
                                     struct ica_error *err)
{
    const struct group_loader *loader = context;
    struct ica_decided_groups *groups = loader->groups;
    const struct ica_decided_group wanted = {.id = group->id};
    const struct ica_decided_group *found =
        bsearch(&wanted, loader->by_id, loader->n_by_id, sizeof wanted, compare_ids);
    if (!found || groups->n_groups == loader->n_by_id) {
        return ICA_OK; /* the groups changed between two requests to a server */
    }
    struct ica_decided_group *item = &groups->items[groups->n_groups++];
    size_t cover = ica_number_find(loader->images->numbers, loader->images->n, group->cover);
    bool ok = true;
    *item = *found;
    item->name = copy_optional(group->name, &ok);
    item->description = copy_optional(group->description, &ok);
    item->text = copy_optional(group->text, &ok);
    item->score = group->score;
    item->is_broad = group->is_broad;
    item->theme = copy_optional(group->theme, &ok);
    item->cover = cover == SIZE_MAX ? item->cover : cover;
    item->is_hidden = group->is_hidden;
    item->is_pinned = group->is_pinned;
    return ok ? ICA_OK : ica_error_nomem(err, "the groups");
}

/* The members come from the assignments, the order and all else from the groups. */
static enum ica_status load_groups(struct ica_decided_groups *out,
                                   const struct ica_snapshot_images *images,
                                   struct ica_collection_reader *reader, int64_t grouping,
                                   struct ica_error *err)
{
    struct group_loader loader = {.images = images, .groups = out};
    loader.assignments = ica_array_new(images->n, sizeof *loader.assignments);
    if (!loader.assignments) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t i = 0; i < images->n; i++) {
        loader.assignments[i] = (struct ica_assignment){images->numbers[i], ICA_NO_CLUSTER, 0};
    }
    enum ica_status status =
        reader->ops->assignments(reader, grouping, collect_assignment, &loader, err);
    if (!status) {
        const struct ica_grouping now = {.assignments = loader.assignments,
                                         .n_assignments = images->n};
        status = ica_decided_groups_make(out, images->numbers, images->n, &now, NULL, 0, err);
    }
    loader.n_by_id = out->n_groups;
    loader.by_id = copy_array(out->items, out->n_groups, sizeof *out->items);
    out->n_groups = 0;
    if (!status && loader.by_id) {
        qsort(loader.by_id, loader.n_by_id, sizeof *loader.by_id, compare_ids);
        status = reader->ops->groups(reader, grouping, collect_group, &loader, err);
    } else if (!status) {
        status = ica_error_nomem(err, "the groups");
    }
    free(loader.by_id);
    free(loader.assignments);
    return status;
}

static void clear_groups(struct ica_decided_groups *groups)
{
    for (size_t g = 0; g < groups->n_groups; g++) {
        free((void *)groups->items[g].name);
        free((void *)groups->items[g].description);
        free((void *)groups->items[g].text);
        free((void *)groups->items[g].theme);
    }
    ica_decided_groups_clear(groups);
}

/* ---- The snapshot ---- */

static enum ica_status copy_collection(void *context, const struct ica_collection *collection,
                                       struct ica_error *err)
{
    (void)err;
    *(struct ica_collection *)context = *collection;
    return ICA_OK;
}

enum ica_status ica_collection_read(struct ica_collection_store *store, const char *id,
                                    struct ica_collection *out, struct ica_error *err)
{
    *out = (struct ica_collection){0};
    enum ica_status status = store->ops->list(store, id, copy_collection, out, err);
    return status || *out->id
               ? status
               : ica_error_set(err, ICA_ENOTFOUND, "Collection %.16s not found.", id);
}

static enum ica_status fill(struct ica_snapshot *snapshot, struct ica_collection_reader *reader,
                            struct ica_error *err)
{
    struct ica_snapshot_images *images = snapshot->images = calloc(1, sizeof *images);
    struct ica_snapshot_groupings *groupings = snapshot->groupings = calloc(1, sizeof *groupings);
    snapshot->decisions = calloc(1, sizeof *snapshot->decisions);
    if (!images || !groupings || !snapshot->decisions) {
        return ica_error_nomem(err, "a collection");
    }
    snapshot->collection = reader->collection;
    enum ica_status status = reader->ops->images(reader, add_image, images, err);
    status = status ? status : list_numbers(images, err);
    status = status ? status : reader->ops->groupings(reader, add_grouping, groupings, err);
    status = status ? status : ica_lookup_decisions(reader, snapshot->decisions, err);
    snapshot->groups = ica_array_new(groupings->n, sizeof *snapshot->groups);
    snapshot->marks = ica_array_new(images->n, sizeof *snapshot->marks);
    if (!snapshot->groups || !snapshot->marks) {
        return ica_error_nomem(err, "a collection");
    }
    if (!status) {
        ica_cull_marks_make(snapshot->decisions, images->numbers, images->n, snapshot->marks);
    }
    for (size_t d = 0; d < snapshot->decisions->n && !status; d++) {
        status = ica_user_albums_apply(&snapshot->albums, &snapshot->decisions->items[d], err);
    }
    for (size_t i = 0; i < groupings->n && !status; i++) {
        status =
            ica_decisions_find_old_merges(snapshot->decisions, &groupings->items[i],
                                          images->numbers, images->n)
                ? load_groups(&snapshot->groups[i], images, reader, groupings->items[i].id, err)
                : ica_error_nomem(err, "a collection");
    }
    return status;
}

enum ica_status ica_snapshot_load(struct ica_snapshot **out, struct ica_collection_reader *reader,
                                  struct ica_error *err)
{
    *out = calloc(1, sizeof **out);
    enum ica_status status = *out ? fill(*out, reader, err) : ica_error_nomem(err, "a collection");
    reader->ops->close(reader);
    if (status) {
        ica_snapshot_release(*out);
        *out = NULL;
    }
    return status;
}

static enum ica_status add_assigned_image(void *context, const struct ica_collection_image *image,
                                          const struct ica_assignment *assignment,
                                          struct ica_error *err)
{
    (void)assignment;
    return add_image(context, image, err);
}

enum ica_status ica_snapshot_load_images(struct ica_snapshot **out,
                                         struct ica_collection_queries *queries,
                                         const int64_t which[], size_t n, struct ica_error *err)
{
    const struct ica_image_query query = {.filter = {.numbers = which, .n_numbers = n},
                                          .limit = SIZE_MAX};
    struct ica_snapshot *snapshot = *out = calloc(1, sizeof *snapshot);
    if (snapshot) {
        snapshot->collection = queries->reader.collection;
        snapshot->images = calloc(1, sizeof *snapshot->images);
    }
    if (!snapshot || !snapshot->images) {
        return ica_error_nomem(err, "a collection");
    }
    enum ica_status status =
        queries->ops->images(queries, &query, add_assigned_image, snapshot->images, err);
    return status ? status : list_numbers(snapshot->images, err);
}

void ica_snapshot_release(struct ica_snapshot *snapshot)
{
    if (!snapshot) {
        return;
    }
    for (size_t i = 0; snapshot->groups && i < snapshot->groupings->n; i++) {
        clear_groups(&snapshot->groups[i]);
    }
    free(snapshot->groups);
    free(snapshot->marks);
    ica_user_albums_clear(&snapshot->albums);
    ica_snapshot_images_release(snapshot->images);
    release_groupings(snapshot->groupings);
    if (snapshot->decisions) {
        ica_decisions_clear(snapshot->decisions);
    }
    free(snapshot->decisions);
    free(snapshot);
}

size_t ica_snapshot_find_grouping(const struct ica_snapshot *snapshot, int64_t id)
{
    for (size_t i = 0; i < snapshot->groupings->n; i++) {
        if (id == 0 || snapshot->groupings->items[i].id == id) {
            return i;
        }
    }
    return SIZE_MAX;
}

size_t ica_snapshot_find_image(const struct ica_snapshot *snapshot, int64_t number)
{
    return ica_number_find(snapshot->images->numbers, snapshot->images->n, number);
}

struct ica_cull_mark ica_snapshot_mark(const struct ica_snapshot *snapshot, int64_t number)
{
    size_t image = ica_snapshot_find_image(snapshot, number);
    return image == SIZE_MAX ? (struct ica_cull_mark){0} : snapshot->marks[image];
}

const char *ica_snapshot_group_name(const struct ica_decided_group *group)
{
    return group->name ? group->name : group->text ? group->text : "";
}

/* ---- Embeddings: a view of the vector store's matrix ----------------------------------------- */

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
    ICA_LOWER_BOUND(low, table->n, k, table->images[k] < image);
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
