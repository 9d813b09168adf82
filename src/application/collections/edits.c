/* SPDX-License-Identifier: Apache-2.0 */
/* Records edits of a collection in its log of decisions, and undoes and redoes them. A gather moves
 * images into a group; a cull keeps some images and sets others aside. */
#include "application/collections/optimistic_change.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "application/collections/analysis/collection_people.h"
#include "application/collections/derived/duplicate_sets.h"
#include "application/collections/lookups.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/collection/classes.h"
#include "domain/dataset/dataset.h"
#include "domain/description/description.h"

/* ---- Decisions ------------------------------------------------------------------------------- */

struct edit_builder {
    struct ica_change_maker base;
    const struct ica_edit *edit;
    struct ica_decision decision;
    int64_t grouping;
    bool has_classes;
    struct ica_number_list images;   /* owned while a change is made */
    struct ica_number_list members;  /* the target group's members; owned like `images` */
    struct ica_number_list groups;   /* the other groups; owned like `images` */
    int64_t *instead;                /* per image of a cull, its replacement; owned like `images` */
    struct ica_number_list contents; /* owned like `images` */
    struct ica_number_list copies;   /* the duplicate sets that a `keep` is about */
    int64_t witnesses[ICA_MAX_WITNESSES];
    char coordinates[ICA_COORDINATES_SIZE];
    char class_text[sizeof ICA_CLASS_PREFIX + ICA_MAX_CLASS_NAME];
    bool changes_a_date;
};

static enum ica_status add_members(const struct edit_builder *builder,
                                   struct ica_collection_queries *queries, int64_t group,
                                   struct ica_number_list *out, struct ica_error *err)
{
    size_t n_before = out->n;
    enum ica_status status =
        group < 0 ? ICA_OK
                  : ica_lookup_members(queries, builder->grouping, group, SIZE_MAX, out, err);
    return status || out->n > n_before
               ? status
               : ica_error_set(err, ICA_ENOTFOUND, "Group %lld not found.", (long long)group);
}

struct class_search {
    int64_t grouping;
    int64_t group;
    struct ica_decisions decisions;
    bool is_found;
};

static enum ica_status find_class(void *context, const struct ica_grouping *grouping,
                                  struct ica_error *err)
{
    struct class_search *search = context;
    struct ica_scratch memory = {0};
    struct ica_class *classes = NULL;
    size_t n = grouping->id == search->grouping
                   ? ica_classes_list(&search->decisions, grouping, &memory, &classes)
                   : 0;
    for (size_t c = 0; c < n; c++) {
        search->is_found |= classes[c].id == search->group;
    }
    enum ica_status status = memory.failed ? ica_error_nomem(err, "the classes") : ICA_OK;
    ica_scratch_clear(&memory);
    return status;
}

/* A class keeps its id whichever images it has, so it needs no witnesses and may be empty. */
static enum ica_status check_class(struct edit_builder *builder,
                                   struct ica_collection_queries *queries, int64_t group,
                                   struct ica_error *err)
{
    struct ica_collection_reader *reader = &queries->reader;
    struct class_search search = {.grouping = builder->grouping, .group = group};
    enum ica_status status = add_members(builder, queries, group, &builder->members, err);
    builder->decision.group_size = builder->members.n > 0 ? builder->members.n : 1;
    if (status != ICA_ENOTFOUND) {
        return status;
    }
    status = ica_lookup_decisions(reader, &search.decisions, err);
    status = status ? status : reader->ops->groupings(reader, find_class, &search, err);
    ica_decisions_clear(&search.decisions);
    return status || search.is_found ? status : ICA_ENOTFOUND;
}

static enum ica_status add_named_images(struct edit_builder *builder,
                                        struct ica_collection_queries *queries,
                                        struct ica_error *err)
{
    const struct ica_edit *edit = builder->edit;
    const struct ica_image_query query = {
        .filter = {.numbers = edit->images, .n_numbers = edit->n_images}, .limit = SIZE_MAX};
    enum ica_status status =
        edit->n_images ? ica_lookup_images(queries, &query, &builder->images, err) : ICA_OK;
    for (size_t i = 0; i < edit->n_images && !status; i++) {
        if (ica_number_find(builder->images.items, builder->images.n, edit->images[i]) ==
            SIZE_MAX) {
            status = ica_error_set(err, ICA_ENOTFOUND, "Image %lld not found.",
                                   (long long)edit->images[i]);
        }
    }
    return status;
}

