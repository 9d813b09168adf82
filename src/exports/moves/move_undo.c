/* SPDX-License-Identifier: Apache-2.0 */
#include "exports/moves/move_undo.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"
#include "exports/confined_path.h"
#include "exports/copy_file.h"
#include "exports/moves/absent_disk.h"
#include "support/files/walk.h"

#define MAX_FILES ((size_t)10000000)

struct undoing {
    struct ica_photo_moves *moves;
    const struct ica_undo_order *order;
    char **photos; /* owned; per entry that begins a chosen shot: where it is now, or NULL */
    struct ica_found_list files; /* all in the folder, by name; listed when first needed */
    bool has_files;
    struct ica_companions companions; /* of the folders that the photos are in */
};

static char *home_of(const struct undoing *self, const struct ica_move *move)
{
    return ica_move_path(self->order->home ? self->order->home : move->folder, move->from);
}

/* Owned; NULL when out of memory. */
static char *folder_of(const char *path)
{
    return strndup(path, ica_path_folder_length(path));
}

/* ---- Where the photos are ---- */

static int by_name(const void *a, const void *b)
{
    return strcmp(ica_path_name(((const struct ica_found *)a)->path),
                  ica_path_name(((const struct ica_found *)b)->path));
}

/* Where the file is now that the user has renamed its folder, or moved it to another; or NULL. */
static const char *find_elsewhere(struct undoing *self, const struct ica_move *move)
{
    struct ica_found_list *files = &self->files;
    if (!self->has_files) {
        const struct ica_walk_options options = {.recursive = true, .max_files = MAX_FILES};
        char *folder = (char *)(uintptr_t)self->moves->folder;
        self->has_files = true;
        if (!ica_walk(&options, &folder, 1, files, NULL) && files->n_items > 0) {
            qsort(files->items, files->n_items, sizeof *files->items, by_name);
        }
    }
    const struct ica_found wanted = {.path = (char *)(uintptr_t)move->to};
    size_t i = 0;
    ICA_LOWER_BOUND(i, files->n_items, k, by_name(&files->items[k], &wanted) < 0);
    for (; i < files->n_items && by_name(&files->items[i], &wanted) == 0; i++) {
        const struct ica_found *file = &files->items[i];
        if (!file->is_link && ica_path_is_within(file->path, self->moves->folder) &&
            !ica_path_check_outside_library(file->path, NULL) &&
            ica_file_has_hash(file->path, move->sha256)) {
            return file->path;
        }
    }
    return NULL;
}

/* Owned; NULL if the entry points outside the folder. */
static char *find_photo(struct undoing *self, const struct ica_move *move)
{
    char *away = ica_move_path(self->moves->folder, move->to);
    if (!away || self->order->home || ica_path_exists(away)) {
        return away;
    }
    char *home = home_of(self, move);
    bool is_back = !home || ica_file_has_hash(home, move->sha256);
    const char *found = is_back ? NULL : find_elsewhere(self, move);
    free(home);
    if (!found) {
        return away;
    }
    free(away);
    return ica_text_copy(found);
}

/* Write down where the photos were found. After a kill, one may be both there and at home, and only
 * the journal can tell that from a copy that the user has made. */
static enum ica_status record_places(const struct undoing *self, struct ica_move_journal *journal,
                                     struct ica_error *err)
{
    const char *folder = self->moves->folder;
    bool has_changed = false;
    for (size_t i = 0; i < journal->n_moves; i++) {
        if (!self->photos[i]) {
            continue;
        }
        const char *place = self->photos[i] + ica_path_length(folder);
        place += strspn(place, "/");
        if (strcmp(place, journal->moves[i].to) != 0) {
            const char *copy = ica_scratch_text(&journal->memory, place);
            if (!copy) {
                return ica_error_nomem(err, "the journal");
            }
            journal->moves[i].to = copy;
            has_changed = true;
        }
    }
    return has_changed && !self->moves->is_dry_run ? ica_move_journal_save(journal, folder, err)
                                                   : ICA_OK;
}

/* The other images in the photos' folders count too, so that their related files stay with them. */
static enum ica_status find_companions(struct undoing *self, size_t n_entries,
                                       struct ica_error *err)
{
    const struct ica_walk_options options = {.max_files = MAX_FILES};
    struct ica_text_list folders = {0};
    struct ica_text_list images = {0};
    struct ica_found_list found = {0};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n_entries && !status; i++) {
        if (self->photos[i] && ica_path_exists(self->photos[i])) {
            char *folder = folder_of(self->photos[i]);
            status =
                folder ? ica_text_list_add(&folders, folder, err) : ica_error_nomem(err, "a path");
            status = status ? status : ica_text_list_add(&images, self->photos[i], err);
            free(folder);
        }
    }
    status = status ? status : ica_walk(&options, folders.items, folders.n, &found, err);
    for (size_t i = 0; i < found.n_items && !status; i++) {
        if (found.items[i].named) {
            status = ica_text_list_add(&images, found.items[i].path, err);
        }
    }
    status = status ? status
                    : ica_companions_find(&self->companions, (const char *const *)images.items,
                                          images.n, err);
    ica_found_list_clear(&found);
    ica_text_list_clear(&folders);
    ica_text_list_clear(&images);
    return status;
}

/* ---- One shot ---- */

/* Beside its photo, unless the user has moved that alone. Owned, or NULL like ica_move_path(). */
static char *find_related(const struct undoing *self, const struct ica_move *move,
                          const char *photo)
{
    char *folder = folder_of(photo);
    char *beside = folder ? ica_path_below(folder, ica_path_name(move->to)) : NULL;
    free(folder);
    if (beside && ica_path_exists(beside) && !ica_path_is_folder(beside)) {
        return beside;
    }
    free(beside);
    return ica_move_path(self->moves->folder, move->to);
}

