/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses an heir for each image whose file has gone: an identical image that takes over its
 * decisions and its place in the user's groups. */
#include "application/collections/update/image_steps.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/lookups.h"
#include "application/collections/optimistic_change.h"
#include "application/collections/update/grouping_steps.h"
#include "base/order.h"

/* An image that is leaving, or one that could be an heir. */
struct relative {
    const struct ica_collection_image *image;               /* as it was before the update */
    enum { FIT, HIDDEN, EDITED, SET_ASIDE, LEAVING } state; /* the best heir comes first */
};

static int by_content_and_state(const void *a, const void *b)
{
    const struct relative *x = a;
    const struct relative *y = b;
    int order = strcmp(x->image->sha256, y->image->sha256);
    order = order ? order : ICA_ORDER(x->state, y->state);
    return order ? order : ICA_ORDER(x->image->number, y->image->number);
}

static size_t list_relatives(const struct ica_snapshot_images *before,
                             const struct ica_snapshot *now, const struct ica_number_list *leaving,
                             struct relative out[])
{
    size_t n = 0;
    for (const struct ica_collection_image *image = before->items;
         image < before->items + before->n; image++) {
        size_t i = ica_snapshot_find_image(now, image->number);
        if (i == SIZE_MAX || !*image->sha256) {
            continue;
        }
        const struct ica_collection_image *current = &now->images->items[i];
        out[n].image = image;
        out[n++].state = ica_number_find(leaving->items, leaving->n, image->number) != SIZE_MAX
                             ? LEAVING
                         : now->marks[i].is_aside ? SET_ASIDE
                         : current->problem || strcmp(current->sha256, image->sha256) != 0 ? EDITED
                         : current->is_hidden                                              ? HIDDEN
                                                                                           : FIT;
    }
    qsort(out, n, sizeof *out, by_content_and_state);
    return n;
}

/* The heir of an edited group's member takes its assignment, unless a user has put the heir
 * elsewhere. Returns whether `assignments`, a copy of the grouping's, has changed. */
static bool seat_heir(const struct ica_snapshot *snapshot, const struct ica_edited_groups *edited,
                      struct ica_succession *pair, struct ica_assignment assignments[])
{
    size_t image = ica_snapshot_find_image(snapshot, pair->image);
    size_t heir = ica_snapshot_find_image(snapshot, pair->heir);
    const struct ica_assignment *from = ica_grouping_find_assignment(edited->found, pair->image);
    const struct ica_assignment *to = ica_grouping_find_assignment(edited->found, pair->heir);
    int64_t *groups = edited->decided->groups;
    if (image == SIZE_MAX || heir == SIZE_MAX || !from || !to || groups[image] == groups[heir]) {
        return false;
    }
    if (edited->is_moved[heir] || (groups[heir] >= 0 && edited->is_edited[groups[heir]])) {
        pair->is_apart = true;
        return false;
    }
    if (groups[image] < 0 || !edited->is_edited[groups[image]]) {
        return false;
    }
    groups[heir] = groups[image]; /* for its next predecessor */
    assignments[to - edited->found->assignments].group = from->group;
    return true;
}

/* Whether the replay of the decisions may have the two in different groups at some point. */
static bool was_apart(const struct ica_snapshot *snapshot, const struct ica_edited_groups *edited,
                      const struct ica_succession *pair, const struct ica_assignment assignments[])
{
    size_t heir = ica_snapshot_find_image(snapshot, pair->heir);
    const struct ica_assignment *from = ica_grouping_find_assignment(edited->found, pair->image);
    const struct ica_assignment *to = ica_grouping_find_assignment(edited->found, pair->heir);
    return edited->n > 0 && heir != SIZE_MAX && from && to &&
           (edited->is_moved[heir] ||
            assignments[to - edited->found->assignments].group != from->group);
}

static int by_image(const void *number, const void *draft)
{
    return ICA_ORDER(*(const int64_t *)number, ((const struct ica_class_draft *)draft)->image);
}

/* Without the draft, the next learning would unseat the heir, or forget a confirmation. Returns
 * whether `drafts` has changed. */
static bool pass_draft(const struct ica_succession *pair, bool is_seated,
                       struct ica_class_draft drafts[], size_t n)
{
    const struct ica_class_draft *from = bsearch(&pair->image, drafts, n, sizeof *drafts, by_image);
    struct ica_class_draft *to = bsearch(&pair->heir, drafts, n, sizeof *drafts, by_image);
    if (!from || !to || to->is_confirmed || !(is_seated || from->is_confirmed)) {
        return false;
    }
    *to = (struct ica_class_draft){pair->heir, from->group, from->is_confirmed};
    return true;
}