/* Collect the edit's images and the members of its groups, ascending and without repeats. */
static enum ica_status collect_images(struct edit_builder *builder,
                                      struct ica_collection_queries *queries, struct ica_error *err)
{
    const struct ica_edit *edit = builder->edit;
    enum ica_status status = add_named_images(builder, queries, err);
    if (!status && edit->kind == ICA_DECISION_HIDE && edit->group != ICA_NO_CLUSTER) {
        status = add_members(builder, queries, edit->group, &builder->images, err);
    }
    struct ica_number_list *groups = &builder->groups;
    for (size_t i = 0; i < edit->n_groups && !status; i++) {
        status = ica_number_list_add(groups, edit->groups[i], err);
    }
    groups->n = ica_numbers_sort_unique(groups->items, groups->n);
    for (size_t i = 0; i < groups->n && !status && !edit->past; i++) {
        status = edit->kind == ICA_DECISION_DIFFER
                     ? check_class(builder, queries, groups->items[i], err)
                     : add_members(builder, queries, groups->items[i], &builder->images, err);
    }
    if (edit->kind == ICA_DECISION_DIFFER ||
        (edit->kind == ICA_DECISION_GATHER && edit->n_images == 0 &&
         edit->group != ICA_NO_CLUSTER)) {
        builder->decision.groups = groups->items;
        builder->decision.n_groups = groups->n;
    }
    builder->images.n = ica_numbers_sort_unique(builder->images.items, builder->images.n);
    return status;
}

/* Choose witnesses: sample members that identify the group after regrouping. */
static enum ica_status choose_witnesses(struct edit_builder *builder,
                                        struct ica_collection_queries *queries,
                                        struct ica_error *err)
{
    struct ica_number_list *members = &builder->members;
    enum ica_status status = add_members(builder, queries, builder->edit->group, members, err);
    size_t n = builder->decision.group_size = ica_numbers_sort_unique(members->items, members->n);
    builder->decision.n_witnesses = ica_witnesses_choose(members->items, n, builder->witnesses);
    builder->decision.witnesses = builder->witnesses;
    return status;
}

/* Take the witnesses and the rest as given. Its groups may have no images in this grouping. */
static enum ica_status take_past(struct edit_builder *builder, int64_t next_group,
                                 struct ica_error *err)
{
    const struct ica_edit_past *past = builder->edit->past;
    const struct ica_number_list *groups = &builder->groups;
    struct ica_decision *decision = &builder->decision;
    memcpy(builder->witnesses, past->witnesses, sizeof builder->witnesses);
    size_t n = ica_numbers_sort_unique(builder->witnesses, past->n_witnesses);
    if (past->last_image > decision->last_image ||
        (n > 0 && builder->witnesses[n - 1] > decision->last_image) ||
        builder->edit->group >= next_group ||
        (groups->n > 0 && groups->items[groups->n - 1] >= next_group)) {
        return ica_error_set(err, ICA_ENOTFOUND,
                             "The decision names an image or group that has never existed.");
    }
    decision->last_image = past->last_image;
    decision->group_size = past->group_size;
    decision->witnesses = builder->witnesses;
    decision->n_witnesses = n;
    if (past->is_merge) { /* if none of the emptied groups has an id, the target marks it as one */
        decision->groups = groups->n > 0 ? groups->items : &decision->group;
        decision->n_groups = groups->n > 0 ? groups->n : 1;
    }
    return ICA_OK;
}

/* Bring the replacements of a cull into the order of its images. */
static enum ica_status sort_replacements(struct edit_builder *builder, struct ica_error *err)
{
    const struct ica_edit *edit = builder->edit;
    const struct ica_number_list *images = &builder->images;
    if (images->n != edit->n_images || edit->n_groups > 0) {
        return ica_error_set(err, ICA_EINVALID, "A cull must list each image once, and no groups.");
    }
    builder->decision.instead = builder->instead =
        ica_array_new(images->n, sizeof *builder->instead);
    if (!builder->instead) {
        return ica_error_nomem(err, "a decision");
    }
    for (size_t i = 0; edit->instead && i < images->n; i++) {
        builder->instead[ica_number_find(images->items, images->n, edit->images[i])] =
            edit->instead[i];
    }
    for (size_t i = 0; i < images->n; i++) {
        int64_t keeper = builder->instead[i];
        size_t at = ica_number_find(images->items, images->n, keeper);
        if (keeper != 0 &&
            (at == SIZE_MAX ? !edit->may_omit_keepers : builder->instead[at] != keeper)) {
            return ica_error_set(err, ICA_EINVALID,
                                 "Image %lld replaces another, so the same decision must keep it.",
                                 (long long)keeper);
        }
    }
    return ICA_OK;
}

