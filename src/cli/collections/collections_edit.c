/* SPDX-License-Identifier: Apache-2.0 */
/* The subcommands that edit a collection. Each edit is recorded as a "decision" and can be
 * undone. */
#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/folder_labels.h"
#include "application/collections/lookups.h"
#include "base/memory.h"
#include "cli/collections/collection_verbs.h"
#include "cli/collections/copy_moves.h"
#include "cli/console.h"
#include "cli/listing.h"
#include "domain/collection/decision.h"
#include "domain/dataset/dataset.h"
#include "domain/places/photo_place.h"

/* ---- Resolving arguments --------------------------------------------------------------------- */

static enum ica_status find_group(const struct ica_collection_command *command, size_t argument,
                                  int64_t *id, struct ica_error *err)
{
    return ica_collection_find_group(command->snapshot, command->grouping,
                                     command->arguments[argument], id, err);
}

/* Resolve `paths` to image numbers. */
static enum ica_status find_images(const struct ica_snapshot *snapshot, char *const paths[],
                                   size_t n, int64_t out[], struct ica_error *err)
{
    for (size_t i = 0; i < n; i++) {
        size_t found = ica_collection_find_image(snapshot, paths[i]);
        if (found == SIZE_MAX) {
            return ica_error_set(err, ICA_ENOTFOUND,
                                 "Image %.200s not found in the collection. Use its path relative "
                                 "to the collection's folder.",
                                 paths[i]);
        }
        out[i] = snapshot->images->numbers[found];
    }
    return ICA_OK;
}

/* ---- Decisions ------------------------------------------------------------------------------- */

/* Make an edit of the snapshot and print the groups that it has changed. */
static enum ica_status apply(const struct ica_collection_command *command, struct ica_edit *edit,
                             struct ica_error *err)
{
    const struct ica_snapshot *snapshot = command->snapshot;
    struct ica_snapshot *now = NULL;
    edit->grouping = snapshot->groupings->items[command->grouping].id;
    enum ica_status status = command->tools.client->ops->edit(
        command->tools.client, snapshot->collection.id, snapshot->collection.revision, edit, err);
    if (!status) {
        status = ica_collection_load(command, snapshot->collection.id, &now, err);
    }
    if (!status) {
        status = ica_collection_print_groups(command, now, command->grouping, snapshot, err);
    }
    ica_snapshot_release(now);
    return status;
}

/* `rename`, `set-theme` and `rename-theme`: a group or a theme, then the text. */
enum ica_status ica_collections_rename_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    enum ica_decision_kind kind =
        ica_verb_is(command, "rename") ? ICA_DECISION_NAME : ICA_DECISION_THEME;
    const char *theme = ica_verb_is(command, "rename-theme") ? command->arguments[1] : NULL;
    struct ica_edit edit = {.kind = kind, .theme = theme, .text = command->arguments[2]};
    enum ica_status status = theme ? ICA_OK : find_group(command, 1, &edit.group, err);
    return status ? status : apply(command, &edit, err);
}

enum ica_status ica_collections_merge_verb(struct ica_collection_command *command,
                                           struct ica_error *err)
{
    size_t n = command->n_arguments - 1;
    int64_t *groups = ica_array_new(n, sizeof *groups);
    if (!groups) {
        return ica_error_nomem(err, "the groups");
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        status = find_group(command, 1 + i, &groups[i], err);
    }
    struct ica_edit edit = {
        .kind = ICA_DECISION_GATHER, .group = groups[0], .groups = groups, .n_groups = n};
    status = status ? status : apply(command, &edit, err);
    free(groups);
    return status;
}

/* `move` takes a group before the images; `split` makes a new one. */
enum ica_status ica_collections_move_verb(struct ica_collection_command *command,
                                          struct ica_error *err)
{
    size_t first = ica_verb_is(command, "move") ? 2 : 1;
    size_t n = command->n_arguments - first;
    int64_t *images = ica_array_new(n, sizeof *images);
    if (!images) {
        return ica_error_nomem(err, "the images");
    }
    struct ica_edit edit = {
        .kind = ICA_DECISION_GATHER, .group = ICA_NEW_GROUP, .images = images, .n_images = n};
    enum ica_status status = first > 1 ? find_group(command, 1, &edit.group, err) : ICA_OK;
    status = status ? status
                    : find_images(command->snapshot, command->arguments + first, n, images, err);
    status = status ? status : apply(command, &edit, err);
    free(images);
    return status;
}

