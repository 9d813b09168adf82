/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/snapshot.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"

/* ---- Images ---------------------------------------------------------------------------------- */

void ica_snapshot_images_release(struct ica_snapshot_images *images)
{
    if (!images || atomic_fetch_sub(&images->n_users, 1) > 1) {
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
    if (!ica_array_reserve((void **)&images->items, &images->capacity, images->n + 1, SIZE_MAX,
                           sizeof *images->items)) {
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

enum ica_status ica_snapshot_images_load(struct ica_snapshot_images **out,
                                         struct ica_collection_store *store, const char *id,
                                         const struct ica_model *model, bool all,
                                         struct ica_error *err)
{
    struct ica_snapshot_images *images = *out = calloc(1, sizeof *images);
    if (!images) {
        return ica_error_nomem(err, "a collection");
    }
    images->n_users = 1;
    images->has_all = all;
    enum ica_status status = store->ops->images(store, id, model, add_image, images, err);
    images->numbers = ica_array_new(images->n, sizeof *images->numbers);
    for (size_t i = 0; i < images->n && images->numbers; i++) {
        images->numbers[i] = images->items[i].number;
    }
    return status || images->numbers ? status : ica_error_nomem(err, "a collection");
}

/* ---- Groupings ------------------------------------------------------------------------------- */

static void clear_grouping(struct ica_grouping *grouping)
{
    for (size_t i = 0; i < grouping->n_texts && grouping->texts; i++) {
        free((void *)grouping->texts[i].text);
    }
    free((void *)grouping->texts);
    free((void *)grouping->assignments);
    free((void *)grouping->name);
    free((void *)grouping->settings);
    free((void *)grouping->reason);
}

static void release_groupings(struct ica_snapshot_groupings *groupings)
{
    if (!groupings || atomic_fetch_sub(&groupings->n_users, 1) > 1) {
        return;
    }
    for (size_t i = 0; i < groupings->n; i++) {
        clear_grouping(&groupings->items[i]);
    }
    free(groupings->items);
    free(groupings);
}

/* A copy of `n` elements; NULL when memory is short. */
static void *copy_array(const void *items, size_t n, size_t size)
{
    void *copy = ica_array_new(n, size);
    if (copy && n) {
        memcpy(copy, items, n * size);
    }
    return copy;
}

static enum ica_status add_grouping(void *context, const struct ica_grouping *grouping,
                                    struct ica_error *err)
{
    struct ica_snapshot_groupings *groupings = context;
    if (!ica_array_reserve((void **)&groupings->items, &groupings->capacity, groupings->n + 1,
                           SIZE_MAX, sizeof *groupings->items)) {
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
    copy->texts = texts;
    bool good = copy->name && copy->settings && copy->reason && copy->assignments && texts;
    for (size_t i = 0; i < grouping->n_texts && texts; i++) {
        texts[i] = grouping->texts[i];
        texts[i].text = ica_text_copy(grouping->texts[i].text);
        good = good && texts[i].text;
    }
    return good ? ICA_OK : ica_error_nomem(err, "a grouping");
}

static enum ica_status load_groupings(struct ica_snapshot *snapshot,
                                      struct ica_collection_store *store, struct ica_error *err)
{
    struct ica_snapshot_groupings *groupings = snapshot->groupings = calloc(1, sizeof *groupings);
    if (!groupings) {
        return ica_error_nomem(err, "a collection");
    }
    groupings->n_users = 1;
    groupings->revision = snapshot->collection.groupings_revision;
    return store->ops->groupings(store, snapshot->collection.id, add_grouping, groupings, err);
}

/* ---- Decisions ------------------------------------------------------------------------------- */

static void release_decisions(struct ica_snapshot_decisions *decisions)
{
    if (!decisions || atomic_fetch_sub(&decisions->n_users, 1) > 1) {
        return;
    }
    for (size_t i = 0; i < decisions->n; i++) {
        free((void *)decisions->items[i].witnesses);
        free((void *)decisions->items[i].images);
        free((void *)decisions->items[i].text);
    }
    free(decisions->items);
    free(decisions);
}

static enum ica_status add_decision(void *context, const struct ica_decision *decision,
                                    struct ica_error *err)
{
    struct ica_snapshot_decisions *decisions = context;
    if (!ica_array_reserve((void **)&decisions->items, &decisions->capacity, decisions->n + 1,
                           SIZE_MAX, sizeof *decisions->items)) {
        return ica_error_nomem(err, "a decision");
    }
    struct ica_decision *copy = &decisions->items[decisions->n++];
    *copy = *decision;
    copy->witnesses =
        copy_array(decision->witnesses, decision->n_witnesses, sizeof *decision->witnesses);
    copy->images = copy_array(decision->images, decision->n_images, sizeof *decision->images);
    copy->text = ica_text_copy(decision->text);
    return copy->witnesses && copy->images && copy->text ? ICA_OK
                                                         : ica_error_nomem(err, "a decision");
}

static enum ica_status load_decisions(struct ica_snapshot *snapshot,
                                      struct ica_collection_store *store, struct ica_error *err)
{
    struct ica_snapshot_decisions *decisions = snapshot->decisions = calloc(1, sizeof *decisions);
    if (!decisions) {
        return ica_error_nomem(err, "a collection");
    }
    decisions->n_users = 1;
    decisions->revision = snapshot->collection.decisions_revision;
    return store->ops->decisions(store, snapshot->collection.id, add_decision, decisions, err);
}

/* ---- The snapshot ---------------------------------------------------------------------------- */

static enum ica_status take_collection(void *context, const struct ica_collection *collection,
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
    enum ica_status status = store->ops->list(store, id, take_collection, out, err);
    return status || *out->id
               ? status
               : ica_error_set(err, ICA_ENOTFOUND, "There is no collection %.16s.", id);
}

/* Take from the older snapshot what has not changed since. */
static void share(struct ica_snapshot *snapshot, const struct ica_snapshot *older)
{
    const struct ica_collection *now = &snapshot->collection;
    if (older->images->revision == now->images_revision) {
        atomic_fetch_add(&older->images->n_users, 1);
        snapshot->images = older->images;
    }
    if (older->groupings->revision == now->groupings_revision) {
        atomic_fetch_add(&older->groupings->n_users, 1);
        snapshot->groupings = older->groupings;
    }
    if (older->decisions->revision == now->decisions_revision) {
        atomic_fetch_add(&older->decisions->n_users, 1);
        snapshot->decisions = older->decisions;
    }
}

static enum ica_status decide_groups(struct ica_snapshot *snapshot, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    snapshot->groups = ica_array_new(snapshot->groupings->n, sizeof *snapshot->groups);
    if (!snapshot->groups) {
        return ica_error_nomem(err, "a collection");
    }
    for (size_t i = 0; i < snapshot->groupings->n && !status; i++) {
        const struct ica_grouping *grouping = &snapshot->groupings->items[i];
        status = ica_decided_groups_make(&snapshot->groups[i], snapshot->images->numbers,
                                         snapshot->images->n, grouping->assignments,
                                         grouping->n_assignments, snapshot->decisions->items,
                                         snapshot->decisions->n, err);
    }
    return status;
}

enum ica_status ica_snapshot_load(struct ica_snapshot **out, struct ica_collection_store *store,
                                  const char *id, const struct ica_snapshot *older,
                                  struct ica_error *err)
{
    struct ica_snapshot *snapshot = calloc(1, sizeof *snapshot);
    *out = NULL;
    if (!snapshot) {
        return ica_error_nomem(err, "a collection");
    }
    snapshot->n_users = 1;
    enum ica_status status = ica_collection_read(store, id, &snapshot->collection, err);
    if (!status && older) {
        share(snapshot, older);
    }
    if (!status && !snapshot->images) {
        status = ica_snapshot_images_load(&snapshot->images, store, id, NULL, false, err);
        if (snapshot->images) {
            snapshot->images->revision = snapshot->collection.images_revision;
        }
    }
    if (!status && !snapshot->groupings) {
        status = load_groupings(snapshot, store, err);
    }
    if (!status && !snapshot->decisions) {
        status = load_decisions(snapshot, store, err);
    }
    if (!status) {
        status = decide_groups(snapshot, err);
    }
    if (status) {
        ica_snapshot_release(snapshot);
        return status;
    }
    *out = snapshot;
    return ICA_OK;
}

struct ica_snapshot *ica_snapshot_keep(struct ica_snapshot *snapshot)
{
    atomic_fetch_add(&snapshot->n_users, 1);
    return snapshot;
}

void ica_snapshot_release(struct ica_snapshot *snapshot)
{
    if (!snapshot || atomic_fetch_sub(&snapshot->n_users, 1) > 1) {
        return;
    }
    for (size_t i = 0; snapshot->groups && i < snapshot->groupings->n; i++) {
        ica_decided_groups_clear(&snapshot->groups[i]);
    }
    free(snapshot->groups);
    ica_snapshot_images_release(snapshot->images);
    release_groupings(snapshot->groupings);
    release_decisions(snapshot->decisions);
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

const struct ica_group_text *ica_snapshot_group_text(const struct ica_snapshot *snapshot,
                                                     size_t grouping,
                                                     const struct ica_decided_group *group)
{
    const struct ica_grouping *of = &snapshot->groupings->items[grouping];
    const struct ica_group_text wanted = {.group = group->id};
    return bsearch(&wanted, of->texts, of->n_texts, sizeof *of->texts, ica_group_text_compare);
}

const char *ica_snapshot_group_name(const struct ica_snapshot *snapshot, size_t grouping,
                                    const struct ica_decided_group *group)
{
    if (group->name) {
        return group->name;
    }
    const struct ica_group_text *found = ica_snapshot_group_text(snapshot, grouping, group);
    return found ? found->text : "";
}
