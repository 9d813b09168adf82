/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/collections/export_check.h"

#include <stdlib.h>

#include "application/collections/derived/copy_check.h"
#include "application/collections/derived/duplicate_sets.h"
#include "application/ingest/folder_diff.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "cli/console.h"
#include "cli/folders.h"
#include "cli/interrupt.h"
#include "cli/skipped.h"
#include "exports/sidecars.h"

#define MAX_NAMED 10
#define GONE "warning: the update found deleted or replaced files, which this export leaves out"

/* A message that names files. Warnings ignore --quiet, and the Python package passes them on. */
struct notice {
    const char *paths[MAX_NAMED];
    size_t n;
};

static void note(struct notice *notice, const struct ica_collection_image *image)
{
    if (notice->n++ < MAX_NAMED) {
        notice->paths[notice->n - 1] = image->path;
    }
}

static void tell(const struct notice *notice, const char *heading)
{
    if (notice->n == 0) {
        return;
    }
    ica_complain("%s:", heading);
    for (size_t i = 0; i < notice->n && i < MAX_NAMED; i++) {
        ica_complain("  %s", notice->paths[i]);
    }
    if (notice->n > MAX_NAMED) {
        ica_complain("  and %zu more", notice->n - MAX_NAMED);
    }
}

struct findings {
    size_t n_exported;
    struct notice outdated;
    struct ica_number_list stale; /* owned: the indices of all outdated images */
    struct notice twins;
    struct notice like_hidden;
    size_t n_private;
    bool may_hide_more; /* an update may hide an image that is visible now */
};

/* Takeout's flags may be newer than the last update, or that was by a version that ignored them. */
static enum ica_status find_newly_private(const struct ica_collection_command *command,
                                          bool *is_found, struct ica_error *err)
{
    const struct ica_collections_config *config =
        ica_collections_config(command->tools.collections);
    const struct ica_collection *collection = &command->snapshot->collection;
    const struct ica_snapshot_images *images = command->snapshot->images;
    char **paths = ica_array_new(images->n, sizeof *paths);
    bool *is_private = ica_array_new(images->n, sizeof *is_private);
    bool has_memory = paths && is_private;
    size_t n = 0;
    for (size_t i = 0; i < images->n && *collection->folder && has_memory; i++) {
        if (!images->items[i].problem &&
            !(images->items[i].info.facts.traits & ICA_TRAIT_PRIVATE)) {
            paths[n] = ica_copy_path(config, collection, &images->items[i]);
            has_memory = paths[n++] != NULL;
        }
    }
    enum ica_status status =
        has_memory ? ica_sidecars_find_private(config->takeout, (const char *const *)paths, n,
                                               is_private, err)
                   : ica_error_nomem(err, "the list of files");
    for (size_t i = 0; i < n && !status; i++) {
        *is_found |= is_private[i];
    }
    ica_texts_free(paths, n);
    free(is_private);
    return status;
}

static enum ica_status inspect(const struct ica_collection_command *command,
                               ica_list_exported *list, struct findings *out, struct ica_error *err)
{
    struct ica_collections *collections = command->tools.collections;
    const struct ica_snapshot *snapshot = command->snapshot;
    struct ica_number_list listed = {0};
    struct ica_scratch memory = {0};
    const struct ica_shot_file *shots = NULL;
    free(out->stale.items);
    *out = (struct findings){0};
    enum ica_status status = list ? list(command, &listed, err) : ICA_OK;
    listed.n = ica_numbers_sort_unique(listed.items, listed.n);
    for (size_t i = 0; i < snapshot->images->n && !shots && !status; i++) {
        if (snapshot->images->items[i].is_hidden) {
            status = ica_collection_shots_find(collections, snapshot, &ica_interrupt_monitor,
                                               &memory, &shots, err);
        }
    }
    for (size_t i = 0; i < snapshot->images->n && !status; i++) {
        const struct ica_collection_image *image = &snapshot->images->items[i];
        out->n_private +=
            !list && image->is_hidden && (image->info.facts.traits & ICA_TRAIT_PRIVATE);
        if (!list && image->is_hidden && (image->info.facts.traits & ICA_TRAIT_LIKE_HIDDEN)) {
            note(&out->like_hidden, image);
        }
        if (image->is_hidden ||
            (list ? ica_number_find(listed.items, listed.n, image->number) == SIZE_MAX
                  : snapshot->marks[i].is_aside)) {
            continue;
        }
        out->n_exported += image->is_embedded;
        if (ica_image_is_outdated(collections, &snapshot->collection, image)) {
            note(&out->outdated, image);
            status = ica_number_list_add(&out->stale, (int64_t)i, err);
        }
        if (shots && shots[i].is_hidden_twin) {
            note(&out->twins, image);
        }
    }
    /* If a hidden file has gone, its copy is to take over. */
    for (size_t i = 0; i < snapshot->images->n && out->twins.n > 0 && !out->may_hide_more; i++) {
        const struct ica_collection_image *image = &snapshot->images->items[i];
        out->may_hide_more =
            image->is_hidden && ica_image_is_outdated(collections, &snapshot->collection, image);
    }
    ica_scratch_clear(&memory);
    free(listed.items);
    return status;
}

