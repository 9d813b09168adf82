/* SPDX-License-Identifier: Apache-2.0 */
/* Moves photos out of a collection's folder, and back, using a journal in the target folder.
 * Related files, such as sidecars, move with their photo. Nothing is overwritten. */
#include "exports/moves/photo_moves.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/clean_up.h"
#include "application/media/media_file.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "exports/companions.h"
#include "exports/confined_path.h"
#include "exports/copy_file.h"
#include "exports/copy_inspection.h"
#include "exports/moves/absent_disk.h"
#include "exports/moves/move_journal.h"

enum ica_status ica_target_check(const struct ica_collections *collections,
                                 const struct ica_collection *collection, const char *target,
                                 struct ica_error *err)
{
    const char *store_folder = ica_collections_config(collections)->store_folder;
    if (*target && ica_path_is_within(target, collection->folder)) {
        return ica_error_set(err, ICA_EINVALID,
                             "%.300s is in the collection's folder, so the files would be added "
                             "again. Choose a folder outside it.",
                             target);
    }
    return *target && store_folder && ica_path_is_within(target, store_folder)
               ? ica_error_set(err, ICA_EINVALID,
                               "%.300s is in the collection store. Choose a folder outside it.",
                               target)
               : ica_path_check_outside_library(target, err);
}

static enum ica_status check_has_folder(const struct ica_photo_moves *moves, struct ica_error *err)
{
    return *moves->snapshot->collection.folder
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "This collection has uploaded images and no folder, so there are no "
                               "files to move.");
}

static enum ica_status check_goes_on(const struct ica_photo_moves *moves, struct ica_error *err)
{
    return ica_monitor_step(moves->monitor, "moving", moves->n_photos, 0)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
}

void ica_photo_moves_fail(struct ica_photo_moves *moves, const char *path,
                          const struct ica_error *failure)
{
    moves->report(moves->context, path, failure);
    if (moves->n_failed++ == 0) {
        moves->first_failure = failure->status;
    }
}

/* ---- Moving photos out ----------------------------------------------------------------------- */

#define MAX_FILES (1 + ICA_MAX_COMPANIONS)

struct mover {
    struct ica_photo_moves *moves;
    const struct ica_snapshot *snapshot;
    char *folder; /* owned; the collection's folder, with links resolved */
    char **paths; /* owned; one per image of the snapshot */
    struct ica_companions companions;
    struct ica_target_folder target;
    struct ica_move_journal journal;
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
    if (!ica_media_hash_is_whole(&kept->info) &&
        strcmp(kept->sha256, image_of(mover, spare.image)->sha256) == 0 &&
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
    const struct ica_collections_config *config = ica_collections_config(mover->moves->collections);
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
        path ? ica_target_check(mover->moves->collections, &mover->snapshot->collection, path, err)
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
        if (!ica_move_file(plan->sources[i], plan->targets[i], mover->moves->monitor, &failure)) {
            continue;
        }
        ica_photo_moves_fail(mover->moves, plan->moves[i].from, &failure);
        if (i == 0) {
            return;
        }
    }
    mover->moves->n_photos++;
    ica_companions_forget(&mover->companions, plan->sources[0]);
}

