/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/collections/copy_moves.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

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

struct moving {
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

static const struct ica_collection_image *image_of(const struct moving *moving, size_t image)
{
    return &moving->snapshot->images->items[image];
}

/* Verify the photo and the copy that stays right before the move, as earlier moves take time. */
static enum ica_status check_pair(const struct moving *moving, struct ica_spare_photo spare,
                                  struct ica_error *err)
{
    struct ica_copy_facts goes = {0};
    struct ica_copy_facts stays = {0};
    ica_copy_inspect(moving->paths[spare.image], image_of(moving, spare.image)->sha256, &goes);
    if (goes.is_changed || goes.is_link) {
        return ica_error_set(err, ICA_ECONFLICT,
                             "It is missing, a link, or has changed since the last update.");
    }
    if (spare.keeper == SIZE_MAX) {
        return ICA_OK;
    }
    ica_copy_inspect(moving->paths[spare.keeper], image_of(moving, spare.keeper)->sha256, &stays);
    if (stays.is_changed || stays.is_link ||
        (goes.device == stays.device && goes.inode == stays.inode)) {
        return ica_error_set(err, ICA_ECONFLICT,
                             "%.300s, which is kept in its place, is missing, a link, or has "
                             "changed since the last update.",
                             image_of(moving, spare.keeper)->path);
    }
    return ICA_OK;
}

/* The target may be a parent of the collection's folder or the store, so a path below it could lead
 * into them. */
static enum ica_status check_place(const struct moving *moving, const char *name,
                                   struct ica_error *err)
{
    char *path = ica_file_path(moving->target.path, name);
    enum ica_status status =
        path ? ica_collection_check_target(moving->command, moving->snapshot, path, err)
             : ica_error_nomem(err, "a path");
    free(path);
    return status;
}

/* Add the file `source`, which is to be called `name` below the target. */
static enum ica_status plan_file(struct moving *moving, struct plan *plan, const char *source,
                                 const char *name, struct ica_error *err)
{
    size_t i = plan->n;
    enum ica_status status = check_place(moving, name, err);
    status = status ? status : ica_file_hash(source, plan->hashes[i], err);
    status = status ? status : ica_confined_path(&moving->target, name, "", &plan->targets[i], err);
    if (status) {
        return status;
    }
    plan->sources[i] = source;
    plan->moves[plan->n++] = (struct ica_move){
        .is_related = i > 0,
        .collection = moving->snapshot->collection.id,
        .folder = moving->snapshot->collection.folder,
        .from = source + strlen(moving->folder) + 1,
        .to = plan->targets[i] + strlen(moving->target.path) + 1,
        .sha256 = plan->hashes[i],
    };
    return ICA_OK;
}

/* Related file `i` follows the photo's new name, which may have gained a number. */
static enum ica_status plan_related(struct moving *moving, struct plan *plan,
                                    const struct ica_photo_set *set, size_t i,
                                    struct ica_error *err)
{
    const char *photo = plan->moves[0].to;
    const char *own = set->paths[i] + strlen(moving->folder) + 1;
    size_t stem = strlen(photo) - ica_size_min(strlen(set->suffixes[0]), strlen(photo));
    char *name = NULL;
    if (asprintf(&name, "%.*s%s", (int)stem, photo, set->suffixes[i]) < 0) {
        return ica_error_nomem(err, "a path");
    }
    enum ica_status status =
        plan_file(moving, plan, set->paths[i], i == set->marked ? own : name, err);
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

static enum ica_status plan_photo(struct moving *moving, struct plan *plan,
                                  struct ica_spare_photo spare, struct ica_error *err)
{
    struct ica_photo_set set =
        ica_related_files_of(&moving->companions, moving->paths[spare.image]);
    struct ica_photo_set kept = {0};
    if (spare.keeper != SIZE_MAX) {
        kept = ica_related_files_of(&moving->companions, moving->paths[spare.keeper]);
    }
    enum ica_status status = check_pair(moving, spare, err);
    if (!status) {
        status = plan_file(moving, plan, set.paths[0], image_of(moving, spare.image)->path, err);
    }
    for (size_t i = 1; i < set.n && !status; i++) {
        struct ica_copy_facts facts = {0};
        ica_copy_inspect(set.paths[i], NULL, &facts);
        if (!facts.is_link && !ica_photo_set_shares(&set, i) && !is_in_set(&kept, set.paths[i])) {
            status = plan_related(moving, plan, &set, i, err);
        }
    }
    return status;
}

/* The photo first: if it stays, so do the others. Files that photos share go with the last one. */
static void carry_out(struct moving *moving, const struct plan *plan)
{
    for (size_t i = 0; i < plan->n; i++) {
        struct ica_error failure = {0};
        if (!ica_move_file(plan->sources[i], plan->targets[i], &failure)) {
            continue;
        }
        ica_move_tally_fail(&moving->tally, plan->moves[i].from, &failure);
        if (i == 0) {
            return;
        }
    }
    moving->tally.n_photos++;
    ica_companions_forget(&moving->companions, plan->sources[0]);
}

/* Fails only if no further photo can be moved either. */
static enum ica_status move_photo(struct moving *moving, struct ica_spare_photo spare,
                                  struct ica_error *err)
{
    struct plan plan = {0};
    struct ica_error failure = {0};
    if (ica_interrupted()) {
        return ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    enum ica_status status =
        moving->journal.fd < 0
            ? ica_move_journal_open(&moving->journal, moving->target.path, true, err)
            : ICA_OK;
    if (!status && plan_photo(moving, &plan, spare, &failure)) {
        ica_move_tally_fail(&moving->tally, image_of(moving, spare.image)->path, &failure);
    } else if (!status) {
        status = ica_move_journal_add(&moving->journal, plan.moves, plan.n, err);
        if (!status) {
            carry_out(moving, &plan);
        }
    }
    for (size_t i = 0; i < plan.n; i++) {
        free(plan.targets[i]);
    }
    return status;
}

static enum ica_status find_files(struct moving *moving, struct ica_error *err)
{
    const struct ica_snapshot_images *images = moving->snapshot->images;
    moving->folder = realpath(moving->snapshot->collection.folder, NULL);
    moving->paths = ica_array_new(images->n, sizeof *moving->paths);
    bool has_all = moving->folder && moving->paths;
    for (size_t i = 0; i < images->n && has_all; i++) {
        moving->paths[i] = ica_file_path(moving->folder, images->items[i].path);
        has_all = moving->paths[i] != NULL;
    }
    return has_all ? ica_companions_find(&moving->companions, (const char *const *)moving->paths,
                                         images->n, err)
                   : ica_error_nomem(err, "the paths");
}

static void moving_clear(struct moving *moving)
{
    for (size_t i = 0; i < moving->snapshot->images->n && moving->paths; i++) {
        free(moving->paths[i]);
    }
    free(moving->paths);
    free(moving->folder);
    ica_companions_clear(&moving->companions);
    ica_target_folder_clear(&moving->target);
    ica_move_journal_close(&moving->journal);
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
    struct moving moving = {
        .command = command,
        .snapshot = snapshot,
        .target = {.path = target, .has_local_names = true},
        .journal.fd = -1,
    };
    enum ica_status status = find_files(&moving, err);
    for (size_t i = 0; i < n && !status; i++) {
        status = move_photo(&moving, spare[i], err);
    }
    moving_clear(&moving);
    status =
        ica_move_tally_end(&moving.tally, command, snapshot->collection.id, target, status, err);
    if (moving.tally.n_photos > 0 && !command->settings->quiet) {
        ica_complain("`collections %s %s --move-back %s` undoes this", command->settings->paths[0],
                     command->arguments[0], target);
    }
    return status;
}

/* ---- Moving photos back ---------------------------------------------------------------------- */

/* Anyone may have edited the journal, so its paths are checked against directory traversal, like
 * the names of uploads. */

struct returning {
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
    struct stat facts;
    return lstat(path, &facts) == 0 || errno != ENOENT;
}

static bool has_hash(const char *path, const char *sha256)
{
    char found[ICA_SHA256_TEXT_SIZE];
    return !ica_file_hash(path, found, NULL) && strcmp(found, sha256) == 0;
}

static enum ica_status put_back(struct returning *returning, const struct ica_move *move,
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
    returning->tally.n_photos += !status && !move->is_related;
    return status;
}

/* Move one file back. True on success. */
static bool undo(struct returning *returning, const struct ica_move *move)
{
    struct ica_error failure = {0};
    char *away = path_below(returning->source, move->to);
    char *home = path_below(returning->collection->folder, move->from);
    enum ica_status status =
        away && home ? put_back(returning, move, away, home, &failure)
                     : ica_error_set(&failure, ICA_EINVALID,
                                     "Its path in the journal points outside the folder.");
    if (status) {
        ica_move_tally_fail(&returning->tally, move->to, &failure);
    }
    free(away);
    free(home);
    return !status;
}

/* Undo this collection's moves. Failed moves and those of other collections are gathered at the
 * front of `moves`; returns their count. */
static size_t undo_all(struct returning *returning, struct ica_move moves[], size_t n,
                       size_t *n_own)
{
    const struct ica_collection *collection = returning->collection;
    size_t n_left = 0;
    bool is_photo_back = true; /* related files must not turn up beside another photo */
    for (size_t i = 0; i < n; i++) {
        const struct ica_move move = moves[i];
        bool is_own = strcmp(move.collection, collection->id) == 0 ||
                      strcmp(move.folder, collection->folder) == 0;
        bool is_back = is_own && !ica_interrupted() && (!move.is_related || is_photo_back) &&
                       undo(returning, &move);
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
    struct returning returning = {.collection = collection, .source = source};
    struct ica_move_journal journal;
    size_t n_own = 0;
    if (!exists(collection->folder)) { /* a disk that is not mounted */
        return ica_error_set(err, ICA_ENOTFOUND, "The folder %.300s is missing.",
                             collection->folder);
    }
    enum ica_status status = ica_move_journal_open(&journal, source, false, err);
    if (!status) {
        size_t n_left = undo_all(&returning, journal.moves, journal.n_moves, &n_own);
        status = n_own > 0
                     ? ica_move_journal_replace(source, journal.moves, n_left, err)
                     : ica_error_set(err, ICA_ENOTFOUND,
                                     "No file of this collection was moved to %.300s.", source);
    }
    if (!status && ica_interrupted()) {
        status = ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    ica_move_journal_close(&journal);
    return ica_move_tally_end(&returning.tally, command, collection->id, collection->folder, status,
                              err);
}
