/* SPDX-License-Identifier: Apache-2.0 */
/* A whole run is in the journal before its first file moves, so that it can be completed after a
 * kill without grouping the rest again. Its entries have the run's name in place of a collection's
 * id, and the absolute path of each file's own folder. */
#include "exports/moves/folder_moves.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"
#include "exports/confined_path.h"
#include "exports/copy_file.h"
#include "exports/moves/move_journal.h"

#define RUN_PREFIX "sorting-"
#define MAX_FILES  ((size_t)10000000)

/* ---- What moves ---- */

struct listing {
    struct ica_photo_moves *moves;
    struct ica_companions *companions;
    ica_visit_entry *visit;
    void *context;
    const struct ica_planned_file *staying; /* the last photo that cannot move */
};

/* A moved link may lead nowhere. */
static enum ica_status check_may_move(const char *path, struct ica_error *err)
{
    return ica_path_is_link(path) ? ica_error_set(err, ICA_EINVALID, "It is a symbolic link.")
                                  : ica_path_check_outside_library(path, err);
}

static enum ica_status list_entry(void *context, const struct ica_export_entry *entry,
                                  struct ica_error *err)
{
    struct listing *self = context;
    struct ica_error failure = {0};
    if (entry->is_related && (entry->owner == self->staying || entry->is_shared ||
                              ica_companions_has_left(self->companions, entry->source))) {
        return ICA_OK;
    }
    if (check_may_move(entry->source, &failure)) {
        self->staying = entry->is_related ? self->staying : entry->owner;
        ica_photo_moves_fail(self->moves, entry->source, &failure);
        return ICA_OK;
    }
    ica_companions_forget(self->companions, entry->source);
    return self->visit(self->context, entry, err);
}

enum ica_status ica_folder_moves_list(struct ica_photo_moves *moves, struct ica_folder_plan *plan,
                                      ica_visit_entry *visit, void *context, struct ica_error *err)
{
    /* A file that several photos share goes with the first, if they all go. */
    for (size_t i = 0; i < plan->n_files; i++) {
        if (!ica_path_is_link(plan->files[i].path)) {
            ica_companions_forget(&plan->companions, plan->files[i].path);
        }
    }
    struct listing listing = {moves, &plan->companions, visit, context, NULL};
    return ica_folder_plan_list(plan, list_entry, &listing, err);
}

/* ---- One file ---- */

/* Both ends of a journal's entry; owned. */
struct ends {
    char *home;
    char *away;
};

static enum ica_status find_ends(const char *folder, const struct ica_move *move, struct ends *out,
                                 struct ica_error *err)
{
    *out = (struct ends){ica_move_path(move->folder, move->from), ica_move_path(folder, move->to)};
    if (!ica_path_is_folder(move->folder)) { /* its disk may not be mounted */
        return ica_error_set(err, ICA_ECONFLICT, "The folder %.300s is missing.", move->folder);
    }
    return out->home && out->away
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "Its path in the journal points outside the folder.");
}

