/* SPDX-License-Identifier: Apache-2.0 */
/* A whole run is in the journal before its first file moves, so that it can be completed after a
 * kill without grouping the rest again. Its entries have the run's name in place of a collection's
 * id, and the absolute path of each file's own folder. */
#include "exports/moves/folder_moves.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "application/media/media_file.h"
#include "base/memory.h"
#include "base/text.h"
#include "exports/confined_path.h"
#include "exports/moves/absent_disk.h"
#include "exports/moves/known_folders.h"
#include "exports/moves/move_undo.h"
#include "exports/moves/staying_files.h"
#include "support/files/system_folder.h"
#include "support/files/unfinished_file.h"

#define RUN_PREFIX    "sorting-" /* and a number */
#define TRIED_SUFFIX  "-tried"   /* ends the name of a run whose undo has left some files */
#define RUN_NAME_SIZE 64
#define MAX_STALL_S   3600 /* after this long, a truncated file is taken to stay so */

/* ---- Runs in the journal ---- */

static bool is_of_cluster(const struct ica_move *move)
{
    return ica_text_starts_with(move->collection, RUN_PREFIX);
}

static bool is_of_run(const struct ica_move *move, const void *name)
{
    return strcmp(move->collection, name) == 0;
}

/* Where the last run among the first `*end` entries begins; `*end` gets where it ends. Collections
 * may have added other entries. */
static size_t find_last_run(const struct ica_move all[], size_t *end)
{
    while (*end > 0 && !is_of_cluster(&all[*end - 1])) {
        --*end;
    }
    size_t first = *end;
    while (first > 0 && is_of_run(&all[first - 1], all[*end - 1].collection)) {
        first--;
    }
    return first;
}

static void name_next_run(const struct ica_move_journal *journal, char name[RUN_NAME_SIZE])
{
    size_t end = journal->n_moves;
    size_t first = find_last_run(journal->moves, &end);
    unsigned long next =
        first < end ? strtoul(journal->moves[first].collection + strlen(RUN_PREFIX), NULL, 10) + 1
                    : 0;
    (void)snprintf(name, RUN_NAME_SIZE, RUN_PREFIX "%lu", next);
}

/* ---- Trust ---- */

void ica_folder_moves_trust(const char *input)
{
    char folder[PATH_MAX];
    if (!realpath(input, folder)) {
        return;
    }
    if (!ica_path_is_folder(folder)) {
        *strrchr(folder, '/') = 0;
    }
    ica_known_folder_add(ICA_SOURCE_FOLDER, folder);
}

static bool is_below_a_source(const char *home)
{
    char folder[PATH_MAX];
    bool found = false;
    char *slash = ica_path_resolve(home, folder) ? strrchr(folder, '/') : NULL;
    for (; slash && !found; slash = strrchr(folder, '/')) {
        found = ica_known_folder_find(ICA_SOURCE_FOLDER, folder) != 0;
        *slash = 0;
    }
    return found;
}

/* `cluster` gives a folder the sorted attribute only while it has no journal. So a journal of this
 * user in such a folder was begun here, and did not come with a download. */
static enum ica_status check_trusted(const char *target, const struct ica_move_journal *journal,
                                     const char *run, struct ica_error *err)
{
    if (journal->is_own && ica_has_sorted_attribute(target)) {
        return ICA_OK;
    }
    const char *trusted = target;
    for (size_t i = 0; i < journal->n_moves; i++) {
        const char *home = journal->moves[i].folder;
        if (!is_of_run(&journal->moves[i], run) || strcmp(home, trusted) == 0) {
            continue;
        }
        if (!is_below_a_source(home) && !ica_path_is_within(home, target)) {
            return ica_error_set(
                err, ICA_EDENIED,
                "The journal of %.100s says that its files are from %.150s, but you "
                "have moved none from there on this computer. If they belong there, "
                "name that folder or one above it: cluster --move-back DIR FOLDER",
                target, home);
        }
        trusted = home;
    }
    return ICA_OK;
}

/* ---- Moving in ---- */

