/* SPDX-License-Identifier: Apache-2.0 */
/* Moves photos out of a collection's folder, and back, using a journal in the target folder.
 * Related files, such as sidecars, move with their photo. Nothing is overwritten. */
#include "cli/collections/copy_moves.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "application/collections/derived/clean_up.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "cli/console.h"
#include "cli/copies/copy_file.h"
#include "cli/copies/copy_inspection.h"
#include "cli/copies/move_journal.h"
#include "cli/interrupt.h"
#include "exports/companions.h"
#include "exports/confined_path.h"

void ica_move_tally_fail(struct ica_move_tally *tally, const char *path,
                         const struct ica_error *failure)
{
    ica_complain("%s was not moved: %s", path, failure->text);
    if (tally->n_failed++ == 0) {
        tally->failure = failure->status;
    }
}

enum ica_status ica_move_tally_end(const struct ica_move_tally *tally,
                                   const struct ica_collection_command *command, const char *id,
                                   const char *folder, enum ica_status status,
                                   struct ica_error *err)
{
    if (tally->n_photos > 0) {
        struct ica_error later = {0};
        enum ica_status updated = ica_collection_refresh(command, id, &later);
        printf("%zu %s now in %s\n", tally->n_photos,
               tally->n_photos == 1 ? "photo is" : "photos are", folder);
        if (updated && !status) {
            *err = later;
            status = updated;
        }
    }
    return status || tally->n_failed == 0
               ? status
               : ica_error_set(err, tally->failure, "%zu %s not moved.", tally->n_failed,
                               tally->n_failed == 1 ? "file was" : "files were");
}

/* ---- Moving photos out ----------------------------------------------------------------------- */

#define MAX_FILES (1 + ICA_MAX_COMPANIONS)

struct mover {
    const struct ica_collection_command *command;
    const struct ica_snapshot *snapshot;
    char *folder; /* owned; the collection's folder, with links resolved */
    char **paths; /* owned; one per image of the snapshot */
    struct ica_companions companions;
    struct ica_target_folder target;
    struct ica_move_journal journal;
    struct ica_move_tally tally;
};

/* A photo and the related files that go with it. */
struct plan {
    size_t n;
    const char *sources[MAX_FILES];
    char *targets[MAX_FILES]; /* owned */
    char hashes[MAX_FILES][ICA_SHA256_TEXT_SIZE];
    struct ica_move moves[MAX_FILES];
};

static const struct ica_collection_image *image_of(const struct mover *mover, size_t image)
{
    return &mover->snapshot->images->items[image];
}

/* Verify the photo and the copy that stays right before the move, as earlier moves take time. */
static enum ica_status check_pair(const struct mover *mover, struct ica_spare_photo spare,
                                  struct ica_error *err)
{
    struct ica_copy_facts moved_copy = {0};
    struct ica_copy_facts stays = {0};
    ica_copy_inspect(mover->paths[spare.image], image_of(mover, spare.image)->sha256, &moved_copy);
    if (moved_copy.is_changed || moved_copy.is_link) {
        return ica_error_set(err, ICA_ECONFLICT,
                             "It is missing, a link, or has changed since the last update.");
    }
    if (spare.keeper == SIZE_MAX) {
        return ICA_OK;
    }
    ica_copy_inspect(mover->paths[spare.keeper], image_of(mover, spare.keeper)->sha256, &stays);
    if (stays.is_changed || stays.is_link ||
        (moved_copy.device == stays.device && moved_copy.inode == stays.inode)) {
        return ica_error_set(err, ICA_ECONFLICT,
                             "%.300s, which is kept in its place, is missing, a link, or has "
                             "changed since the last update.",
                             image_of(mover, spare.keeper)->path);
    }
    const struct ica_collection_image *kept = image_of(mover, spare.keeper);
    if (kept->info.duration_ms && strcmp(kept->sha256, image_of(mover, spare.image)->sha256) == 0 &&
        !ica_files_have_same_bytes(mover->paths[spare.image], mover->paths[spare.keeper])) {
        return ica_error_set(err, ICA_ECONFLICT,
                             "It is not identical to %.300s, which is kept in its place.",
                             kept->path);
    }
    return ICA_OK;
}

