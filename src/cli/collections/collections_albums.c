/* SPDX-License-Identifier: Apache-2.0 */
/* Lists, edits and exports the albums of a collection. */
#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_images.h"
#include "application/collections/naming/group_names.h"
#include "base/memory.h"
#include "base/text.h"
#include "cli/cluster_output.h"
#include "cli/collections/collection_verbs.h"
#include "cli/collections/export_check.h"
#include "cli/collections/photo_gallery.h"
#include "cli/console.h"
#include "cli/folders.h"
#include "cli/interrupt.h"
#include "cli/listing.h"
#include "domain/clustering/index_sort.h"
#include "domain/events/photo_dates.h"

#define FIRST_OPERAND 3 /* after the collection, the action and the album */

struct view {
    const struct ica_collection_command *command;
    const struct ica_snapshot *snapshot;
    const struct ica_user_album *album; /* NULL if it is yet to be made */
};

/* NULL if the image is hidden, missing or unreadable. */
static const struct ica_collection_image *shown_image(const struct ica_snapshot *snapshot,
                                                      int64_t number)
{
    size_t i = ica_snapshot_find_image(snapshot, number);
    const struct ica_collection_image *image = i == SIZE_MAX ? NULL : &snapshot->images->items[i];
    return image && image->is_embedded && !image->is_hidden ? image : NULL;
}

/* ---- Lists ---- */

enum ica_status ica_collection_print_albums(const struct ica_collection_command *command,
                                            const struct ica_snapshot *snapshot,
                                            struct ica_error *err)
{
    json_t *rows = json_array();
    struct ica_writer *table = ICA_OUTPUT(err);
    ica_write_text(table, " album   images  name\n");
    for (size_t a = snapshot->albums.n; a-- > 0;) {
        const struct ica_user_album *album = &snapshot->albums.items[a];
        size_t n = 0;
        for (size_t i = 0; i < album->n; i++) {
            n += shown_image(snapshot, album->images[i]) != NULL;
        }
        ica_json_add(&rows, json_pack("{s:I, s:o, s:I}", "id", (json_int_t)album->id, "name",
                                      ica_json_text(album->name), "size", (json_int_t)n));
        ica_write(table, "%6lld  %7zu  ", (long long)album->id, n);
        ica_write_line(table, album->name, SIZE_MAX);
    }
    return ica_listing_finish(command->settings, table, rows, "albums", "id,name,size");
}

/* Leave one cluster, which has the album's images. */
static enum ica_status regroup(const void *context, struct ica_collection_result *outline,
                               struct ica_error *err)
{
    const struct ica_user_album *album = context;
    struct ica_result *result = &outline->result;
    struct ica_clustering *clustering = &result->clustering;
    int64_t *numbers = ica_array_new(result->n_images, sizeof *numbers);
    struct ica_cluster cluster = {.members = ica_array_new(album->n, sizeof *cluster.members)};
    for (size_t row = 0; numbers && row < result->n_images; row++) {
        numbers[row] = outline->images[row]->number;
    }
    for (size_t i = 0; numbers && cluster.members && i < album->n; i++) {
        size_t row = ica_number_find(numbers, result->n_images, album->images[i]);
        cluster.members[cluster.n_members] = row;
        cluster.n_members += row != SIZE_MAX;
    }
    enum ica_status status = !numbers || !cluster.members ? ica_error_nomem(err, "an album")
                             : cluster.n_members == 0
                                 ? ica_error_set(err, ICA_ENOTFOUND, "The album is empty.")
                                 : ICA_OK;
    free(numbers);
    if (status) {
        free(cluster.members);
        return status;
    }
    while (clustering->n_clusters > 0) {
        free(clustering->clusters[--clustering->n_clusters].members);
    }
    clustering->clusters[clustering->n_clusters++] = cluster;
    *clustering->strategy = '\0'; /* The folders of events would be named by date. */
    result->group_ids[0] = album->id;
    ica_description_rename(&result->descriptions[0], album->name);
    return ICA_OK;
}

