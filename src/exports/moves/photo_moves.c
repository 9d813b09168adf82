/* SPDX-License-Identifier: Apache-2.0 */
/* Moves photos out of a collection's folder, and back, using a journal in the target folder.
 * Related files, such as sidecars, move with their photo. Nothing is overwritten. */
#include "exports/moves/photo_moves.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/clean_up.h"
#include "application/media/media_file.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/clustering/index_sort.h"
#include "exports/companions.h"
#include "exports/confined_path.h"
#include "exports/copy_inspection.h"
#include "exports/copy_names.h"
#include "exports/moves/absent_disk.h"
#include "exports/moves/known_folders.h"
#include "exports/moves/move_undo.h"
#include "exports/moves/staying_files.h"
#include "support/files/folders.h"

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

/* ---- Moving photos out ----------------------------------------------------------------------- */

struct mover {
    struct ica_photo_moves *moves;
    const struct ica_snapshot *snapshot;
    char *folder; /* owned; the collection's folder, with links resolved */
    char **paths; /* owned; one per image of the snapshot */
    struct ica_companions companions;
    struct ica_stay_rules rules;
    struct ica_move_journal journal;
    struct ica_copy_folder destination; /* the folder below the target that is being filled */
    const char *last_path;              /* of the photo that it was opened for */
};

/* A photo and the related files that go with it. */
struct plan {
    struct ica_moved_shot shot;
    char hashes[1 + ICA_MAX_COMPANIONS][ICA_SHA256_TEXT_SIZE];
    struct ica_move entries[1 + ICA_MAX_COMPANIONS];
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
    char *path = ica_file_path(mover->moves->folder, name);
    enum ica_status status =
        path ? ica_target_check(mover->moves->collections, &mover->snapshot->collection, path, err)
             : ica_error_nomem(err, "a path");
    free(path);
    return status;
}

static void close_destination(struct mover *mover)
{
    ica_file_release(mover->destination.fd);
    ica_taken_names_clear(&mover->destination.names);
    mover->destination =
        (struct ica_copy_folder){.fd = -1, .keeps_names = true, .never_reuses = true};
    mover->last_path = NULL;
}

/* Open the folder that the image at the relative `path` goes to, unless it is open. */
static enum ica_status open_destination(struct mover *mover, const char *path,
                                        struct ica_error *err)
{
    if (mover->last_path && ica_path_compare_folders(mover->last_path, path) == 0) {
        return ICA_OK;
    }
    close_destination(mover);
    struct ica_copy_folder *destination = &mover->destination;
    enum ica_status status = check_destination(mover, path, err);
    status = status ? status
                    : ica_confined_folder_open(mover->moves->folder, path, &destination->fd, err);
    status = status ? status : ica_copy_folder_read(destination, err);
    mover->last_path = status ? NULL : path;
    if (!status) {
        char origin[2 * PATH_MAX];
        (void)snprintf(origin, sizeof origin, "%s/%.*s", mover->folder,
                       (int)ica_path_folder_length(path), path);
        ica_disk_remember(origin, ICA_DISK_ORIGIN);
    }
    return status;
}

