/* SPDX-License-Identifier: Apache-2.0 */
/* Replays users' decisions in order, as a fold over the clustering result. Every group, whether
 * clustered or created by a decision, has a slot; slots ascend by id. A decision finds its group by
 * its witnesses, a sample of the members at the time. */
#include "domain/collection/decided_groups.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/index_sort.h"

#define NOWHERE SIZE_MAX

struct fold {
    const int64_t *numbers; /* image numbers, ascending */
    size_t n;
    size_t *slots;       /* per image, or NOWHERE */
    bool *is_decided;    /* per image: a decision has placed it */
    uint32_t *positions; /* per image, within the group that it was placed in */
    int64_t *ids;        /* per slot */
    bool *is_used;       /* per slot: an image was found in it, or moved into it later */
    size_t n_slots;
    size_t *sizes;                   /* per slot: its members among the first `n_counted` images */
    size_t n_counted;                /* images that existed at the time of the current decision */
    struct ica_decided_group *items; /* per slot; `cover` is NOWHERE unless decided */
    int64_t last_target;
    bool has_followers;
    bool has_themes;
    struct ica_scratch memory; /* owns the arrays */
};

/* ---- Majorities ------------------------------------------------------------------------------ */

/* The group that holds most of the given images. */
struct majority {
    size_t slot;      /* NOWHERE if none of them is in a group */
    size_t n_in_slot; /* how many are in that slot */
    size_t n_present; /* how many are still in the collection */
};

/* In a tie the slot `preferred` wins, then the lowest. */
static struct majority find_majority(const struct fold *fold, const int64_t images[], size_t n,
                                     size_t preferred)
{
    struct majority best = {.slot = NOWHERE};
    int64_t at[ICA_MAX_WITNESSES];
    size_t n_at = 0;
    n = ica_size_min(n, ICA_MAX_WITNESSES);
    for (size_t i = 0; i < n; i++) {
        size_t image = ica_number_find(fold->numbers, fold->n, images[i]);
        best.n_present += image != NOWHERE;
        if (image != NOWHERE && fold->slots[image] != NOWHERE) {
            at[n_at++] = (int64_t)fold->slots[image];
        }
    }
    qsort(at, n_at, sizeof *at, ica_number_compare);
    for (size_t begin = 0, end; begin < n_at; begin = end) {
        for (end = begin; end < n_at && at[end] == at[begin]; end++) {
        }
        size_t slot = (size_t)at[begin];
        if (end - begin > best.n_in_slot || (end - begin == best.n_in_slot && slot == preferred)) {
            best.slot = slot;
            best.n_in_slot = end - begin;
        }
    }
    return best;
}

/* ---- Initial state --------------------------------------------------------------------------- */

/* Collect the group ids of all assignments and decisions. */
static void collect_ids(struct fold *fold, const struct ica_assignment assignments[],
                        size_t n_assignments, const struct ica_decision decisions[],
                        size_t n_decisions)
{
    size_t n = 0;
    for (size_t i = 0; i < n_assignments; i++) {
        if (assignments[i].group != ICA_NO_CLUSTER) {
            fold->ids[n++] = assignments[i].group;
        }
    }
    for (size_t i = 0; i < n_decisions; i++) {
        if (decisions[i].group != ICA_NO_CLUSTER) {
            fold->ids[n++] = decisions[i].group;
        }
    }
    fold->n_slots = ica_numbers_sort_unique(fold->ids, n);
}

static void init_slots(struct fold *fold, const struct ica_assignment assignments[],
                       size_t n_assignments)
{
    size_t next = 0;
    for (size_t i = 0; i < fold->n; i++) {
        while (next < n_assignments && assignments[next].image < fold->numbers[i]) {
            next++;
        }
        bool is_assigned = next < n_assignments && assignments[next].image == fold->numbers[i];
        fold->slots[i] = is_assigned
                             ? ica_number_find(fold->ids, fold->n_slots, assignments[next].group)
                             : (size_t)NOWHERE;
        fold->positions[i] = is_assigned ? assignments[next].position : ICA_LAST_POSITION;
    }
}