/* The album's images under the numbers of their groups. */
static enum ica_status write_sheets(const struct view *view, struct ica_error *err)
{
    const struct ica_collection_command *command = view->command;
    const struct ica_result_options options = {.grouping = command->grouping,
                                               .finds_duplicates = true,
                                               .trusts_stamps = true,
                                               .with_aside = true,
                                               .only = view->album->images,
                                               .n_only = view->album->n,
                                               .monitor = &ica_interrupt_monitor};
    struct ica_collection_result made = {0};
    enum ica_status status = view->album->n == 0
                                 ? ica_error_set(err, ICA_ENOTFOUND, "The album is empty.")
                                 : ica_collection_result_make(&made, command->tools.collections,
                                                              command->snapshot, &options, err);
    if (!status) {
        const struct ica_output output = {.settings = command->settings, .stored = made.images};
        struct ica_original_files files;
        ica_original_files_open_indexed(&files, command->tools.collections,
                                        &command->snapshot->collection, made.images);
        status = ica_output_write_sheets(&output, &made.result, files.config->engine, &files.base,
                                         options.monitor, err);
        ica_original_files_close(&files);
    }
    ica_collection_result_clear(&made);
    return status;
}

static enum ica_status show(const struct view *view, struct ica_number_list *images,
                            struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < view->album->n && !status; i++) {
        int64_t image = view->album->images[i];
        status =
            shown_image(view->snapshot, image) ? ica_number_list_add(images, image, err) : ICA_OK;
    }
    if (!status && *ica_folders_wanted(view->command->settings, NULL).path) {
        status = ica_collection_fill_folders(view->command, true, regroup, view->album, err);
    }
    if (!status && ica_output_has_sheets(view->command->settings)) {
        status = write_sheets(view, err);
    } else if (!status && *view->command->settings->gallery) {
        const struct ica_gallery_contents contents = {.title = view->album->name,
                                                      .with_aside = true,
                                                      .regroup = regroup,
                                                      .context = view->album};
        status = ica_photo_gallery_write(view->command, &contents, err);
    }
    return status ? status : ica_collection_print_paths(view->command, images, err);
}

static enum ica_status suggest(const struct view *view, struct ica_number_list *images,
                               struct ica_error *err)
{
    (void)images;
    return ica_collection_search_for(view->command, NULL, view->album->id, NULL, err);
}

/* ---- The images of an edit ---- */

static int by_path(const void *context, size_t a, size_t b)
{
    const struct ica_collection_image *images = context;
    return strverscmp(images[a].path, images[b].path);
}

/* Sort images of the snapshot by date, then by name, with "Scan 2" before "Scan 10". */
static enum ica_status sort(const struct ica_snapshot *snapshot, int64_t images[], size_t n,
                            struct ica_error *err)
{
    size_t *order = ica_array_new(n, sizeof *order);
    for (size_t i = 0; order && i < n; i++) {
        order[i] = ica_snapshot_find_image(snapshot, images[i]);
    }
    struct ica_photo_dates dates = {0};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < snapshot->images->n && !status; i++) {
        const struct ica_collection_image *image = &snapshot->images->items[i];
        status = ica_photo_dates_add(&dates, image->number, image->path, &image->info, err);
    }
    status = status ? status : ica_photo_dates_infer(&dates, err);
    bool is_sorted = !status && order &&
                     ica_index_sort(order, n, by_path, snapshot->images->items) &&
                     ica_index_sort(order, n, ica_captures_by_date, dates.captures);
    for (size_t i = 0; is_sorted && i < n; i++) {
        images[i] = snapshot->images->numbers[order[i]];
    }
    ica_photo_dates_clear(&dates);
    free(order);
    return is_sorted ? ICA_OK : ica_error_nomem(err, "an album");
}