static enum ica_status set_pending(const char *folder, bool is_pending, struct ica_error *err)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/" ICA_MOVING_MARK, folder);
    if (is_pending) {
        return ica_file_replace(path, "", 0, err);
    }
    return unlink(path) == 0 || errno == ENOENT ? ICA_OK : ica_error_set_errno(err, errno);
}

bool ica_folder_moves_are_pending(const char *folder)
{
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/" ICA_MOVING_MARK, folder);
    return access(path, F_OK) == 0;
}

/* A file of a new run. */
struct checked_file {
    const char *source;          /* borrowed; its path as the user knows it */
    struct ica_file_stamp stamp; /* from before it was hashed */
};

/* A photo that is being written, or has changed since it was read, is for a later run. */
static void note_staying(struct ica_photo_moves *moves, const char *path,
                         const struct ica_error *failure)
{
    if (failure->status == ICA_EBUSY || failure->status == ICA_ECONFLICT) {
        moves->n_unfinished++;
    } else if (failure->status != ICA_ECANCELLED) {
        ica_photo_moves_fail(moves, path, failure);
    }
}

static enum ica_status move_shot_in(struct ica_photo_moves *moves, const struct ica_move entries[],
                                    size_t n, struct ica_file_stamp stamp)
{
    struct ica_error failure = {0};
    struct ica_moved_shot shot = {.stamp = stamp};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        status =
            ica_shot_add(&shot, ica_move_path(entries[i].folder, entries[i].from),
                         ica_move_path(moves->folder, entries[i].to), entries[i].sha256, &failure);
    }
    status = status ? status : ica_shot_move(moves, &shot, &failure);
    if (status) {
        note_staying(moves, shot.n > 0 ? shot.files[0].from : entries->from, &failure);
    }
    ica_shot_clear(&shot);
    return status;
}

/* The run stays pending if a later try may succeed, as after a full disk. `checked` has one for
 * each entry, or is NULL. */