static enum ica_status check_marks(const struct mover *mover, struct ica_spare_photo spare,
                                   const struct ica_photo_set *set, struct ica_error *err)
{
    const struct ica_collections_config *config =
        ica_collections_config(mover->command->tools.collections);
    const struct ica_fact_readers readers = {config->sidecar, config->takeout};
    int64_t known_ns =
        ica_clean_up_marks_known_until_ns(mover->snapshot, spare.image, spare.keeper);
    unsigned traits = ica_photo_traits(&image_of(mover, spare.image)->info.facts, set->paths[0]);
    return ica_photo_is_marked_since(&readers, set, traits, known_ns)
               ? ica_error_set(err, ICA_ECONFLICT,
                               "It was rated, described or edited after it was set aside.")
               : ICA_OK;
}

/* The target may be a parent of the collection's folder or the store, so a path below it could lead
 * into them. */
static enum ica_status check_destination(const struct mover *mover, const char *name,
                                         struct ica_error *err)
{
    char *path = ica_file_path(mover->target.path, name);
    enum ica_status status =
        path ? ica_collection_check_target(mover->command, mover->snapshot, path, err)
             : ica_error_nomem(err, "a path");
    free(path);
    return status;
}

/* Add the file `source`, which is to be called `name` below the target. */
static enum ica_status plan_file(struct mover *mover, struct plan *plan, const char *source,
                                 const char *name, struct ica_error *err)
{
    size_t i = plan->n;
    enum ica_status status = check_destination(mover, name, err);
    status = status ? status : ica_file_hash(source, plan->hashes[i], err);
    status = status ? status : ica_confined_path(&mover->target, name, "", &plan->targets[i], err);
    if (status) {
        return status;
    }
    plan->sources[i] = source;
    plan->moves[plan->n++] = (struct ica_move){
        .is_related = i > 0,
        .collection = mover->snapshot->collection.id,
        .folder = mover->snapshot->collection.folder,
        .from = source + strlen(mover->folder) + 1,
        .to = plan->targets[i] + strlen(mover->target.path) + 1,
        .sha256 = plan->hashes[i],
    };
    return ICA_OK;
}

/* Related file `i` follows the photo's new name, which may have gained a number. */
static enum ica_status plan_related(struct mover *mover, struct plan *plan,
                                    const struct ica_photo_set *set, size_t i,
                                    struct ica_error *err)
{
    const char *photo = plan->moves[0].to;
    const char *own = set->paths[i] + strlen(mover->folder) + 1;
    size_t stem = strlen(photo) - ica_size_min(strlen(set->suffixes[0]), strlen(photo));
    char *name = NULL;
    if (asprintf(&name, "%.*s%s", (int)stem, photo, set->suffixes[i]) < 0) {
        return ica_error_nomem(err, "a path");
    }
    enum ica_status status =
        plan_file(mover, plan, set->paths[i], i == set->marked ? own : name, err);
    free(name);
    return status;
}

static bool is_in_set(const struct ica_photo_set *set, const char *path)
{
    size_t i = 0;
    while (i < set->n && strcmp(set->paths[i], path) != 0) {
        i++;
    }
    return i < set->n;
}

static enum ica_status plan_photo(struct mover *mover, struct plan *plan,
                                  struct ica_spare_photo spare, struct ica_error *err)
{
    struct ica_photo_set set = ica_related_files_of(&mover->companions, mover->paths[spare.image]);
    struct ica_photo_set kept = {0};
    if (spare.keeper != SIZE_MAX) {
        kept = ica_related_files_of(&mover->companions, mover->paths[spare.keeper]);
    }
    enum ica_status status = ica_path_check_outside_library(set.paths[0], err);
    status = status ? status : check_pair(mover, spare, err);
    status = status ? status : check_marks(mover, spare, &set, err);
    if (!status) {
        status = plan_file(mover, plan, set.paths[0], image_of(mover, spare.image)->path, err);
    }
    for (size_t i = 1; i < set.n && !status; i++) {
        struct ica_copy_facts st = {0};
        ica_copy_inspect(set.paths[i], NULL, &st);
        if (!st.is_link && !ica_photo_set_shares(&set, i) && !is_in_set(&kept, set.paths[i])) {
            status = plan_related(mover, plan, &set, i, err);
        }
    }
    return status;
}