/* Add the file `source`, which is to be called `name` in the open destination. */
static enum ica_status plan_file(struct mover *mover, struct plan *plan, const char *source,
                                 const char *name, struct ica_error *err)
{
    const char *target = mover->moves->folder;
    const char *from = source + strlen(mover->folder) + 1;
    size_t i = plan->shot.n;
    char *to = NULL;
    enum ica_status status = ica_file_hash(source, plan->hashes[i], err);
    if (!status &&
        asprintf(&to, "%s/%.*s%s", target, (int)ica_path_folder_length(from), from, name) < 0) {
        return ica_error_nomem(err, "a path");
    }
    status = status ? status
                    : ica_shot_add(&plan->shot, ica_text_copy(source), to, plan->hashes[i], err);
    if (!status) {
        plan->entries[i] = (struct ica_move){
            .is_related = i > 0,
            .collection = mover->snapshot->collection.id,
            .folder = mover->snapshot->collection.folder,
            .from = from,
            .to = to + strlen(target) + 1,
            .sha256 = plan->hashes[i],
        };
    }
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

static enum ica_status check_may_move(struct mover *mover, struct ica_spare_photo spare,
                                      const struct ica_photo_set *set, struct ica_error *err)
{
    struct ica_stay stay;
    enum ica_status status =
        ica_stay_find(&mover->rules, set->paths[0], strlen(mover->folder), &stay, err);
    status = status ? status : ica_stay_explain(stay, err);
    status = status ? status : check_pair(mover, spare, err);
    return status ? status : check_marks(mover, spare, set, err);
}

/* Files that photos share go with the last one. */
static enum ica_status plan_photo(struct mover *mover, struct plan *plan,
                                  struct ica_spare_photo spare, struct ica_error *err)
{
    const struct ica_photo_set set =
        ica_related_files_of(&mover->companions, mover->paths[spare.image]);
    struct ica_photo_set kept = {0};
    if (spare.keeper != SIZE_MAX) {
        kept = ica_related_files_of(&mover->companions, mover->paths[spare.keeper]);
    }
    struct ica_copy_names names;
    plan->shot.stamp = ica_file_stamp(set.paths[0]);
    enum ica_status status = check_may_move(mover, spare, &set, err);
    status = status ? status : open_destination(mover, image_of(mover, spare.image)->path, err);
    status = status ? status : ica_copy_folder_name(&mover->destination, &set, &names, err);
    for (size_t i = 0; i < set.n && !status; i++) {
        bool stays = i > 0 && (ica_path_is_link(set.paths[i]) || ica_photo_set_shares(&set, i) ||
                               is_in_set(&kept, set.paths[i]));
        status = stays ? ICA_OK : plan_file(mover, plan, set.paths[i], names.names[i], err);
    }
    return status;
}

/* Fails only if no further photo can be moved either. */
static enum ica_status move_photo(struct mover *mover, struct ica_spare_photo spare,
                                  struct ica_error *err)
{
    struct plan plan = {0};
    struct ica_error failure = {0};
    enum ica_status status = check_goes_on(mover->moves, err);
    if (!status && mover->journal.fd < 0) {
        status = ica_move_journal_open(&mover->journal, mover->moves->folder, true, err);
    }
    if (status) {
        return status;
    }
    bool stays = plan_photo(mover, &plan, spare, &failure) != ICA_OK;
    status = stays ? ICA_OK : ica_move_journal_add(&mover->journal, plan.entries, plan.shot.n, err);
    if (stays || (!status && ica_shot_move(mover->moves, &plan.shot, &failure))) {
        ica_photo_moves_fail(mover->moves, image_of(mover, spare.image)->path, &failure);
    } else if (!status) {
        ica_companions_forget(&mover->companions, mover->paths[spare.image]);
    }
    ica_shot_clear(&plan.shot);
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
    ica_stay_rules_clear(&mover->rules);
    close_destination(mover);
    ica_move_journal_close(&mover->journal);
}

static enum ica_status check_move_out(const struct ica_photo_moves *moves, struct ica_error *err)
{
    enum ica_status status = check_has_folder(moves, err);
    return status ? status
                  : ica_target_check(moves->collections, &moves->snapshot->collection,
                                     moves->folder, err);
}

struct spare_list {
    const struct ica_spare_photo *photos;
    const struct ica_collection_image *images;
};

/* So that each folder of the target is read once. */
static int by_folder(const void *context, size_t a, size_t b)
{
    const struct spare_list *list = context;
    return ica_path_compare_folders(list->images[list->photos[a].image].path,
                                    list->images[list->photos[b].image].path);
}

enum ica_status ica_photos_move_out(struct ica_photo_moves *moves,
                                    const struct ica_spare_photo spare[], size_t n,
                                    struct ica_error *err)
{
    struct mover mover = {
        .moves = moves,
        .snapshot = moves->snapshot,
        .rules = {.takes_catalogued = moves->takes_catalogued, .trusts_input_folders = true},
        .journal = ICA_CLOSED_JOURNAL,
        .destination.fd = -1,
    };
    struct ica_scratch memory = {0};
    const struct spare_list list = {spare, moves->snapshot->images->items};
    const size_t *order = ica_index_order(n, by_folder, &list, &memory);
    enum ica_status status =
        order ? check_move_out(moves, err) : ica_error_nomem(err, "the images");
    if (!status && n > 0) {
        status = ica_disk_check(moves->folder, ICA_DISK_MOVE_TARGET, err);
    }
    if (!status && n > 0) {
        ica_disk_remember(moves->folder, ICA_DISK_MOVE_TARGET);
        ica_known_target_set(moves->snapshot->collection.id, moves->folder, ICA_TARGET_IN_USE);
        status = find_files(&mover, err);
    }
    for (size_t i = 0; i < n && order && !status; i++) {
        status = move_photo(&mover, spare[order[i]], err);
    }
    ica_scratch_clear(&memory);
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

static bool belongs_to(const struct ica_move *move, const struct ica_collection *collection)
{
    return strcmp(move->collection, collection->id) == 0 ||
           strcmp(move->folder, collection->folder) == 0;
}

static enum ica_status refuse_unknown(const struct ica_photo_moves *moves, struct ica_error *err)
{
    return ica_error_set(err, ICA_ENOTFOUND, "No file of this collection was moved to %.300s.",
                         moves->folder);
}

static enum ica_status check_origins(const struct ica_photo_moves *moves,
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
    enum ica_status status =
        n > 0 ? ica_disk_check_origins(moves, paths, n, err) : refuse_unknown(moves, err);
    free(paths);
    return status;
}

struct choice {
    const struct ica_collection *collection;
    bool (*is_wanted)(const struct ica_move *move, void *context); /* NULL: all are */
    void *context;
};

static bool is_chosen(const struct ica_move *move, const void *context)
{
    const struct choice *choice = context;
    return belongs_to(move, choice->collection) &&
           (!choice->is_wanted || choice->is_wanted(move, choice->context));
}

static bool has_any_move(const struct ica_move_journal *journal,
                         const struct ica_collection *collection)
{
    size_t i = 0;
    while (i < journal->n_moves && !belongs_to(&journal->moves[i], collection)) {
        i++;
    }
    return i < journal->n_moves;
}

/* `when_empty` is what the folder becomes if none of the collection's photos is left in it. */
static enum ica_status move_back(struct ica_photo_moves *moves, const struct choice *choice,
                                 enum ica_target_state when_empty, struct ica_error *err)
{
    const char *home = choice->collection->folder;
    enum ica_status status = check_has_folder(moves, err);
    if (status) {
        return status;
    }
    if (!ica_path_exists(home)) { /* a disk that is not mounted */
        return ica_error_set(err, ICA_ENOTFOUND, "The folder %.300s is missing.", home);
    }
    struct ica_move_journal journal;
    status = ica_move_journal_open(&journal, moves->folder, false, err);
    status = status == ICA_ENOTFOUND ? refuse_unknown(moves, err) : status;
    status = status ? status : check_origins(moves, &journal, err);
    if (!status) {
        const struct ica_undo_order order = {is_chosen, choice, home};
        status = ica_moves_undo_chosen(moves, &journal, &order, err);
        enum ica_status saved = ica_move_journal_save(&journal, moves->folder, status ? NULL : err);
        status = status ? status : saved;
    }
    if (!status && !has_any_move(&journal, choice->collection)) {
        ica_known_target_set(choice->collection->id, moves->folder, when_empty);
    }
    ica_move_journal_close(&journal);
    return status;
}

enum ica_status ica_photos_move_back(struct ica_photo_moves *moves, struct ica_error *err)
{
    const struct choice all = {.collection = &moves->snapshot->collection};
    if (ica_known_target_find(all.collection->id, moves->folder) == ICA_TARGET_EMPTIED &&
        ica_photos_count_moved(all.collection, moves->folder) == 0) {
        ica_known_target_set(all.collection->id, moves->folder, ICA_TARGET_UNKNOWN);
        return ICA_OK;
    }
    return move_back(moves, &all, ICA_TARGET_UNKNOWN, err);
}

enum ica_status ica_photos_move_some_back(struct ica_photo_moves *moves,
                                          bool (*is_wanted)(const struct ica_move *move,
                                                            void *context),
                                          void *context, struct ica_error *err)
{
    const struct choice some = {&moves->snapshot->collection, is_wanted, context};
    return move_back(moves, &some, ICA_TARGET_EMPTIED, err);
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
