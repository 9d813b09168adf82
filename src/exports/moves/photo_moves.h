/* SPDX-License-Identifier: Apache-2.0 */
/* Moves photos out of a collection's folder, and back. No file is overwritten or deleted. A file
 * that cannot be moved stops no other. The caller updates the collection afterwards. */
#ifndef ICA_EXPORTS_MOVES_PHOTO_MOVES_H
#define ICA_EXPORTS_MOVES_PHOTO_MOVES_H

#include "application/collections/collections.h"
#include "exports/moves/move_journal.h"
#include "exports/moves/shot_moves.h"

/* Indices of a snapshot's images. */
struct ica_spare_photo {
    size_t image;
    size_t keeper; /* the copy that must stay in place; SIZE_MAX: none */
};

/* ICA_EINVALID if `target` lies in the collection's folder, the store, or another program's
 * library. "" passes. */
enum ica_status ica_target_check(const struct ica_collections *collections,
                                 const struct ica_collection *collection, const char *target,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* The next four fail only if no further file can be moved either: ICA_EINVALID (the collection has
 * no folder, or ica_target_check() fails), ICA_ENOTFOUND (a disk is absent), ICA_ECANCELLED, and
 * the errors of the journal. */

/* Move `n` photos out, with their related files. Each is checked on the disk, with its keeper, and
 * journalled before it is moved. */
enum ica_status ica_photos_move_out(struct ica_photo_moves *moves,
                                    const struct ica_spare_photo spare[], size_t n,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Move out the photos that are set aside. */
enum ica_status ica_photos_move_aside(struct ica_photo_moves *moves,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Undo all moves of the collection that the folder's journal has; ICA_ENOTFOUND if it has none,
 * unless the undo of a decision has brought them back. */
enum ica_status ica_photos_move_back(struct ica_photo_moves *moves,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Undo only those of its moves for which `is_wanted` is true, which may be asked repeatedly. */
enum ica_status ica_photos_move_some_back(struct ica_photo_moves *moves,
                                          bool (*is_wanted)(const struct ica_move *move,
                                                            void *context),
                                          void *context, struct ica_error *err) ICA_MUST_CHECK;

/* How many photos of the collection were moved to `folder` and are still there. */
size_t ica_photos_count_moved(const struct ica_collection *collection, const char *folder);

#endif