static enum ica_status list_paths(const struct view *view, struct ica_number_list *images,
                                  struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = FIRST_OPERAND; i < view->command->n_arguments && !status; i++) {
        const size_t first = images->n;
        status = ica_collection_add_path(view->snapshot, view->command->arguments[i], images, err);
        if (!status && images->n > first + 1) {
            status = sort(view->snapshot, images->items + first, images->n - first, err);
        }
    }
    return status;
}

/* Sort, and leave out what a group or a person does not show. */
static enum ica_status tidy(const struct ica_snapshot *snapshot, struct ica_number_list *images,
                            struct ica_error *err)
{
    size_t n = 0;
    for (size_t i = 0; i < images->n; i++) {
        const int64_t image = images->items[i];
        images->items[n] = image;
        n += shown_image(snapshot, image) && !ica_snapshot_mark(snapshot, image).is_aside;
    }
    images->n = n;
    return sort(snapshot, images->items, n, err);
}

static enum ica_status list_group(const struct view *view, struct ica_number_list *images,
                                  struct ica_error *err)
{
    const struct ica_snapshot *snapshot = view->snapshot;
    int64_t id = 0;
    enum ica_status status = ica_collection_find_group(
        snapshot, view->command->grouping, view->command->arguments[FIRST_OPERAND], &id, err);
    for (size_t i = 0; i < snapshot->images->n && !status; i++) {
        if (snapshot->groups[view->command->grouping].groups[i] == id) {
            status = ica_number_list_add(images, snapshot->images->numbers[i], err);
        }
    }
    return status ? status : tidy(snapshot, images, err);
}

static enum ica_status list_person(const struct view *view, struct ica_number_list *images,
                                   struct ica_error *err)
{
    enum ica_status status = ica_collection_require_local(view->command, "albums add-person", err);
    status =
        status ? status
               : ica_collection_person_images(view->command, view->snapshot->collection.id,
                                              view->command->arguments[FIRST_OPERAND], images, err);
    return status ? status : tidy(view->snapshot, images, err);
}

static enum ica_status list_hits(const struct view *view, struct ica_number_list *images,
                                 struct ica_error *err)
{
    return ica_collection_search_for(view->command, view->command->arguments[FIRST_OPERAND], 0,
                                     images, err);
}

/* ---- Actions ---- */

static const struct action {
    const char *name;
    enum ica_decision_kind kind; /* unset: it changes nothing */
    /* Lists the images of the edit, or else does all the work. May be NULL. */
    enum ica_status (*run)(const struct view *view, struct ica_number_list *images,
                           struct ica_error *err);
    size_t min_operands;
    size_t max_operands;
    const char *takes;
} actions[] = {
    {"show", ICA_DECISION_UNSET, show, 0, 0, ""},
    {"suggest", ICA_DECISION_UNSET, suggest, 0, 0, ""},
    {"add", ICA_DECISION_ALBUM_ADD, list_paths, 0, SIZE_MAX, " and images"},
    {"add-group", ICA_DECISION_ALBUM_ADD, list_group, 1, 1, " and a group"},
    {"add-person", ICA_DECISION_ALBUM_ADD, list_person, 1, 1, " and a person"},
    {"add-search", ICA_DECISION_ALBUM_ADD, list_hits, 1, 1, " and a search text"},
    {"order", ICA_DECISION_ALBUM_MOVE, list_paths, 1, SIZE_MAX, " and images"},
    {"remove", ICA_DECISION_ALBUM_REMOVE, list_paths, 1, SIZE_MAX, " and images"},
    {"rename", ICA_DECISION_ALBUM_NAME, NULL, 1, 1, " and its new name"},
    {"delete", ICA_DECISION_ALBUM_DELETE, NULL, 0, 0, ""},
};

/* A name comes before a number, since albums are often named after a year. */
static enum ica_status find_album(struct view *view, const char *name, bool may_be_new,
                                  struct ica_error *err)
{
    const struct ica_user_albums *albums = &view->snapshot->albums;
    uint64_t number = 0;
    size_t n = 0;
    for (size_t a = 0; a < albums->n; a++) {
        if (strcmp(albums->items[a].name, name) == 0) {
            view->album = &albums->items[a];
            n++;
        }
    }
    if (n == 0 && ica_text_parse_uint(name, 1, INT64_MAX, &number)) {
        view->album = ica_user_albums_find(albums, (int64_t)number);
    }
    return n < 2 && (view->album || may_be_new)
               ? ICA_OK
               : ica_collection_refuse_name("Album", name, n, "albums", err);
}