/* ---- Dataset corrections ---- */

/* A new class is allowed, but it may be a typing mistake. */
static void report_new_class(const struct ica_snapshot *snapshot, const char *name)
{
    struct ica_dataset dataset;
    struct ica_classes classes = {0};
    if (!ica_labelled_dataset_make(&dataset, snapshot, NULL) &&
        !ica_classes_find(&classes, &dataset, ICA_CLASSES_ALL, NULL) &&
        ica_class_number(&classes, name) < 0) {
        ica_complain("\"%s\" is a new class; `collections undo` takes it back", name);
    }
    ica_classes_clear(&classes);
    ica_dataset_clear(&dataset);
}

/* `relabel`, `exclude` and `include`. */
enum ica_status ica_collections_correct_verb(struct ica_collection_command *command,
                                             struct ica_error *err)
{
    const bool relabels = ica_verb_is(command, "relabel");
    const bool includes = ica_verb_is(command, "include");
    const char *done = includes ? "included" : "excluded";
    struct ica_collection_client *client = command->tools.client;
    const struct ica_snapshot *snapshot = command->snapshot;
    size_t first = relabels ? 2 : 1;
    size_t n = command->n_arguments - first;
    int64_t *images = ica_array_new(n, sizeof *images);
    char text[ICA_MAX_DECISION_TEXT] = "";
    if (relabels) {
        (void)snprintf(text, sizeof text, ICA_CLASS_PREFIX "%s", command->arguments[1]);
    }
    enum ica_status status = images
                                 ? find_images(snapshot, command->arguments + first, n, images, err)
                                 : ica_error_nomem(err, "the images");
    if (!status) {
        n = ica_numbers_sort_unique(images, n);
        const struct ica_edit edit = {.kind = relabels ? ICA_DECISION_LABEL : ICA_DECISION_CULL,
                                      .images = images,
                                      .n_images = n,
                                      .instead = includes ? images : NULL,
                                      .text = text};
        status = client->ops->edit(client, snapshot->collection.id, snapshot->collection.revision,
                                   &edit, err);
    }
    if (!status && !command->settings->quiet) {
        ica_complain("%zu image%s %s", n, ica_plural(n), relabels ? "labelled" : done);
        if (relabels) {
            report_new_class(snapshot, command->arguments[1]);
        }
    }
    free(images);
    return status;
}

/* ---- Dates and places ---- */

/* Many towns share a name, so the user has to see which one was taken. */
static void report_place(const struct ica_edit *edit)
{
    char coordinates[ICA_COORDINATES_SIZE] = "";
    char name[ICA_LOCATION_TEXT_SIZE + ICA_PLACE_NAME_SIZE + 2] = "no named place";
    struct ica_image_info info = {0};
    struct ica_location location;
    if (!ica_correction_resolve_place(edit->text, coordinates, NULL) &&
        ica_correction_apply(edit->kind, coordinates, &info) &&
        ica_photo_locate(&info.facts, ICA_LANGUAGE_EN, &location)) {
        ica_location_text(&location, name);
        const char *region = location.region.name;
        if (location.town.id && *region && !strstr(name, region)) {
            (void)snprintf(name, sizeof name, "%s, %s, %s", location.town.name, region,
                           location.country.name);
        }
    }
    ica_complain("%zu image%s placed at %s (%s)%s", edit->n_images, ica_plural(edit->n_images),
                 coordinates, name,
                 ica_correction_apply(edit->kind, edit->text, &info)
                     ? ""
                     : ". For another place of that name, add its region");
}

static void report_date(const struct ica_snapshot_images *images, const struct ica_edit *edit)
{
    size_t n = 0;
    for (size_t i = 0; i < edit->n_images; i++) {
        struct ica_image_info info =
            images->items[ica_number_find(images->numbers, images->n, edit->images[i])].info;
        n += ica_correction_apply(edit->kind, edit->text, &info);
    }
    ica_complain("%zu image%s redated%s", n, ica_plural(n),
                 n < edit->n_images ? "; the others have no full date to shift" : "");
}