static void mark_used(struct fold *fold, const struct ica_decision decisions[], size_t n)
{
    for (size_t i = 0; i < fold->n; i++) {
        if (fold->slots[i] != NOWHERE) {
            fold->is_used[fold->slots[i]] = true;
        }
    }
    for (size_t d = 0; d < n; d++) {
        const struct ica_decision *move = &decisions[d];
        if (move->kind == ICA_DECISION_GATHER && !move->is_undone && move->group_size > 0 &&
            move->group >= 0) {
            fold->is_used[ica_number_find(fold->ids, fold->n_slots, move->group)] = true;
        }
    }
}

static void init_themes(struct fold *fold, const struct ica_grouping *found)
{
    const char *other = ica_grouping_other_theme(found);
    for (size_t slot = 0; slot < fold->n_slots; slot++) {
        fold->items[slot].theme = other;
    }
    for (size_t i = 0; i < found->n_texts; i++) {
        const struct ica_group_text *text = &found->texts[i];
        size_t slot = ica_number_find(fold->ids, fold->n_slots, text->group);
        if (slot != NOWHERE && text->theme && *text->theme) {
            fold->items[slot].theme = text->theme;
        }
    }
    fold->has_themes = other != NULL;
}

static enum ica_status fold_init(struct fold *fold, const struct ica_grouping *found,
                                 const struct ica_decision decisions[], size_t n_decisions,
                                 struct ica_error *err)
{
    fold->slots = ica_scratch_array(&fold->memory, fold->n, sizeof *fold->slots);
    fold->is_decided = ica_scratch_array(&fold->memory, fold->n, sizeof *fold->is_decided);
    fold->positions = ica_scratch_array(&fold->memory, fold->n, sizeof *fold->positions);
    fold->ids =
        ica_scratch_array(&fold->memory, found->n_assignments + n_decisions, sizeof *fold->ids);
    if (fold->memory.failed) {
        return ica_error_nomem(err, "the groups");
    }
    collect_ids(fold, found->assignments, found->n_assignments, decisions, n_decisions);
    fold->sizes = ica_scratch_array(&fold->memory, fold->n_slots, sizeof *fold->sizes);
    fold->items = ica_scratch_array(&fold->memory, fold->n_slots, sizeof *fold->items);
    fold->is_used = ica_scratch_array(&fold->memory, fold->n_slots, sizeof *fold->is_used);
    if (fold->memory.failed) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t slot = 0; slot < fold->n_slots; slot++) {
        fold->items[slot] = (struct ica_decided_group){.id = fold->ids[slot], .cover = NOWHERE};
    }
    init_slots(fold, found->assignments, found->n_assignments);
    mark_used(fold, decisions, n_decisions);
    init_themes(fold, found);
    return ICA_OK;
}

/* ---- Applying decisions ---------------------------------------------------------------------- */

/* Extend the slots' sizes to cover the images up to number `last_image`. */
static void count_up_to(struct fold *fold, int64_t last_image)
{
    while (fold->n_counted < fold->n && fold->numbers[fold->n_counted] <= last_image) {
        size_t slot = fold->slots[fold->n_counted++];
        if (slot != NOWHERE) {
            fold->sizes[slot]++;
        }
    }
}

static void move(struct fold *fold, size_t image, size_t slot)
{
    if (image < fold->n_counted) {
        if (fold->slots[image] != NOWHERE) {
            fold->sizes[fold->slots[image]]--;
        }
        if (slot != NOWHERE) {
            fold->sizes[slot]++;
        }
    }
    fold->slots[image] = slot;
    fold->is_decided[image] = true;
}

/* The grouping has left all witnesses ungrouped. They form their group again, unless the user has
 * taken them out of it. */
static void reunite(struct fold *fold, const struct ica_decision *decision, size_t slot)
{
    for (size_t i = 0; i < decision->n_witnesses; i++) {
        size_t image = ica_number_find(fold->numbers, fold->n, decision->witnesses[i]);
        if (image != NOWHERE && !fold->is_decided[image]) {
            move(fold, image, slot);
        }
    }
}

