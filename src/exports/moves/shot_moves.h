/* SPDX-License-Identifier: Apache-2.0 */
/* Moves a shot, which is a photo with its related files, as a whole. Every move of users' files, in
 * either direction, is made here. No file is overwritten. */
#ifndef ICA_EXPORTS_MOVES_SHOT_MOVES_H
#define ICA_EXPORTS_MOVES_SHOT_MOVES_H

#include "base/file_io.h"
#include "base/parallel.h"
#include "exports/companions.h"

struct ica_collections;
struct ica_snapshot;

/* One move of any number of photos. The pointers are borrowed. */
struct ica_photo_moves {
    struct ica_collections *collections; /* both are NULL for `cluster` */
    const struct ica_snapshot *snapshot;
    const char *folder; /* where the photos go, or come back from */
    bool takes_catalogued;
    bool is_dry_run; /* files are only checked, counted and visited */
    const struct ica_monitor *monitor;
    /* Called for each file that stays where it is. */
    void (*report)(void *context, const char *path, const struct ica_error *failure);
    /* Called for each file that has moved; may be NULL. */
    void (*visit)(void *context, const char *from, const char *to);
    void *context;

    /* The outcome, which starts at zero. */
    size_t n_photos;
    size_t n_related;
    size_t n_unfinished; /* photos that `cluster` leaves for a later run, which is no failure */
    size_t n_failed;
    size_t n_parted; /* photos that have moved, and left a related file behind */
    enum ica_status first_failure;
};

/* Report and count a file that stays where it is. */
void ica_photo_moves_fail(struct ica_photo_moves *moves, const char *path,
                          const struct ica_error *failure);

/* On the way back, a shot has the journal's related files, and those that it has gained since. */
#define ICA_MAX_SHOT_FILES (1 + 2 * ICA_MAX_COMPANIONS)

/* Zero-initialised is empty. */
struct ica_moved_shot {
    struct ica_moved_file {
        char *from;              /* owned */
        char *to;                /* owned */
        const char *sha256;      /* from the journal; NULL for a related file that it lacks */
    } files[ICA_MAX_SHOT_FILES]; /* the photo first */
    size_t n;
    struct ica_file_stamp stamp; /* of the photo when it had its hash; all zero if unknown */
    bool is_going_back;
};

/* Add a file, and take over both paths. Fails with ICA_EINVALID if one is NULL, as ica_move_path()
 * returns it. */
enum ica_status ica_shot_add(struct ica_moved_shot *shot, char *from, char *to, const char *sha256,
                             struct ica_error *err) ICA_MUST_CHECK;

/* Move the shot, or what a kill has left of it, and count its files in `moves`. The photo must
 * still have its hash; related files go with it even if they were edited. On failure all stay
 * together: ICA_ENOTFOUND (the photo is gone), ICA_ECONFLICT (it has changed), or like
 * ica_move_file(). */
enum ica_status ica_shot_move(struct ica_photo_moves *moves, const struct ica_moved_shot *shot,
                              struct ica_error *err) ICA_MUST_CHECK;

void ica_shot_clear(struct ica_moved_shot *shot);

#endif