/* If the update joins one that was waiting, it adds new files, which nobody has had the chance to
 * hide. They count as set aside, in this snapshot only. */
static enum ica_status update(struct ica_collection_command *command, struct ica_error *err)
{
    struct ica_snapshot *before = command->loaded;
    struct notice unseen = {0};
    struct notice gone = {0};
    command->snapshot = command->loaded = NULL;
    enum ica_status status =
        ica_collection_refresh(command, before->collection.id, ICA_UPDATE_KNOWN_ONLY, err);
    status = status ? status : ica_collection_load_argument(command, err);
    for (size_t i = 0; !status && i < command->loaded->images->n; i++) {
        const struct ica_collection_image *image = &command->loaded->images->items[i];
        if (!image->is_hidden && ica_snapshot_find_image(before, image->number) == SIZE_MAX) {
            command->loaded->marks[i].is_aside = true;
            note(&unseen, image);
        }
    }
    for (size_t i = 0; !status && i < before->images->n; i++) {
        const struct ica_collection_image *image = &before->images->items[i];
        if (!image->is_hidden && !before->marks[i].is_aside &&
            ica_snapshot_find_image(command->loaded, image->number) == SIZE_MAX) {
            note(&gone, image);
        }
    }
    tell(&gone, GONE);
    tell(&unseen, "warning: the update found new pictures, which this export leaves out");
    ica_snapshot_release(before);
    return status;
}

/* Reports and galleries can do with the stored preview of a file that is out of reach. The other
 * outdated images are hidden, in this snapshot only. */
static enum ica_status leave_out(struct ica_collection_command *command,
                                 const struct findings *found, struct ica_error *err)
{
    const struct ica_collection *collection = &command->loaded->collection;
    bool needs_files = *ica_folders_wanted(command->settings, NULL).path;
    struct notice absent = {0};
    struct notice gone = {0};
    for (size_t k = 0; k < found->stale.n; k++) {
        struct ica_collection_image *image = &command->loaded->images->items[found->stale.items[k]];
        bool is_absent = ica_image_is_out_of_reach(collection, image);
        note(is_absent ? &absent : &gone, image);
        image->is_hidden = needs_files || !is_absent;
        if (needs_files) { /* so that a dataset gives the right reason */
            image->problem = ica_text_copy("The file is gone, or cannot be read.");
        }
    }
    size_t n_lacking = needs_files ? found->stale.n : gone.n;
    bool is_in_vain = needs_files ? ica_disk_seems_unmounted(found->n_exported, n_lacking,
                                                             found->n_exported - n_lacking)
                                  : n_lacking > 0 && n_lacking == found->n_exported;
    if (is_in_vain) {
        return ica_error_set(
            err, ICA_ENOTFOUND,
            "Nothing was exported: %zu of the files cannot be read, such as %.300s.",
            found->outdated.n, found->outdated.paths[0]);
    }
    tell(&gone, GONE);
    tell(&absent,
         needs_files
             ? "warning: this export leaves out files that cannot be read. Is their disk mounted?"
             : "warning: stored previews stand in for files that cannot be read. Is their disk "
               "mounted?");
    return ICA_OK;
}

enum ica_status ica_export_check(struct ica_collection_command *command, ica_list_exported *list,
                                 struct ica_error *err)
{
    struct findings found = {0};
    enum ica_status status = inspect(command, list, &found, err);
    status = status ? status : find_newly_private(command, &found.may_hide_more, err);
    if (!status && (found.outdated.n > 0 || found.may_hide_more) &&
        ica_path_is_folder(command->snapshot->collection.folder)) {
        if (!command->settings->quiet) {
            tell(&found.outdated,
                 "updating the collection first, as files have changed or are gone");
        }
        status = update(command, err);
        status = status ? status : inspect(command, list, &found, err);
    }
    status = status ? status : leave_out(command, &found, err);
    free(found.stale.items);
    if (!status && !command->settings->quiet) {
        tell(&found.like_hidden, "skipped the likely copies and edits of hidden photos, until you "
                                 "unhide them on the web page");
    }
    if (!status) {
        ica_skipped_tell_private(command->settings->quiet ? 0 : found.n_private);
        tell(&found.twins,
             "warning: the export includes other files of photos that you have hidden");
    }
    return status;
}