/* Give a new group the theme of most of its images, judged by a sample. */
static void inherit_theme(struct fold *fold, const struct ica_decision *decision, size_t slot)
{
    int64_t founders[ICA_MAX_WITNESSES];
    size_t n_founders = ica_witnesses_choose(decision->images, decision->n_images, founders);
    const char *themes[ICA_MAX_WITNESSES];
    size_t n = 0;
    size_t most = 0;
    for (size_t i = 0; i < n_founders; i++) {
        size_t image = ica_number_find(fold->numbers, fold->n, founders[i]);
        if (image != NOWHERE && fold->slots[image] != NOWHERE) {
            themes[n++] = fold->items[fold->slots[image]].theme;
        }
    }
    for (size_t i = 0; i + most < n; i++) {
        size_t count = 0;
        for (size_t k = i; k < n; k++) {
            count += strcmp(themes[k], themes[i]) == 0;
        }
        if (count > most) {
            most = count;
            fold->items[slot].theme = themes[i];
        }
    }
}

/* Returns whether any image is in the theme. */
static bool rename_theme(struct fold *fold, const struct ica_decision *decision)
{
    bool holds = false;
    for (size_t i = 0; i < fold->n && fold->has_themes && !holds; i++) {
        holds = fold->slots[i] != NOWHERE &&
                strcmp(fold->items[fold->slots[i]].theme, decision->theme) == 0;
    }
    for (size_t slot = 0; slot < fold->n_slots && holds; slot++) {
        if (strcmp(fold->items[slot].theme, decision->theme) == 0) {
            fold->items[slot].theme = decision->text;
        }
    }
    return holds;
}

/* Apply a merge, split or move. Returns whether any of its images still exists. */
static bool gather(struct fold *fold, const struct ica_decision *decision)
{
    size_t slot = decision->group == ICA_NO_CLUSTER
                      ? (size_t)NOWHERE
                      : ica_number_find(fold->ids, fold->n_slots, decision->group);
    struct majority group = find_majority(fold, decision->witnesses, decision->n_witnesses, slot);
    if (slot != NOWHERE && group.slot != NOWHERE) {
        slot = group.slot;
    } else if (slot != NOWHERE) {
        reunite(fold, decision, slot);
    }
    fold->last_target = slot == NOWHERE ? ICA_NO_CLUSTER : fold->ids[slot];
    if (fold->has_themes && ica_decision_creates_group(decision)) {
        inherit_theme(fold, decision, slot);
    }
    if (ica_decision_creates_group(decision) && *decision->text) {
        fold->items[slot].name = decision->text;
    }
    if (decision->kind == ICA_DECISION_SPLIT) { /* the classifier moves its images */
        return true;
    }
    bool holds = decision->n_images == 0 && decision->n_groups > 0; /* a merge of classes */
    for (size_t i = 0; i < fold->n && holds; i++) {
        if (fold->slots[i] != NOWHERE && ica_number_find(decision->groups, decision->n_groups,
                                                         fold->ids[fold->slots[i]]) != NOWHERE) {
            move(fold, i, slot);
        }
    }
    for (size_t i = 0; i < decision->n_images; i++) {
        size_t image = ica_number_find(fold->numbers, fold->n, decision->images[i]);
        if (image != NOWHERE) {
            move(fold, image, slot);
            holds = true;
        }
    }
    return holds;
}

/* The group that the decision refers to; NULL if this grouping has no match. */
static struct ica_decided_group *find_target(struct fold *fold, const struct ica_decision *decision)
{
    size_t slot = ica_number_find(fold->ids, fold->n_slots, decision->group);
    if (decision->n_witnesses == 0 && slot != NOWHERE) {
        return &fold->items[slot];
    }
    struct majority group = find_majority(fold, decision->witnesses, decision->n_witnesses, slot);
    /* The group outlives its witnesses if other images have joined it. */
    if (group.n_present == 0 && slot != NOWHERE && fold->is_used[slot]) {
        return &fold->items[slot];
    }
    if (group.slot == NOWHERE || 2 * group.n_in_slot <= group.n_present) {
        return NULL;
    }
    /* Deleted witnesses do not count against the group that they were in. */
    size_t n_sampled = group.slot == slot ? group.n_present : decision->n_witnesses;
    double shared = (double)decision->group_size * (double)group.n_in_slot / (double)n_sampled;
    return 2 * shared >= (double)fold->sizes[group.slot] ? &fold->items[group.slot] : NULL;
}

