/* SPDX-License-Identifier: Apache-2.0 */
/* Decisions about a collection, made, undone and redone. */
#include "application/collections/snapshot_change.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/memory.h"
#include "base/text.h"

/* ---- Decisions ------------------------------------------------------------------------------- */

struct edit_maker {
    struct ica_change_maker base;
    const struct ica_edit *edit;
    struct ica_decision decision;
    int64_t *images; /* owned while a change is made */
    size_t n_images;
    int64_t *witnesses; /* likewise */
    int64_t chosen[ICA_MAX_WITNESSES];
};

static enum ica_status find_group(const struct ica_decided_groups *groups, int64_t id,
                                  const struct ica_decided_group **out, struct ica_error *err)
{
    *out = ica_decided_groups_find(groups, id);
    return *out ? ICA_OK
                : ica_error_set(err, ICA_ENOTFOUND, "There is no group %lld.", (long long)id);
}

/* Copy the numbers of the group's images to `out`. */
static size_t copy_members(const struct ica_snapshot *snapshot,
                           const struct ica_decided_group *group, int64_t out[])
{
    for (size_t i = 0; i < group->n_members; i++) {
        out[i] = snapshot->images->numbers[group->members[i]];
    }
    return group->n_members;
}

/* The images that are named, and those of the groups, each once and ascending. */
static enum ica_status collect_images(struct edit_maker *maker, const struct ica_snapshot *snapshot,
                                      const struct ica_decided_groups *groups,
                                      struct ica_error *err)
{
    const struct ica_edit *edit = maker->edit;
    const struct ica_decided_group *group;
    maker->images = ica_array_new(edit->n_images + snapshot->images->n, sizeof *maker->images);
    if (!maker->images) {
        return ica_error_nomem(err, "a decision");
    }
    size_t n = 0;
    for (size_t i = 0; i < edit->n_images; i++) {
        if (ica_snapshot_find_image(snapshot, edit->images[i]) == SIZE_MAX) {
            return ica_error_set(err, ICA_ENOTFOUND, "There is no image %lld.",
                                 (long long)edit->images[i]);
        }
        maker->images[n++] = edit->images[i];
    }
    for (size_t i = 0; i < edit->n_groups; i++) {
        enum ica_status status = find_group(groups, edit->groups[i], &group, err);
        if (status) {
            return status;
        }
        bool is_repeated = false;
        for (size_t k = 0; k < i; k++) {
            is_repeated |= edit->groups[k] == edit->groups[i];
        }
        n += is_repeated ? 0 : copy_members(snapshot, group, maker->images + n);
    }
    qsort(maker->images, n, sizeof *maker->images, ica_number_compare);
    maker->n_images = 0;
    for (size_t i = 0; i < n; i++) {
        if (i == 0 || maker->images[i] != maker->images[i - 1]) {
            maker->images[maker->n_images++] = maker->images[i];
        }
    }
    return ICA_OK;
}

/* Some images of the group, to tell it by. */
static enum ica_status choose_witnesses(struct edit_maker *maker,
                                        const struct ica_snapshot *snapshot,
                                        const struct ica_decided_group *group,
                                        struct ica_error *err)
{
    maker->witnesses = ica_array_new(group->n_members, sizeof *maker->witnesses);
    if (!maker->witnesses) {
        return ica_error_nomem(err, "a decision");
    }
    size_t n = copy_members(snapshot, group, maker->witnesses);
    qsort(maker->witnesses, n, sizeof *maker->witnesses, ica_number_compare);
    maker->decision.group_size = n;
    maker->decision.n_witnesses = ica_witnesses_choose(maker->witnesses, n, maker->chosen);
    maker->decision.witnesses = maker->chosen;
    return ICA_OK;
}

static size_t images_needed(enum ica_decision_kind kind)
{
    switch (kind) {
    case ICA_DECISION_DISTINCT:
        return 2;
    case ICA_DECISION_GATHER:
    case ICA_DECISION_KEEP:
    case ICA_DECISION_LABEL:
    case ICA_DECISION_FITS:
        return 1;
    default:
        return 0;
    }
}

static enum ica_status check_edit(const struct edit_maker *maker, struct ica_error *err)
{
    const struct ica_edit *edit = maker->edit;
    size_t size = edit->text ? strlen(edit->text) : 0;
    if (maker->n_images < images_needed(edit->kind)) {
        return ica_error_set(err, ICA_EINVALID, "The decision lacks images.");
    }
    if (edit->kind == ICA_DECISION_LABEL && size && strcmp(edit->text, "right") != 0 &&
        strcmp(edit->text, "wrong") != 0) {
        return ica_error_set(err, ICA_EINVALID, "A label is \"right\" or \"wrong\".");
    }
    if (size > ICA_MAX_DECISION_TEXT || (size && !ica_text_is_utf8(edit->text, size))) {
        return ica_error_set(err, ICA_EINVALID, "A text has up to %d bytes of UTF-8.",
                             ICA_MAX_DECISION_TEXT);
    }
    return ICA_OK;
}

