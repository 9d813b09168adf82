/* SPDX-License-Identifier: Apache-2.0 */
/* Moving photos out of a collection's folder, and back. Neither overwrites or deletes a file. A
 * file that cannot be moved is named on stderr and stops no other; the first failure is returned.
 * Both update the collection afterwards. */
#ifndef ICA_CLI_COLLECTIONS_COPY_MOVES_H
#define ICA_CLI_COLLECTIONS_COPY_MOVES_H

#include "cli/collections/collection_verbs.h"

/* Indices of a snapshot's images. */
struct ica_spare_photo {
    size_t image;
    size_t keeper; /* the copy that must stay in place; SIZE_MAX: none */
};

/* Fails with ICA_EINVALID if the collection has no folder or `target` is unsuitable ("" passes). */
enum ica_status ica_copies_check_move(const struct ica_collection_command *command,
                                      const struct ica_snapshot *snapshot, const char *target,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Move `n` photos of a folder's collection, with their related files, below `target`. Each is
 * checked on the disk, with its keeper, and journalled before it is moved. */
enum ica_status ica_copies_move_out(const struct ica_collection_command *command,
                                    const struct ica_snapshot *snapshot,
                                    const struct ica_spare_photo spare[], size_t n,
                                    const char *target, struct ica_error *err) ICA_MUST_CHECK;

/* Undo all moves of the collection that the journal of `source` has. */
enum ica_status ica_copies_move_back(const struct ica_collection_command *command,
                                     const struct ica_snapshot *snapshot, const char *source,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* The outcome of moving photos out or back. Starts all zero. */
struct ica_move_tally {
    size_t n_photos;
    size_t n_failed;
    enum ica_status failure; /* the first error */
};

/* Say that the file at `path` stays where it is, and why. */
void ica_move_tally_fail(struct ica_move_tally *tally, const char *path,
                         const struct ica_error *failure);

/* Update the collection and print "2 photos are now in `folder`". Returns `status` if it is an
 * error, or else any other failure. */
enum ica_status ica_move_tally_end(const struct ica_move_tally *tally,
                                   const struct ica_collection_command *command, const char *id,
                                   const char *folder, enum ica_status status,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