static bool apply_to_group(struct fold *fold, const struct ica_decision *decision)
{
    struct ica_decided_group *group = find_target(fold, decision);
    if (!group) {
        return false;
    }
    fold->last_target = group->id;
    const char *text = *decision->text ? decision->text : NULL;
    switch (decision->kind) {
    case ICA_DECISION_NAME:
        group->name = text;
        return true;
    case ICA_DECISION_DESCRIBE:
        group->description = text;
        return true;
    case ICA_DECISION_HIDE:
        group->is_hidden = text != NULL;
        return true;
    case ICA_DECISION_PIN:
        group->is_pinned = text != NULL;
        return true;
    case ICA_DECISION_COVER:
        group->cover = decision->n_images
                           ? ica_number_find(fold->numbers, fold->n, decision->images[0])
                           : NOWHERE;
        return group->cover != NOWHERE || decision->n_images == 0;
    case ICA_DECISION_THEME:
        group->theme = fold->has_themes ? decision->text : NULL;
        return fold->has_themes;
    case ICA_DECISION_FITS:
    case ICA_DECISION_DIFFER:
        return true;
    case ICA_DECISION_GATHER:
    case ICA_DECISION_DISTINCT:
    case ICA_DECISION_KEEP:
    case ICA_DECISION_LABEL:
    case ICA_DECISION_CULL:
    case ICA_DECISION_FINE:
    case ICA_DECISION_DOUBT:
    case ICA_DECISION_DATE:
    case ICA_DECISION_PLACE:
    case ICA_DECISION_FAVOURITE:
    case ICA_DECISION_UNSET:
    default:
        return false;
    }
}

static bool apply(struct fold *fold, const struct ica_decision *decision)
{
    if (decision->is_undone) {
        return false;
    }
    count_up_to(fold, decision->last_image);
    return !ica_decision_affects_groups(decision) ? true
           : decision->kind == ICA_DECISION_GATHER || decision->kind == ICA_DECISION_SPLIT
               ? gather(fold, decision)
           : decision->theme ? rename_theme(fold, decision)
                             : apply_to_group(fold, decision);
}

/* When a group's creation is undone, images that joined it later follow its original members. */
static void follow_founders(struct fold *fold, const struct ica_decision *decision)
{
    size_t slot = ica_number_find(fold->ids, fold->n_slots, decision->group);
    if (!decision->is_undone || !ica_decision_creates_group(decision)) {
        return;
    }
    int64_t founders[ICA_MAX_WITNESSES];
    size_t n = ica_witnesses_choose(decision->images, decision->n_images, founders);
    struct majority now = find_majority(fold, founders, n, NOWHERE);
    for (size_t i = 0; i < fold->n; i++) {
        if (fold->slots[i] == slot) {
            fold->has_followers = true;
            move(fold, i, now.slot);
        }
    }
}

/* ---- The result ------------------------------------------------------------------------------ */

static int compare_members(const void *context, size_t a, size_t b)
{
    const struct fold *fold = context;
    if (fold->slots[a] != fold->slots[b]) {
        return fold->slots[a] < fold->slots[b] ? -1 : 1;
    }
    return (fold->positions[a] > fold->positions[b]) - (fold->positions[a] < fold->positions[b]);
}

static int compare_groups(const void *a, const void *b)
{
    const struct ica_decided_group *left = a;
    const struct ica_decided_group *right = b;
    if (left->is_pinned != right->is_pinned) {
        return left->is_pinned ? -1 : 1;
    }
    if (left->n_members != right->n_members) {
        return left->n_members > right->n_members ? -1 : 1;
    }
    return ica_number_compare(&left->id, &right->id);
}