/* Make a move, or what a kill has left of it. `sha256` is NULL if the file has just been read. */
static enum ica_status transfer(struct ica_photo_moves *moves, const char *from, const char *to,
                                const char *sha256, bool is_related, struct ica_error *err)
{
    if (!ica_path_exists(from)) {
        return ica_path_exists(to) ? ICA_OK
                                   : ica_error_set(err, ICA_ENOTFOUND, "It is no longer there.");
    }
    if (sha256 && !ica_file_has_hash(from, sha256)) {
        return ica_file_has_hash(to, sha256)
                   ? ICA_OK /* another file has taken its old name */
                   : ica_error_set(err, ICA_ECONFLICT, "It has changed since it was sorted.");
    }
    enum ica_status status = sha256 && ica_file_has_hash(to, sha256)
                                 ? ica_move_complete(from, to, err)
                                 : ica_move_file(from, to, moves->monitor, err);
    moves->n_photos += !status && !is_related;
    return status;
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

/* The run stays pending if a later try may succeed, as after a full disk. */
static enum ica_status move_in(struct ica_photo_moves *moves, const struct ica_move run[], size_t n,
                               bool verifies, struct ica_error *err)
{
    bool is_photo_away = true;
    bool may_retry = false;
    for (size_t i = 0; i < n && ica_monitor_step(moves->monitor, "moving", i, n); i++) {
        if (run[i].is_related && !is_photo_away) {
            continue;
        }
        struct ica_error failure = {0};
        struct ends ends;
        enum ica_status status = find_ends(moves->folder, &run[i], &ends, &failure);
        status = status ? status
                        : transfer(moves, ends.home, ends.away, verifies ? run[i].sha256 : NULL,
                                   run[i].is_related, &failure);
        if (status && status != ICA_ECANCELLED) {
            ica_photo_moves_fail(moves, ends.home ? ends.home : run[i].from, &failure);
        }
        is_photo_away = run[i].is_related || !status;
        may_retry = may_retry || status == ICA_EIO || status == ICA_EFULL;
        free(ends.home);
        free(ends.away);
    }
    if (!ica_monitor_step(moves->monitor, "moving", n, n)) {
        return ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    return may_retry ? ICA_OK : set_pending(moves->folder, false, err);
}

struct run {
    struct ica_photo_moves *moves;
    char name[64];
    struct ica_move *items; /* owned */
    size_t n;
    size_t capacity;
    const struct ica_planned_file *unreadable; /* the last such photo */
    struct ica_scratch texts;
};

static const char *keep_text(struct run *run, const char *text)
{
    char *copy = ica_scratch_array(&run->texts, strlen(text) + 1, 1);
    return copy ? memcpy(copy, text, strlen(text) + 1) : NULL;
}

static enum ica_status add_move(void *context, const struct ica_export_entry *entry,
                                struct ica_error *err)
{
    struct run *run = context;
    struct ica_error failure = {0};
    char sha256[ICA_SHA256_TEXT_SIZE];
    char path[PATH_MAX];
    if (!ica_monitor_step(run->moves->monitor, "checking", run->n, 0)) {
        return ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    if (entry->owner == run->unreadable) {
        return ICA_OK;
    }
    enum ica_status status = realpath(entry->source, path) ? ica_file_hash(path, sha256, &failure)
                                                           : ica_error_set_errno(&failure, errno);
    if (status) {
        run->unreadable = entry->is_related ? run->unreadable : entry->owner;
        ica_photo_moves_fail(run->moves, entry->source, &failure);
        return ICA_OK;
    }
    struct ica_move move = {entry->is_related, run->name,
                            .from = keep_text(run, ica_path_name(path)),
                            .to = keep_text(run, entry->target), .sha256 = keep_text(run, sha256)};
    size_t length = (size_t)(ica_path_name(path) - path);
    path[length > 1 ? length - 1 : length] = 0;
    move.folder = keep_text(run, path);
    if (run->texts.failed || !ICA_RESERVE(run->items, run->capacity, run->n + 1)) {
        return ica_error_nomem(err, "the list of files");
    }
    run->items[run->n++] = move;
    return ICA_OK;
}

enum ica_status ica_folder_moves_run(struct ica_photo_moves *moves, struct ica_folder_plan *plan,
                                     struct ica_error *err)
{
    if (plan->n_files == 0) {
        return ICA_OK;
    }
    struct run run = {.moves = moves};
    struct ica_move_journal journal;
    enum ica_status status = ica_move_journal_open(&journal, moves->folder, true, err);
    (void)snprintf(run.name, sizeof run.name, RUN_PREFIX "%zu", journal.n_moves);
    status = status ? status : ica_folder_moves_list(moves, plan, add_move, &run, err);
    if (!status && run.n > 0) {
        status = ica_move_journal_add(&journal, run.items, run.n, err);
        status = status ? status : set_pending(moves->folder, true, err);
        status = status ? status : move_in(moves, run.items, run.n, false, err);
    }
    ica_move_journal_close(&journal);
    ica_scratch_clear(&run.texts);
    free(run.items);
    return status;
}

/* Where the entries of the last run begin; `*end` gets where they end. Collections may have added
 * others. */
static size_t find_last_run(const struct ica_move_journal *journal, size_t *end)
{
    const struct ica_move *all = journal->moves;
    *end = journal->n_moves;
    while (*end > 0 && !ica_text_starts_with(all[*end - 1].collection, RUN_PREFIX)) {
        --*end;
    }
    size_t first = *end;
    while (first > 0 && strcmp(all[first - 1].collection, all[*end - 1].collection) == 0) {
        first--;
    }
    return first;
}

enum ica_status ica_folder_moves_resume(struct ica_photo_moves *moves, struct ica_error *err)
{
    struct ica_move_journal journal;
    size_t end = 0;
    enum ica_status status = ica_move_journal_open(&journal, moves->folder, true, err);
    size_t first = find_last_run(&journal, &end);
    if (!status) {
        status = first < end ? move_in(moves, journal.moves + first, end - first, true, err)
                             : set_pending(moves->folder, false, err);
    }
    ica_move_journal_close(&journal);
    return status;
}

/* ---- Moving back ---- */

struct undoing {
    struct ica_photo_moves *moves;
    ica_visit_move *visit;
    void *context;
    struct ica_found_list files; /* all in the folder, by name; listed when first needed */
    bool has_files;
};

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
        const char *path = files->items[i].path;
        if (ica_path_is_within(path, self->moves->folder) && !check_may_move(path, NULL) &&
            ica_file_has_hash(path, move->sha256)) {
            return path;
        }
    }
    return NULL;
}

/* Remove what a killed copy has left beside the file at `path`, and then, as far as they are empty,
 * its folders after the first `kept` bytes. */
static void tidy_beside(const char *path, size_t kept)
{
    char folder[PATH_MAX];
    (void)snprintf(folder, sizeof folder, "%.*s", (int)(ica_path_name(path) - path), path);
    int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0) {
        ica_copy_clean(fd);
        (void)close(fd);
    }
    for (char *slash; (slash = strrchr(folder, '/')) && (size_t)(slash - folder) > kept;) {
        *slash = 0;
        (void)rmdir(folder);
    }
}