static size_t images_needed(enum ica_decision_kind kind)
{
    switch (kind) {
    case ICA_DECISION_DISTINCT:
        return 2;
    case ICA_DECISION_GATHER:
    case ICA_DECISION_SPLIT:
    case ICA_DECISION_HIDE:
    case ICA_DECISION_KEEP:
    case ICA_DECISION_LABEL:
    case ICA_DECISION_FITS:
    case ICA_DECISION_CULL:
    case ICA_DECISION_FINE:
    case ICA_DECISION_DATE:
    case ICA_DECISION_PLACE:
    case ICA_DECISION_FAVOURITE:
    case ICA_DECISION_ALBUM_MOVE:
    case ICA_DECISION_ALBUM_REMOVE:
        return 1;
    default:
        return 0;
    }
}

static enum ica_status check_edit(const struct edit_builder *builder, struct ica_error *err)
{
    const struct ica_edit *edit = builder->edit;
    size_t size = edit->text ? strlen(edit->text) : 0;
    if (builder->images.n < images_needed(edit->kind)) {
        return ica_error_set(err, ICA_EINVALID, "The decision lists too few images.");
    }
    if ((edit->kind == ICA_DECISION_SPLIT || edit->kind == ICA_DECISION_DIFFER) &&
        !builder->has_classes) {
        return ica_error_set(err, ICA_EINVALID, ICA_NO_CLASSES);
    }
    if (edit->kind == ICA_DECISION_SPLIT && size == 0) {
        return ica_error_set(err, ICA_EINVALID, "The new class needs a name.");
    }
    if (edit->kind == ICA_DECISION_DIFFER && edit->n_groups == 0) {
        return ica_error_set(err, ICA_EINVALID, "The decision lists no other group.");
    }
    if (edit->kind == ICA_DECISION_LABEL && size && ica_verdict_check(edit->text, err)) {
        return ICA_EINVALID;
    }
    if (size > ICA_MAX_DECISION_TEXT || (size && !ica_text_is_utf8(edit->text, size))) {
        return ica_error_set(err, ICA_EINVALID, "The text must be UTF-8 of at most %d bytes.",
                             ICA_MAX_DECISION_TEXT);
    }
    return ICA_OK;
}

/* If the decision's text names a class, apply the rule for such names. */
static enum ica_status read_class_name(struct edit_builder *builder, struct ica_error *err)
{
    struct ica_decision *decision = &builder->decision;
    bool is_label = decision->kind == ICA_DECISION_LABEL &&
                    ica_text_starts_with(decision->text, ICA_CLASS_PREFIX);
    bool is_name = builder->has_classes && *decision->text &&
                   (decision->kind == ICA_DECISION_NAME || ica_decision_creates_group(decision));
    if (!is_label && !is_name) {
        return ICA_OK;
    }
    size_t prefix = is_label ? strlen(ICA_CLASS_PREFIX) : 0;
    const char *given = decision->text + prefix;
    memcpy(builder->class_text, decision->text, prefix);
    decision->text = builder->class_text;
    return ica_class_name_read(given, builder->class_text + prefix, err);
}

struct theme_search {
    const char *wanted; /* NULL: any */
    bool has_themes;
    bool is_found;
};

static enum ica_status match_theme(void *context, const struct ica_group *group,
                                   struct ica_error *err)
{
    struct theme_search *search = context;
    (void)err;
    search->has_themes = group->theme != NULL;
    search->is_found =
        group->theme && (!search->wanted || strcmp(group->theme, search->wanted) == 0);
    return search->has_themes && !search->is_found ? ICA_OK : ICA_ECANCELLED;
}