/* Ungrouped images come last in `members`. */
static enum ica_status list_groups(struct fold *fold, struct ica_decided_groups *out,
                                   struct ica_error *err)
{
    ica_index_fill(out->members, out->n);
    if (!ica_index_sort(out->members, out->n, compare_members, fold)) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t begin = 0, end; begin < out->n; begin = end) {
        size_t slot = fold->slots[out->members[begin]];
        for (end = begin; end < out->n && fold->slots[out->members[end]] == slot; end++) {
            out->groups[out->members[end]] = slot == NOWHERE ? ICA_NO_CLUSTER : fold->ids[slot];
            out->positions[out->members[end]] = end - begin;
        }
        if (slot == NOWHERE) {
            break;
        }
        struct ica_decided_group *group = &out->items[out->n_groups++];
        *group = fold->items[slot];
        group->members = out->members + begin;
        group->n_members = end - begin;
        group->chosen_cover = group->cover == NOWHERE ? 0 : fold->numbers[group->cover];
        bool has_cover = group->cover != NOWHERE && fold->slots[group->cover] == slot;
        group->cover = has_cover ? group->cover : group->members[0];
    }
    qsort(out->items, out->n_groups, sizeof *out->items, compare_groups);
    return ICA_OK;
}

enum ica_status ica_decided_groups_make(struct ica_decided_groups *out, const int64_t numbers[],
                                        size_t n, const struct ica_grouping *found,
                                        const struct ica_decision decisions[], size_t n_decisions,
                                        struct ica_error *err)
{
    struct fold fold = {.numbers = numbers, .n = n};
    enum ica_status status = fold_init(&fold, found, decisions, n_decisions, err);
    *out = (struct ica_decided_groups){.n = n};
    out->groups = ica_array_new(n, sizeof *out->groups);
    out->positions = ica_array_new(n, sizeof *out->positions);
    out->members = ica_array_new(n, sizeof *out->members);
    out->items = ica_array_new(fold.n_slots, sizeof *out->items);
    out->holds = ica_array_new(n_decisions, sizeof *out->holds);
    if (!status &&
        (!out->groups || !out->positions || !out->members || !out->items || !out->holds)) {
        status = ica_error_nomem(err, "the groups");
    }
    for (size_t i = 0; i < n_decisions && !status; i++) {
        out->holds[i] = apply(&fold, &decisions[i]);
    }
    for (size_t i = 0; i < n_decisions && !status; i++) {
        follow_founders(&fold, &decisions[i]);
    }
    if (!status) {
        status = list_groups(&fold, out, err);
    }
    out->last_target = fold.last_target;
    out->has_followers = fold.has_followers;
    ica_scratch_clear(&fold.memory);
    if (status) {
        ica_decided_groups_clear(out);
    }
    return status;
}

enum ica_status ica_decided_groups_put_flagged_last(struct ica_decided_groups *groups,
                                                    const bool is_flagged[], struct ica_error *err)
{
    size_t *scratch = ica_array_new(groups->n, sizeof *scratch);
    if (!scratch) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t g = 0; g < groups->n_groups; g++) {
        struct ica_decided_group *group = &groups->items[g];
        size_t *members = groups->members + (group->members - groups->members);
        ica_put_flagged_last(members, group->n_members, is_flagged, scratch);
        for (size_t m = 0; m < group->n_members; m++) {
            groups->positions[members[m]] = m;
        }
        group->cover = group->chosen_cover ? group->cover : members[0];
    }
    free(scratch);
    return ICA_OK;
}

const struct ica_decided_group *ica_decided_groups_find(const struct ica_decided_groups *groups,
                                                        int64_t id)
{
    for (size_t i = 0; i < groups->n_groups; i++) {
        if (groups->items[i].id == id) {
            return &groups->items[i];
        }
    }
    return NULL;
}

void ica_decided_groups_clear(struct ica_decided_groups *groups)
{
    free(groups->groups);
    free(groups->positions);
    free(groups->items);
    free(groups->members);
    free(groups->holds);
    *groups = (struct ica_decided_groups){0};
}