/* `set-date` and `set-place`. */
enum ica_status ica_collections_set_verb(struct ica_collection_command *command,
                                         struct ica_error *err)
{
    enum ica_decision_kind kind =
        ica_verb_is(command, "set-date") ? ICA_DECISION_DATE : ICA_DECISION_PLACE;
    struct ica_collection_client *client = command->tools.client;
    const struct ica_snapshot *snapshot = command->snapshot;
    struct ica_number_list images = {0};
    enum ica_status status = ICA_OK;
    for (size_t i = 2; i < command->n_arguments && !status; i++) {
        status = ica_collection_add_path(snapshot, command->arguments[i], &images, err);
    }
    const struct ica_edit edit = {.kind = kind,
                                  .images = images.items,
                                  .n_images = ica_numbers_sort_unique(images.items, images.n),
                                  .text = command->arguments[1]};
    if (!status) { /* Any revision will do, as the edit names no groups. */
        status = client->ops->edit(client, snapshot->collection.id, 0, &edit, err);
    }
    if (!status && !command->settings->quiet) {
        if (kind == ICA_DECISION_DATE) {
            report_date(snapshot->images, &edit);
        } else {
            report_place(&edit);
        }
    }
    free(images.items);
    return status;
}

/* ---- Undo ------------------------------------------------------------------------------------ */

/* The decision that was undone or redone between the two snapshots, or NULL. */
static const struct ica_decision *find_turned(const struct ica_decisions *before,
                                              const struct ica_decisions *now)
{
    for (size_t d = 0; d < ica_size_min(before->n, now->n); d++) {
        if (before->items[d].is_undone != now->items[d].is_undone) {
            return &now->items[d];
        }
    }
    return NULL;
}

/* What the decision changes, if a table of groups would not show it; otherwise NULL. */
static const char *unseen_change(const struct ica_decision *decision)
{
    switch (decision ? decision->kind : ICA_DECISION_UNSET) {
    case ICA_DECISION_LABEL:
        return "labelling";
    case ICA_DECISION_CULL:
        return "excluding or including";
    case ICA_DECISION_DATE:
        return "redating";
    case ICA_DECISION_PLACE:
        return "placing";
    case ICA_DECISION_FAVOURITE:
        return "changing the favourite mark of";
    default:
        return NULL;
    }
}

enum ica_status ica_collections_undo_verb(struct ica_collection_command *command,
                                          struct ica_error *err)
{
    const bool redoes = ica_verb_is(command, "redo");
    const struct ica_snapshot *snapshot = command->snapshot;
    struct ica_snapshot *now = NULL;
    const char *id = snapshot->collection.id;
    enum ica_status status = ica_undo_with_files(command, redoes, err);
    if (!status) {
        status = ica_collection_load(command, id, &now, err);
    }
    const struct ica_decision *turned =
        status ? NULL : find_turned(snapshot->decisions, now->decisions);
    bool is_about_people = turned && ica_decision_is_about_people(turned->kind);
    const char *change = unseen_change(turned);
    if (change && !command->settings->quiet) {
        ica_complain("%s %zu image%s was %s", change, turned->n_images,
                     ica_plural(turned->n_images), redoes ? "redone" : "undone");
    }
    /* Programs that ask for another format still get their document. */
    bool is_all_said = change && !ica_listing_is_wanted(command->settings);
    if (turned && ica_decision_is_about_album(turned->kind)) {
        status = ica_collection_print_albums(command, now, err);
        is_all_said = true;
    }
    if (turned && turned->kind == ICA_DECISION_DIFFER && !command->settings->quiet) {
        ica_complain("keeping two classes apart was %s", redoes ? "redone" : "undone");
    }
    if (is_about_people && !command->settings->quiet) {
        ica_complain("a correction of people was %s", redoes ? "redone" : "undone");
    }
    if (!status && !is_all_said) {
        status = is_about_people && !*command->settings->server
                     ? ica_collection_print_people(command, now, err)
                     : ica_collection_print_groups(command, now, command->grouping, snapshot, err);
    }
    ica_snapshot_release(now);
    return status;
}