static enum ica_status decide(const struct view *view, enum ica_decision_kind kind,
                              const struct ica_number_list *images, struct ica_error *err)
{
    struct ica_collection_client *client = view->command->tools.client;
    const char *id = view->snapshot->collection.id;
    const struct ica_edit edit = {
        .kind = kind,
        .group = view->album ? view->album->id : ICA_NEW_GROUP,
        .before = kind == ICA_DECISION_ALBUM_MOVE && view->album && view->album->n > 0
                      ? view->album->images[0]
                      : 0,
        .images = images->items,
        .n_images = images->n,
        .text = kind == ICA_DECISION_ALBUM_NAME ? view->command->arguments[FIRST_OPERAND]
                : view->album                   ? ""
                                                : view->command->arguments[2]};
    struct ica_snapshot *now = NULL;
    enum ica_status status = client->ops->edit(client, id, 0, &edit, err);
    status = status ? status : ica_collection_load(view->command, id, &now, err);
    status = status ? status : ica_collection_print_albums(view->command, now, err);
    ica_snapshot_release(now);
    return status;
}

static enum ica_status act(struct view *view, struct ica_error *err)
{
    char *const *arguments = view->command->arguments;
    size_t n = view->command->n_arguments;
    const struct action *action = NULL;
    for (size_t i = 0; i < ICA_ARRAY_LEN(actions); i++) {
        action = strcmp(actions[i].name, arguments[1]) == 0 ? &actions[i] : action;
    }
    if (!action) {
        return ica_error_set(
            err, ICA_EINVALID,
            "Unknown action \"%.40s\". `image-cluster-ai collections albums --help` lists them.",
            arguments[1]);
    }
    if (n < FIRST_OPERAND + action->min_operands || n - FIRST_OPERAND > action->max_operands) {
        return ica_error_set(err, ICA_EINVALID, "The action %s takes an album%s.", action->name,
                             action->takes);
    }
    struct ica_number_list images = {0};
    enum ica_status status =
        find_album(view, arguments[2], action->kind == ICA_DECISION_ALBUM_ADD, err);
    status = status || !action->run ? status : action->run(view, &images, err);
    status = status || !action->kind ? status : decide(view, action->kind, &images, err);
    free(images.items);
    return status;
}

static enum ica_status list_exported(const struct ica_collection_command *command,
                                     struct ica_number_list *out, struct ica_error *err)
{
    struct view view = {.command = command, .snapshot = command->snapshot};
    enum ica_status status = find_album(&view, command->arguments[2], false, err);
    for (size_t i = 0; !status && view.album && i < view.album->n; i++) {
        status = ica_number_list_add(out, view.album->images[i], err);
    }
    return status;
}

enum ica_status ica_collections_albums_verb(struct ica_collection_command *command,
                                            struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    bool acts = command->n_arguments > 1;
    bool exports = *settings->copy_to || *settings->link_to || *settings->gallery;
    if (*settings->move_to || (exports && !(acts && strcmp(command->arguments[1], "show") == 0))) {
        return ica_error_set(err, ICA_EINVALID,
                             "To export an album, use the action show with --gallery, --copy-to or "
                             "--link-to.");
    }
    enum ica_status status = ica_collection_load_argument(command, err);
    if (!status && exports && command->n_arguments == FIRST_OPERAND) {
        status = ica_collection_require_local(command, "albums with an export", err);
        status = status ? status : ica_export_check(command, list_exported, err);
    }
    if (status) {
        return status;
    }
    struct view view = {.command = command, .snapshot = command->snapshot};
    return acts ? act(&view, err) : ica_collection_print_albums(command, view.snapshot, err);
}