static enum ica_status make_decision(struct ica_change_maker *base,
                                     const struct ica_snapshot *snapshot,
                                     struct ica_collection_change *change, struct ica_error *err)
{
    struct edit_maker *maker = (struct edit_maker *)base;
    const struct ica_edit *edit = maker->edit;
    const struct ica_snapshot_decisions *decisions = snapshot->decisions;
    const struct ica_decided_group *group = NULL;
    size_t grouping = ica_snapshot_find_grouping(snapshot, edit->grouping);
    if (grouping == SIZE_MAX) {
        return ica_error_set(err, ICA_ENOTFOUND, "There is no grouping %lld.",
                             (long long)edit->grouping);
    }
    bool gathers = edit->kind == ICA_DECISION_GATHER;
    bool is_new = gathers && edit->group == ICA_NEW_GROUP;
    bool has_group = ica_decision_has_group(edit->kind) && !is_new &&
                     !(gathers && edit->group == ICA_NO_CLUSTER);
    maker->decision = (struct ica_decision){
        .number = decisions->n ? decisions->items[decisions->n - 1].number + 1 : 1,
        .kind = edit->kind,
        .decided_s = (int64_t)time(NULL),
        .group = is_new      ? snapshot->collection.next_group
                 : has_group ? edit->group
                             : ICA_NO_CLUSTER,
        .last_image = snapshot->images->n ? snapshot->images->numbers[snapshot->images->n - 1] : 0,
        .text = edit->text ? edit->text : "",
    };
    enum ica_status status = collect_images(maker, snapshot, &snapshot->groups[grouping], err);
    if (!status) {
        status = check_edit(maker, err);
    }
    if (!status && has_group) {
        status = find_group(&snapshot->groups[grouping], edit->group, &group, err);
    }
    if (!status && group) {
        status = choose_witnesses(maker, snapshot, group, err);
    }
    maker->decision.images = maker->images;
    maker->decision.n_images = maker->n_images;
    change->decisions = &maker->decision;
    change->n_decisions = 1;
    change->closes_undone = true;
    change->next_group = is_new ? snapshot->collection.next_group + 1 : 0;
    return status;
}

static void clear_decision(struct ica_change_maker *base)
{
    struct edit_maker *maker = (struct edit_maker *)base;
    free(maker->images);
    free(maker->witnesses);
    maker->images = NULL;
    maker->witnesses = NULL;
}

enum ica_status ica_collections_edit(struct ica_collections *self, const char *id, int64_t revision,
                                     const struct ica_edit *edit, int64_t *group,
                                     struct ica_error *err)
{
    struct edit_maker maker = {.base = {.make = make_decision, .clear = clear_decision},
                               .edit = edit};
    enum ica_status status = ica_snapshot_change(self, id, revision, &maker.base, err);
    if (group) {
        *group = maker.decision.group;
    }
    return status;
}

/* ---- Undo ------------------------------------------------------------------------------------ */

struct undoing {
    struct ica_change_maker base;
    bool redoes;
    struct ica_decision decision;
};

static enum ica_status make_undoing(struct ica_change_maker *base,
                                    const struct ica_snapshot *snapshot,
                                    struct ica_collection_change *change, struct ica_error *err)
{
    struct undoing *undoing = (struct undoing *)base;
    const struct ica_snapshot_decisions *decisions = snapshot->decisions;
    size_t found = decisions->n;
    for (size_t i = 0; i < decisions->n; i++) {
        const struct ica_decision *decision = &decisions->items[i];
        bool can_redo = decision->is_undone && !decision->is_past && found == decisions->n;
        if (undoing->redoes ? can_redo : !decision->is_undone) {
            found = i; /* the first to redo, the last to undo */
        }
    }
    if (found == decisions->n) {
        return ica_error_set(err, ICA_EINVALID, "There is nothing to %s.",
                             undoing->redoes ? "redo" : "undo");
    }
    undoing->decision = decisions->items[found];
    undoing->decision.is_undone = !undoing->redoes;
    change->decisions = &undoing->decision;
    change->n_decisions = 1;
    return ICA_OK;
}

enum ica_status ica_collections_undo(struct ica_collections *self, const char *id, int64_t revision,
                                     struct ica_error *err)
{
    struct undoing undoing = {.base.make = make_undoing};
    return ica_snapshot_change(self, id, revision, &undoing.base, err);
}

enum ica_status ica_collections_redo(struct ica_collections *self, const char *id, int64_t revision,
                                     struct ica_error *err)
{
    struct undoing undoing = {.base.make = make_undoing, .redoes = true};
    return ica_snapshot_change(self, id, revision, &undoing.base, err);
}