/* Fails only if no further photo can be moved either. */
static enum ica_status move_photo(struct mover *mover, struct ica_spare_photo spare,
                                  struct ica_error *err)
{
    struct plan plan = {0};
    struct ica_error failure = {0};
    enum ica_status status = check_goes_on(mover->moves, err);
    if (!status && mover->journal.fd < 0) {
        status = ica_move_journal_open(&mover->journal, mover->target.path, true, err);
    }
    if (!status && plan_photo(mover, &plan, spare, &failure)) {
        ica_photo_moves_fail(mover->moves, image_of(mover, spare.image)->path, &failure);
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
    if (!mover->folder) {
        return ica_error_prefix_errno(err, errno, "%.300s: ", mover->snapshot->collection.folder);
    }
    mover->paths = ica_array_new(images->n, sizeof *mover->paths);
    bool has_all = mover->paths != NULL;
    for (size_t i = 0; i < images->n && has_all; i++) {
        mover->paths[i] = ica_file_path(mover->folder, images->items[i].path);
        has_all = mover->paths[i] != NULL;
    }
    return has_all ? ica_companions_find(&mover->companions, (const char *const *)mover->paths,
                                         images->n, err)
                   : ica_error_nomem(err, "the paths");
}

static void mover_clear(struct mover *mover)
{
    ica_texts_free(mover->paths, mover->snapshot->images->n);
    free(mover->folder);
    ica_companions_clear(&mover->companions);
    ica_target_folder_clear(&mover->target);
    ica_move_journal_close(&mover->journal);
}

static enum ica_status check_move_out(const struct ica_photo_moves *moves, struct ica_error *err)
{
    enum ica_status status = check_has_folder(moves, err);
    return status ? status
                  : ica_target_check(moves->collections, &moves->snapshot->collection,
                                     moves->folder, err);
}

enum ica_status ica_photos_move_out(struct ica_photo_moves *moves,
                                    const struct ica_spare_photo spare[], size_t n,
                                    struct ica_error *err)
{
    struct mover mover = {
        .moves = moves,
        .snapshot = moves->snapshot,
        .target = {.path = moves->folder, .has_local_names = true},
        .journal.fd = -1,
    };
    enum ica_status status = check_move_out(moves, err);
    status = status || n == 0 ? status : ica_disk_check_target(moves, err);
    status = status ? status : find_files(&mover, err);
    for (size_t i = 0; i < n && !status; i++) {
        status = move_photo(&mover, spare[i], err);
    }
    mover_clear(&mover);
    return status;
}

enum ica_status ica_photos_move_aside(struct ica_photo_moves *moves, struct ica_error *err)
{
    const struct ica_snapshot *snapshot = moves->snapshot;
    enum ica_status status = check_move_out(moves, err);
    if (status) {
        return status;
    }
    struct ica_spare_photo *spare = ica_array_new(snapshot->images->n, sizeof *spare);
    if (!spare) {
        return ica_error_nomem(err, "the images");
    }
    struct ica_clean_up rechecked;
    status = ica_clean_up_recheck(&rechecked, moves->collections, snapshot, moves->monitor, err);
    size_t n = 0;
    for (size_t i = 0; i < snapshot->images->n && !status; i++) {
        if (!snapshot->marks[i].is_aside) {
            continue;
        }
        struct ica_error failure = {0};
        spare[n].image = i;
        if (ica_clean_up_check_removal(&rechecked, i, &spare[n].keeper, &failure)) {
            ica_photo_moves_fail(moves, snapshot->images->items[i].path, &failure);
        } else {
            n++;
        }
    }
    status = status ? status : ica_photos_move_out(moves, spare, n, err);
    ica_clean_up_clear(&rechecked);
    free(spare);
    return status;
}

/* ---- Moving photos back ---------------------------------------------------------------------- */

static enum ica_status restore_file(struct ica_photo_moves *moves, const struct ica_move *move,
                                    const char *away, const char *home, struct ica_error *err)
{
    bool is_away = ica_file_has_hash(away, move->sha256);
    /* It was never moved, or is back already; a move between disks may have left both. */
    if (ica_path_exists(home) &&
        (!ica_path_exists(away) || ica_file_has_hash(home, move->sha256))) {
        return ICA_OK;
    }
    if (!is_away) {
        return ica_path_exists(away)
                   ? ica_error_set(err, ICA_ECONFLICT, "It has changed since it was moved.")
                   : ica_error_set(err, ICA_ENOTFOUND, "It is no longer there.");
    }
    enum ica_status status = ica_move_file(away, home, moves->monitor, err);
    moves->n_photos += !status && !move->is_related;
    return status;
}

/* Move one file back, if the collection's folder still has that inode. True on success. */
static bool undo(struct ica_photo_moves *moves, const struct ica_move *move, uint64_t inode)
{
    struct ica_error failure = {0};
    if (ica_file_stamp(moves->snapshot->collection.folder).inode != inode) {
        (void)ica_error_set(&failure, ICA_ENOTFOUND, "The collection's disk is no longer mounted.");
        ica_photo_moves_fail(moves, move->to, &failure);
        return false;
    }
    char *away = ica_move_path(moves->folder, move->to);
    char *home = ica_move_path(moves->snapshot->collection.folder, move->from);
    enum ica_status status =
        away && home ? restore_file(moves, move, away, home, &failure)
                     : ica_error_set(&failure, ICA_EINVALID,
                                     "Its path in the journal points outside the folder.");
    if (status) {
        ica_photo_moves_fail(moves, move->to, &failure);
    }
    free(away);
    free(home);
    return !status;
}

static bool belongs_to(const struct ica_move *move, const struct ica_collection *collection)
{
    return strcmp(move->collection, collection->id) == 0 ||
           strcmp(move->folder, collection->folder) == 0;
}

static enum ica_status check_disks(const struct ica_photo_moves *moves,
                                   const struct ica_move_journal *journal, struct ica_error *err)
{
    const char **paths = ica_array_new(journal->n_moves, sizeof *paths);
    if (!paths) {
        return ica_error_nomem(err, "the paths");
    }
    size_t n = 0;
    for (size_t i = 0; i < journal->n_moves; i++) {
        paths[n] = journal->moves[i].from;
        n += belongs_to(&journal->moves[i], &moves->snapshot->collection);
    }
    enum ica_status status = ica_disk_check_origins(moves, paths, n, err);
    free(paths);
    return status;
}

/* Undo this collection's moves. Failed moves and those of other collections are gathered at the
 * front of the journal's list; returns their count. */
static size_t undo_all(struct ica_photo_moves *moves, struct ica_move_journal *journal,
                       size_t *n_own)
{
    size_t n_left = 0;
    uint64_t inode = ica_file_stamp(moves->snapshot->collection.folder).inode;
    bool is_photo_back = true; /* related files must not turn up beside another photo */
    for (size_t i = 0; i < journal->n_moves; i++) {
        const struct ica_move move = journal->moves[i];
        bool is_own = belongs_to(&move, &moves->snapshot->collection);
        bool is_back = is_own && !check_goes_on(moves, NULL) &&
                       (!move.is_related || is_photo_back) && undo(moves, &move, inode);
        is_photo_back = move.is_related ? is_photo_back : is_back;
        *n_own += is_own;
        if (!is_back) {
            journal->moves[n_left++] = move;
        }
    }
    return n_left;
}

enum ica_status ica_photos_move_back(struct ica_photo_moves *moves, struct ica_error *err)
{
    const char *home = moves->snapshot->collection.folder;
    enum ica_status status = check_has_folder(moves, err);
    if (status) {
        return status;
    }
    if (!ica_path_exists(home)) { /* a disk that is not mounted */
        return ica_error_set(err, ICA_ENOTFOUND, "The folder %.300s is missing.", home);
    }
    struct ica_move_journal journal;
    size_t n_own = 0;
    status = ica_move_journal_open(&journal, moves->folder, false, err);
    status = status ? status : check_disks(moves, &journal, err);
    size_t n_left = status ? 0 : undo_all(moves, &journal, &n_own);
    if (n_own > 0) {
        status = ica_move_journal_replace(moves->folder, journal.moves, n_left, err);
    } else if (!status || (status == ICA_ENOTFOUND && journal.fd < 0)) {
        status = ica_error_set(err, ICA_ENOTFOUND,
                               "No file of this collection was moved to %.300s.", moves->folder);
    }
    ica_move_journal_close(&journal);
    return status ? status : check_goes_on(moves, err);
}

size_t ica_photos_count_moved(const struct ica_collection *collection, const char *folder)
{
    struct ica_move_journal journal;
    struct ica_error ignored = {0};
    size_t n = 0;
    bool is_open = !ica_move_journal_open(&journal, folder, false, &ignored);
    for (size_t i = 0; is_open && i < journal.n_moves; i++) {
        const struct ica_move *move = &journal.moves[i];
        if (!move->is_related && belongs_to(move, collection)) {
            char *away = ica_move_path(folder, move->to);
            n += away && ica_path_exists(away);
            free(away);
        }
    }
    ica_move_journal_close(&journal);
    return n;
}