static enum ica_status check_theme(const struct edit_builder *builder,
                                   struct ica_collection_queries *queries, struct ica_error *err)
{
    const char *text = builder->decision.text;
    if (!text[strspn(text, " ")] || strlen(text) >= ICA_MAX_THEME) {
        return ica_error_set(err, ICA_EINVALID, "A theme needs a name of 1 to %d bytes.",
                             ICA_MAX_THEME - 1);
    }
    if (builder->edit->past) { /* its theme may be one of another grouping */
        return ICA_OK;
    }
    const struct ica_group_query all = {.grouping = builder->grouping};
    struct theme_search search = {.wanted = builder->decision.theme};
    enum ica_status status = queries->ops->groups(queries, &all, match_theme, &search, err);
    if (status || search.is_found) {
        return status;
    }
    return search.has_themes
               ? ica_error_set(err, ICA_ENOTFOUND, "Theme \"%.*s\" not found.",
                               (int)ica_text_cut(search.wanted, ICA_MAX_THEME), search.wanted)
               : ica_error_set(err, ICA_EINVALID,
                               "This grouping has no themes. To get some, regroup it with the "
                               "option \"themes\" set to \"on\".");
}

static enum ica_status try_date(void *context, const struct ica_collection_image *image,
                                const struct ica_assignment *assignment, struct ica_error *err)
{
    struct edit_builder *builder = context;
    struct ica_image_info info = image->info;
    (void)assignment;
    (void)err;
    builder->changes_a_date |=
        ica_correction_apply(ICA_DECISION_DATE, builder->decision.text, &info);
    return ICA_OK;
}

static enum ica_status check_date(struct edit_builder *builder,
                                  struct ica_collection_queries *queries, struct ica_error *err)
{
    const struct ica_image_query query = {
        .filter = {.numbers = builder->images.items, .n_numbers = builder->images.n},
        .limit = ICA_MAX_COLLECTION_IMAGES};
    enum ica_status status = ica_correction_check_date(builder->decision.text, err);
    status = status ? status : queries->ops->images(queries, &query, try_date, builder, err);
    return status || builder->changes_a_date
               ? status
               : ica_error_set(err, ICA_EINVALID,
                               "None of these photos has a full date to shift. Set one first.");
}

/* The images keep the order in which they were given. */
static enum ica_status address_album(struct edit_builder *builder,
                                     struct ica_collection_queries *queries, struct ica_error *err)
{
    const struct ica_edit *edit = builder->edit;
    struct ica_decision *decision = &builder->decision;
    bool is_new = edit->kind == ICA_DECISION_ALBUM_ADD && edit->group == ICA_NEW_GROUP;
    const char *name = decision->text;
    decision->group = is_new ? decision->number : edit->group;
    decision->images = edit->images;
    decision->n_images = edit->n_images;
    decision->witnesses = &edit->before;
    decision->n_witnesses = edit->before != 0;
    if ((is_new || edit->kind == ICA_DECISION_ALBUM_NAME) &&
        (!name[strspn(name, " ")] || strlen(name) > ICA_MAX_COLLECTION_NAME)) {
        return ica_error_set(err, ICA_EINVALID, "An album needs a name of 1 to %d bytes.",
                             ICA_MAX_COLLECTION_NAME);
    }
    return is_new ? ICA_OK : ica_lookup_album(queries, edit->group, &builder->members, err);
}

static enum ica_status add_content(void *context, const struct ica_collection_image *image,
                                   const struct ica_assignment *assignment, struct ica_error *err)
{
    (void)assignment;
    return ica_number_list_add(context, ica_sha256_prefix(image->sha256), err);
}

/* An image keeps its number when its file is edited, so a choice between files records what they
 * hold: its images, and the `n` `others` that they were weighed against. */
static enum ica_status record_contents(struct edit_builder *builder,
                                       struct ica_collection_queries *queries,
                                       const int64_t others[], size_t n, struct ica_error *err)
{
    const struct ica_image_query lists[] = {
        {.filter = {.numbers = builder->images.items, .n_numbers = builder->images.n},
         .limit = SIZE_MAX},
        {.filter = {.numbers = others, .n_numbers = n}, .limit = SIZE_MAX}};
    struct ica_number_list *contents = &builder->contents;
    enum ica_status status = queries->ops->images(queries, &lists[0], add_content, contents, err);
    if (!status && n > 0) {
        status = queries->ops->images(queries, &lists[1], add_content, contents, err);
    }
    builder->decision.contents = contents->items;
    builder->decision.n_contents = ica_numbers_sort_unique(contents->items, contents->n);
    return status;
}