static enum ica_status seat_heirs(struct ica_collections *collections, const char *id,
                                  int64_t grouping, struct ica_succession successions[], size_t n,
                                  struct ica_error *err)
{
    struct ica_snapshot *snapshot = NULL;
    struct ica_edited_groups edited = {0};
    enum ica_status status = ica_collections_snapshot(collections, id, &snapshot, err);
    size_t index = status ? SIZE_MAX : ica_snapshot_find_grouping(snapshot, grouping);
    if (index != SIZE_MAX) {
        struct ica_grouping out = snapshot->groupings->items[index];
        struct ica_assignment *assignments =
            ica_scratch_array(&edited.memory, out.n_assignments, sizeof *assignments);
        struct ica_class_draft *drafts =
            ica_scratch_array(&edited.memory, out.n_drafts, sizeof *drafts);
        bool has_changed = false;
        status = ica_edited_groups_find(&edited, snapshot, index, err);
        for (size_t i = 0; i < out.n_assignments && !status; i++) {
            assignments[i] = out.assignments[i];
        }
        for (size_t i = 0; i < out.n_drafts && !status; i++) {
            drafts[i] = out.drafts[i];
        }
        for (size_t i = 0; i < n && !status; i++) {
            bool is_seated = seat_heir(snapshot, &edited, &successions[i], assignments);
            successions[i].was_apart |= was_apart(snapshot, &edited, &successions[i], assignments);
            has_changed |=
                pass_draft(&successions[i], is_seated, drafts, out.n_drafts) || is_seated;
        }
        out.drafts = drafts;
        out.assignments = assignments;
        if (has_changed) {
            status =
                ica_grouping_put(collections, snapshot, &out, snapshot->collection.next_group, err);
        }
    }
    ica_scratch_clear(&edited.memory);
    ica_snapshot_release(snapshot);
    return status;
}

/* Take back the going of images without an heir. One whose path the next entry takes must go. */
static void keep_heirless(struct ica_collection_change *change, struct ica_scratch *memory)
{
    struct ica_image_entry *entries = ica_scratch_array(memory, change->n_images, sizeof *entries);
    int64_t *succeeded = ica_scratch_array(memory, change->n_successions, sizeof *succeeded);
    if (memory->failed) {
        return;
    }
    for (size_t i = 0; i < change->n_successions; i++) {
        succeeded[i] = change->successions[i].image;
    }
    size_t n_succeeded = ica_numbers_sort_unique(succeeded, change->n_successions);
    size_t n = 0;
    for (size_t i = 0; i < change->n_images; i++) {
        const struct ica_collection_image *image = &change->images[i].image;
        bool makes_room =
            i + 1 < change->n_images && strcmp(change->images[i + 1].image.path, image->path) == 0;
        if (!image->is_gone || makes_room ||
            ica_number_find(succeeded, n_succeeded, image->number) != SIZE_MAX) {
            entries[n++] = change->images[i];
        }
    }
    change->images = entries;
    change->n_images = n;
}

enum ica_status ica_images_store_with_heirs(struct ica_collections *collections, const char *id,
                                            const struct ica_snapshot_images *before,
                                            struct ica_collection_change change,
                                            bool keeps_pictures, struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    struct ica_scratch memory = {0};
    struct ica_number_list leaving = {
        .items = ica_scratch_array(&memory, change.n_images, sizeof *leaving.items)};
    struct ica_succession *successions =
        ica_scratch_array(&memory, change.n_images, sizeof *successions);
    struct relative *relatives = ica_scratch_array(&memory, before->n, sizeof *relatives);
    if (memory.failed) {
        ica_scratch_clear(&memory);
        return ica_error_nomem(err, "the list of images");
    }
    for (size_t i = 0; i < change.n_images; i++) {
        leaving.items[leaving.n] = change.images[i].image.number;
        leaving.n += change.images[i].image.is_gone;
    }
    leaving.n = ica_numbers_sort_unique(leaving.items, leaving.n);
    struct ica_snapshot *now = NULL;
    enum ica_status status =
        leaving.n > 0 ? ica_collections_snapshot(collections, id, &now, err) : ICA_OK;
    size_t n = now && !status ? list_relatives(before, now, &leaving, relatives) : 0;
    for (const struct relative *one = relatives, *best = one; one < relatives + n; one++) {
        best = strcmp(best->image->sha256, one->image->sha256) == 0 ? best : one;
        if (one->state == LEAVING && best->state != LEAVING) {
            successions[change.n_successions++] = (struct ica_succession){
                .image = one->image->number,
                .heir = best->image->number,
                .starts_hidden = one->image->info.facts.traits & ICA_HIDING_TRAITS,
                .heir_starts_hidden = best->image->info.facts.traits & ICA_HIDING_TRAITS,
            };
        }
    }
    for (size_t g = 0; now && change.n_successions > 0 && !status && g < now->groupings->n; g++) {
        do {
            status = seat_heirs(collections, id, now->groupings->items[g].id, successions,
                                change.n_successions, err);
        } while (status == ICA_ECONFLICT);
    }
    change.successions = successions;
    if (!status && keeps_pictures) {
        keep_heirless(&change, &memory);
        status = memory.failed ? ica_error_nomem(err, "the list of images") : ICA_OK;
    }
    status = status ? status : store->ops->change(store, id, 0, &change, NULL, err);
    ica_snapshot_release(now);
    ica_scratch_clear(&memory);
    return status;
}