static enum ica_status undo(struct undoing *self, const struct ica_move *move)
{
    struct ica_error failure = {0};
    struct ends ends;
    enum ica_status status = find_ends(self->moves->folder, move, &ends, &failure);
    const char *away = ends.away;
    if (!status && !ica_path_exists(away) && !ica_file_has_hash(ends.home, move->sha256)) {
        const char *found = find_elsewhere(self, move);
        away = found ? found : away;
    }
    if (!status && self->visit && ica_path_exists(away)) {
        self->visit(self->context, away, ends.home);
    } else if (!status && !self->visit) {
        status = transfer(self->moves, away, ends.home, move->sha256, move->is_related, &failure);
        tidy_beside(away, strlen(self->moves->folder));
    }
    if (status && status != ICA_ECANCELLED) {
        ica_photo_moves_fail(self->moves, away ? away : move->to, &failure);
    }
    free(ends.home);
    free(ends.away);
    return status;
}

/* The entries that are not undone stay in the journal, but for files that are gone. */
static void undo_last_run(struct undoing *self, struct ica_move_journal *journal, size_t first,
                          size_t end)
{
    size_t n_left = first;
    bool is_photo_back = true; /* related files must not turn up beside another photo */
    for (size_t i = first; i < journal->n_moves; i++) {
        const struct ica_move move = journal->moves[i];
        bool is_tried = i < end && (!move.is_related || is_photo_back) &&
                        ica_monitor_step(self->moves->monitor, "moving", i - first, end - first);
        enum ica_status status = is_tried ? undo(self, &move) : ICA_ECANCELLED;
        bool is_settled = !status || status == ICA_ENOTFOUND;
        is_photo_back = move.is_related ? is_photo_back : is_settled;
        if (!is_settled) {
            journal->moves[n_left++] = move;
        }
    }
    journal->n_moves = n_left;
}

enum ica_status ica_folder_moves_undo(struct ica_photo_moves *moves, ica_visit_move *visit,
                                      void *context, struct ica_error *err)
{
    struct undoing self = {.moves = moves, .visit = visit, .context = context};
    struct ica_move_journal journal;
    size_t end = 0;
    enum ica_status status = ica_move_journal_open(&journal, moves->folder, false, err);
    size_t first = find_last_run(&journal, &end);
    if (status ? status == ICA_ENOTFOUND : first == end) {
        status = ica_error_set(err, ICA_ENOTFOUND, "No file was moved to %.300s by `cluster`.",
                               moves->folder);
    }
    status = status || visit ? status : set_pending(moves->folder, false, err);
    if (!status) {
        undo_last_run(&self, &journal, first, end);
        status = visit
                     ? ICA_OK
                     : ica_move_journal_replace(moves->folder, journal.moves, journal.n_moves, err);
    }
    ica_move_journal_close(&journal);
    ica_found_list_clear(&self.files);
    return status || ica_monitor_step(moves->monitor, "moving", end - first, end - first)
               ? status
               : ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
}