/* A `keep` gives up the other copies of its images without listing them. */
static enum ica_status find_copies(struct ica_collections *self, const char *id,
                                   const struct ica_edit *edit, struct ica_number_list *out,
                                   struct ica_error *err)
{
    struct ica_snapshot *snapshot = NULL;
    int32_t *sets = NULL;
    struct ica_number_list chosen_sets = {0};
    enum ica_status status = ica_collections_snapshot(self, id, &snapshot, err);
    status = status ? status : ica_duplicate_sets_find(self, snapshot, 0, NULL, &sets, err);
    for (size_t k = 0; k < edit->n_images && !status; k++) {
        size_t i = ica_snapshot_find_image(snapshot, edit->images[k]);
        if (i != SIZE_MAX && sets[i] != ICA_NOISE) {
            status = ica_number_list_add(&chosen_sets, sets[i], err);
        }
    }
    chosen_sets.n = ica_numbers_sort_unique(chosen_sets.items, chosen_sets.n);
    for (size_t i = 0; !status && i < snapshot->images->n; i++) {
        if (ica_number_find(chosen_sets.items, chosen_sets.n, sets[i]) != SIZE_MAX) {
            status = ica_number_list_add(out, snapshot->images->numbers[i], err);
        }
    }
    free(chosen_sets.items);
    free(sets);
    ica_snapshot_release(snapshot);
    return status;
}

static enum ica_status note_open_step(void *context, const struct ica_decision *decision,
                                      struct ica_error *err)
{
    (void)err;
    *(bool *)context = !decision->is_undone && !ica_decision_is_about_people(decision->kind);
    return ICA_OK;
}

/* Decisions about people stay steps of their own, because some callers' undo skips them. */
static enum ica_status check_open_step(struct ica_collection_reader *reader, struct ica_error *err)
{
    bool is_open = false;
    enum ica_status status = reader->ops->decisions(reader, note_open_step, &is_open, err);
    return status || is_open
               ? status
               : ica_error_set(err, ICA_EINVALID,
                               "There is no step to continue: the last decision is missing, "
                               "undone or about people.");
}

static enum ica_status make_decision(struct ica_change_maker *base,
                                     struct ica_collection_queries *queries,
                                     struct ica_collection_change *change, struct ica_error *err)
{
    struct edit_builder *builder = (struct edit_builder *)base;
    const struct ica_edit *edit = builder->edit;
    int64_t next_group = queries->reader.collection.next_group;
    struct ica_found_grouping grouping;
    struct ica_collection_history history;
    enum ica_status status = ica_lookup_grouping(queries, edit->grouping, &grouping, err);
    status = status ? status : queries->ops->history(queries, &history, err);
    if (status || !grouping.id) {
        return status ? status
                      : ica_error_set(err, ICA_ENOTFOUND, "Grouping %lld not found.",
                                      (long long)edit->grouping);
    }
    builder->grouping = grouping.id;
    builder->has_classes = grouping.is_by_category;
    bool gathers = edit->kind == ICA_DECISION_GATHER;
    bool is_new = ((gathers || edit->past) && edit->group == ICA_NEW_GROUP) ||
                  edit->kind == ICA_DECISION_SPLIT;
    bool has_group =
        ica_decision_has_group(edit->kind) && !is_new && !edit->theme &&
        !((gathers || edit->kind == ICA_DECISION_HIDE) && edit->group == ICA_NO_CLUSTER);
    builder->decision = (struct ica_decision){
        .number = history.last_decision + 1,
        .kind = edit->kind,
        .continues = edit->continues,
        .scope = grouping.scope,
        .decided_s = (int64_t)time(NULL),
        .group = is_new      ? next_group
                 : has_group ? edit->group
                             : ICA_NO_CLUSTER,
        .last_image = history.last_image,
        .text = edit->text ? edit->text : "",
        .theme = edit->theme,
        .note = edit->note,
    };
    status = edit->continues ? check_open_step(&queries->reader, err) : ICA_OK;
    status = status ? status : collect_images(builder, queries, err);
    status = status ? status : check_edit(builder, err);
    if (!status && edit->kind == ICA_DECISION_CULL) {
        status = sort_replacements(builder, err);
        status = status
                     ? status
                     : record_contents(builder, queries, builder->instead, builder->images.n, err);
    }
    if (!status && edit->kind == ICA_DECISION_KEEP) {
        status = record_contents(builder, queries, builder->copies.items, builder->copies.n, err);
    }
    if (!status && edit->kind == ICA_DECISION_THEME) {
        status = check_theme(builder, queries, err);
    }
    if (!status && edit->kind == ICA_DECISION_DATE) {
        status = check_date(builder, queries, err);
    }
    if (!status && edit->kind == ICA_DECISION_PLACE) {
        status = ica_correction_resolve_place(builder->decision.text, builder->coordinates, err);
        builder->decision.text = builder->coordinates;
    }
    if (!status && edit->past) {
        status = take_past(builder, next_group, err);
    } else if (!status && has_group) {
        status = builder->has_classes ? check_class(builder, queries, edit->group, err)
                                      : choose_witnesses(builder, queries, err);
    }
    status = status ? status : read_class_name(builder, err);
    builder->decision.images = builder->images.items;
    builder->decision.n_images = builder->images.n;
    if (!status && ica_decision_is_about_album(edit->kind)) {
        status = address_album(builder, queries, err);
    }
    change->decision = &builder->decision;
    change->keeps_people_redo = !edit->sees_people;
    change->next_group = is_new ? next_group + 1 : 0;
    return status;
}