/* The photo first: if it stays, so do the others. Files that photos share go with the last one. */
static void execute_plan(struct mover *mover, const struct plan *plan)
{
    for (size_t i = 0; i < plan->n; i++) {
        struct ica_error failure = {0};
        if (!ica_move_file(plan->sources[i], plan->targets[i], &failure)) {
            continue;
        }
        ica_move_tally_fail(&mover->tally, plan->moves[i].from, &failure);
        if (i == 0) {
            return;
        }
    }
    mover->tally.n_photos++;
    ica_companions_forget(&mover->companions, plan->sources[0]);
}

/* Fails only if no further photo can be moved either. */
static enum ica_status move_photo(struct mover *mover, struct ica_spare_photo spare,
                                  struct ica_error *err)
{
    struct plan plan = {0};
    struct ica_error failure = {0};
    if (ica_interrupted()) {
        return ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    enum ica_status status =
        mover->journal.fd < 0
            ? ica_move_journal_open(&mover->journal, mover->target.path, true, err)
            : ICA_OK;
    if (!status && plan_photo(mover, &plan, spare, &failure)) {
        ica_move_tally_fail(&mover->tally, image_of(mover, spare.image)->path, &failure);
    } else if (!status) {
        status = ica_move_journal_add(&mover->journal, plan.moves, plan.n, err);
        if (!status) {
            execute_plan(mover, &plan);
        }
    }
    for (size_t i = 0; i < plan.n; i++) {
        free(plan.targets[i]);
    }
    return status;
}

static enum ica_status find_files(struct mover *mover, struct ica_error *err)
{
    const struct ica_snapshot_images *images = mover->snapshot->images;
    mover->folder = realpath(mover->snapshot->collection.folder, NULL);
    mover->paths = ica_array_new(images->n, sizeof *mover->paths);
    bool has_all = mover->folder && mover->paths;
    for (size_t i = 0; i < images->n && has_all; i++) {
        mover->paths[i] = ica_file_path(mover->folder, images->items[i].path);
        has_all = mover->paths[i] != NULL;
    }
    return has_all ? ica_companions_find(&mover->companions, (const char *const *)mover->paths,
                                         images->n, err)
                   : ica_error_nomem(err, "the paths");
}

static void moving_clear(struct mover *mover)
{
    for (size_t i = 0; i < mover->snapshot->images->n && mover->paths; i++) {
        free(mover->paths[i]);
    }
    free(mover->paths);
    free(mover->folder);
    ica_companions_clear(&mover->companions);
    ica_target_folder_clear(&mover->target);
    ica_move_journal_close(&mover->journal);
}

enum ica_status ica_copies_check_move(const struct ica_collection_command *command,
                                      const struct ica_snapshot *snapshot, const char *target,
                                      struct ica_error *err)
{
    return *snapshot->collection.folder
               ? ica_collection_check_target(command, snapshot, target, err)
               : ica_error_set(err, ICA_EINVALID,
                               "This collection has uploaded images and no folder, so there are no "
                               "files to move.");
}

enum ica_status ica_copies_move_out(const struct ica_collection_command *command,
                                    const struct ica_snapshot *snapshot,
                                    const struct ica_spare_photo spare[], size_t n,
                                    const char *target, struct ica_error *err)
{
    struct mover mover = {
        .command = command,
        .snapshot = snapshot,
        .target = {.path = target, .has_local_names = true},
        .journal.fd = -1,
    };
    enum ica_status status = find_files(&mover, err);
    for (size_t i = 0; i < n && !status; i++) {
        status = move_photo(&mover, spare[i], err);
    }
    moving_clear(&mover);
    status =
        ica_move_tally_end(&mover.tally, command, snapshot->collection.id, target, status, err);
    if (mover.tally.n_photos > 0 && !command->settings->quiet) {
        ica_complain("`collections %s %s --move-back %s` undoes this", command->settings->paths[0],
                     command->arguments[0], target);
    }
    return status;
}

/* ---- Moving photos back ---------------------------------------------------------------------- */

/* Anyone may have edited the journal, so its paths are checked against directory traversal, like
 * the names of uploads. */

struct restorer {
    const struct ica_collection *collection;
    const char *source;
    struct ica_move_tally tally;
};

/* The path of the journal's `name` below `folder`; NULL if it leads elsewhere. */
static char *path_below(const char *folder, const char *name)
{
    char relative[ICA_CONFINED_NAME_SIZE];
    ica_confined_name(relative, name, true, 0);
    char *path = strcmp(relative, name) == 0 ? ica_file_path(folder, relative) : NULL;
    if (path && !ica_path_is_within(path, folder)) {
        free(path);
        return NULL;
    }
    return path;
}

static bool exists(const char *path)
{
    struct stat st;
    return lstat(path, &st) == 0 || errno != ENOENT;
}

static bool has_hash(const char *path, const char *sha256)
{
    char found[ICA_SHA256_TEXT_SIZE];
    return !ica_file_hash(path, found, NULL) && strcmp(found, sha256) == 0;
}

static enum ica_status restore_file(struct restorer *restorer, const struct ica_move *move,
                                    const char *away, const char *home, struct ica_error *err)
{
    bool is_away = has_hash(away, move->sha256);
    /* It was never moved, or is back already; a move between disks may have left both. */
    if (exists(home) && (!exists(away) || has_hash(home, move->sha256))) {
        return ICA_OK;
    }
    if (!is_away) {
        return exists(away)
                   ? ica_error_set(err, ICA_ECONFLICT, "It has changed since it was moved.")
                   : ica_error_set(err, ICA_ENOTFOUND, "It is no longer there.");
    }
    enum ica_status status = ica_move_file(away, home, err);
    restorer->tally.n_photos += !status && !move->is_related;
    return status;
}

/* Move one file back. True on success. */
static bool undo(struct restorer *restorer, const struct ica_move *move)
{
    struct ica_error failure = {0};
    char *away = path_below(restorer->source, move->to);
    char *home = path_below(restorer->collection->folder, move->from);
    enum ica_status status =
        away && home ? restore_file(restorer, move, away, home, &failure)
                     : ica_error_set(&failure, ICA_EINVALID,
                                     "Its path in the journal points outside the folder.");
    if (status) {
        ica_move_tally_fail(&restorer->tally, move->to, &failure);
    }
    free(away);
    free(home);
    return !status;
}

/* Undo this collection's moves. Failed moves and those of other collections are gathered at the
 * front of `moves`; returns their count. */
static size_t undo_all(struct restorer *restorer, struct ica_move moves[], size_t n, size_t *n_own)
{
    const struct ica_collection *collection = restorer->collection;
    size_t n_left = 0;
    bool is_photo_back = true; /* related files must not turn up beside another photo */
    for (size_t i = 0; i < n; i++) {
        const struct ica_move move = moves[i];
        bool is_own = strcmp(move.collection, collection->id) == 0 ||
                      strcmp(move.folder, collection->folder) == 0;
        bool is_back = is_own && !ica_interrupted() && (!move.is_related || is_photo_back) &&
                       undo(restorer, &move);
        is_photo_back = move.is_related ? is_photo_back : is_back;
        *n_own += is_own;
        if (!is_back) {
            moves[n_left++] = move;
        }
    }
    return n_left;
}

enum ica_status ica_copies_move_back(const struct ica_collection_command *command,
                                     const struct ica_snapshot *snapshot, const char *source,
                                     struct ica_error *err)
{
    const struct ica_collection *collection = &snapshot->collection;
    struct restorer restorer = {.collection = collection, .source = source};
    struct ica_move_journal journal;
    size_t n_own = 0;
    if (!exists(collection->folder)) { /* a disk that is not mounted */
        return ica_error_set(err, ICA_ENOTFOUND, "The folder %.300s is missing.",
                             collection->folder);
    }
    enum ica_status status = ica_move_journal_open(&journal, source, false, err);
    if (!status) {
        size_t n_left = undo_all(&restorer, journal.moves, journal.n_moves, &n_own);
        status = n_own > 0
                     ? ica_move_journal_replace(source, journal.moves, n_left, err)
                     : ica_error_set(err, ICA_ENOTFOUND,
                                     "No file of this collection was moved to %.300s.", source);
    }
    if (!status && ica_interrupted()) {
        status = ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    ica_move_journal_close(&journal);
    return ica_move_tally_end(&restorer.tally, command, collection->id, collection->folder, status,
                              err);
}