static bool has_file(const struct ica_moved_shot *shot, const char *path)
{
    size_t i = 0;
    while (i < shot->n && strcmp(ica_path_name(shot->files[i].from), ica_path_name(path)) != 0) {
        i++;
    }
    return i < shot->n;
}

/* Add the related files that the photo has gained since its move, such as an editor's sidecar. */
static enum ica_status add_gained(struct undoing *self, struct ica_moved_shot *shot,
                                  struct ica_error *err)
{
    const struct ica_moved_file photo = shot->files[0];
    for (size_t i = 1; i < shot->n; i++) {
        ica_companions_forget(&self->companions, shot->files[i].from); /* a raw file is no rival */
    }
    const struct ica_photo_set set = ica_related_files_of(&self->companions, photo.from);
    enum ica_status status = ICA_OK;
    for (size_t i = 1; i < set.n && !status; i++) {
        if (!has_file(shot, set.paths[i]) && !ica_photo_set_shares(&set, i) &&
            !ica_path_is_link(set.paths[i])) {
            status = ica_shot_add(shot, ica_text_copy(set.paths[i]),
                                  ica_companion_path(&set, i, photo.to), NULL, err);
        }
    }
    return status;
}

/* Remove what a killed copy has left beside the file at `path`. */
static void clean_beside(const char *path)
{
    int folder = ica_parent_folder_open(path);
    if (folder >= 0) {
        ica_copy_clean(folder);
        (void)close(folder);
    }
}

/* Remove the folders of `path` after its first `kept` bytes, as far as they are empty. */
static void remove_empty_folders(const char *path, size_t kept)
{
    char folder[PATH_MAX];
    (void)snprintf(folder, sizeof folder, "%s", path);
    for (char *slash; (slash = strrchr(folder, '/')) && (size_t)(slash - folder) > kept;) {
        *slash = 0;
        (void)rmdir(folder);
    }
}

static enum ica_status check_disk(const char *home, struct ica_error *err)
{
    char *folder = folder_of(home);
    enum ica_status status =
        folder ? ica_disk_check(folder, ICA_DISK_ORIGIN, err) : ica_error_nomem(err, "a path");
    free(folder);
    return status;
}

/* Fill the empty `shot` with the way back of its `n` entries. `photo` is as from find_photo(). */
static enum ica_status find_shot(struct undoing *self, const struct ica_move entries[], size_t n,
                                 const char *photo, struct ica_moved_shot *shot,
                                 struct ica_error *err)
{
    enum ica_status status = ica_shot_add(shot, photo ? ica_text_copy(photo) : NULL,
                                          home_of(self, entries), entries->sha256, err);
    if (status || !photo) {
        return status;
    }
    for (size_t i = 1; i < n && !status; i++) {
        status = ica_shot_add(shot, find_related(self, &entries[i], photo),
                              home_of(self, &entries[i]), entries[i].sha256, err);
    }
    status = status || !ica_path_exists(photo) ? status : add_gained(self, shot, err);
    return status ? status : check_disk(shot->files[0].to, err);
}

/* Undo the `n` entries of a shot. False if they must stay in the journal. */
static bool undo_shot(struct undoing *self, const struct ica_move entries[], size_t n,
                      const char *photo)
{
    struct ica_error failure = {0};
    struct ica_moved_shot shot = {.is_going_back = true};
    enum ica_status status = find_shot(self, entries, n, photo, &shot, &failure);
    bool is_settled = false;
    if (!status) {
        status = ica_shot_move(self->moves, &shot, &failure);
        is_settled = !status || (status == ICA_ENOTFOUND && !ica_path_exists(photo));
    }
    if (status && status != ICA_ECANCELLED) {
        bool shows_whole_path = photo && !self->order->home;
        ica_photo_moves_fail(self->moves, shows_whole_path ? photo : entries->to, &failure);
    }
    if (is_settled) {
        ica_companions_forget(&self->companions, photo);
    }
    if (is_settled && !self->moves->is_dry_run) {
        clean_beside(photo);
        remove_empty_folders(photo, strlen(self->moves->folder));
    }
    ica_shot_clear(&shot);
    return is_settled;
}

/* ---- All of them ---- */

enum ica_status ica_moves_undo_chosen(struct ica_photo_moves *moves,
                                      struct ica_move_journal *journal,
                                      const struct ica_undo_order *order, struct ica_error *err)
{
    struct ica_move *all = journal->moves;
    const size_t n = journal->n_moves;
    struct undoing self = {moves, order, .photos = ica_array_new(n, sizeof *self.photos)};
    if (!self.photos) {
        return ica_error_nomem(err, "the list of files");
    }
    for (size_t i = 0; i < n; i += ica_moves_shot_length(all + i, n - i)) {
        self.photos[i] =
            order->is_chosen(&all[i], order->context) ? find_photo(&self, &all[i]) : NULL;
    }
    enum ica_status status = record_places(&self, journal, err);
    status = status ? status : find_companions(&self, n, err);
    journal->n_moves = 0;
    for (size_t i = 0, length = 0; i < n; i += length) {
        length = ica_moves_shot_length(all + i, n - i);
        bool is_tried = !status && order->is_chosen(&all[i], order->context) &&
                        ica_monitor_step(moves->monitor, "moving", moves->n_photos, 0);
        if (!is_tried || !undo_shot(&self, all + i, length, self.photos[i])) {
            memmove(all + journal->n_moves, all + i, length * sizeof *all);
            journal->n_moves += length;
        }
    }
    ica_texts_free(self.photos, n);
    ica_found_list_clear(&self.files);
    ica_companions_clear(&self.companions);
    return status || ica_monitor_step(moves->monitor, "moving", moves->n_photos, 0)
               ? status
               : ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
}