static void clear_decision(struct ica_change_maker *base)
{
    struct edit_builder *builder = (struct edit_builder *)base;
    free(builder->images.items);
    free(builder->members.items);
    free(builder->groups.items);
    free(builder->contents.items);
    free(builder->instead);
    builder->instead = NULL;
    builder->images = builder->members = builder->groups = builder->contents =
        (struct ica_number_list){0};
}

enum ica_status ica_collections_edit(struct ica_collections *self, const char *id, int64_t revision,
                                     const struct ica_edit *edit, int64_t *group,
                                     struct ica_error *err)
{
    if (ica_decision_is_about_people(edit->kind)) {
        return ica_collection_people_edit(self, id, revision, edit, err);
    }
    struct edit_builder builder = {.base = {.make = make_decision, .clear = clear_decision},
                                   .edit = edit};
    enum ica_status status = edit->kind == ICA_DECISION_KEEP
                                 ? find_copies(self, id, edit, &builder.copies, err)
                                 : ICA_OK;
    status = status ? status : ica_optimistic_change(self, id, revision, &builder.base, err);
    free(builder.copies.items);
    if (group) {
        *group = builder.decision.group;
    }
    return status;
}

/* ---- Undo ------------------------------------------------------------------------------------ */

struct undo_builder {
    struct ica_change_maker base;
    struct ica_undo undo;
};

struct undo_search {
    struct ica_undo undo;
    int64_t found;
    bool has_skipped;
};

/* Undo takes the last step and redo the first. No other decision depends on those about
 * people, so they can be skipped. */
static enum ica_status consider(void *context, const struct ica_decision *decision,
                                struct ica_error *err)
{
    struct undo_search *search = context;
    (void)err;
    if (decision->continues || decision->is_past || decision->is_undone != search->undo.redoes) {
        return ICA_OK;
    }
    if (ica_decision_is_about_people(decision->kind) && !search->undo.sees_people) {
        search->has_skipped = true;
    } else if (!search->undo.redoes || !search->found) {
        search->found = decision->number;
    }
    return ICA_OK;
}

static enum ica_status make_undo(struct ica_change_maker *base,
                                 struct ica_collection_queries *queries,
                                 struct ica_collection_change *change, struct ica_error *err)
{
    struct undo_search search = {.undo = ((const struct undo_builder *)base)->undo};
    enum ica_status status =
        queries->reader.ops->decisions(&queries->reader, consider, &search, err);
    change->toggled_decision = search.found;
    if (status || search.found) {
        return status;
    }
    const char *verb = search.undo.redoes ? "redo" : "undo";
    return search.has_skipped
               ? ica_error_set(
                     err, ICA_EWITHHELD,
                     "All that is left to %s is about people, which the owner has not shared.",
                     verb)
               : ica_error_set(err, ICA_EINVALID, "There is nothing to %s.", verb);
}

enum ica_status ica_collections_undo(struct ica_collections *self, const char *id, int64_t revision,
                                     struct ica_undo undo, struct ica_error *err)
{
    struct undo_builder builder = {.base.make = make_undo, .undo = undo};
    return ica_optimistic_change(self, id, revision, &builder.base, err);
}
