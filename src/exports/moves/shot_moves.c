/* SPDX-License-Identifier: Apache-2.0 */
/* The journal only says what was intended, so each step is decided by what is on the disk. */
#include "exports/moves/shot_moves.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "exports/copy_file.h"

void ica_photo_moves_fail(struct ica_photo_moves *moves, const char *path,
                          const struct ica_error *failure)
{
    moves->report(moves->context, path, failure);
    if (moves->n_failed++ == 0) {
        moves->first_failure = failure->status;
    }
}

enum ica_status ica_shot_add(struct ica_moved_shot *shot, char *from, char *to, const char *sha256,
                             struct ica_error *err)
{
    if (!from || !to) {
        free(from);
        free(to);
        return ica_error_set(err, ICA_EINVALID,
                             "Its path in the journal points outside the folder.");
    }
    shot->files[shot->n++] = (struct ica_moved_file){from, to, sha256};
    return ICA_OK;
}

void ica_shot_clear(struct ica_moved_shot *shot)
{
    for (size_t i = 0; i < shot->n; i++) {
        free(shot->files[i].from);
        free(shot->files[i].to);
    }
    shot->n = 0;
}

/* ---- Deciding ---- */

enum step {
    NO_STEP,
    MOVE,
    COMPLETE, /* the file is in both places, as after a kill during a move across disks */
};

/* For a file that is to leave its place. */
static enum ica_status choose_step(const struct ica_moved_file *file, enum step *out,
                                   struct ica_error *err)
{
    *out = !ica_path_exists(file->to)                              ? MOVE
           : ica_is_copy_of(file->from, false, AT_FDCWD, file->to) ? COMPLETE
                                                                   : NO_STEP;
    return *out ? ICA_OK : ica_error_set(err, ICA_EINVALID, "%.300s already exists.", file->to);
}

static bool is_unchanged(const struct ica_moved_shot *shot)
{
    const struct ica_moved_file *photo = &shot->files[0];
    const struct ica_file_stamp now = ica_file_stamp(photo->from);
    return (now.inode && memcmp(&now, &shot->stamp, sizeof now) == 0) ||
           ica_file_has_hash(photo->from, photo->sha256);
}

/* `*is_replaced`: the photo has moved already, and another has taken its old name. */
static enum ica_status plan_photo(const struct ica_moved_shot *shot, enum step *out,
                                  bool *is_replaced, struct ica_error *err)
{
    const struct ica_moved_file *photo = &shot->files[0];
    if (!ica_path_exists(photo->from)) {
        return ica_path_exists(photo->to)
                   ? ICA_OK
                   : ica_error_set(err, ICA_ENOTFOUND, "It is no longer there.");
    }
    if (is_unchanged(shot)) {
        return choose_step(photo, out, err);
    }
    *is_replaced = ica_file_has_hash(photo->to, photo->sha256);
    return *is_replaced ? ICA_OK
                        : ica_error_set(err, ICA_ECONFLICT, "It has changed since it was %s.",
                                        shot->is_going_back ? "moved" : "read");
}

/* Beside a photo that has taken the old name, a related file may be that photo's. */
static bool is_left_behind(const struct ica_moved_file *file)
{
    return !ica_path_exists(file->to) && file->sha256 &&
           ica_file_has_hash(file->from, file->sha256);
}

static enum ica_status plan(const struct ica_moved_shot *shot, enum step steps[],
                            struct ica_error *err)
{
    bool is_replaced = false;
    enum ica_status status = plan_photo(shot, &steps[0], &is_replaced, err);
    for (size_t i = 1; i < shot->n && !status; i++) {
        const struct ica_moved_file *file = &shot->files[i];
        if (is_replaced ? is_left_behind(file) : ica_path_exists(file->from)) {
            status = choose_step(file, &steps[i], err);
            status = steps[0] == NO_STEP ? ICA_OK : status; /* there is no photo to hold back */
        }
    }
    return status;
}

/* ---- Moving ---- */

/* A journal lacks the related files that a photo has gained, and they can be found only while the
 * photo is beside them. So on the way back, it goes last. */
static size_t in_turn(const struct ica_moved_shot *shot, size_t turn)
{
    return shot->is_going_back ? shot->n - 1 - turn : turn;
}

/* Reverse the first `n_turns` steps, even after Ctrl-C. A file that cannot return is still in the
 * journal, so a resume or an undo finds it. */
static void take_back(const struct ica_moved_shot *shot, const enum step steps[], size_t n_turns)
{
    for (size_t turn = n_turns; turn-- > 0;) {
        size_t i = in_turn(shot, turn);
        if (steps[i] == MOVE) {
            (void)!ica_move_file(shot->files[i].to, shot->files[i].from, NULL, NULL);
        }
    }
}

static enum ica_status take_steps(const struct ica_moved_shot *shot, const enum step steps[],
                                  const struct ica_monitor *monitor, struct ica_error *err)
{
    for (size_t turn = 0; turn < shot->n; turn++) {
        size_t i = in_turn(shot, turn);
        const struct ica_moved_file *file = &shot->files[i];
        enum ica_status status =
            steps[i] == MOVE       ? ica_move_file(file->from, file->to, monitor, err)
            : steps[i] == COMPLETE ? ica_move_complete(file->from, file->to, err)
                                   : ICA_OK;
        if (status) {
            take_back(shot, steps, turn);
            return i == 0
                       ? status
                       : ica_error_prefix(err, status,
                                          "Its related file %.200s: ", ica_path_name(file->from));
        }
    }
    return ICA_OK;
}

enum ica_status ica_shot_move(struct ica_photo_moves *moves, const struct ica_moved_shot *shot,
                              struct ica_error *err)
{
    enum step steps[ICA_MAX_SHOT_FILES] = {NO_STEP};
    enum ica_status status = plan(shot, steps, err);
    status = status || moves->is_dry_run ? status : take_steps(shot, steps, moves->monitor, err);
    moves->n_parted +=
        status && !ica_path_exists(shot->files[0].from) && ica_path_exists(shot->files[0].to);
    for (size_t i = 0; i < shot->n && !status; i++) {
        if (steps[i] == NO_STEP) {
            continue;
        }
        moves->n_photos += i == 0;
        moves->n_related += i > 0;
        if (moves->visit) {
            moves->visit(moves->context, shot->files[i].from, shot->files[i].to);
        }
    }
    return status;
}