static enum ica_status move_in(struct ica_photo_moves *moves, const struct ica_move run[],
                               const struct checked_file checked[], size_t n, struct ica_error *err)
{
    bool may_retry = false;
    for (size_t i = 0, length = 0; i < n && ica_monitor_step(moves->monitor, "moving", i, n);
         i += length) {
        length = ica_moves_shot_length(run + i, n - i);
        enum ica_status status = move_shot_in(
            moves, run + i, length, checked ? checked[i].stamp : (struct ica_file_stamp){0});
        may_retry = may_retry || status == ICA_EIO || status == ICA_EFULL;
    }
    if (!ica_monitor_step(moves->monitor, "moving", n, n)) {
        return ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    return may_retry ? ICA_OK : set_pending(moves->folder, false, err);
}

enum ica_status ica_folder_moves_resume(struct ica_photo_moves *moves, struct ica_error *err)
{
    struct ica_move_journal journal;
    enum ica_status status = ica_move_journal_open(&journal, moves->folder, true, err);
    size_t end = journal.n_moves;
    size_t first = find_last_run(journal.moves, &end);
    if (!status && first < end) {
        status = check_trusted(moves->folder, &journal, journal.moves[first].collection, err);
    }
    if (!status) {
        status = first < end ? move_in(moves, journal.moves + first, NULL, end - first, err)
                             : set_pending(moves->folder, false, err);
    }
    ica_move_journal_close(&journal);
    return status;
}

/* ---- A new run ---- */

struct run {
    struct ica_photo_moves *moves;
    struct ica_folder_plan *plan;
    char name[RUN_NAME_SIZE];
    struct ica_move *items;       /* owned */
    struct checked_file *checked; /* owned; per item */
    size_t n;
    size_t capacity;
    size_t checked_capacity;
    size_t photo;                           /* the first item of the shot that is being added */
    const struct ica_planned_file *staying; /* the last photo that cannot move */
    struct ica_scratch texts;
};

/* Where the system cannot tell who writes to a file, a missing end shows it. */
static bool may_be_growing(const char *path, const struct ica_result_image *image)
{
    return image->info.incomplete && ica_file_writer_state(path) == ICA_WRITER_UNKNOWN &&
           time(NULL) - ica_file_stamp(path).mtime_ns / 1000000000 < MAX_STALL_S;
}

/* Check one file of a shot, and hash it. `image` is NULL unless the run has read the file. */
static enum ica_status check_file(const char *path, const struct ica_result_image *image,
                                  char sha256[ICA_SHA256_TEXT_SIZE], struct ica_error *err)
{
    enum ica_status status = ica_stay_check_file(path, err);
    if (!status && image && may_be_growing(path, image)) {
        return ica_stay_explain((struct ica_stay){ICA_STAY_UNFINISHED, .cause = path}, err);
    }
    status = status ? status : ica_file_hash(path, sha256, err);
    bool has_changed = !status && image && ica_media_hash_is_whole(&image->info) &&
                       strcmp(sha256, image->sha256) != 0;
    return has_changed ? ica_error_set(err, ICA_ECONFLICT, "It has changed since it was read.")
                       : status;
}

/* `path` is the real path of the entry's file, and is cut to its folder. */
static enum ica_status add_item(struct run *run, const struct ica_export_entry *entry, char *path,
                                const char *sha256, struct ica_file_stamp stamp,
                                struct ica_error *err)
{
    struct ica_move move = {entry->is_related, run->name,
                            .from = ica_scratch_text(&run->texts, ica_path_name(path)),
                            .to = ica_scratch_text(&run->texts, entry->target),
                            .sha256 = ica_scratch_text(&run->texts, sha256)};
    size_t length = (size_t)(ica_path_name(path) - path);
    path[length > 1 ? length - 1 : length] = 0;
    move.folder = ica_scratch_text(&run->texts, path);
    if (run->texts.failed || !ICA_RESERVE(run->items, run->capacity, run->n + 1) ||
        !ICA_RESERVE(run->checked, run->checked_capacity, run->n + 1)) {
        return ica_error_nomem(err, "the list of files");
    }
    run->checked[run->n] = (struct checked_file){entry->source, stamp};
    run->items[run->n++] = move;
    return ICA_OK;
}

static enum ica_status add_entry(void *context, const struct ica_export_entry *entry,
                                 struct ica_error *err)
{
    struct run *run = context;
    struct ica_companions *companions = &run->plan->companions;
    if (!ica_monitor_step(run->moves->monitor, "checking", run->n, 0)) {
        return ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    if (entry->is_related && (entry->owner == run->staying || entry->is_shared ||
                              ica_companions_has_left(companions, entry->source))) {
        return ICA_OK;
    }
    run->photo = entry->is_related ? run->photo : run->n;
    bool is_read = !entry->is_related && entry->owner->row != SIZE_MAX;
    const struct ica_result_image *image =
        is_read ? &run->plan->sources.result->images[entry->owner->row] : NULL;
    const struct ica_file_stamp stamp = ica_file_stamp(entry->source);
    struct ica_error failure = {0};
    char sha256[ICA_SHA256_TEXT_SIZE];
    char path[PATH_MAX];
    enum ica_status status = realpath(entry->source, path)
                                 ? check_file(entry->source, image, sha256, &failure)
                                 : ica_error_set_errno(&failure, errno);
    if (status) {
        run->n = run->photo;
        run->staying = entry->owner;
        note_staying(run->moves, entry->owner->path, &failure);
        return ICA_OK;
    }
    ica_companions_forget(companions, entry->source);
    return add_item(run, entry, path, sha256, stamp, err);
}

static enum ica_status list_run(struct run *run, struct ica_error *err)
{
    /* A file that several photos share goes with the first, if they all go. */
    for (size_t i = 0; i < run->plan->n_files; i++) {
        ica_companions_forget(&run->plan->companions, run->plan->files[i].path);
    }
    return ica_folder_plan_list(run->plan, add_entry, run, err);
}

static enum ica_status make_run(struct run *run, struct ica_error *err)
{
    const char *folder = run->moves->folder;
    struct ica_move_journal journal = ICA_CLOSED_JOURNAL;
    /* The disk may have gone while the images were grouped. */
    enum ica_status status = ica_disk_check(folder, ICA_DISK_MOVE_TARGET, err);
    status = status ? status : ica_move_journal_open(&journal, folder, true, err);
    if (!status) {
        name_next_run(&journal, run->name);
        status = list_run(run, err);
    }
    for (size_t i = 0; i < run->n && !status; i++) {
        if (i == 0 || strcmp(run->items[i].folder, run->items[i - 1].folder) != 0) {
            ica_disk_remember(run->items[i].folder, ICA_DISK_ORIGIN);
        }
    }
    if (!status && run->n > 0) {
        status = ica_move_journal_add(&journal, run->items, run->n, err);
        status = status ? status : set_pending(folder, true, err);
        status = status ? status : move_in(run->moves, run->items, run->checked, run->n, err);
    }
    ica_move_journal_close(&journal);
    return status;
}

static enum ica_status rehearse_run(struct run *run, struct ica_error *err)
{
    enum ica_status status = list_run(run, err);
    for (size_t i = 0; i < run->n && !status; i++) {
        char *to = ica_path_below(run->moves->folder, run->items[i].to);
        status = to ? ICA_OK : ica_error_nomem(err, "a path");
        if (to) {
            run->moves->visit(run->moves->context, run->checked[i].source, to);
        }
        free(to);
    }
    return status;
}

enum ica_status ica_folder_moves_run(struct ica_photo_moves *moves, struct ica_folder_plan *plan,
                                     struct ica_error *err)
{
    struct run run = {.moves = moves, .plan = plan};
    enum ica_status status = plan->n_files == 0  ? ICA_OK
                             : moves->is_dry_run ? rehearse_run(&run, err)
                                                 : make_run(&run, err);
    ica_scratch_clear(&run.texts);
    free(run.items);
    free(run.checked);
    return status;
}

/* ---- Moving back ---- */

static void mark_as_tried(struct ica_move_journal *journal, const char *name, const char *tried)
{
    for (size_t i = 0; i < journal->n_moves; i++) {
        if (is_of_run(&journal->moves[i], name)) {
            journal->moves[i].collection = tried;
        }
    }
}

/* `tried` gets the name that the rest of the run has afterwards; the journal borrows it. */
static enum ica_status undo_last_run(struct ica_photo_moves *moves,
                                     struct ica_move_journal *journal, char tried[RUN_NAME_SIZE],
                                     struct ica_error *err)
{
    size_t end = journal->n_moves;
    for (size_t first = find_last_run(journal->moves, &end); first < end;
         end = first, first = find_last_run(journal->moves, &end)) {
        const char *name = journal->moves[first].collection;
        const struct ica_undo_order order = {is_of_run, name, NULL};
        moves->n_failed = 0; /* what a later run has left is no failure of this one */
        enum ica_status status =
            moves->is_dry_run ? ICA_OK : check_trusted(moves->folder, journal, name, err);
        status = status || moves->is_dry_run ? status : set_pending(moves->folder, false, err);
        status = status ? status : ica_moves_undo_chosen(moves, journal, &order, err);
        bool is_first_try = !strstr(name, TRIED_SUFFIX);
        if (!status && is_first_try) {
            (void)snprintf(tried, RUN_NAME_SIZE, "%.40s" TRIED_SUFFIX, name);
            mark_as_tried(journal, name, tried);
        }
        if (status || is_first_try || moves->n_photos + moves->n_related > 0) {
            return status;
        }
    }
    return ICA_OK;
}

enum ica_status ica_folder_moves_undo(struct ica_photo_moves *moves, struct ica_error *err)
{
    struct ica_move_journal journal;
    char tried[RUN_NAME_SIZE] = "";
    enum ica_status status = ica_move_journal_open(&journal, moves->folder, false, err);
    const size_t n_before = journal.n_moves;
    size_t end = n_before;
    size_t first = find_last_run(journal.moves, &end);
    if (status ? status == ICA_ENOTFOUND : first == end) {
        status = ica_error_set(err, ICA_ENOTFOUND, "No file was moved to %.300s by `cluster`.",
                               moves->folder);
    }
    status = status ? status : undo_last_run(moves, &journal, tried, err);
    if (!moves->is_dry_run && (*tried || journal.n_moves < n_before)) {
        enum ica_status saved = ica_move_journal_save(&journal, moves->folder, status ? NULL : err);
        status = status ? status : saved;
    }
    ica_move_journal_close(&journal);
    return status;
}
